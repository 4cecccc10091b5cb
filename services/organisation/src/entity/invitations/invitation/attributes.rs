//! The attributes that an invitation passes to a new membership.

use kernel::{AttributeError, Attributes};

use super::Model;

impl Model {
    /// Returns the attributes that the invitation offers besides its institution.
    pub(crate) fn attributes(&self) -> Attributes {
        Attributes::from_stored(&self.attributes)
    }

    /// Returns the attributes of the new membership. A person who has invited themselves gets none.
    pub(crate) fn member_attributes(&self) -> Attributes {
        if self.is_to_inviter() {
            return Attributes::default();
        }
        let offered = self.attributes();
        // An earlier release can have set an institution that does not fit beside them.
        with_institution(&offered, &self.institution).unwrap_or(offered)
    }
}

/// Adds an institution to attributes, unless it is empty.
pub(crate) fn with_institution(
    attributes: &Attributes,
    institution: &str,
) -> Result<Attributes, AttributeError> {
    attributes.merge(&[(Attributes::INSTITUTION.to_owned(), institution.to_owned())].into())
}
