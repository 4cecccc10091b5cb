//! Device logins: a command line client signs a person in, who approves it in a browser (after RFC 8628).
//!
//! The device grant of applications shares the rows and the limits, but has other [`CodeKeys`].

pub(crate) mod approve;
pub(crate) mod deny;
pub(crate) mod finish;
pub(crate) mod get;
pub(crate) mod new_codes;
pub(crate) mod start;

use api::identity::v1::DeviceLoginState;
use kernel::{Duration, SealKey, Sealed, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use service::Caller;

use crate::{
    Identity,
    authentication::sessions::own_session,
    domain::user_code::UserCode,
    entity::{
        device_login::{self, Column, Entity},
        session,
    },
    error::Error,
    foundation::rate_limits::{DEVICE_CODES, lockout_duration::Backoff},
};

/// Time between two polls of a device login.
const MIN_POLL_INTERVAL: Duration = Duration::seconds(5);

/// The keys of one kind of device login.
#[derive(Clone)]
pub(crate) struct CodeKeys {
    /// Seals the code with which the client gets its tokens.
    pub device: SealKey,
    /// Derives the code that the person enters, and its hash.
    pub user: SealKey,
}

/// Returns the input of the keyed hash of a code.
fn hashed(code: UserCode) -> Sealed {
    // The codes themselves are derived from UUIDv7 identifiers, whose first half is never zero.
    Sealed { id: Uuid::from_u64_pair(0, code.number()), generation: 1 }
}

/// Finds the device login with a typed code, if it waits for the caller.
///
/// Ten wrong codes a day are allowed for a person. After that, there is a lockout before each further one.
pub(crate) async fn find(
    identity: &Identity,
    caller: &Caller,
    kinds: &[&CodeKeys],
    typed: &str,
) -> Result<(device_login::Model, UserCode), Error> {
    let session = own_session(caller)?;
    let code = UserCode::parse(typed).ok_or(Error::CodeWrong)?;
    let guesses = Backoff::new(DEVICE_CODES, &caller.subject.to_string());
    let log_failure = |error: &Error| identity.log_confirmation_failure(error, caller, "user_code");
    guesses.require(&identity.cache).await.inspect_err(log_failure)?;
    let hashes = kinds.iter().flat_map(|keys| keys.user.secrets(hashed(code)));
    let hashes = Vec::from_iter(hashes.map(|hash| hash.to_vec()));
    let found = Entity::find()
        .filter(Column::CodeHash.is_in(hashes))
        .filter(Column::ExpiresAt.gt(identity.clock.now()))
        .one(identity.database.read())
        .await?;
    let found = found.filter(|it| it.session_id.is_none_or(|decided_in| decided_in == session));
    let login = found.ok_or(Error::CodeWrong).inspect_err(log_failure)?;
    // A right code is no guess. The earlier guesses still count, because everybody can get a right code.
    let (limits, lockout) = (identity.cache.counters(), guesses.lockout_key());
    tokio::join!(limits.decrement(&guesses.key), limits.clear(&lockout));
    Ok((login, code))
}

/// Stores the decision of the caller, who must use a browser.
///
/// The access token of a client lasts ten minutes. Nobody can turn a stolen one into a session of their own.
pub(crate) async fn decide(
    identity: &Identity,
    caller: &Caller,
    keys: &CodeKeys,
    typed: &str,
    is_approved: bool,
) -> Result<(), Error> {
    let browser = session::open(identity.clock.now())
        .filter(session::Column::Id.eq(own_session(caller)?))
        .filter(session::Column::Generation.eq(session::BROWSER));
    let browser = browser.one(identity.database.read()).await?.ok_or(Error::TokenInvalid)?;
    let (login, _) = find(identity, caller, &[keys], typed).await?;
    match device_login::decide(identity.database.write(), login.id, browser.id, is_approved).await?
    {
        true => Ok(()),
        false => Err(Error::CodeWrong),
    }
}

/// Internal: time in which a further poll counts as the same one. Go's x/oauth2 repeats each refused request at once,
/// with its client ID in the other place.
const REPEATED_POLL_TIME: Duration = Duration::seconds(2);

/// Notes that the client asks for its tokens, and returns the state of its device login.
pub(crate) async fn poll(
    identity: &Identity,
    login: &device_login::Model,
) -> Result<DeviceLoginState, Error> {
    let now = identity.clock.now();
    // An answer can take longer than the one before it, so the client may seem to be a second early.
    let early = login.polled_at.filter(|at| now < *at + MIN_POLL_INTERVAL - Duration::seconds(1));
    let is_repeated = early.is_some_and(|at| now < at + REPEATED_POLL_TIME);
    Ok(match login.session_id {
        _ if login.expires_at <= now => DeviceLoginState::Expired,
        Some(_) if login.is_approved => DeviceLoginState::Approved,
        Some(_) => DeviceLoginState::Denied,
        None if is_repeated => DeviceLoginState::Pending,
        None if early.is_some() => DeviceLoginState::SlowDown,
        None => {
            device_login::set_polled(&identity.database, login.id, now).await?;
            DeviceLoginState::Pending
        }
    })
}

#[cfg(test)]
mod tests;
