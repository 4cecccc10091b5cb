//! The emails about invitations that wait for their turn.
//!
//! A broker's queue cannot tell bulk emails from single invitations, or one tenant from another, and links would expire
//! while they wait there. So the events of bulk emails are held in the database, as are those of single invitations
//! during a burst. [`dispatch`] publishes held events as earlier emails are sent.
//!
//! There are two classes: bulk emails (imports, reminders, expiry notices and bulk resends) and single invitations.
//! Each class has a window, which limits its emails in flight: those that are published but have no outcome yet. The
//! window's size is the number of emails that the mailers send in eight seconds, but at least five. Its cap is 192 (48
//! without RabbitMQ). The cap is halved while the other class has emails waiting for a turn, and raised by the number
//! of emails sent in the last half second.
//!
//! Root organisations share the window equally. Some extra room is reserved, so that a root that starts sending later
//! need not wait for the others. Single invitations skip the queue until their root has a full window in flight.
//!
//! If the mail server defers an email because of greylisting or a full mailbox, other emails are not affected. So the
//! mailer reports the deferral through the cache, and the email leaves the window at once. After 50 deferrals in a row,
//! the problem is probably general, and the mailer stops reporting them. Other deferred emails count only against their
//! own root's share.
//!
//! If no outcomes arrive at all, releasing stops after a few hundred emails. To find out whether sending works again,
//! one email at a time is then released as a probe, at intervals that grow to half an hour. Each root that starts
//! sending during that time also gets a probe.
//!
//! If an email is held for a minute or more, the invitation's expiry and reminder are postponed by the time waited:
//! periodically during the wait, and again at the release. If somebody changes the expiry, only the wait after that
//! change counts. The etag and the membership's dates do not change. A held reminder does not extend the link, and is
//! dropped if the link would expire before the reminder is sent.
//!
//! Resending an email republishes its original event, to the mailers only. Revoking or accepting an invitation, or
//! reissuing it with a new link, cancels its held email. Stopping an import, or archiving or moving an organisation,
//! does not. A suspended root gets no turns, so its emails wait until the root is resumed.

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

/// This process's part of the queue. Clones share it.
#[derive(Clone)]
pub(crate) struct MailQueue {
    /// The emails in flight that both classes share.
    capacity: usize,
    local: Arc<Mutex<LocalState>>,
}

/// Tracks the single emails that skip the queue. They are counted in memory, so they need no database write.
#[derive(Default)]
struct LocalState {
    /// The emails that skipped the queue and are still in flight.
    direct: Vec<Model>,
    /// The progress of single emails. The database stores it only while some of them have a row in the queue.
    progress: mail_progress::Model,
    window: Window,
    /// The mailers' last report.
    pace: MailPace,
    /// For each root, how many slots of the window its rows in the database take: one per released email in flight. A
    /// root with held emails is counted as filling the window, so that its new emails cannot overtake the held emails.
    used: HashMap<Uuid, usize>,
    /// When an email was last added, released or finished.
    active_at: Option<Instant>,
    polled_at: Option<Instant>,
}

impl MailQueue {
    pub(crate) fn new(bus: &Bus) -> Self {
        let capacity = usize::from(service::max_waiting_mails(bus)) * 3 / 4;
        let window = Window { capacity, ..Window::default() };
        let local = LocalState { window, ..LocalState::default() };
        Self { capacity, local: Arc::new(Mutex::new(local)) }
    }

    /// Returns a cutoff: an email released before this time counts as delayed. Allows for the wait inside a mailer.
    pub(crate) fn delayed_before(&self, now: Time) -> Time {
        now - mail_window::timeout(self.local().window.interval).max(MAX_USUAL_WAIT)
    }

    fn local(&self) -> MutexGuard<'_, LocalState> {
        self.local.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the pace that the mailers report through the cache.
    ///
    /// While the cache is down, keeps the last reported send rate. If there is such a rate, also sets `has_long_wait`
    /// as a precaution: emails without an outcome may still be waiting for their turn in a mailer.
    async fn pace(&self, cache: &Cache) -> MailPace {
        let report = MailPace::try_read(cache).await;
        let last = &mut self.local().pace;
        *last = report.unwrap_or(MailPace { has_long_wait: last.interval.is_some(), ..*last });
        *last
    }

    /// Returns true if an email may be published at once, and counts it.
    fn admit(&self, mail: &Model, now: Time) -> bool {
        let mut local = self.local();
        local.active_at = Some(Instant::now());
        if mail.is_bulk {
            return false;
        }
        let used_by_root = local.direct.iter().filter(|sent| sent.root_id == mail.root_id).count()
            + local.used.get(&mail.root_id).unwrap_or(&0);
        // A root with few emails in flight may exceed the capacity, so that other roots' bursts cannot block it.
        let reserve = if used_by_root < HANDFUL { self.capacity } else { 0 };
        let fits = used_by_root < local.window.size()
            && local.direct.len() < local.window.capacity + reserve;
        if fits {
            local.direct.push(Model { released_at: Some(now), ..mail.clone() });
        }
        fits
    }
}

/// Asks for emails. Their events are published with the change if the budget allows, and are held otherwise.
pub(crate) async fn add(change: &Change<'_>, mails: Vec<Model>) -> Result<(), DbErr> {
    let (direct, held): (Vec<_>, Vec<_>) =
        mails.into_iter().partition(|mail| change.service.mail_queue.admit(mail, change.now));
    change.publish(Vec::from_iter(direct.iter().map(|mail| mail.event(false)))).await?;
    // The metrics count an invitation at its creation, not at its turn.
    change.note_events(held.iter().map(|mail| mail.routing_key().to_owned()));
    insert(change, held).await
}

/// Asks for the reminders or the expiry notices of invitations, as bulk emails.
pub(crate) async fn add_notices(
    change: &Change<'_>,
    kind: Kind,
    invitations: &[&invitation::Model],
) -> Result<(), DbErr> {
    let places: Vec<_> = invitations.iter().map(|it| it.organisation_id).collect();
    let roots = organisation::roots(change, &places).await?;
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

/// Publishes the held events of a locked invitation, marked as superseded so that no email is sent. Call this before
/// publishing the event that supersedes them.
pub(crate) async fn supersede(change: &Change<'_>, invitation: Uuid) -> Result<(), DbErr> {
    let held = Entity::delete_many()
        .filter(Column::InvitationId.eq(invitation))
        .filter(Column::ReleasedAt.is_null());
    let held = held.exec_with_returning(change.connection()).await?;
    let events = held.iter().map(|mail| mail.event(true)).collect();
    service::republish_all(change, &change.service.clock, events).await
}

/// Notes that a locked invitation has a new expiry, which the wait so far must not extend.
pub(crate) async fn restart_wait(
    change: &Change<'_>,
    invitation: &invitation::Model,
) -> Result<(), DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::ExtendedAt, Expr::value(change.now))
        .col_expr(Column::ExtendAt, Expr::value(queued_mail::extend_at(invitation, change.now)))
        .filter(Column::InvitationId.eq(invitation.id))
        .filter(Column::Kind.eq(Kind::Link));
    update.exec(change.connection()).await.map(drop)
}

async fn insert(change: &Change<'_>, mails: Vec<Model>) -> Result<(), DbErr> {
    let rows = mails.into_iter().map(|mail| mail.into_active_model());
    db::insert_all::<queued_mail::ActiveModel>(change, rows.collect()).await.map(drop)
}
