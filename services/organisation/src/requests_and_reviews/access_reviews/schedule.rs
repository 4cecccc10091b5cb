//! The scans, the emails and the recurrence of a review. No step changes a member's rights.
//!
//! Each step commits with its events, so it happens exactly once, even after a crash.

use api::organisation::v1::{AccessReviewMail as Mail, AccessReviewMailDue};
use kernel::{AuditAction, AuditDetail, Duration, Months, Time};
use sea_orm::{
    ExprTrait as _, JoinType, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
};
use service::{Event, Timer};

use super::{current_rights::Present, lock, record, require_to_manage, save, scan, who_may_review};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        access_review::{Column, Entity, Model, State},
        access_review_item as item, membership,
        membership_role::{self, Column as Holder},
        organisation, person, role,
    },
    foundation::change::Change,
};

/// Time between two reminders of an access review.
pub(super) const MIN_REMINDER_INTERVAL: Duration = Duration::days(1);
/// The emails of one transaction.
const BATCH: usize = 100;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    Scan,
    Ask,
    StartReminders,
    Remind,
    Report,
    Repeat,
}

/// Returns the next step of a review, and its time.
pub(super) fn next_step(review: &Model) -> Option<(Time, Step)> {
    let Model { created_at, due_at, reminded_at, reported_at, .. } = *review;
    let months = Months::new(review.repeat_months.unsigned_abs());
    let repeat_at = created_at.checked_add_months(months).filter(|it| *it > created_at);
    let scan = review.scan_at.map(|at| (at, Step::Scan));
    if review.state != State::Open {
        return scan.or(repeat_at.map(|at| (at, Step::Repeat)));
    }
    let remind_at = due_at - (due_at - created_at) / 4;
    let needs_reminder = reminded_at.is_none_or(|at| at + MIN_REMINDER_INTERVAL < remind_at);
    let report_at = reported_at.map_or(due_at, |at| Ord::max(due_at, at + MIN_REMINDER_INTERVAL));
    let steps = [
        scan,
        review.ask_after.map(|_| (created_at, Step::Ask)),
        needs_reminder.then_some((remind_at, Step::StartReminders)),
        review.remind_after.and(reminded_at).map(|at| (at, Step::Remind)),
        reported_at.is_none_or(|at| at < due_at).then_some((report_at, Step::Report)),
        repeat_at.map(|at| (Ord::max(at, due_at), Step::Repeat)),
    ];
    steps.into_iter().flatten().min()
}

pub(crate) fn timer(service: Organisations) -> Timer {
    let timer =
        Timer::polling("organisation.access-reviews-schedule", service, |it| Box::pin(run(it)));
    timer.every(std::time::Duration::from_secs(5))
}

/// Takes one due step. Returns true if there may be more.
pub(super) async fn run(service: &Organisations) -> Result<bool, DbErr> {
    let due = Entity::find().filter(Column::StepAt.lte(service.clock.now()));
    let due = due.order_by_asc(Column::StepAt).one(service.database.read()).await?;
    let Some(due) = due else { return Ok(false) };
    let taken = Box::pin(try_step(service, &due)).await;
    if !matches!(taken, Ok(true)) {
        // Other reviews go first.
        let later = service.clock.now() + Duration::minutes(if taken.is_ok() { 60 } else { 1 });
        let update = Entity::update_many().col_expr(Column::StepAt, Expr::value(later));
        update.filter(Column::Id.eq(due.id)).exec(service.database.write()).await?;
    }
    taken.map(|_| true)
}

/// Returns false if the step must wait until the organisation is restored.
async fn try_step(service: &Organisations, due: &Model) -> Result<bool, DbErr> {
    use Mail::{Asked, Reminded};
    let place = organisation::Entity::find_by_id(due.organisation_id);
    if place.one(service.database.read()).await?.is_none_or(|it| it.archived_by.is_some()) {
        return Ok(false);
    }
    let change = service.begin_as_usher(AuditAction::AccessReviewsUpdate).await?;
    let Some(mut review) = lock(&change, due.id).await? else { return Ok(true) };
    match next_step(&review).filter(|(at, _)| *at <= change.now).map(|(_, step)| step) {
        Some(Step::Scan) => scan::advance(&change, &mut review).await?,
        Some(Step::Ask) => review.ask_after = email_batch(&change, &review, Asked).await?,
        Some(Step::StartReminders) => start_reminders(&mut review, change.now),
        Some(Step::Remind) => review.remind_after = email_batch(&change, &review, Reminded).await?,
        Some(Step::Report) => {
            report(&change, &review).await?;
            review.reported_at = Some(change.now);
        }
        Some(Step::Repeat) => repeat(&change, &mut review).await?,
        None => {}
    }
    save(&change, &review).await?;
    change.commit_as_usher().await?;
    Ok(true)
}

pub(super) fn start_reminders(review: &mut Model, now: Time) {
    review.reminded_at = Some(now);
    review.remind_after = Some(Uuid::nil());
}

