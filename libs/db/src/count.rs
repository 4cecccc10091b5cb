//! Bounded row counts for lists, and time buckets for statistics.

use kernel::{Duration, Time};
use sea_orm::{
    ColumnTrait, ConnectionTrait, DbErr, EntityTrait, QuerySelect as _, QueryTrait as _, Select,
    sea_query::{Asterisk, CaseStatement, Expr, Func, Query, SimpleExpr, Value},
};

/// Rows that are counted for the total of a list. A larger number would make long lists slow.
const MAX_COUNTED: u64 = 1000;

/// Returns the number of rows that a query finds, at most 1000. So 1000 means 1000 or more.
pub async fn count<E: EntityTrait>(
    connection: &crate::Connection,
    rows: Select<E>,
) -> Result<i32, DbErr> {
    let one = SimpleExpr::Constant(Value::from(1));
    let found = rows.select_only().expr_as(one, "one").limit(MAX_COUNTED).into_query();
    let number = Query::select()
        .expr(Func::count(Expr::col(Asterisk)))
        .from_subquery(found, "found")
        .to_owned();
    let row = connection.query_one(&number).await?;
    let number = row.map(|row| row.try_get_by_index::<i64>(0)).transpose()?.unwrap_or_default();
    Ok(i32::try_from(number).unwrap_or(i32::MAX))
}

/// Returns the number of the period in which a time lies, from 0. `starts` has the beginnings of the periods, the
/// oldest first. Earlier times belong to the first period.
pub fn period_of(time: impl ColumnTrait, starts: &[Time]) -> Expr {
    let number =
        |index: usize| SimpleExpr::Constant(Value::from(i32::try_from(index).unwrap_or(i32::MAX)));
    let newest_first = starts.iter().enumerate().rev();
    let cases = newest_first.fold(CaseStatement::new(), |cases, (index, start)| {
        cases.case(time.gte(*start), number(index))
    });
    cases.finally(number(0)).into()
}

/// Returns the beginnings of the current hour and of the 23 before it, the oldest first.
pub fn last_24_hours(now: Time) -> Vec<Time> {
    let current = now.timestamp().div_euclid(3_600);
    (current - 23..=current).map(|hour| Time::UNIX_EPOCH + Duration::hours(hour)).collect()
}
