use api::notification::v1::{CountDeliveriesRequest, CountDeliveriesResponse, DeliveryHour};
use kernel::first_id;
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QuerySelect as _, sea_query::Expr,
};
use service::Caller;

use crate::{
    Notification,
    entity::delivery::{Column, Entity, State},
    error::Error,
    rights,
};

/// Counts the deliveries of the last 24 hours by their current state.
///
/// Needs `operations.manage` at the platform, or the scope of that name.
pub(crate) async fn count_deliveries(
    notification: &Notification,
    caller: &Caller,
    request: CountDeliveriesRequest,
) -> Result<CountDeliveriesResponse, Error> {
    let CountDeliveriesRequest {} = request;
    rights::require_operator(notification, caller).await?;

    let starts = db::last_24_hours(notification.clock.now());
    let groups = Entity::find()
        .select_only()
        .expr_as(db::period_of(Column::CreatedAt, &starts), "period")
        .column(Column::State)
        .expr(Column::Id.count())
        .filter(Column::Id.gte(first_id(starts[0])))
        .group_by(Expr::col("period"))
        .group_by(Column::State)
        .into_tuple::<(i32, State, i64)>();
    let hour = |start| DeliveryHour { start: Some(api::timestamp(start)), ..Default::default() };
    let mut hours: Vec<_> = starts.into_iter().map(hour).collect();
    for (period, state, count) in groups.all(notification.database.read()).await? {
        let hour = &mut hours[usize::try_from(period).unwrap_or_default()];
        match state {
            State::Sent => hour.sent += count,
            State::Queued | State::Sending => hour.pending += count,
            State::Failed => hour.failed += count,
            State::Bounced => hour.bounced += count,
            State::Suppressed => hour.suppressed += count,
        }
    }
    Ok(CountDeliveriesResponse { hours })
}

#[cfg(test)]
mod tests {
    use api::notification::v1::{AttemptOutcome, CountDeliveriesRequest};
    use kernel::Duration;
    use testkit::TestInfra;

    use crate::testing::{TestService, reason};

    testkit::on_both_databases!(operators_count_the_emails_of_24_hours);

    async fn operators_count_the_emails_of_24_hours(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        for hours in [1, 23] {
            fixture.attempt(&fixture.new_mail(), AttemptOutcome::Sent, "").await;
            fixture.pass(Duration::hours(hours));
        }
        fixture.attempt(&fixture.new_mail(), AttemptOutcome::Failed, "refused").await;
        fixture.attempt(&fixture.new_mail(), AttemptOutcome::Delayed, "delayed").await;
        fixture.claim(&fixture.new_mail()).await;

        let count = async |scope| {
            fixture.account(scope).deliveries().count_deliveries(CountDeliveriesRequest {}).await
        };
        let hours = count("operations.manage").await.unwrap().into_inner().hours;
        let counts: Vec<_> = hours.iter().map(|it| [it.sent, it.pending, it.failed]).collect();
        assert_eq!(counts, [&[[1, 0, 0]][..], &[[0; 3]; 22], &[[0, 2, 1]]].concat());
        assert_eq!(reason(count("deliveries.read").await), "PERMISSION_MISSING");
    }
}
