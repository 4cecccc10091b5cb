//! Reconciles invitations whose email stays `queued` with their deliveries.
//!
//! An event is lost if RabbitMQ loses its data, or if a failover or a restore brings back older data. It may be the
//! event that asks for the email, or the one that reports it.

use api::notification::v1::{
    Delivery, ListDeliveriesRequest, delivery_service_client::DeliveryServiceClient,
};
use bus::{Bus, QueueDepth};
use db::outbox;
use kernel::{Duration, Time, Uuid};
use sea_orm::{Condition, QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::Func};
use service::{Counter, MAIL_QUEUES, Timer};
use tonic::Status;

use crate::{
    Organisations,
    entity::{
        invitation::{self, Column, DeliveryState, Entity, MAIL_EVENTS, Model},
        organisation, queued_mail,
    },
    foundation::writers::Update,
    outbound::mail_queue::backlog::Backlog,
};

/// How long an email is queued before its first check. The alert about waiting invitations fires after five minutes.
const GRACE: Duration = Duration::minutes(3);
/// Internal: time between two checks of an invitation whose email is still queued.
const MAX_CHECK_INTERVAL: Duration = Duration::hours(6);
/// The time until the next check while the event may still be in a backlog.
const BACKLOG_WAIT: Duration = Duration::minutes(1);
const POLL: std::time::Duration = std::time::Duration::from_secs(5);
/// The number of invitations in one run. Each costs one call.
const BATCH: usize = 100;

/// What becomes of an invitation whose email is queued.
#[derive(Debug, PartialEq, Eq)]
enum Verdict {
    /// The delivery has ended, in this state, for this reason and at this time.
    Correct(DeliveryState, String, Option<Time>),
    /// The notification service still works on the delivery, and recovers it if its message is lost.
    InProgress,
    /// The event may still be on its way to the mailer.
    InBacklog,
    /// The event is published again under its first identifier, so a copy that turns up sends no second email.
    Republish,
    /// The event's identifier is not known. The email is shown as failed, and somebody can reissue the invitation.
    Lost,
}

/// Returns the timer. It counts its repairs in `usher_invitations_reconciled_total{outcome}`.
///
/// Events: `organisation.invitation.created.v1` or `….reissued.v1`, under the identifier that they had before.
pub(crate) fn timer(service: Organisations, bus: Bus) -> Timer {
    let repairs = Counter::new("usher_invitations_reconciled", "Invitations whose event was lost");
    for outcome in ["corrected", "republished", "lost"] {
        repairs.begin_at_zero(&[("outcome", outcome)]);
    }
    let state = (service, bus, repairs);
    Timer::polling("organisation.invitations-reconcile", state, |(service, bus, repairs)| {
        Box::pin(reconcile(service, bus, repairs))
    })
    .every(POLL)
}

/// Reconciles one batch. Returns true if more may be due at once.
async fn reconcile(service: &Organisations, bus: &Bus, repairs: &Counter) -> Result<bool, DbErr> {
    let due = due(service).await?;
    if due.is_empty() || fault::is_off("reconcile") {
        return Ok(false);
    }
    // In the order in which an event travels, so that it is seen in one of the three places.
    let unpublished = unpublished(service, &due).await?;
    let queue = match bus {
        // The outbox is the queue of this bus.
        Bus::Memory(_) => Some(QueueDepth { messages: 0, ready: 0, deferred: 0, consumers: 1 }),
        Bus::RabbitMq(_) => bus.depth(MAIL_QUEUES[0]).await,
    };
    // If the queues hold a message for each waiting invitation, none is lost. A paused mailer keeps them there.
    let database = service.database.read();
    let waiting = invitation::queued_except(database, queued_mail::held()).count(database).await?;
    let queue = queue.filter(|queue| u64::from(queue.messages) < waiting);
    let wait = match bus {
        Bus::Memory(_) => Duration::zero(),
        Bus::RabbitMq(_) => longest_wait(&Backlog::read(service).await?, bus),
    };
    let mut has_backlog = false;
    for row in &due {
        let deliveries = deliveries(service, row).await.map_err(|status| {
            DbErr::Custom(format!(
                "the notification service lists no deliveries: {}",
                status.code()
            ))
        })?;
        let may_wait = unpublished.contains(&row.id) || service.clock.now() < row.updated_at + wait;
        let verdict = judge(row, &deliveries, queue.filter(|_| !may_wait));
        has_backlog |= verdict == Verdict::InBacklog;
        let outcome = match verdict {
            Verdict::Correct(..) => Some("corrected"),
            Verdict::Republish => Some("republished"),
            Verdict::Lost => Some("lost"),
            Verdict::InProgress | Verdict::InBacklog => None,
        };
        if let (true, Some(outcome)) = (apply(service, row, verdict).await?, outcome) {
            tracing::warn!(invitation_id = %row.id, outcome, "an invitation was reconciled");
            repairs.count(&[("outcome", outcome)]);
        }
    }
    Ok(due.len() == BATCH && !has_backlog)
}

/// Returns how long an event may wait for its turn in a mailer, where the broker does not count it.
///
/// A full mailer sends all its emails in this time, even if other classes take seven of eight turns.
fn longest_wait(backlog: &Backlog, bus: &Bus) -> Duration {
    let paced = backlog.pace.interval.and_then(|it| Duration::from_std(it).ok());
    let interval = match backlog.pace.has_long_wait {
        true => backlog.interval.or(paced).unwrap_or(Duration::seconds(1)),
        // A process that has started while the cache is down has no report.
        false => backlog.interval.filter(|_| paced.is_none()).unwrap_or_default(),
    };
    interval * 8 * i32::from(service::max_waiting_mails(bus))
}

