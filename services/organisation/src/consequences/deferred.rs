//! Settles invitations after a change that grants to many members at once, and so cannot lock them first.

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
    change::Change,
    entity::{
        invitation::{self, Column as Invitation, State},
        membership::{self, Column as Member},
        settlement_queue::{Column, Entity, Model},
    },
};

/// The members in one run of the timer.
const BATCH: usize = 50;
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
        .columns([Invitation::InviteeId, Invitation::OrganisationId]);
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
}

/// Settles the invitations of one batch of members. Returns true if more may wait.
///
/// A failure holds up no other member. It is returned once the rest is done, because the timer then backs off.
pub(crate) async fn settle(service: &Organisations) -> Result<bool, DbErr> {
    let oldest = Entity::find().order_by_asc(Column::ChangeId).limit(BATCH as u64);
    let queued = oldest.all(service.database.read()).await?;
    let mut has_advanced = false;
    let mut outcome = Ok(false);
    for row in &queued {
        match settle_member(service, row).await {
            Ok(is_done) => has_advanced |= is_done,
            Err(error) => outcome = Err(error),
        }
    }
    if has_advanced && queued.len() == BATCH { Ok(true) } else { outcome }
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
