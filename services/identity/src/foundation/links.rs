//! Emailed links and one-time codes, which prove that a person controls an address. Each has a ticket.

pub(crate) mod codes;
pub(crate) mod inspect;
pub(crate) mod revocation;
pub(crate) mod single_use;
pub(crate) mod work_mailboxes;

use std::{net::IpAddr, time::Duration};

use api::identity::v1::AccountMail;
use db::{DbErr, Transaction};
use kernel::{Malformed, Sealed, Uuid};
use sea_orm::{EntityTrait as _, IntoActiveModel as _};

use crate::{
    Identity,
    entity::{
        ticket::{self, Purpose},
        user,
    },
    error::Error,
    foundation::{
        device::network::ClientNetwork,
        rate_limits::{
            MESSAGES_PER_ADDRESS, MESSAGES_PER_REQUESTER, MESSAGES_PER_SHARED_NETWORK,
            lockout_duration::Backoff,
        },
    },
};

/// Size of the `return_path` of a password reset or a sign-up.
const MAX_RETURN_PATH_BYTES: usize = 8_000;

/// Every link has this generation. There are no others.
const GENERATION: i32 = 1;

/// Returns the token at the end of a ticket's link.
pub(crate) fn link_token(identity: &Identity, ticket: Uuid) -> String {
    identity.link_key.seal(Sealed { id: ticket, generation: GENERATION })
}

/// Parses the token of a link. It has 70 characters, but a wrong one is an invalid link rather than a
/// malformed field.
pub(crate) fn parse_token(text: String) -> Result<String, Malformed> {
    match text.len() {
        1..=200 => Ok(text),
        _ => Err(Malformed("the token at the end of the emailed link")),
    }
}

/// Parses the path of a page of the gateway, or the empty text.
pub(crate) fn parse_return_path(text: String) -> Result<String, Malformed> {
    let is_path = text.starts_with('/')
        && text.len() <= MAX_RETURN_PATH_BYTES
        && !text.contains(char::is_control);
    if text.is_empty() || is_path { Ok(text) } else { Err(Malformed("a path such as /invite")) }
}

/// Stores a ticket, and asks the mailer to send its message.
///
/// Event: `identity.account.mail.v1`.
pub(crate) async fn send(
    identity: &Identity,
    tx: &Transaction,
    ticket: ticket::Model,
    mail: AccountMail,
) -> Result<(), DbErr> {
    let id = ticket.id;
    ticket::Entity::insert(ticket.into_active_model()).exec_without_returning(&**tx).await?;
    identity.publish_email(tx, mail, id).await
}

/// Emails a password reset link to a user who has not asked for it.
pub(crate) async fn send_password_link(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
) -> Result<(), DbErr> {
    send(identity, tx, password_link(identity, user), AccountMail::PasswordReset).await
}

/// Emails a password reset link on the word of staff with `users.manage`. It works even at a work domain.
pub(crate) async fn send_vouched_link(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
) -> Result<(), DbErr> {
    let state = work_mailboxes::VOUCHED.to_owned();
    let link = ticket::Model { state, ..password_link(identity, user) };
    send(identity, tx, link, AccountMail::PasswordReset).await
}

fn password_link(identity: &Identity, user: &user::Model) -> ticket::Model {
    let id = identity.clock.new_id();
    let link = ticket::Model::new(id, Purpose::Password, user.email.clone(), identity.clock.now());
    ticket::Model { user_id: Some(user.id), locale: user.locale.clone(), ..link }
}

/// Counts a message to an address. Returns how long the next one for the same purpose must wait.
///
/// After three messages in a day, there is a lockout before each further one. It is at most an hour, and never longer
/// than the message works. So there is always one that works, however many somebody else asks for.
///
/// `by` is the network that asks for a new password or an account, or else the person or the service. More than thirty
/// requests an hour by one network or person are refused, and more than 1,000 from one of the `unlimited_networks`.
/// A service has no such limit.
pub(crate) async fn admit(
    identity: &Identity,
    purpose: Purpose,
    address: &str,
    by: &str,
) -> Result<Duration, Error> {
    let of = match purpose {
        Purpose::Password | Purpose::SignUp => format!("{purpose:?} to {address}"),
        // Nobody can use up what others may ask for.
        _ => format!("{purpose:?} to {address} by {by}"),
    };
    let longest = purpose.lifetime().to_std().unwrap_or(Duration::MAX);
    let address = Backoff::new(MESSAGES_PER_ADDRESS, &of).with_max_delay(longest);
    let is_service = [Purpose::Code, Purpose::Registration].contains(&purpose);
    let is_shared = by
        .parse::<IpAddr>()
        .is_ok_and(|ip| ClientNetwork::from(ip).is_in(&identity.unlimited_networks));
    if !is_service {
        let limit = if is_shared { MESSAGES_PER_SHARED_NETWORK } else { MESSAGES_PER_REQUESTER };
        Backoff::new(limit, by).require(&identity.cache).await?;
    }
    Ok(address.enter(&identity.cache).await.1)
}
