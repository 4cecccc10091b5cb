//! Roles: named sets of permissions. Custom roles belong to a root organisation or to an application.

pub(crate) mod create;
pub(crate) mod definition;
pub(crate) mod delete;
pub(crate) mod get;
pub(crate) mod list;
pub(crate) mod list_permissions;
mod reserved_definitions;
pub(crate) mod store;
pub(crate) mod unique_name;
pub(crate) mod update;
pub(crate) mod usage;

#[cfg(test)]
mod tests;

use api::organisation::v1 as proto;
use db::DbErr;
use kernel::{Malformed, Time, Uuid};
use sea_orm::EntityTrait as _;

use crate::{
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
        role::{BuiltIn, Roles},
    },
    entity::{
        organisation::{self, PLATFORM},
        reach, role,
    },
    foundation::{application_lookup, call::Call},
};

/// A role that the caller may see, and the caller's rights where it belongs.
pub(crate) struct VisibleRole {
    pub role: role::Model,
    /// The root of a custom role, the organisation of an application's role, or the platform for a built-in
    /// role.
    pub organisation: Uuid,
    /// The caller's rights at that organisation.
    pub rights: Rights,
}

impl VisibleRole {
    /// Converts the role to its protobuf form. It hides a root that the caller may not see.
    pub(crate) fn into_proto(self) -> proto::Role {
        let shows_root = self.rights.allow(Permission::OrganisationsRead);
        let role = self.role.into_proto();
        if shows_root { role } else { proto::Role { organisation_id: String::new(), ..role } }
    }

    /// Requires a permission at the role's organisation. The caller already sees the role.
    pub(crate) fn require(&self, permission: Permission) -> Result<(), Denied> {
        self.rights.require_at_known(permission)
    }

    /// Requires the permission to manage the role: `applications.manage` for an application's role, otherwise
    /// `roles.manage`.
    pub(crate) fn require_to_manage(&self) -> Result<(), Denied> {
        self.require(if self.role.is_application_role {
            Permission::ApplicationsManage
        } else {
            Permission::RolesManage
        })
    }
}

/// Finds a role that the caller may see.
///
/// The caller needs `organisations.read` at the role's organisation or below it. Everybody may see built-in
/// roles.
pub(crate) async fn find_visible_to(
    connection: &db::Connection,
    id: Uuid,
    call: &Call,
    now: Time,
) -> Result<Option<VisibleRole>, DbErr> {
    let Some(role) = role::Entity::find_by_id(id).one(connection).await? else { return Ok(None) };
    if role.is_application_role {
        let found =
            application_lookup::find_visible_to(connection, role.owner_id, call, now).await?;
        return Ok(found.map(|(application, rights)| VisibleRole {
            role,
            organisation: application.organisation_id,
            // An application's role may have the key of a reserved one.
            rights: Rights { reserved: Default::default(), ..rights },
        }));
    }
    let subject = call.subject;
    let organisation = BuiltIn::of(id).map_or(role.owner_id, |_| PLATFORM);
    let rights = call.rights(connection, organisation, now).await?;
    let read = Permission::OrganisationsRead;
    let sees = BuiltIn::of(id).is_some()
        || rights.allow(read)
        || reach::into(connection, subject, read, organisation, now).await?;
    Ok(sees.then_some(VisibleRole { role, organisation, rights }))
}

/// Returns the role for a person for whom no role is named.
///
/// It is the default role of this organisation, or of the nearest one above that has a default. If none has
/// one, it is `user`. The platform has no default role, because its roles apply everywhere.
pub(crate) async fn default_role(
    connection: &db::Connection,
    organisation: Uuid,
) -> Result<Result<Roles, Malformed>, DbErr> {
    if organisation == PLATFORM {
        return Ok(Err(Malformed("a role, because the platform has no default role")));
    }
    let chain = organisation::chain(connection, organisation).await?;
    default_role_of(connection, &chain).await.map(Ok)
}

/// Returns the key of the [`default_role`] of the first organisation of a chain. A root can have a `user` of its own.
pub(crate) fn default_key(chain: &[organisation::Model]) -> &str {
    let mut keys = chain.iter().map(|node| &*node.default_role);
    keys.find(|key| !key.is_empty()).unwrap_or(BuiltIn::User.key())
}

/// Returns the [`default_role`] of the first organisation of a [`organisation::chain`].
pub(crate) async fn default_role_of(
    connection: &db::Connection,
    chain: &[organisation::Model],
) -> Result<Roles, DbErr> {
    let Some(organisation) = chain.first() else { return Ok(BuiltIn::User.into()) };
    let key = default_key(chain);
    // The role exists, because a default role can be deleted only with a replacement.
    let among = role::assignable_at(organisation.id);
    let found = role::find_stored(connection, among, key).await?;
    Ok(found.filter(|roles| !roles.is_empty()).unwrap_or_else(|| BuiltIn::User.into()))
}
