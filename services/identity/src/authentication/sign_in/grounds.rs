//! A session begins only on grounds that still hold when its challenge ends.

use kernel::Uuid;
use serde::{Deserialize, Serialize};

use super::{Challenge, invitee, social_linking::require_no_directory, sso};
use crate::{
    Identity, domain::required_factors::Goal, entity::user, error::Error,
    foundation::keys::encryption,
};

/// The invitation's link on which an enrolment through a provider rests.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) enum EnrolmentLink {
    /// The person gets the account without a link.
    Unneeded,
    Encrypted(Vec<u8>),
}

impl EnrolmentLink {
    /// Encrypts the token of a link for the challenge with this identifier.
    pub(crate) fn new(identity: &Identity, challenge: Uuid, token: &str) -> Result<Self, Error> {
        encryption::encrypt(&identity.enrolment_key, challenge, token.into()).map(Self::Encrypted)
    }
}

/// Refuses a stored enrolment whose link no longer works. This is a remote call, so no transaction may be open.
pub(super) async fn require_link(identity: &Identity, challenge: &Challenge) -> Result<(), Error> {
    let Challenge { row, progress, .. } = challenge;
    let encrypted = match &progress.enrolment_link {
        Some(EnrolmentLink::Encrypted(encrypted)) => encrypted,
        // Releases up to 0.5.0 store no link.
        None if progress.may_rest_on_link() => return Err(Error::ChallengeInvalid),
        Some(EnrolmentLink::Unneeded) | None => return Ok(()),
    };
    let token = encryption::decrypt(&identity.enrolment_key, row.id, encrypted)
        .and_then(|bytes| String::from_utf8(bytes).ok())
        .ok_or(Error::ChallengeInvalid)?;
    let invitee = invitee::find_pending(identity, token).await?.ok_or(Error::ChallengeInvalid)?;
    invitee.reserve_use(identity).await
}

/// Refuses a session if the locked account is not open to the way in which the challenge began.
pub(super) async fn require_way_in(
    connection: &db::Connection,
    challenge: &Challenge,
) -> Result<(), Error> {
    let Challenge { user, progress, .. } = challenge;
    let is_enrolment = matches!(progress.enrolment_link, Some(EnrolmentLink::Encrypted(_)));
    let is_sso = progress.federated_login.is_some();
    require_not_held(user)?;
    // An invitation's link must never add a credential to an account in use. Only SSO opens a provisioned one.
    let is_open = if is_sso { !user.is_in_use() } else { user.status == user::Status::Invited };
    if is_enrolment && !is_open {
        return Err(Error::ChallengeInvalid);
    }
    if is_sso {
        return Ok(());
    }
    if user.needs_directory() || sso::required::applies(connection, progress.policy, user).await? {
        return Err(Error::DirectoryRequired);
    }
    // An emailed link gives the account its own way in.
    if is_enrolment || progress.goal == Goal::UseLink {
        return Ok(());
    }
    if progress.social_login.is_some() {
        require_no_directory(connection, user).await?;
    }
    if user.has_own_way_in() { Ok(()) } else { Err(Error::NoOwnWayIn) }
}

/// Refuses an invited account while a SCIM deactivation at its address holds it.
pub(crate) fn require_not_held(user: &user::Model) -> Result<(), Error> {
    let is_held = user.is_held && user.status == user::Status::Invited;
    if is_held { Err(Error::AccountSuspended) } else { Ok(()) }
}
