//! An enrolment in which a discoverable passkey replaces the password.

use kernel::Fields;

use super::Challenge;
use crate::{
    Identity,
    authentication::{authenticators::passkey, sessions::methods::Method},
    domain::password_policy::PasswordError,
    entity::factor,
    error::Error,
};

/// Makes an invitee's new challenge ask for a passkey. Their link was emailed to `address`.
pub(super) fn begin(
    identity: &Identity,
    challenge: &mut Challenge,
    address: &str,
) -> Result<(), Error> {
    if identity.webauthn.is_none() {
        return Err(Error::PasskeysUnsupported);
    }
    challenge.progress.is_passwordless = true;
    // A first factor needs the mailbox, which the link has proved.
    if address == challenge.user.email {
        challenge.progress.methods.add(Method::Email);
    }
    Ok(())
}

/// Notes whether a new passkey replaces the password. One that the sign-in policy has demanded does so, too.
///
/// Errors: the invitee wants no password, but this passkey could not sign them in alone.
pub(super) fn note_passkey(
    challenge: &mut Challenge,
    created: &factor::Model,
) -> Result<(), Error> {
    let is_enough = challenge.is_enrolment() && !passkey::is_undiscoverable(created);
    if challenge.progress.is_passwordless {
        return if is_enough { Ok(()) } else { Err(Error::PasskeyInvalid) };
    }
    challenge.progress.is_passwordless = is_enough;
    Ok(())
}

/// Refuses an empty password, unless the challenge is one that [`super::authenticate`] passes only with a new passkey.
pub(crate) fn require_passwordless(challenge: &Challenge) -> Result<(), Error> {
    if !challenge.progress.is_passwordless {
        return Err(Fields::rejected("password", PasswordError::Length).into());
    }
    Ok(())
}
