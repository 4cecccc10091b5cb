use api::identity::v1::{AccountMail, CreateSessionRequest, CreateSessionResponse};
use kernel::{EmailAddress, Fields};
use sea_orm::{
    QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, LockType},
};
use secrecy::SecretString;

use super::{attempts::Attempt, password::parse_current};
use crate::{
    Identity, challenges,
    device::Device,
    entity::{challenge::Purpose, user},
    error::Error,
    hashing::is_outdated,
};

/// Signs a user in with mail address and password.
///
/// An unknown address and a wrong password get the same answer, after the same time. Only the right password
/// shows that an account is suspended. [`super::attempts`] limits how often a password may be wrong.
///
/// If the hash of the password was made with earlier parameters, the password is hashed anew. A person who
/// must change their password gets a link for that by mail. Nobody can sign in while two addresses want the account
/// ([`crate::disputes`]).
///
/// Event: `identity.account.mail.v1`, if a browser is new, or if the password must be changed.
pub(crate) async fn create(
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
    identity.hashing.ensure_place()?;
    let user = user::of_email(&email).one(identity.database.read()).await?;
    let known = identity.device_key(device.is_browser).open(&device.token);
    let known = known.filter(|known| user.as_ref().is_some_and(|user| user.id == known.id));
    let number = known.map(|known| known.generation);
    let attempt =
        Attempt::begin(&identity.cache, &email, device.from, number, &identity.unlimited_networks)
            .await?;

    let user = user.filter(|user| user.status != user::Status::Invited);
    let hash = user.as_ref().and_then(|user| user.password_hash.clone());
    let matches = match identity.hashing.verify(device.from, password.clone(), hash).await {
        Ok(matches) => matches,
        Err(error) => {
            attempt.take_back().await;
            return Err(error);
        }
    };
    let Some(user) = user.filter(|_| matches) else {
        return Err(attempt.fail().await);
    };
    if user.status == user::Status::Suspended {
        attempt.take_back().await;
        return Err(Error::AccountSuspended);
    }

    // The link for a new password counts like one that the person has asked for.
    let may_mail = !user.must_change_password || user.is_disputed() || {
        let by = device.from.to_string();
        let wait = challenges::admit(identity, Purpose::Password, &user.email, &by).await;
        wait.is_ok_and(|wait| wait.is_zero())
    };
    let tx = identity.database.begin().await?;
    // The account may have been suspended, or got another password, while this one was hashed.
    let current = user::Entity::find_by_id(user.id)
        .filter(user::Column::Status.eq(user::Status::Active))
        .filter(user::Column::PasswordChangedAt.eq(user.password_changed_at))
        .lock(LockType::Share)
        .one(&*tx)
        .await?;
    let user = current.ok_or(Error::CredentialsInvalid)?;
    if user.is_disputed() {
        attempt.succeed().await;
        return Err(Error::EmailDisputed);
    }
    if user.must_change_password {
        if may_mail {
            challenges::send_password_link(identity, &tx, &user).await?;
        }
        tx.commit().await?;
        attempt.succeed().await;
        return Err(Error::PasswordChangeRequired);
    }
    let session = identity.begin_session(&tx, user.id, &device).await?;
    if device.is_browser && known.is_none() {
        identity.publish_mail(&tx, AccountMail::NewDevice, session.id).await?;
    }
    tx.commit().await?;
    attempt.succeed().await;
    if let Err(error) = renew_hash(identity, &device, &user, password).await {
        // The next sign-in can do it.
        tracing::warn!(?error, "a password is not hashed anew");
    }
    let tokens = identity.tokens(&user, &session)?;
    let device_token = match known {
        Some(_) => device.token,
        None => identity.new_device(user.id, device.is_browser),
    };
    Ok(CreateSessionResponse { tokens: Some(tokens), user: Some(user.into()), device_token })
}

/// Hashes the password anew if its hash was made with earlier parameters.
async fn renew_hash(
    identity: &Identity,
    device: &Device,
    user: &user::Model,
    password: SecretString,
) -> Result<(), Error> {
    let Some(hash) = user.password_hash.as_deref().filter(|hash| is_outdated(hash)) else {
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
