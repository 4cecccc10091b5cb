//! The events that the mailer consumes, with one file for each kind of email.

mod access_request_mail;
mod account_mail;
mod delivery_resent;
pub(crate) mod invitation_issued;
mod member_added;

use std::sync::Arc;

use bus::Queue;
use service::{Auth, Consumer, HandlerError, MAIL_QUEUES, Message};

use crate::{Mailer, peers::token_error};

/// Builds the consumers. Each kind of email has its own queue, so that none waits behind another.
///
/// `mails_at_once` is the number of invitation emails that are sent at once. For each other kind of email it is
/// an eighth.
pub(crate) fn all(mailer: &Arc<Mailer>, mails_at_once: u16) -> Vec<Consumer> {
    let (invitations, others) = (mails_at_once, mails_at_once.div_ceil(8));
    // In the order of the queues.
    let kinds = [
        (invitation_issued::KEYS, invitations),
        (access_request_mail::KEYS, others),
        (member_added::KEYS, others),
        (account_mail::KEYS, others),
        (delivery_resent::KEYS, others),
    ];
    let consumer = |(name, (bindings, concurrency))| {
        let mailer = mailer.clone();
        Consumer::with_long_timeout(Queue { name, bindings, concurrency }, move |event| {
            let mailer = mailer.clone();
            async move { handle(&mailer, event).await }
        })
    };
    MAIL_QUEUES.into_iter().zip(kinds).map(consumer).collect()
}

async fn handle(mailer: &Mailer, event: Message) -> Result<(), HandlerError> {
    let auth = mailer.peers.own().await.map_err(|status| token_error(&status))?;
    if delivery_resent::KEYS.contains(&event.routing_key.as_str()) {
        return delivery_resent::delivery_resent(mailer, auth, &event).await;
    }
    send(mailer, auth, &event, None).await
}

/// Sends the email that an event asks for. If `only_to` is given, the email is sent only if that is the
/// recipient's address.
async fn send(
    mailer: &Mailer,
    auth: Auth,
    event: &Message,
    only_to: Option<&str>,
) -> Result<(), HandlerError> {
    let key = event.routing_key.as_str();
    if invitation_issued::KEYS.contains(&key) {
        invitation_issued::invitation_issued(mailer, auth, event, only_to).await
    } else if access_request_mail::KEYS.contains(&key) {
        access_request_mail::access_request_mail(mailer, auth, event, only_to).await
    } else if member_added::KEYS.contains(&key) {
        member_added::member_added(mailer, auth, event, only_to).await
    } else if account_mail::KEYS.contains(&key) {
        account_mail::account_mail(mailer, auth, event, only_to).await
    } else {
        // The event may come from a later version of the mailer.
        Err(HandlerError::Retry("this version of the mailer does not know the event".to_owned()))
    }
}
