//! Settles invitations after a change that cannot lock them first, such as a grant to many members at once.

use std::time::Duration;

use kernel::AuditAction;
use sea_orm::{
    Condition, ExprTrait as _, Iterable as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{LockBehavior, LockType, Query},
};
use service::Timer;

use super::settlement::lock_offered;
use crate::{
    Organisations,
    entity::{
        invitation::{self, Column as Invitation, State},
        membership::{self, Column as Member},
        settlement_queue::{Column, Entity, Model},
    },
    foundation::change::Change,
};

/// The members that one run of the timer settles.
const BATCH: usize = 50;
/// The members that one run tries. It is more than a batch, because the timer backs off after a failure.
const WINDOW: u64 = 1_000;
const RETRY_DELAY: Duration = Duration::from_secs(60);
const POLL: Duration = Duration::from_secs(5);

/// Queues the members who have an open invitation among these, with one statement.
pub(super) async fn queue(
    change: &Change<'_>,
    invitations: Select<invitation::Entity>,
) -> Result<(), DbErr> {
    let is_invitee = Condition::all()
        .add(Member::SubjectId.into_expr().eq(Invitation::InviteeId.into_expr()))
        .add(Member::OrganisationId.into_expr().eq(Invitation::OrganisationId.into_expr()));
    let rows = db::lateral_join(change, invitations, membership::Entity, is_invitee)
        .filter(Invitation::State.is_in([State::Pending, State::Expired]))
        .select_only()
        .distinct()
        .expr(Expr::value(change.service.clock.new_id()))
        .columns([Invitation::InviteeId, Invitation::OrganisationId])
        .expr(Expr::value(change.now));
    let insert = Query::insert()
        .into_table(Entity)
        .columns(Column::iter())
        .select_from(rows.into_query())
        .map_err(|error| DbErr::Custom(error.to_string()))?
        .to_owned();
    change.execute(&insert).await.map(drop)
}

/// Queues these people wherever they are members with an open invitation.
pub(super) async fn queue_invitees(change: &Change<'_>, people: Vec<Uuid>) -> Result<(), DbErr> {
    if people.is_empty() {
        return Ok(());
    }
    queue(change, db::by_keys(change, &[Invitation::InviteeId], people)).await
}

/// Returns the timer that works through the queue.
pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.invitations-settle", service, |it| Box::pin(settle(it)))
        .every(POLL)
        .with_probation(2 * RETRY_DELAY)
}

/// Settles the invitations of one batch of members. Returns true if more may wait.
///
/// A member who fails moves to the end of the queue. The error is returned once the batch is done.
pub(crate) async fn settle(service: &Organisations) -> Result<bool, DbErr> {
    let due = Entity::find().filter(Column::DueAt.lte(service.clock.now()));
    let due = due.order_by_asc(Column::DueAt).limit(WINDOW);
    let mut settled = 0;
    let mut outcome = Ok(());
    for row in due.all(service.database.read()).await? {
        match settle_member(service, &row).await {
            Ok(is_done) => settled += usize::from(is_done),
            Err(error) => {
                postpone(service, &row).await?;
                outcome = Err(error);
            }
        }
        if settled == BATCH {
            break;
        }
    }
    outcome.map(|()| settled == BATCH)
}

async fn postpone(service: &Organisations, row: &Model) -> Result<(), DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::DueAt, Expr::value(service.clock.now() + RETRY_DELAY))
        .filter(Column::ChangeId.eq(row.change_id))
        .filter(Column::SubjectId.eq(row.subject_id))
        .filter(Column::OrganisationId.eq(row.organisation_id));
    update.exec(service.database.write()).await.map(drop)
}

/// Returns false if another instance has taken the member. A transaction for each keeps the lock order.
async fn settle_member(service: &Organisations, row: &Model) -> Result<bool, DbErr> {
    let key = (row.change_id, row.subject_id, row.organisation_id);
    let change = service.begin_as_usher(AuditAction::MembersUpdate).await?;
    let claim =
        Entity::find_by_id(key).lock_with_behavior(LockType::Update, LockBehavior::SkipLocked);
    if claim.one(change.connection()).await?.is_none() {
        return Ok(false);
    }
    Entity::delete_by_id(key).exec(change.connection()).await?;
    let offered = lock_offered(&change, row.subject_id, row.organisation_id).await?;
    offered.settle(&change, false).await?;
    change.commit_as_usher().await?;
    Ok(true)
}

#[cfg(test)]
mod tests {
    use sea_orm::IntoActiveModel as _;
    use testkit::TestInfra;

    use super::*;
    use crate::{entity::organisation::PLATFORM, testing::TestService};

    testkit::on_both_databases!(failing_members_hold_up_nobody_and_are_tried_again);

    async fn failing_members_hold_up_nobody_and_are_tried_again(test_infra: TestInfra) {
        let mut fixture = TestService::set(test_infra).await;
        fixture.serve_only_rpcs().await;
        let service = &fixture.service;
        let database = service.database.write();
        let row = || {
            let id = service.clock.new_id();
            Model {
                change_id: id,
                subject_id: id,
                organisation_id: PLATFORM,
                due_at: fixture.now(),
            }
            .into_active_model()
        };
        let queued = async || Entity::find().all(database).await.unwrap().len();
        db::insert_all(database, (0..BATCH).map(|_| row()).collect()).await.unwrap();
        // A foreign key makes the deletion of these rows fail.
        let pin = "CREATE TABLE pins (a uuid, b uuid, c uuid, FOREIGN KEY (a, b, c) REFERENCES settlement_queue);
            INSERT INTO pins SELECT change_id, subject_id, organisation_id FROM settlement_queue";
        database.execute_unprepared(pin).await.unwrap();
        fixture.pass(kernel::Duration::seconds(1));
        db::insert_all(database, vec![row()]).await.unwrap();

        let error = settle(service).await.unwrap_err().to_string();
        assert!(error.to_lowercase().contains("foreign key"), "{error}");
        assert_eq!(queued().await, BATCH, "the member behind them is settled");
        assert!(!settle(service).await.expect("the failed members wait"));

        database.execute_unprepared("DELETE FROM pins").await.unwrap();
        fixture.pass(kernel::Duration::from_std(RETRY_DELAY).unwrap());
        assert!(settle(service).await.unwrap());
        assert_eq!(queued().await, 0);
    }
}
