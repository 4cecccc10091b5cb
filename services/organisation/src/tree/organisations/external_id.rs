//! The identifier that an organisation has in another system.

use kernel::{Malformed, Time};
use sea_orm::entity::prelude::*;

use crate::{
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::organisation::{self, Column, Entity},
    error::Error,
    foundation::{call::Call, change::Change},
};

/// Characters of an organisation's external ID.
const MAX_EXTERNAL_ID_LENGTH: usize = 64;

/// Parses an external identifier. It may be empty.
pub(crate) fn parse(text: &str) -> Result<String, Malformed> {
    let fits =
        text.len() <= MAX_EXTERNAL_ID_LENGTH && text.bytes().all(|byte| byte.is_ascii_graphic());
    let expected = Malformed("at most 64 visible ASCII characters, without spaces");
    if fits { Ok(text.to_owned()) } else { Err(expected) }
}

/// Returns true if a root lets the creators of sub-organisations give them their first external identifier.
pub(super) async fn is_delegated(connection: &db::Connection, root: Uuid) -> Result<bool, DbErr> {
    Ok(Entity::find_by_id(root).one(connection).await?.is_some_and(|it| it.delegates_external_ids))
}

/// Refuses an identifier that an organisation of a root has.
pub(super) async fn require_free(
    change: &Change<'_>,
    call: &Call,
    root: Uuid,
    external_id: &str,
) -> Result<(), Error> {
    let taken = Entity::find()
        .filter(Column::RootId.eq(root))
        .filter(organisation::has_external_id(external_id));
    let Some(other) = taken.one(change.connection()).await? else { return Ok(()) };
    Err(taken_by(change, call, other, change.now).await?)
}

/// Returns the error that another organisation has an identifier. It names that one, if the caller may see it.
pub(super) async fn taken_by(
    connection: &db::Connection,
    call: &Call,
    other: organisation::Model,
    now: Time,
) -> Result<Error, DbErr> {
    let rights = call.rights(connection, other.id, now).await?;
    let organisation = rights.allow(Permission::OrganisationsRead).then_some(other.id);
    Ok(Error::ExternalIdExists { external_id: other.external_id, organisation })
}

/// Converts the error of writing an organisation. Only its external identifier can have been taken meanwhile.
pub(super) fn write_error(error: DbErr, external_id: &str) -> Error {
    match db::is_unique_violation(&error) {
        true => Error::ExternalIdExists { external_id: external_id.to_owned(), organisation: None },
        false => error.into(),
    }
}

impl Rights {
    /// Requires the right to set an external identifier: `organisations.update` at the root. The organisation has
    /// this depth, which is 1 for a root.
    ///
    /// `is_delegated` is true if it has none yet, and its root delegates them. Then `organisations.create` at its
    /// parent is enough.
    pub(crate) fn require_to_set_external_id(
        &self,
        depth: i32,
        is_delegated: bool,
    ) -> Result<(), Denied> {
        let needed = Permission::OrganisationsUpdate;
        let is_allowed = self.allow_from(depth - 1, needed)
            || is_delegated && self.allow_from(1, Permission::OrganisationsCreate);
        if is_allowed { Ok(()) } else { Err(Denied::Missing(needed)) }
    }
}
