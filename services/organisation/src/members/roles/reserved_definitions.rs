//! A tenant neither changes nor copies a reserved role, and nobody deletes one.

use crate::{
    domain::{
        permission::Permission,
        rights::{Denied, GrantorKind, Rights},
        role::{BuiltIn, Role, RoleKey},
    },
    entity::role,
    error::Error,
    foundation::grants::Grantor,
};

/// Checks a new or changed role. `grantor` is the caller at its root.
///
/// A copy is a role that comes to have all permissions of a reserved one. A back office could grant it, so it
/// does not count as the platform here.
pub(super) async fn require_to_define(
    connection: &db::Connection,
    grantor: &Grantor<'_>,
    before: Option<&Role>,
    after: &role::Model,
) -> Result<(), Error> {
    let rights = grantor.rights;
    let is_platform =
        rights.allow_from(1, Permission::RolesManage) && grantor.kind != GrantorKind::BackOffice;
    if after.is_application_role || is_platform {
        return Ok(());
    }
    let defined = after.role();
    if rights.reserved.contains(&defined) {
        return Err(Denied::Reservation("only the platform can change a reserved role").into());
    }
    let keys = RoleKey::parse_stored(&rights.reserved.0);
    let reserved = role::find_known(connection, role::assignable_at(after.owner_id), &keys).await?;
    // A reserved role that only shows the organisation would make a copy of every other.
    let had = before.map(|role| role.permissions).unwrap_or_default();
    let had = had.union(BuiltIn::User.permissions());
    let has = defined.permissions.union(BuiltIn::User.permissions());
    let is_copied =
        |role: &Role| role.permissions.is_subset_of(has) && !role.permissions.is_subset_of(had);
    if reserved.iter().any(is_copied) {
        let why = "only the platform can give a role all permissions of a reserved role";
        return Err(Denied::Reservation(why).into());
    }
    Ok(())
}

/// Refuses to delete a reserved role. `rights` are the caller's at its root.
pub(super) fn require_to_delete(rights: &Rights, role: &role::Model) -> Result<(), Denied> {
    if rights.reserved.contains(&role.role()) {
        let why = "the role is reserved; the platform must first remove it from reserved_roles";
        return Err(Denied::Reservation(why));
    }
    Ok(())
}
