//! Writing a member's attributes needs `members.update`, and nobody writes their own.
//!
//! Attributes grant nothing in Usher, but applications may rely on them. An undo, an approval and a directory's group
//! only bring what somebody else has written, so they need no such right.

use kernel::Attributes;

use super::Grantor;
use crate::domain::{permission::Permission, rights::Denied};

impl Grantor<'_> {
    /// Requires the right to set, change and remove a person's attributes.
    pub(crate) fn require_to_write_attributes(&self) -> Result<(), Denied> {
        self.rights.require(Permission::MembersUpdate)?;
        self.rights.require_active()?;
        if self.to_self { Err(Denied::OwnAttributes) } else { Ok(()) }
    }

    /// Requires the right to give a new membership these attributes. The institution needs none.
    pub(crate) fn require_to_offer_attributes(&self, offered: &Attributes) -> Result<(), Denied> {
        let others = offered.filter(|key| key != Attributes::INSTITUTION);
        if others.is_empty() { Ok(()) } else { self.require_to_write_attributes() }
    }
}
