use api::organisation::v1::{CountInvitationsRequest, CountInvitationsResponse, InvitationWeek};
use kernel::{Fields, TimeZone, first_id, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::Expr};

use crate::{
    Organisations,
    call::Call,
    domain::permission::Permission,
    entity::invitation::{Column, DeliveryState, Entity, State},
    error::Error,
};

const WEEKS: u64 = 12;

/// Counts the invitations of an organisation by the week of their creation, with one query.
///
/// Needs `invitations.read` at the organisation.
pub(crate) async fn count(
    service: &Organisations,
    call: &Call,
    request: CountInvitationsRequest,
) -> Result<CountInvitationsResponse, Error> {
    let CountInvitationsRequest { organisation_id, time_zone } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let zone = fields.read_optional("time_zone", &time_zone, TimeZone::parse);
    let (Some(organisation), Some(zone)) = (organisation, zone) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    service.rights(call, database, organisation).await?.require(Permission::InvitationsRead)?;

    let now = service.clock.now();
    let start = |weeks_before| zone.unwrap_or_default().start_of_week(&now, weeks_before);
    let starts: Vec<_> = (0..WEEKS).rev().map(start).collect();
    let groups = Entity::find()
        .select_only()
        .expr_as(db::period_of(Column::CreatedAt, &starts), "week")
        .columns([Column::State, Column::DeliveryState])
        .expr(Column::Id.count())
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::Id.gte(first_id(starts[0])))
        .group_by(Expr::col("week"))
        .group_by(Column::State)
        .group_by(Column::DeliveryState)
        .into_tuple::<(i32, State, Option<DeliveryState>, i64)>();

    let week = |start| InvitationWeek { start: Some(api::timestamp(start)), ..Default::default() };
    let mut weeks: Vec<_> = starts.into_iter().map(week).collect();
    for (index, state, delivery, count) in groups.all(database).await? {
        let week = &mut weeks[usize::try_from(index).unwrap_or_default()];
        let count = i32::try_from(count).unwrap_or_default();
        week.created += count;
        if state == State::Accepted {
            week.accepted += count;
        } else if !matches!(delivery, None | Some(DeliveryState::Queued | DeliveryState::Sent)) {
            week.undelivered += count;
        }
    }
    Ok(CountInvitationsResponse { weeks })
}
