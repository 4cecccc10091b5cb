//! Only a root has attributes whose keys begin with `platform.`, and only the platform writes them.

use std::collections::BTreeMap;

use kernel::{AttributeError, Attributes};

use crate::domain::{
    permission::Permission,
    rights::{Denied, Rights},
};

/// Returns an organisation's attributes after a change.
pub(crate) fn merge(
    before: &Attributes,
    changes: &BTreeMap<String, String>,
    is_root: bool,
) -> Result<Attributes, AttributeError> {
    if is_root { before.merge_at_root(changes) } else { before.merge(changes) }
}

/// Returns true if a caller with these rights at a root may write its `platform.` attributes.
pub(super) fn may_write(rights: &Rights) -> bool {
    !rights.archived && rights.allow_from(1, Permission::OrganisationsUpdate)
}

/// Requires the rights for a change of an organisation's attributes.
pub(super) fn require(
    rights: &Rights,
    before: &Attributes,
    after: &Attributes,
) -> Result<(), Denied> {
    if after != before {
        rights.require(Permission::OrganisationsUpdate)?;
    }
    if after.of_platform() != before.of_platform() && !may_write(rights) {
        return Err(Denied::PlatformAttributes);
    }
    Ok(())
}
