//! The permanent deletion of an archived root.
//!
//! The tree stays archived, which keeps out all writes that add or move something. People can still lose rights there.

pub(crate) mod cancel;
pub(crate) mod create;
pub(crate) mod get;
mod orphans;
pub(crate) mod preview;
pub(crate) mod run;
mod tables;
#[cfg(test)]
pub(crate) mod tests;

use kernel::Uuid;
use sea_orm::EntityTrait as _;

use crate::{entity::organisation, error::Error};

async fn find_archived_root(
    connection: &db::Connection,
    id: Uuid,
) -> Result<organisation::Model, Error> {
    let found = organisation::Entity::find_by_id(id).one(connection).await?;
    let found = found.ok_or(Error::OrganisationNotFound)?;
    if found.depth != 1 || found.archived_by.is_none() {
        return Err(Error::ArchivedRootRequired);
    }
    Ok(found)
}
