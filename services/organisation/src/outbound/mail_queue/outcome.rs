//! Finds the emails that are no longer in flight.
//!
//! Outcomes are read from the invitations' delivery states, because another instance or the reconciler may have stored
//! them.

use std::collections::{HashMap, HashSet};

use kernel::{Duration, Time};
use sea_orm::{FromQueryResult, QuerySelect as _, entity::prelude::*};
use service::MailPace;

use crate::{
    Organisations,
    domain::mail_window::Window,
    entity::{
        invitation::{Column, DeliveryState, Entity, State, find_covered},
        queued_mail::{Kind, Model},
    },
};

/// Internal: time for which an invitation's email counts as waiting in a mailer, unless it has an outcome.
const IN_FLIGHT_TIMEOUT: Duration = Duration::days(5);
/// How far the notification service's clock may be behind.
const CLOCK_SKEW: Duration = Duration::minutes(1);
/// The overtaken emails of its root that one sent email takes out of the window. Without a limit, each trial email
/// during a pause would release another window.
const OVERTAKEN_PER_SENT: usize = 4;

#[derive(FromQueryResult)]
struct StoredOutcome {
    id: Uuid,
    state: State,
    issue: i32,
    delivery_state: Option<DeliveryState>,
    delivery_changed_at: Option<Time>,
}

/// The emails that leave the window.
#[derive(Default)]
pub(super) struct Finished {
    pub ids: HashSet<Uuid>,
    /// The number of those that a mailer has tried.
    pub tried: usize,
    /// The latest release of an email that was sent.
    pub overtaken_until: Time,
}

/// Finds the emails that have an outcome, are deferred or superseded, or were overtaken by their own root.
pub(super) async fn find_finished(
    service: &Organisations,
    in_flight: &[Model],
    window: &Window,
) -> Result<Finished, DbErr> {
    let connection = service.database.read();
    let mut deferred = HashSet::new();
    let mut stored = HashMap::new();
    let mut needless = HashSet::new();
    for some in in_flight.chunks(1_000) {
        let ids: Vec<_> = some.iter().map(|mail| mail.invitation_id).collect();
        let rows = db::by_keys::<Entity, _>(connection, &[Column::Id], ids)
            .select_only()
            .columns([Column::Id, Column::State, Column::Issue])
            .columns([Column::DeliveryState, Column::DeliveryChangedAt]);
        let rows = rows.into_model::<StoredOutcome>().all(connection).await?;
        stored.extend(rows.into_iter().map(|row| (row.id, row)));
        let events: Vec<_> = some.iter().map(|mail| mail.id).collect();
        deferred.extend(MailPace::deferred_among(&service.cache, &events).await);
        needless.extend(find_needless(connection, some, window).await?);
    }
    let mut finished = Finished::default();
    let mut sent = HashMap::<Uuid, (Time, usize)>::new();
    let mut open = Vec::new();
    for mail in in_flight {
        let released_at = mail.released_at.unwrap_or_default();
        let Some(row) = stored.get(&mail.invitation_id).filter(|it| it.issue >= mail.issue) else {
            // The transaction of a single email has not committed yet, or never will.
            finished.ids.extend((!window.is_fresh(released_at)).then_some(mail.id));
            continue;
        };
        let is_about_it = row.issue == mail.issue
            && (mail.kind == Kind::Link
                || row.delivery_changed_at >= Some(released_at - CLOCK_SKEW));
        let outcome = row.delivery_state.filter(|it| is_about_it && *it != DeliveryState::Queued);
        // Other outcomes also come while the mail server is down.
        if outcome == Some(DeliveryState::Sent) {
            let (latest, credit) = sent.entry(mail.root_id).or_default();
            *latest = released_at.max(*latest);
            *credit += OVERTAKEN_PER_SENT;
            finished.overtaken_until = released_at.max(finished.overtaken_until);
        }
        let is_needed = mail.is_current(row.state, row.issue) && !needless.contains(&mail.id);
        // Revoking an invitation is no progress of the mailers.
        let is_cancelled = !is_needed && outcome == Some(DeliveryState::Suppressed);
        let is_tried = outcome.is_some() && !is_cancelled || deferred.contains(&mail.id);
        finished.tried += usize::from(is_tried);
        let is_abandoned = window.now - released_at > IN_FLIGHT_TIMEOUT;
        if is_tried || is_abandoned || !is_needed {
            finished.ids.insert(mail.id);
        } else if !(window.has_long_wait && window.is_fresh(released_at)) {
            open.push((released_at, mail));
        }
    }
    open.sort_by_key(|(released_at, _)| *released_at);
    for (released_at, mail) in open {
        if let Some((latest, credit @ 1..)) = sent.get_mut(&mail.root_id)
            && released_at < *latest
        {
            *credit -= 1;
            finished.tried += 1;
            finished.ids.insert(mail.id);
        }
    }
    Ok(finished)
}

/// Finds the late reminders and expiry notices whose invitees have all that is offered.
///
/// A mailer drops them without an outcome, so they would fill their root's window for days.
async fn find_needless(
    connection: &db::Connection,
    in_flight: &[Model],
    window: &Window,
) -> Result<Vec<Uuid>, DbErr> {
    let notices = in_flight.iter().filter(|mail| mail.kind != Kind::Link);
    let late =
        Vec::from_iter(notices.filter(|it| !window.is_fresh(it.released_at.unwrap_or_default())));
    if late.is_empty() {
        return Ok(Vec::new());
    }
    let ids = Vec::from_iter(late.iter().map(|mail| mail.invitation_id));
    let rows = db::by_keys::<Entity, _>(connection, &[Column::Id], ids).all(connection).await?;
    let covered = find_covered(connection, &Vec::from_iter(&rows), window.now).await?;
    Ok(late.iter().filter(|it| covered.contains_key(&it.invitation_id)).map(|it| it.id).collect())
}
