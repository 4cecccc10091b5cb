use std::time::Duration;

use api::identity::v1::{CreateSessionRequest, CreateSessionResponse};
use kernel::{EmailAddress, Fields};
use sea_orm::{entity::prelude::*, sea_query::Expr};
use secrecy::SecretString;

use super::{
    Challenge, ChallengeProgress, Policy, authenticate,
    new_session::admit,
    only_active_users::{lock_active, may_email_link, require_usable},
    remembered_browsers,
};
use crate::{
    Identity,
    authentication::{
        passwords::{lockout::Attempt, reauthentication::parse_current},
        sessions::methods::Method,
        sign_in_history::entries::outcome_of,
    },
    domain::required_factors::Goal,
    entity::user,
    error::Error,
    foundation::device::Device,
};

/// Signs a user in with email address and password.
///
/// An unknown address and a wrong password get the same answer, after the same time. A suspension is revealed only to
/// a caller who knows the password. [`crate::authentication::passwords::lockout`] limits the number of wrong passwords.
///
/// In these cases, the right password does not yet give a session:
///
/// - The person must change their password. They get a link for that by email.
/// - A change of the account's address is disputed ([`crate::accounts::email_changes::disputes`]).
/// - A second factor is required. The person gets a challenge for it.
///
/// Publishes `identity.account.mail.v1`, which requests an email, if the browser is new or the password must change.
pub(crate) async fn create_session(
    identity: &Identity,
    device: Device,
    request: CreateSessionRequest,
) -> Result<CreateSessionResponse, Error> {
    let CreateSessionRequest { email, password, device: _ } = request;
    let mut fields = Fields::default();
    let email = fields.read("email", EmailAddress::parse(&email));
    let password = fields.read("password", parse_current(&password));
    let (Some(email), Some(password)) = (email, password) else {
        return Err(Error::Invalid(fields));
    };
    // If the queue for password hashing is full, refuse the call now, before it costs a query.
    identity.hashing.ensure_place()?;
    let user = user::of_email(&email).one(identity.database.read()).await?;
    let mut failed_check = None;
    let answer =
        sign_in(identity, &device, &email, password.clone(), user.as_ref(), &mut failed_check)
            .await;
    if let Err(error) = &answer
        && let Some(outcome) = outcome_of(error, user.as_ref())
    {
        match user {
            Some(user) => {
                identity.record_failure(user.id, &device, Some(Method::Password), outcome)
            }
            None => identity.log_failure(None, &device, Method::Password, outcome),
        }
    }
    // The wait comes last, so that a caller who hangs up is still counted and recorded.
    if let Some(taken) = failed_check {
        identity.refusal_time.wait(password, taken).await;
    }
    answer
}

/// Sets `failed_check` to the time that the check has taken, if the password is wrong.
async fn sign_in(
    identity: &Identity,
    device: &Device,
    email: &EmailAddress,
    password: SecretString,
    user: Option<&user::Model>,
    failed_check: &mut Option<Duration>,
) -> Result<CreateSessionResponse, Error> {
    let device_number = user.and_then(|user| identity.known_device(device, user.id));
    // Wrong passwords are counted under this key. It includes how often a lockout was lifted, so that lifting one
    // starts a new count.
    let lockout_key = (email.as_str(), user.map_or(0, |user| user.unlocks));
    let unlimited = &identity.unlimited_networks;
    let attempt = Attempt::new(&identity.cache, lockout_key, device.from, device_number, unlimited);
    let attempt = attempt.begin().await?;

    let user = user.filter(|user| user.status != user::Status::Invited);
    let hash = user.and_then(|user| user.password_hash.clone());
    let check = identity.hashing.verify_timed(device.from, password.clone(), hash);
    let (matches, taken) = match check.await {
        Ok(checked) => checked,
        Err(error) => {
            attempt.refund().await;
            return Err(error);
        }
    };
    let Some(user) = user.filter(|_| matches) else {
        *failed_check = Some(taken);
        return Err(attempt.fail().await);
    };
    if user.status == user::Status::Suspended {
        attempt.refund().await;
        return Err(Error::AccountSuspended);
    }

    attempt.succeed().await;
    if let Err(error) = renew_hash(identity, device, user, password).await {
        // The old hash still works, and the next sign-in tries again.
        tracing::warn!(?error, "a password could not be rehashed");
    }
    let policy = Policy::fetch(identity, user.id, None).await?;
    let may_email = may_email_link(identity, user, device).await;

    let tx = identity.database.begin().await?;
    // The account may have been suspended, or its password changed, while the typed password was being verified.
    let user = lock_active(&tx, user).await?;
    let tx = require_usable(identity, tx, &user, may_email).await?;
    let progress =
        ChallengeProgress::new(Goal::SignIn, policy, &[Method::Password], identity.clock.now());
    let mut challenge = Challenge::new(identity, user, progress);
    remembered_browsers::apply(identity, &tx, &mut challenge, device).await?;
    admit(identity, authenticate(identity, tx, challenge).await?, device).await
}

/// Hashes the password again if its stored hash was made with outdated parameters.
async fn renew_hash(
    identity: &Identity,
    device: &Device,
    user: &user::Model,
    password: SecretString,
) -> Result<(), Error> {
    let Some(hash) =
        user.password_hash.as_deref().filter(|hash| identity.hashing.would_renew(hash))
    else {
        return Ok(());
    };
    let renewed = identity.hashing.hash(device.from, password).await?;
    user::Entity::update_many()
        .col_expr(user::Column::PasswordHash, Expr::value(renewed))
        .filter(user::Column::Id.eq(user.id))
        // Another call may have changed the password since.
        .filter(user::Column::PasswordHash.eq(hash))
        .exec(identity.database.write())
        .await?;
    Ok(())
}
