//! The events that the mailer consumes, with one file for each kind of email.

pub(crate) mod access_request_mail;
mod access_review_mail;
pub(crate) mod account_mail;
mod delivery_resent;
pub(crate) mod invitation_issued;
pub(crate) mod member_added;

use std::{sync::Arc, time::Duration};

use api::notification::v1::WithdrawalReason;
use bus::{Bus, Queue};
use service::{Consumer, HandlerError, Infra, MAIL_QUEUES, Message};
use tokio::sync::{Semaphore, SemaphorePermit};

use crate::{
    Mailer,
    peers::{token_error, withdraw},
    priority::Flow,
    turns::{self, Capacity, Turn},
};

/// The routing keys of each of the [`MAIL_QUEUES`].
const BINDINGS: [&[&str]; 5] = [
    invitation_issued::KEYS,
    &[api::events::ACCESS_REQUEST_MAIL, api::events::ACCESS_REVIEW_MAIL],
    member_added::KEYS,
    account_mail::KEYS,
    delivery_resent::KEYS,
];

/// The throttled turns in a row after which an email is deferred. The reply may be about this email after all, and then
/// it must not keep all others slow.
const THROTTLED_TURNS: usize = 10;
/// The cap of that deferral, which is a quarter of the event's age.
const THROTTLED_BACKOFF_CAP: Duration = Duration::from_secs(300);

/// The time for deferring redelivered messages, before one of the others can crash the mailer again.
const DEFERRAL_HEAD_START: Duration = Duration::from_millis(250);

/// An email that is to be sent.
struct DueMail {
    /// The event that first asked for it.
    cause: Message,
    flow: Flow,
    /// For a resend, the address of the first attempt. If the recipient has another one by now, nothing is sent.
    only_to: Option<String>,
}

/// Returns the capacity for each of the [`MAIL_QUEUES`].
///
/// `mails_at_once` is the number of invitation emails that are sent at once. For each other kind of email it is
/// an eighth.
pub(crate) fn capacities(infra: &Infra) -> [Capacity; 5] {
    let slots = infra.settings.mails_at_once;
    let waiting = service::max_waiting_mails(&infra.bus);
    let invitations = Capacity { slots, waiting };
    // On the in-process bus, each waiting email keeps one of a relay's batches busy.
    let waiting = if matches!(infra.bus, Bus::Memory(_)) { waiting / 4 } else { waiting };
    let others = Capacity { slots: slots.div_ceil(8), waiting };
    [invitations, others, others, others, others]
}

/// Builds the consumers. Each kind of email has its own queue, so that none waits behind another.
pub(crate) fn all(mailer: &Arc<Mailer>, capacities: [Capacity; 5]) -> Vec<Consumer> {
    let consumer = |(index, capacity): (usize, Capacity)| {
        let concurrency = capacity.slots + capacity.waiting;
        let queue = Queue { name: MAIL_QUEUES[index], bindings: BINDINGS[index], concurrency };
        let mailer = mailer.clone();
        let suspects = Arc::new(Semaphore::new(capacity.slots.into()));
        Consumer::with_long_timeout(queue, move |event| {
            let mailer = mailer.clone();
            let suspects = suspects.clone();
            async move {
                let _permit = admit(&suspects, &event).await?;
                handle(&mailer, index, event).await
            }
        })
    };
    capacities.into_iter().enumerate().map(consumer).collect()
}

/// Keeps only as many redelivered messages as can have caused a crash.
///
/// The others have only waited for their turn. They are deferred, which resets their delivery count, so an email that
/// crashes every mailer does not take them into the dead letters.
async fn admit<'a>(
    suspects: &'a Semaphore,
    event: &Message,
) -> Result<Option<SemaphorePermit<'a>>, HandlerError> {
    if !event.redelivered {
        return Ok(None);
    }
    let why = "many messages are redelivered".to_owned();
    let permit = suspects.try_acquire().map_err(|_| HandlerError::Defer(Duration::ZERO, why))?;
    tokio::time::sleep(DEFERRAL_HEAD_START).await;
    Ok(Some(permit))
}

/// Sends the email of an event at its turn. A throttled email waits for another turn, behind the others of its tenant.
async fn handle(mailer: &Mailer, queue: usize, event: Message) -> Result<(), HandlerError> {
    if invitation_issued::is_superseded(&event) {
        // Only the email of a bulk resend has a delivery already. Its event is sent to this queue alone.
        if event.queue.is_none() {
            return Ok(());
        }
        let _slot = mailer.withdrawal_slots.acquire().await;
        let auth = mailer.peers.own().await.map_err(|status| token_error(&status))?;
        return withdraw(mailer, auth, &event, WithdrawalReason::Superseded).await;
    }
    if account_mail::send_if_sms(mailer, &event).await? {
        return Ok(());
    }
    let mail = match delivery_resent::KEYS.contains(&event.routing_key.as_str()) {
        true => delivery_resent::due_mail(mailer, &event).await?,
        false => Some(DueMail { cause: event.clone(), flow: Flow::of(&event), only_to: None }),
    };
    let Some(mail) = mail else { return Ok(()) };
    let deadline = turns::deadline(&event);
    let mut place = event.time;
    for _ in 0..THROTTLED_TURNS {
        let turn = mailer.turns.wait(queue, mail.flow.clone(), event.time, place, deadline).await?;
        // In a box, so that waiting emails stay small.
        let outcome = Box::pin(send(mailer, &turn, &mail)).await;
        if !turn.was_throttled() || matches!(outcome, Err(HandlerError::Reject(_))) {
            return outcome;
        }
        place = mailer.clock.now();
    }
    let backoff = ((place - event.time) / 4).to_std().unwrap_or_default();
    let why = "the mail server throttles the account".to_owned();
    Err(HandlerError::Defer(backoff.min(THROTTLED_BACKOFF_CAP), why))
}

async fn send(mailer: &Mailer, turn: &Turn, mail: &DueMail) -> Result<(), HandlerError> {
    let auth = mailer.peers.own().await.map_err(|status| token_error(&status))?;
    let event = &mail.cause;
    let only_to = mail.only_to.as_deref();
    let key = event.routing_key.as_str();
    if invitation_issued::KEYS.contains(&key) {
        invitation_issued::invitation_issued(mailer, auth, turn, event, only_to).await
    } else if access_request_mail::KEYS.contains(&key) {
        access_request_mail::access_request_mail(mailer, auth, turn, event, only_to).await
    } else if key == api::events::ACCESS_REVIEW_MAIL {
        access_review_mail::access_review_mail(mailer, auth, turn, event, only_to).await
    } else if member_added::KEYS.contains(&key) {
        member_added::member_added(mailer, auth, turn, event, only_to).await
    } else if account_mail::KEYS.contains(&key) {
        account_mail::account_mail(mailer, auth, turn, event, only_to).await
    } else {
        // The event may come from a later version of the mailer.
        Err(HandlerError::Retry("this version of the mailer does not know the event".to_owned()))
    }
}
