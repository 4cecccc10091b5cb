use std::collections::{BTreeSet, HashMap};

use api::organisation::v1::{
    GetInvitationImportRequest, GetInvitationImportResponse, InvitationImport,
    InvitationImportState,
};
use kernel::{EmailAddress, Fields, parse_id};
use sea_orm::{Condition, QuerySelect as _, entity::prelude::*};

use super::{find_visible_to, to_proto};
use crate::{
    Organisations,
    entity::{
        application,
        invitation::{self, DeliveryState},
        invitation_import_row::{Column, Entity, Model, State},
        organisation, queued_mail,
    },
    error::Error,
    foundation::call::Call,
    outbound::mail_queue::backlog::Backlog,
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
    let organisation = import.organisation_id;
    let mut invitation_import = to_proto(service, database, import).await?;
    if let Some(it) = &mut invitation_import
        && matches!(it.state(), InvitationImportState::Ready | InvitationImportState::Stopped)
    {
        let rows = Entity::find().filter(Column::ImportId.eq(id));
        let invitable = rows.filter(Column::State.eq(State::Invitable)).all(database).await?;
        it.domains = domains(&invitable);
        it.no_access_rows = count_without_access(database, &invitable).await?;
    }
    if let Some(it) = invitation_import.as_mut().filter(|it| it.invited_rows > 0) {
        add_unsent(service, id, organisation, it).await?;
    }
    Ok(GetInvitationImportResponse { invitation_import })
}

/// Sets the number of an import's unsent emails, and the time at which the last one should leave.
async fn add_unsent(
    service: &Organisations,
    id: Uuid,
    organisation: Uuid,
    import: &mut InvitationImport,
) -> Result<(), DbErr> {
    use invitation::Column as Invitation;
    use queued_mail::Column as Mail;
    let database = service.database.read();
    let rows =
        Entity::find().filter(Column::ImportId.eq(id)).filter(Column::State.eq(State::Invited));
    let key = sea_orm::ExprTrait::eq(Invitation::Id.into_expr(), Column::InvitationId.into_expr());
    let unsent = db::lateral_join(database, rows, invitation::Entity, Condition::all().add(key))
        .filter(Invitation::State.eq(invitation::State::Pending))
        .filter(Invitation::DeliveryState.eq(DeliveryState::Queued))
        .filter(Invitation::Issue.eq(1))
        .select_only()
        .column(Invitation::MailEventId);
    let events: Vec<Option<Uuid>> = unsent.into_tuple().all(database).await?;
    import.unsent_count = events.len() as i32;
    let Some(last) = events.into_iter().flatten().max() else { return Ok(()) };
    let root = match queued_mail::Entity::find_by_id(last).one(database).await? {
        Some(mail) => mail.root_id,
        None => organisation::root(database, organisation).await?,
    };
    let ahead = queued_mail::Entity::find()
        .filter(Mail::IsBulk.eq(true))
        .filter(Mail::RootId.eq(root))
        .filter(Mail::Id.lte(last));
    let mut count = ahead.count(database).await? as i64;
    if import.state() == InvitationImportState::Running {
        count += i64::from(import.invitable_rows);
    }
    let wait = Backlog::read(service).await?.time_for_root(root, count).filter(|_| count > 0);
    let end = wait.and_then(|wait| service.clock.now().checked_add_signed(wait));
    // The rows of a paused import are not invited before the pause ends.
    let paused_until = import.paused_until.as_ref().and_then(api::time);
    import.last_email_expected_at = end.filter(|end| Some(*end) > paused_until).map(api::timestamp);
    Ok(())
}

/// Returns the email domains of the people whom an import will invite.
fn domains(rows: &[Model]) -> Vec<String> {
    let emails = rows.iter().filter_map(|row| EmailAddress::parse(&row.email).ok());
    let domains: BTreeSet<_> = emails.map(|email| email.domain().to_owned()).collect();
    domains.into_iter().take(MAX_DOMAINS).collect()
}

/// Counts the rows that name an application, but give no access to it.
///
/// The count is not stored, because the application can be opened or closed before the import starts.
async fn count_without_access(connection: &db::Connection, rows: &[Model]) -> Result<i32, DbErr> {
    let mut offers = HashMap::<_, i32>::new();
    for row in rows {
        let invitation = row.request()?.invitation.unwrap_or_default();
        let organisation = parse_id(&invitation.organisation_id).ok();
        if let Some(place) = organisation.zip(parse_id(&invitation.application_id).ok()) {
            let gives_role = !invitation.application_roles.is_empty()
                || row.default_application_role.as_ref().is_some_and(|key| !key.is_empty());
            *offers.entry((place, gives_role)).or_default() += 1;
        }
    }
    let places: Vec<_> = offers.keys().map(|(place, _)| *place).collect();
    let usable = application::find_usable_at_each(connection, &places).await?;
    offers.retain(|(place, gives_role), _| {
        !application::admits_invitee(usable.get(place).map(|it| &it.application), *gives_role)
    });
    Ok(offers.values().sum())
}
