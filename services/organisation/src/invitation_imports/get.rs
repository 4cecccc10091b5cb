use std::collections::{BTreeSet, HashMap};

use api::organisation::v1::{
    GetInvitationImportRequest, GetInvitationImportResponse, InvitationImportState,
};
use kernel::{EmailAddress, Fields, parse_id};
use sea_orm::entity::prelude::*;

use super::{find_visible_to, to_proto};
use crate::{
    Organisations,
    call::Call,
    entity::{
        application,
        invitation_import_row::{Column, Entity, Model, State},
    },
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
        let rows = Entity::find().filter(Column::ImportId.eq(id));
        let invitable = rows.filter(Column::State.eq(State::Invitable)).all(database).await?;
        it.domains = domains(&invitable);
        it.no_access_rows = count_without_access(database, &invitable).await?;
    }
    Ok(GetInvitationImportResponse { invitation_import })
}

/// Returns the email domains of the people whom an import will invite.
fn domains(rows: &[Model]) -> Vec<String> {
    let emails = rows.iter().filter_map(|row| EmailAddress::parse(&row.email).ok());
    let domains: BTreeSet<_> = emails.map(|email| email.domain().to_owned()).collect();
    domains.into_iter().take(MAX_DOMAINS).collect()
}

/// Counts the rows that name an application, but give no access to it.
///
/// The count is not stored, because the application's settings can change before the import starts.
async fn count_without_access(connection: &db::Connection, rows: &[Model]) -> Result<i32, DbErr> {
    let mut offers = HashMap::<_, i32>::new();
    for row in rows {
        let invitation = row.request()?.invitation.unwrap_or_default();
        let organisation = parse_id(&invitation.organisation_id).ok();
        if let Some(place) = organisation.zip(parse_id(&invitation.application_id).ok()) {
            *offers.entry((place, !invitation.application_roles.is_empty())).or_default() += 1;
        }
    }
    let places: Vec<_> = offers.keys().map(|(place, _)| *place).collect();
    let usable = application::find_usable_at_each(connection, &places).await?;
    offers.retain(|(place, names_roles), _| {
        !application::admits_invitee(usable.get(place).map(|it| &it.application), *names_roles)
    });
    Ok(offers.values().sum())
}
