//! Imports: many people are invited from one file, in the background.

mod as_previewed;
pub(crate) mod create;
pub(crate) mod delete;
pub(crate) mod expire;
pub(crate) mod file;
pub(crate) mod get;
pub(crate) mod hidden;
pub(crate) mod known_names;
pub(crate) mod list;
pub(crate) mod list_rows;
pub(crate) mod role_confirmation;
pub(crate) mod run;
pub(crate) mod start;
pub(crate) mod stop;
#[cfg(test)]
pub(crate) mod tests;

use api::organisation::v1::InvitationImport;
use kernel::{AuditAction, Uuid};
use prost::Message as _;
use sea_orm::{DbErr, EntityTrait as _, QuerySelect as _, Select, sea_query::LockType};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        invitation::InviterKind,
        invitation_import::{Entity, Model},
        person,
    },
    error::Error,
    foundation::{call::Call, facts},
};

/// The largest request: a file of 3 MiB, and the other fields.
pub(crate) const REQUEST_BYTES: usize = file::MAX_BYTES + 64 * 1_024;

/// Finds an import for a caller with `invitations.create` at its organisation.
async fn find_visible_to(
    service: &Organisations,
    connection: &db::Connection,
    id: Uuid,
    call: &Call,
) -> Result<Model, Error> {
    visible(service, connection, Entity::find_by_id(id), call).await
}

/// Locks an import until the transaction ends, and finds it as [`find_visible_to`] does.
///
/// The batch that is being processed waits for the lock, too.
async fn lock_visible_to(
    service: &Organisations,
    tx: &db::Transaction,
    id: Uuid,
    call: &Call,
) -> Result<Model, Error> {
    visible(service, tx, Entity::find_by_id(id).lock(LockType::NoKeyUpdate), call).await
}

async fn visible(
    service: &Organisations,
    connection: &db::Connection,
    query: Select<Entity>,
    call: &Call,
) -> Result<Model, Error> {
    let found = query.one(connection).await?.ok_or(Error::ImportNotFound)?;
    let rights = service.rights(call, connection, found.organisation_id).await?;
    if !rights.allow(Permission::OrganisationsRead) || !rights.allow(Permission::InvitationsCreate)
    {
        return Err(Error::ImportNotFound);
    }
    // A suspension may pause the action.
    rights.require(Permission::InvitationsCreate)?;
    Ok(found)
}

/// Returns a call in the name of the inviter. `None` if the account was erased.
async fn call_of_inviter(service: &Organisations, import: &Model) -> Result<Option<Call>, DbErr> {
    let Model { inviter_id, inviter_kind, .. } = *import;
    let action = AuditAction::InvitationsImport;
    let database = service.database.read();
    let call =
        Call::of_inviter(database, inviter_id, inviter_kind, action, service.clock.now()).await?;
    let appoints = inviter_kind == InviterKind::ServiceAccount
        && facts::account_states(database, &[inviter_id]).await?.appointing.contains(&inviter_id);
    Ok(if appoints { call.map(Call::appointing) } else { call })
}

/// Converts an import to its protobuf form, with the name of its inviter, its notices and the roles that it will give.
async fn to_proto(
    service: &Organisations,
    connection: &db::Connection,
    import: Model,
) -> Result<Option<InvitationImport>, Error> {
    let inviters = person::of(connection, &[import.inviter_id]).await?;
    let inviter = inviters.get(&import.inviter_id);
    let role_counts = role_confirmation::count(connection, import.id).await?;
    let hidden_rows = hidden::count(connection, import.id).await?;
    let stored = InvitationImport::decode(import.notices.as_deref().unwrap_or_default());
    let notices = stored.map_err(|error| Error::Internal(error.to_string()))?.notices;
    Ok(Some(InvitationImport {
        role_counts,
        notices,
        hidden_rows,
        ..import.into_proto(inviter, service.clock.now())
    }))
}
