use api::organisation::v1::AccessRequestMail;
use db::DbErr;
use kernel::{AuditAction, AuditDetail, Time};
use sea_orm::{
    QueryOrder as _, QuerySelect as _, UpdateMany,
    entity::prelude::*,
    sea_query::{Expr, LockBehavior, LockType},
};
use service::Timer;

use crate::{
    Organisations,
    domain::access_request::Step,
    entity::access_request::{Column, Entity, Model, State},
    foundation::change::Change,
    shared_rules::{
        approvals::{
            approver_search::find_approvers,
            lifecycle::{Decision, announce, conclude, publish_shared_mails, record_of},
            reassignment,
        },
        consequences::requests,
    },
};

/// The maximum of requests in one transaction. Each can cause a hundred emails.
const BATCH: usize = 10;

/// Returns the timer for pending requests: it reminds approvers, marks requests as overdue and lets them
/// expire.
///
/// The reminder comes one day before a request is overdue. The approvers are looked up again each time.
///
/// Events: `organisation.access_request.overdue.v1` and `….expired.v1`. Emails are sent with the reminder and
/// the expiry.
pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.access-requests", service, |it| Box::pin(remind_and_expire(it)))
}

/// Processes one batch. Returns true if more requests may be due.
///
/// Several instances can run at the same time: each request is locked by only one of them.
pub(crate) async fn remind_and_expire(service: &Organisations) -> Result<bool, DbErr> {
    let due = |now: Time| {
        Entity::find()
            .filter(Column::NextChangeAt.lte(now))
            .order_by_asc(Column::NextChangeAt)
            .limit(BATCH as u64)
    };
    // Most runs find nothing. For these, do not take SQLite's write lock.
    if due(service.clock.now()).one(service.database.read()).await?.is_none() {
        return Ok(false);
    }
    let change = service.begin_as_usher(AuditAction::AccessRequestsRemindAndExpire).await?;
    let claimed = due(change.now)
        .lock_with_behavior(LockType::NoKeyUpdate, LockBehavior::SkipLocked)
        .all(change.connection())
        .await?;
    for request in &claimed {
        let Some(planned) = request.next_change_at else { continue };
        // Bulk changes close no requests: an import, or the replacement of a role.
        if requests::close(&change, request).await? {
            continue;
        }
        if planned == reassignment::QUEUED {
            reassignment::hand_over(&change, request).await?;
            continue;
        }
        let (step, next) = request.deadlines().step(planned, change.now);
        match step {
            Step::Remind => remind(&change, request, next).await?,
            Step::Overdue => mark_overdue(&change, request, next).await?,
            Step::Expire => expire(&change, request).await?,
        }
    }
    change.commit_as_usher().await?;
    Ok(claimed.len() == BATCH)
}

async fn remind(change: &Change<'_>, request: &Model, next: Option<Time>) -> Result<(), DbErr> {
    let approvers = find_approvers(change, request, change.now).await?;
    let reminded =
        plan(request, next).col_expr(Column::NoApprovers, Expr::value(approvers.none_near));
    reminded.exec(change.connection()).await?;
    publish_shared_mails(change, request, &approvers.people, AccessRequestMail::Reminded).await
}

async fn mark_overdue(
    change: &Change<'_>,
    request: &Model,
    next: Option<Time>,
) -> Result<(), DbErr> {
    let approvers = find_approvers(change, request, change.now).await?;
    let marked = plan(request, next)
        .col_expr(Column::Overdue, Expr::value(true))
        .col_expr(Column::NoApprovers, Expr::value(approvers.none_near));
    marked.exec(change.connection()).await?;
    announce(change, api::events::ACCESS_REQUEST_OVERDUE, request).await?;
    change.record(record_of(request).detail(AuditDetail::Overdue)).await
}

async fn expire(change: &Change<'_>, request: &Model) -> Result<(), DbErr> {
    conclude(change, request, State::Expired, Decision::default()).await.map(|_| ())
}

/// Sets the time of the next step. The caller has locked the request.
fn plan(request: &Model, next: Option<Time>) -> UpdateMany<Entity> {
    Entity::update_many()
        .col_expr(Column::NextChangeAt, Expr::value(next))
        .filter(Column::Id.eq(request.id))
}
