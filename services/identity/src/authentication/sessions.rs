//! Sessions: their tokens, lifetimes and sign-out. [`crate::authentication::sign_in`] creates and refreshes them.

pub(crate) mod check;
pub(crate) mod ended_token_denylist;
mod ending;
pub(crate) mod lifetimes;
pub(crate) mod list;
pub(crate) mod methods;
pub(crate) mod refresh_token_rotation;
pub(crate) mod revoke;
pub(crate) mod revoke_by_token;
pub(crate) mod revoke_current;
pub(crate) mod revoke_of_user;
pub(crate) mod revoke_others;
pub(crate) mod tokens;

use kernel::{Duration, Uuid};
use service::Caller;

use crate::error::Error;

/// Time for which a sign-in or a second factor authorises sensitive changes.
pub(crate) const RECENT_PROOF_LIFETIME: Duration = Duration::minutes(5);

/// Returns the session of the caller, who must be a person.
pub(crate) fn own_session(caller: &Caller) -> Result<Uuid, Error> {
    caller.session.filter(|_| caller.is_person()).ok_or(Error::TokenInvalid)
}

#[cfg(test)]
mod tests;
