//! Applications, and the access that users have to them.

mod apis;
pub(crate) mod application_access;
pub(crate) mod bookings;
mod chosen_credentials;
mod client_secret;
pub(crate) mod create;
pub(crate) mod effective_access;
pub(crate) mod find_access_holders;
pub(crate) mod find_lost_access;
pub(crate) mod find_role_permissions;
pub(crate) mod get;
pub(crate) mod get_client;
pub(crate) mod get_person_access;
pub(crate) mod list;
mod named_attributes;
mod platform_only_settings;
mod private_schemes;
pub(crate) mod remove;
mod roles_claim;
pub(crate) mod rotate_client_secret;
pub(crate) mod rotate_secrets;
mod settings;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod update;

use kernel::{Time, Uuid};
use sea_orm::{DbErr, EntityTrait as _};

use crate::{
    domain::permission::Permission,
    entity::{
        application,
        organisation::{self, PLATFORM},
        removed_application,
    },
    error::Error,
    foundation::{call::Call, change::Change},
    outbound::feed::follower,
};

/// The scope that only the identity service has.
const SCOPE: &str = "clients.read";

/// Refuses a new `changes_url` unless the caller may read the owner's whole feed.
///
/// The webhook has no data, but reveals when something changes. `before` is the stored URL.
async fn require_feed_access(
    change: &Change<'_>,
    call: &Call,
    owner: Uuid,
    before: &str,
    row: &application::ActiveModel,
) -> Result<(), Error> {
    if row.changes_url.try_as_ref().is_none_or(|url| url.is_empty() || url == before) {
        return Ok(());
    }
    let rights = change.service.rights(call, change, owner).await?;
    follower::require_all_kinds(&rights)?;
    Ok(())
}

/// Returns true if an application is removed, but its last access webhook is still on its way.
///
/// Its back end must be able to learn that nobody has access. It is false for callers without `members.read` at the
/// application's organisation or, if that is deleted, at the platform.
pub(crate) async fn is_removed(
    connection: &db::Connection,
    call: &Call,
    id: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    let Some(removed) = removed_application::Entity::find_by_id(id).one(connection).await? else {
        return Ok(false);
    };
    let owner = organisation::Entity::find_by_id(removed.organisation_id).one(connection).await?;
    let rights = call.rights(connection, owner.map_or(PLATFORM, |it| it.id), now).await?;
    Ok(rights.allow_from(0, Permission::MembersRead))
}
