//! A browser's way to a social provider and back. It proves an identity, and knows no accounts.

use api::identity::v1::{DirectoryFailure, DirectoryTrial};
use kernel::{EmailAddress, PersonName, Time};
use sea_orm::EntityTrait as _;

use super::findings;
pub(crate) use crate::sso_and_scim::directories::provider::round_trip::{Callback, Redirect};
use crate::{
    Identity,
    entity::social_provider::{self, Entity, Model},
    error::Error,
    sso_and_scim::directories::{
        claims::Claims,
        pending_authorisation::PendingAuthorisation,
        provider::{Client, round_trip},
    },
};

/// A sign-in whose browser has come back.
pub(crate) struct Returned {
    pub provider: Model,
    pub pending: PendingAuthorisation,
    pub outcome: Outcome,
}

pub(crate) enum Outcome {
    Person(SocialIdentity),
    /// The exact reason of a fault is already logged.
    Failed(DirectoryFailure),
    Trial(DirectoryTrial),
}

/// A person at a social provider. It leaves out the claims about MFA and a verified address, which must not count.
pub(crate) struct SocialIdentity {
    /// The lasting key. At Microsoft, it is `tid:oid`.
    pub subject: String,
    /// The address at the provider. It is only shown.
    pub email: Option<EmailAddress>,
    pub name: Option<PersonName>,
    pub authenticated_at: Option<Time>,
}

/// Stores the pending authorisation, and returns its URL at the provider. A draft serves only for a trial.
pub(crate) async fn begin(
    identity: &Identity,
    provider: &Model,
    pending: PendingAuthorisation,
    browser_token: String,
) -> Result<Redirect, Error> {
    if provider.is_draft && pending.trial_session.is_none() {
        return Err(Error::SocialProviderNotFound);
    }
    // Microsoft takes no `login_hint` together with `select_account`.
    round_trip::redirect(identity, provider.into(), pending, "", browser_token).await
}

/// Uses up the pending authorisation, and verifies the provider's response.
///
/// Errors: the sign-in is over, began in another browser, or is a directory's.
pub(crate) async fn finish(
    identity: &Identity,
    state: &str,
    browser_token: &str,
    callback: Callback,
) -> Result<Returned, Error> {
    let pending = PendingAuthorisation::take(identity, state, browser_token).await?;
    let provider = Entity::find_by_id(pending.directory).one(identity.database.read()).await?;
    let provider = provider.ok_or(Error::ChallengeInvalid)?;
    if let Some(session) = pending.trial_session {
        identity.find_signed_in(session).await?.ok_or(Error::ChallengeInvalid)?;
    }
    let client = Client::from(&provider);
    let person = round_trip::read_answer(identity, client, &pending, callback).await;
    if person.is_ok() && !provider.has_sent_token {
        social_provider::record_token(&identity.database, &provider).await?;
    }
    let outcome = match person {
        person if pending.trial_session.is_some() => Outcome::Trial(findings::of_trial(person)),
        Ok(Claims { subject, email, name, authenticated_at, .. }) => {
            Outcome::Person(SocialIdentity { subject, email, name, authenticated_at })
        }
        Err(failure) => {
            // People often cancel. That must not hide the last fault, or make the health check send a made-up code.
            if failure.cause != DirectoryFailure::Denied {
                failure.report(identity, client).await;
            }
            Outcome::Failed(failure.cause)
        }
    };
    Ok(Returned { provider, pending, outcome })
}