/// Returns the invitations that are due for a check, those that have waited longest first.
///
/// Held emails are not. Their release sets `updated_at`, unless the wait was negligible.
async fn due(service: &Organisations) -> Result<Vec<Model>, DbErr> {
    let now = service.clock.now();
    let since = [Column::ReconcileAt, Column::UpdatedAt].map(Expr::col);
    invitation::queued_except(service.database.read(), queued_mail::held())
        .filter(Column::UpdatedAt.lte(now - GRACE))
        .filter(Column::ExpiresAt.gt(now))
        .filter(
            Condition::any().add(Column::ReconcileAt.is_null()).add(Column::ReconcileAt.lte(now)),
        )
        .order_by_asc(Expr::from(Func::coalesce(since)))
        .limit(BATCH as u64)
        .all(service.database.read())
        .await
}

/// Returns the invitations whose event is still in the outbox.
async fn unpublished(service: &Organisations, rows: &[Model]) -> Result<Vec<Uuid>, DbErr> {
    let events = outbox::Entity::find()
        .select_only()
        .column(outbox::Column::Subject)
        .filter(outbox::Column::Subject.is_in(rows.iter().map(|row| row.id)))
        .filter(outbox::Column::RoutingKey.is_in(MAIL_EVENTS));
    events.into_tuple().all(service.database.read()).await
}

/// Returns the newest deliveries of an invitation.
async fn deliveries(service: &Organisations, row: &Model) -> Result<Vec<Delivery>, Status> {
    let request = ListDeliveriesRequest {
        organisation_id: row.organisation_id.to_string(),
        invitation_id: row.id.to_string(),
        order_by: "created_at desc".to_owned(),
        ..Default::default()
    };
    let peer = service.peers.notification(service.peers.own().await?);
    Ok(DeliveryServiceClient::new(peer).list_deliveries(request).await?.into_inner().deliveries)
}

/// Decides about an invitation. `queue` is the mailer's, or `None` if the event may be in another backlog.
fn judge(row: &Model, deliveries: &[Delivery], queue: Option<QueueDepth>) -> Verdict {
    let changed_at = |delivery: &Delivery| delivery.updated_at.as_ref().and_then(api::time);
    // Deliveries of the first release have no issue.
    let of_issue = deliveries.iter().filter(|it| {
        it.issue == row.issue || (it.issue == 0 && changed_at(it) >= Some(row.updated_at))
    });
    if let Some(newest) = of_issue.max_by_key(|it| changed_at(it)) {
        return match DeliveryState::from_event(newest.state()) {
            None | Some(DeliveryState::Queued) => Verdict::InProgress,
            Some(state) => Verdict::Correct(state, newest.reason.clone(), changed_at(newest)),
        };
    }
    let has_event_id = row.mail_event_id.is_some() && row.mail_event_issue == row.issue;
    match queue {
        // One delayed email can wait for hours, and must not hold up the repair of others.
        Some(QueueDepth { ready: 0, consumers: 1.., .. }) if has_event_id => Verdict::Republish,
        Some(QueueDepth { messages: 0, consumers: 1.., .. }) => Verdict::Lost,
        _ => Verdict::InBacklog,
    }
}

/// Carries a verdict out. Returns false if an event, a reissue or another instance has changed the row meanwhile.
///
/// The wait until the next check grows fourfold, so an event is repeated at most five times on its first day.
async fn apply(service: &Organisations, row: &Model, verdict: Verdict) -> Result<bool, DbErr> {
    let now = service.clock.now();
    let wait = match verdict {
        Verdict::InBacklog => BACKLOG_WAIT,
        _ => ((now - row.updated_at) * 3).clamp(GRACE, MAX_CHECK_INTERVAL),
    };
    let is = |column: Column, time: Option<Time>| time.map_or(column.is_null(), |it| column.eq(it));
    let update = Update::keeping_etag(Entity, Column::Id.eq(row.id))
        .set(Column::ReconcileAt, now + wait)
        .filter(Column::Issue.eq(row.issue))
        .filter(is(Column::DeliveryChangedAt, row.delivery_changed_at))
        .filter(is(Column::ReconcileAt, row.reconcile_at));
    let tx = service.database.begin().await?;
    let is_changed = match &verdict {
        Verdict::Correct(state, reason, changed_at) => {
            let update = update
                .set(Column::DeliveryState, *state)
                .set(Column::DeliveryReason, reason)
                .set(Column::DeliveryChangedAt, *changed_at)
                .set(Column::DeliveryVersion, 0);
            update.exec(&tx).await?
        }
        // Without a time of change, any later report replaces this state.
        Verdict::Lost => {
            let failed = update.set(Column::DeliveryState, DeliveryState::Failed);
            failed.set(Column::DeliveryReason, "lost").exec(&tx).await?
        }
        Verdict::InProgress | Verdict::InBacklog | Verdict::Republish => {
            update.exec_without_feed(&tx).await?
        }
    };
    if !is_changed {
        return Ok(false);
    }
    if verdict == Verdict::Republish {
        let root = organisation::root(&tx, row.organisation_id).await?;
        let single = queued_mail::Model::link(row, root, now);
        let mail = queued_mail::Entity::find_by_id(single.id).one(&*tx).await?.unwrap_or(single);
        let event = mail.event(false).only_for(MAIL_QUEUES[0]);
        service::republish_all(&tx, &service.clock, vec![event]).await?;
    }
    tx.commit().await?;
    Ok(true)
}

#[cfg(test)]
mod tests;
