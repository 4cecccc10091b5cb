//! A queue in the database for emails about invitations.
//!
//! The mailer sends an email when it receives an event. If all events were published at once, one tenant's import would
//! delay everybody else's emails, and links could expire while their events wait in the broker. So this queue holds
//! events back, and [`dispatch`] publishes them as earlier emails are sent.
//!
//! # Terms
//!
//! - An email is *held* until its event is published. Publishing the event *releases* the email.
//! - A released email is *in flight* until it has an outcome, such as sent or failed.
//! - There are two *classes* of emails. *Bulk* emails are imports, reminders, expiry notices and bulk resends. *Single*
//!   emails are all other invitations.
//! - Each class has a *window*: the number of its emails that may be in flight. Root organisations share the window
//!   equally. [`mail_window`] computes its size, and decides what to release if the mail server stops answering.
//!
//! Bulk emails are always held first. A single email skips the queue, unless the window is full.
//!
//! # While an email is held
//!
//! The wait must not shorten the life of the link. So [`release`] adds the time waited to the invitation's expiry and
//! to its reminder time. This changes neither the invitation's etag nor the dates of the offered membership.
//!
//! Revoking, accepting or reissuing an invitation cancels its held email. Stopping an import does not, and neither does
//! archiving or moving an organisation. The emails of a suspended root stay held until the root is resumed.

pub(crate) mod backlog;
pub(crate) mod dispatch;
mod outcome;
mod release;
#[cfg(test)]
pub(crate) mod tests;

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Instant,
};

use bus::Bus;
use cache::Cache;
use kernel::{Duration, Time};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use service::MailPace;

use crate::{
    domain::mail_window::{self, HANDFUL, Window},
    entity::{
        invitation, mail_progress, organisation,
        queued_mail::{self, Column, Entity, Kind, Model},
    },
    foundation::change::Change,
};

/// Time before the email of an invitation counts as delayed, unless a slow send rate explains the wait.
const MAX_USUAL_WAIT: Duration = Duration::minutes(5);

/// The part of the queue that this process keeps in memory. Clones share the same state.
#[derive(Clone)]
pub(crate) struct MailQueue {
    /// The maximum number of emails in flight for both classes together. A root with few of them may exceed it.
    ///
    /// This number never changes. On each run, [`dispatch`] derives each class's `Window::capacity` from it.
    capacity: usize,
    local: Arc<Mutex<LocalState>>,
}

/// The state from which [`MailQueue::admit`] decides if a single email can skip the queue, without a database query.
#[derive(Default)]
struct LocalState {
    /// The emails that skipped the queue and are still in flight.
    direct: Vec<Model>,
    /// Statistics about single emails, such as how many were sent recently. While the queue's table has single emails,
    /// [`dispatch`] uses the statistics in the database. Otherwise it uses this copy.
    progress: mail_progress::Model,
    /// The current window of single emails.
    window: Window,
    /// The send rate that the mailers last reported.
    pace: MailPace,
    /// For each root, the number of single emails that went through the queue and are still in flight. A root with held
    /// emails is counted as filling the whole window, so that its new emails cannot overtake the held ones.
    used: HashMap<Uuid, usize>,
    /// When an email was last added, released or finished.
    active_at: Option<Instant>,
    /// When [`dispatch`] last ran.
    polled_at: Option<Instant>,
}

impl MailQueue {
    pub(crate) fn new(bus: &Bus) -> Self {
        let capacity = usize::from(service::max_waiting_mails(bus)) * 3 / 4;
        let window = Window { capacity, ..Window::default() };
        let local = LocalState { window, ..LocalState::default() };
        Self { capacity, local: Arc::new(Mutex::new(local)) }
    }

    /// Returns a cutoff: an email that was released before this time, and has not been sent, counts as delayed.
    ///
    /// At a slow send rate, emails normally wait longer in the mailer, so the cutoff is earlier.
    pub(crate) fn delayed_before(&self, now: Time) -> Time {
        now - mail_window::timeout(self.local().window.interval).max(MAX_USUAL_WAIT)
    }

    fn local(&self) -> MutexGuard<'_, LocalState> {
        self.local.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the send rate that the mailers report through the cache, or their last report if the cache is down.
    async fn pace(&self, cache: &Cache) -> MailPace {
        let report = MailPace::try_read(cache).await;
        let last = &mut self.local().pace;
        // An `interval` means that the send rate is limited, so emails can wait long in a mailer. If the report is
        // missing then, assume a long wait. Otherwise `dispatch` would take them for stuck, and release more emails.
        let has_long_wait = last.interval.is_some();
        *last = report.unwrap_or(MailPace { has_long_wait, ..*last });
        *last
    }

