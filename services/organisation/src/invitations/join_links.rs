//! Join links: each use creates an ordinary invitation in the name of the link's creator.
//!
//! [`conditions`] decides whether a link works. [`crate::shared_rules::offers::join_links`] has the rules that stay
//! with its invitations.

mod conditions;
pub(crate) mod create;
pub(crate) mod get;
pub(crate) mod inspect;
pub(crate) mod list;
pub(crate) mod of_directory;
mod offer;
mod open_offers;
pub(crate) mod reserve_use;
pub(crate) mod revoke;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod use_link;
mod view;
mod visit;

use kernel::Uuid;
use sea_orm::EntityTrait as _;

use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights},
    entity::join_link::{Entity, Model},
    error::Error,
    foundation::call::Call,
    invitations::inviters_own,
};

/// Finds a link for its creator or a caller with `invitations.read` at its organisation, and their rights there.
async fn find_visible_to(
    service: &Organisations,
    connection: &db::Connection,
    id: Uuid,
    call: &Call,
) -> Result<(Model, Rights), Error> {
    let link = Entity::find_by_id(id).one(connection).await?;
    let link = link.filter(|link| link.directory_id.is_none()).ok_or(Error::JoinLinkNotFound)?;
    let rights = service.rights(call, connection, link.organisation_id).await?;
    let may_read = rights.allow(Permission::InvitationsRead)
        || inviters_own::applies(call, &rights, link.creator_id);
    may_read.then_some((link, rights)).ok_or(Error::JoinLinkNotFound)
}
