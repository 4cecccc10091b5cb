//! The rules and the effect of a resend, of one email or of many.

use api::organisation::v1::{
    GetInvitationMailRequest, invitation_service_client::InvitationServiceClient,
};
use cache::RateLimit;
use db::Transaction;
use service::rate_limits::hashed;

use super::{new_message_id, publish};
use crate::{
    Notification,
    domain::{
        delivery::{MAX_GENERATIONS, Reason},
        template::Template,
    },
    entity::{
        attempt, dead_letter,
        delivery::{self, Model, State},
        suppression,
    },
    error::Error,
};

/// Queues a locked delivery as a new email.
pub(super) async fn requeue(
    tx: &Transaction,
    notification: &Notification,
    row: &mut Model,
    reason: Reason,
) -> Result<(), Error> {
    let now = notification.clock.now();
    // A held email returns to the mailer as its first event, which may be dead-lettered again.
    if reason == Reason::Held && row.is_abandoned() {
        dead_letter::delete_discarded(tx, row.event_id, service::MAIL_QUEUES[0]).await?;
    }
    // A worker may still be sending an email that has bounced in the meantime. Its record is refused, because the
    // claim is lost.
    attempt::mark_lost(tx, row, now).await?;
    row.claim_id = None;
    row.start_again(new_message_id(notification, row.id)?);
    row.change_state(State::Queued, reason, now);
    delivery::save(tx, row.clone()).await?;
    publish(tx, notification, row).await?;
    Ok(())
}

/// Counts the email towards the daily rate limit of its address.
///
/// The limit counts invitations, added members and resends, because people ask for them. It does not count emails
/// that Usher sends by itself, such as reminders, or further attempts.
pub(super) async fn count_mail(notification: &Notification, recipient: &str) -> Result<(), Error> {
    let limit = [(notification.emails_per_recipient, hashed(recipient))];
    match RateLimit::first_exceeded(&notification.cache, limit).await {
        None => Ok(()),
        Some((_, retry_after)) => Err(Error::TooManyMails(retry_after)),
    }
}

/// Fails if the state, the number of resends or the suppression list forbids a resend.
pub(super) async fn require_resendable(
    connection: &db::Connection,
    row: &Model,
    force: bool,
) -> Result<(), Error> {
    let may_be_sent = match row.state {
        State::Failed | State::Bounced | State::Suppressed => true,
        State::Sent => force,
        State::Queued | State::Sending => false,
    };
    if !may_be_sent {
        return Err(Error::DeliveryNotResendable(row.state.as_str()));
    }
    if row.generation >= MAX_GENERATIONS {
        return Err(Error::DeliveryResentTooOften(MAX_GENERATIONS));
    }
    if suppression::blocking_reason(connection, &row.recipient, &row.template).await?.is_some() {
        return Err(Error::AddressSuppressed);
    }
    Ok(())
}

/// Fails if the email is about an invitation that does not need it any more. No transaction may be open.
///
/// The mailer finds this out, too, and sends nothing. So if the organisation service gives no answer, let the
/// resend through.
pub(super) async fn require_needed(notification: &Notification, row: &Model) -> Result<(), Error> {
    let Some(invitation) = row.invitation_id.filter(|_| row.issue > 0) else { return Ok(()) };
    let request = GetInvitationMailRequest {
        invitation_id: invitation.to_string(),
        issue: row.issue,
        expired: row.template == Template::InvitationExpired.key(),
    };
    let Ok(auth) = notification.peers.own().await else { return Ok(()) };
    let mut client = InvitationServiceClient::new(notification.peers.organisation(auth));
    match client.get_invitation_mail(request).await {
        Ok(answer) if answer.get_ref().superseded => Err(Error::DeliverySuperseded),
        _ => Ok(()),
    }
}