    /// Returns true if an email may skip the queue. In that case, also records the email as in flight.
    fn admit(&self, mail: &Model, now: Time) -> bool {
        let mut local = self.local();
        local.active_at = Some(Instant::now());
        if mail.is_bulk {
            return false;
        }
        let used_by_root = local.direct.iter().filter(|sent| sent.root_id == mail.root_id).count()
            + local.used.get(&mail.root_id).unwrap_or(&0);
        // A root with only a few emails in flight may exceed the capacity, so that busy roots cannot block it.
        let reserve = if used_by_root < HANDFUL { self.capacity } else { 0 };
        let fits = used_by_root < local.window.size()
            && local.direct.len() < local.window.capacity + reserve;
        if fits {
            local.direct.push(Model { released_at: Some(now), ..mail.clone() });
        }
        fits
    }
}

/// Requests emails. An email that may skip the queue has its event published in this transaction. The others are held.
pub(crate) async fn add(change: &Change<'_>, mails: Vec<Model>) -> Result<(), DbErr> {
    let (direct, held): (Vec<_>, Vec<_>) =
        mails.into_iter().partition(|mail| change.service.mail_queue.admit(mail, change.now));
    let superseded = false;
    change.publish(Vec::from_iter(direct.iter().map(|mail| mail.event(superseded)))).await?;
    // Count the held events in the metrics now, so that an invitation is counted when it is created.
    change.note_events(held.iter().map(|mail| mail.routing_key().to_owned()));
    insert(change, held).await
}

/// Requests the reminders or the expiry notices of invitations, as bulk emails.
pub(crate) async fn add_notices(
    change: &Change<'_>,
    kind: Kind,
    invitations: &[&invitation::Model],
) -> Result<(), DbErr> {
    let organisations: Vec<_> = invitations.iter().map(|row| row.organisation_id).collect();
    let roots = organisation::roots(change, &organisations).await?;
    let notice = |invitation: &&invitation::Model| {
        let root = roots.get(&invitation.organisation_id).copied().unwrap_or_default();
        let id = change.service.clock.new_id();
        Model {
            id,
            kind,
            is_bulk: true,
            extend_at: None,
            ..Model::link(invitation, root, change.now)
        }
    };
    add(change, invitations.iter().map(notice).collect()).await
}

/// Puts a previously requested email back into the queue, for a bulk resend. If the email is still held, nothing
/// changes. The caller must have locked the invitation.
pub(crate) async fn hold_again(change: &Change<'_>, mail: Model) -> Result<(), DbErr> {
    queued_mail::delete_released(change, vec![mail.id]).await?;
    insert(change, vec![mail]).await
}

/// Cancels the held emails of an invitation. The caller must have locked the invitation.
///
/// Their events are still published, but marked as superseded, so the mailer sends nothing. To keep the events in
/// order, call this before publishing the event that makes the emails obsolete.
pub(crate) async fn supersede(change: &Change<'_>, invitation: Uuid) -> Result<(), DbErr> {
    let held = Entity::delete_many()
        .filter(Column::InvitationId.eq(invitation))
        .filter(Column::ReleasedAt.is_null());
    let held = held.exec_with_returning(change.connection()).await?;
    let superseded = true;
    let events = held.iter().map(|mail| mail.event(superseded)).collect();
    service::republish_all(change, &change.service.clock, events).await
}

/// Call this after somebody has changed an invitation's expiry. The caller must have locked the invitation.
///
/// The time for which an email is held is added to the invitation's expiry. But the new expiry was chosen just now, so
/// only the wait from now on may be added to it.
pub(crate) async fn restart_wait(
    change: &Change<'_>,
    invitation: &invitation::Model,
) -> Result<(), DbErr> {
    let update = Entity::update_many()
        // The time from which the wait counts.
        .col_expr(Column::ExtendedAt, Expr::value(change.now))
        // The time at which the wait will next be added to the expiry.
        .col_expr(Column::ExtendAt, Expr::value(queued_mail::extend_at(invitation, change.now)))
        .filter(Column::InvitationId.eq(invitation.id))
        .filter(Column::Kind.eq(Kind::Link));
    update.exec(change.connection()).await.map(drop)
}

async fn insert(change: &Change<'_>, mails: Vec<Model>) -> Result<(), DbErr> {
    let rows = mails.into_iter().map(|mail| mail.into_active_model());
    db::insert_all::<queued_mail::ActiveModel>(change, rows.collect()).await.map(drop)
}