/// Selects the roles of people who may remove members where another person's item is pending.
pub(super) fn awaited(
    connection: &db::Connection,
    review: Uuid,
    now: Time,
) -> Select<membership_role::Entity> {
    let pending = item::of(review)
        .select_only()
        .column(item::Column::Id)
        .filter(
            item::Column::ReviewerOrganisationId.into_expr().eq(Holder::OrganisationId.into_expr()),
        )
        .filter(item::Column::SubjectId.into_expr().ne(Holder::SubjectId.into_expr()))
        .filter(item::is_pending());
    let held = membership_role::Entity::find()
        .select_only()
        .distinct()
        .join(JoinType::InnerJoin, membership_role::Relation::Role.def())
        .filter(role::allowing(Permission::MembersRemove))
        .filter(membership::is_active(now))
        .filter(membership::Column::IsServiceAccount.eq(false))
        .filter(Expr::from(pending.limit(1).into_query()).is_not_null());
    membership::join_membership(connection, held)
}

/// Emails the next reviewers, and returns the cursor. It pages by person: one email covers all their organisations.
async fn email_batch(
    change: &Change<'_>,
    review: &Model,
    mail: Mail,
) -> Result<Option<Uuid>, DbErr> {
    let after = if mail == Mail::Asked { review.ask_after } else { review.remind_after };
    let places = item::of(review.id).select_only().column(item::Column::ReviewerOrganisationId);
    let people = awaited(change, review.id, change.now)
        .column(Holder::SubjectId)
        .filter(Holder::OrganisationId.in_subquery(places.into_query()))
        .filter(Holder::SubjectId.gt(after.unwrap_or_default()))
        .order_by_asc(Holder::SubjectId)
        .limit(BATCH as u64);
    let people: Vec<Uuid> = people.into_tuple().all(change.connection()).await?;
    publish(change, review, &people, mail).await?;
    Ok(people.get(BATCH - 1).copied())
}

/// Emails reviewers who have nothing to decide where an item is about to arrive, unless over a batch is pending there.
pub(super) async fn ask_late(
    change: &Change<'_>,
    review: &Model,
    mut people: Vec<&who_may_review::Reviewer>,
) -> Result<(), DbErr> {
    // The first round of emails will still reach the others.
    people.retain(|it| review.ask_after.is_none_or(|last| it.id <= last));
    let Some(first) = people.first().filter(|_| review.state == State::Open) else { return Ok(()) };
    let pending = item::assigned(review.id, Some(first.place)).filter(item::is_pending());
    let pending = pending.limit(scan::BATCH_ITEMS as u64 + 1).all(change.connection()).await?;
    if pending.len() > scan::BATCH_ITEMS {
        return Ok(());
    }
    for member in Present::read(change, review, &pending, change.now).await?.members.values() {
        people.retain(|who| !member.iter().any(|it| who_may_review::may_decide(review, who, it)));
    }
    publish(change, review, &Vec::from_iter(people.iter().map(|it| it.id)), Mail::Asked).await
}

/// Emails the starter about the due date or, if they have no email address or lost their rights, the administrators.
async fn report(change: &Change<'_>, review: &Model) -> Result<(), DbErr> {
    let Model { starter_id, organisation_id: place, .. } = *review;
    let rights = membership::rights(change, starter_id, place, change.now).await?;
    let starter = person::Entity::find_by_id(starter_id).one(change.connection()).await?;
    let mut people = vec![starter_id];
    if require_to_manage(&rights).is_err() || starter.is_none_or(|it| it.email.is_empty()) {
        people =
            who_may_review::at(change, review, &[place]).await?.iter().map(|it| it.id).collect();
    }
    publish(change, review, &people, Mail::Ended).await
}

async fn publish(
    change: &Change<'_>,
    review: &Model,
    people: &[Uuid],
    mail: Mail,
) -> Result<(), DbErr> {
    let root = organisation::root(change, review.organisation_id).await?;
    let events = Vec::from_iter(people.iter().map(|recipient| {
        let event = AccessReviewMailDue {
            access_review_id: review.id.to_string(),
            recipient_id: recipient.to_string(),
            mail: mail.into(),
            root_id: root.to_string(),
        };
        Event::required(api::events::ACCESS_REVIEW_MAIL, *recipient, &event)
    }));
    change.publish(events).await
}

/// Closes a review, and starts the next one unless its application is gone.
///
/// The starter's rights do not matter: a review grants nothing, and must not stop unnoticed when they leave.
async fn repeat(change: &Change<'_>, review: &mut Model) -> Result<(), DbErr> {
    let repeat_months = std::mem::take(&mut review.repeat_months);
    review.version += 1;
    if review.state == State::Open {
        scan::close(change, review).await?;
    }
    // Extensions must not add up until they delay each later review.
    let max_time = Duration::days(28) * repeat_months;
    let draft = Model {
        organisation_id: review.organisation_id,
        is_recursive: review.is_recursive,
        application_id: review.application_id,
        starter_id: review.starter_id,
        due_at: change.now + Ord::min(review.due_at - review.created_at, max_time),
        repeat_months,
        ..Default::default()
    };
    if scan::start(change, draft).await?.is_none() {
        change.record(record(review).detail(AuditDetail::RepeatMonths(0))).await?;
    }
    Ok(())
}

/// Returns the time from which the reviewers can be reminded again, unless that is possible now.
pub(super) fn reminders_paused_until(review: &Model, now: Time) -> Option<Time> {
    review.reminded_at.map(|at| at + MIN_REMINDER_INTERVAL).filter(|at| now < *at)
}
