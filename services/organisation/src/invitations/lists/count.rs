use api::organisation::v1::{CountInvitationsRequest, CountInvitationsResponse, InvitationWeek};
use kernel::{Fields, TimeZone, first_id, parse_id};
use sea_orm::{
    QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Asterisk, Expr, Func, Query},
};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        invitation::{Column, DeliveryState, Entity, State},
        organisation::open_subtree,
    },
    error::Error,
    foundation::call::Call,
};

const WEEKS: u64 = 12;

/// Invitations of twelve weeks from which an organisation's overview shows no charts.
const MAX_CHARTED_INVITATIONS: u64 = 100_000;

/// Counts the invitations of an organisation, and on request of those below it, by the week of their creation.
///
/// Needs `invitations.read` at the organisation.
pub(crate) async fn count(
    service: &Organisations,
    call: &Call,
    request: CountInvitationsRequest,
) -> Result<CountInvitationsResponse, Error> {
    let CountInvitationsRequest { organisation_id, time_zone, recursive } = request;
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
    let recursive = recursive && call.acts_below();
    let place = match recursive {
        true => db::among(database, Column::OrganisationId, open_subtree(organisation)),
        false => Column::OrganisationId.eq(organisation),
    };
    let rows = Entity::find()
        .select_only()
        .expr_as(db::period_of(Column::CreatedAt, &starts), "week")
        .columns([Column::State, Column::DeliveryState])
        // The email of an invitation that has ended meanwhile is dropped on purpose.
        .expr_as(Column::DeliveryReason.eq("superseded"), "is_dropped")
        .filter(place)
        .filter(Column::Id.gte(first_id(starts[0])))
        .limit(recursive.then_some(MAX_CHARTED_INVITATIONS));
    let key = [
        Expr::col("week"),
        Expr::col(Column::State),
        Expr::col(Column::DeliveryState),
        Expr::col("is_dropped"),
    ];
    let groups = Query::select()
        .exprs(key.clone())
        .expr(Func::count(Expr::col(Asterisk)))
        .from_subquery(rows.into_query(), "found")
        .add_group_by(key)
        .to_owned();

    let week = |start| InvitationWeek { start: Some(api::timestamp(start)), ..Default::default() };
    let mut weeks: Vec<_> = starts.into_iter().map(week).collect();
    let mut total = 0;
    for group in database.query_all(&groups).await? {
        let (index, state, delivery, is_dropped, count): (
            i32,
            State,
            Option<DeliveryState>,
            bool,
            i64,
        ) = group.try_get_many_by_index()?;
        total += count.unsigned_abs();
        let week = &mut weeks[usize::try_from(index).unwrap_or_default()];
        let count = i32::try_from(count).unwrap_or_default();
        week.created += count;
        if state == State::Accepted {
            week.accepted += count;
        } else if !is_dropped
            && !matches!(delivery, None | Some(DeliveryState::Queued | DeliveryState::Sent))
        {
            week.undelivered += count;
        }
    }
    if recursive && total == MAX_CHARTED_INVITATIONS {
        weeks.clear();
    }
    Ok(CountInvitationsResponse { weeks })
}
