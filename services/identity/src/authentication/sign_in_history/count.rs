use api::identity::v1::{CountSignInsRequest, CountSignInsResponse, SignInHour, SignInOutcome};
use kernel::{Permission, first_id};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QuerySelect as _, sea_query::Expr,
};
use service::Caller;

use crate::{
    Identity,
    entity::sign_in::{Column, Entity},
    error::Error,
    foundation::permissions::{require, require_scope_or},
};

/// The name of both a permission and a scope.
const NEEDED: &str = Permission::OperationsManage.as_str();

/// Counts the sign-in attempts of the last 24 hours by outcome. Needs `operations.manage` at the platform.
pub(crate) async fn count_sign_ins(
    identity: &Identity,
    caller: &Caller,
    request: CountSignInsRequest,
) -> Result<CountSignInsResponse, Error> {
    let CountSignInsRequest {} = request;
    require_scope_or(caller, NEEDED, require(identity, caller, NEEDED)).await?;

    let starts = db::last_24_hours(identity.clock.now());
    let groups = Entity::find()
        .select_only()
        .expr_as(db::period_of(Column::AttemptedAt, &starts), "period")
        .column(Column::Outcome)
        .expr(Column::Attempts.sum())
        .filter(Column::Id.gte(first_id(starts[0])))
        // A sign-in to an application follows one to Usher, which is counted already.
        .filter(Column::ApplicationId.is_null())
        .group_by(Expr::col("period"))
        .group_by(Column::Outcome)
        .into_tuple::<(i32, i32, i64)>();
    let hour = |start| SignInHour { start: Some(api::timestamp(start)), ..Default::default() };
    let mut hours: Vec<_> = starts.into_iter().map(hour).collect();
    for (period, outcome, count) in groups.all(identity.database.read()).await? {
        let hour = &mut hours[usize::try_from(period).unwrap_or_default()];
        match SignInOutcome::try_from(outcome) {
            Ok(SignInOutcome::Succeeded) => hour.succeeded += count,
            Ok(SignInOutcome::LockedOut) => hour.locked_out += count,
            _ => hour.failed += count,
        }
    }
    Ok(CountSignInsResponse { hours })
}
