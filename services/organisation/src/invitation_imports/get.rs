use std::collections::BTreeSet;

use api::organisation::v1::{
    GetInvitationImportRequest, GetInvitationImportResponse, InvitationImportState,
};
use kernel::{EmailAddress, Fields, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::{find_visible_to, to_proto};
use crate::{
    Organisations,
    call::Call,
    entity::invitation_import_row::{Column, Entity, State},
    error::Error,
};

/// Email domains that an import lists.
const MAX_DOMAINS: usize = 1_000;

/// Returns an import with the number of rows in each state. Needs `invitations.create` at its organisation.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetInvitationImportRequest,
) -> Result<GetInvitationImportResponse, Error> {
    let GetInvitationImportRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let database = service.database.read();
    let import = find_visible_to(service, database, id, call).await?;
    let mut invitation_import = to_proto(service, database, import).await?;
    if let Some(it) = &mut invitation_import
        && matches!(it.state(), InvitationImportState::Ready | InvitationImportState::Stopped)
    {
        it.domains = domains(database, id).await?;
    }
    Ok(GetInvitationImportResponse { invitation_import })
}

/// Returns the email domains of the people whom an import will invite.
async fn domains(connection: &db::Connection, import: Uuid) -> Result<Vec<String>, DbErr> {
    let emails: Vec<String> = Entity::find()
        .select_only()
        .column(Column::Email)
        .filter(Column::ImportId.eq(import))
        .filter(Column::State.eq(State::Invitable))
        .into_tuple()
        .all(connection)
        .await?;
    let emails = emails.iter().filter_map(|email| EmailAddress::parse(email).ok());
    let domains: BTreeSet<_> = emails.map(|email| email.domain().to_owned()).collect();
    Ok(domains.into_iter().take(MAX_DOMAINS).collect())
}
