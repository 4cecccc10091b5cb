use api::organisation::v1::{CountAccessRequestsRequest, CountAccessRequestsResponse};
use kernel::{Duration, Fields, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::Expr};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        access_request::{Column, Entity, is_pending},
        ancestor, reach,
    },
    error::Error,
    foundation::call::Call,
};

/// Counts the pending requests at an organisation and below it by the days that they have waited, with one query.
///
/// Needs `requests.read` at the organisation. Archived organisations do not count.
pub(crate) async fn count(
    service: &Organisations,
    call: &Call,
    request: CountAccessRequestsRequest,
) -> Result<CountAccessRequestsResponse, Error> {
    let CountAccessRequestsRequest { organisation_id } = request;
    let organisation = Fields::only("organisation_id", parse_id(&organisation_id))?;
    let database = service.database.read();
    service.rights(call, database, organisation).await?.require(Permission::RequestsRead)?;

    let now = service.clock.now();
    let starts = [8, 7, 6, 5, 4, 3, 2, 1].map(|days| now - Duration::days(days));
    let groups = Entity::find()
        .select_only()
        .expr_as(db::period_of(Column::CreatedAt, &starts), "period")
        .expr(Column::Id.count())
        .filter(is_pending(now))
        .filter(ancestor::is_within(Column::OrganisationId, organisation))
        .filter(Column::OrganisationId.in_subquery(reach::open_organisations()))
        .group_by(Expr::col("period"))
        .into_tuple::<(i32, i64)>();
    let mut by_days = vec![0; starts.len()];
    for (period, count) in groups.all(database).await? {
        by_days[usize::try_from(period).unwrap_or_default()] =
            i32::try_from(count).unwrap_or_default();
    }
    by_days.reverse();
    Ok(CountAccessRequestsResponse { by_days })
}
