//! A browser's way to an identity provider, and back.

use api::identity::v1::DirectoryFailure::{AnswerInvalid, Denied, NotRecent};

use super::{Client, Provider};
use crate::{
    Identity,
    authentication::sign_in::sso::linking::MAX_CLOCK_SKEW,
    error::Error,
    sso_and_scim::directories::{
        claims::Claims, failure::Failure, pending_authorisation::PendingAuthorisation,
    },
};

/// The length of the secret that ties a sign-in to its browser.
const BROWSER_TOKEN_LENGTH: usize = 43;

/// The URL at which a person signs in, and the secret of their browser.
pub(crate) struct Redirect {
    pub url: String,
    pub browser_token: String,
}

/// The parts of the URL to which a browser has come back.
pub(crate) struct Callback {
    pub provider_id: String,
    pub code: String,
    pub iss: String,
    pub error: String,
}

/// Stores the pending authorisation, and returns its URL at the provider.
pub(crate) async fn redirect(
    identity: &Identity,
    client: Client<'_>,
    pending: PendingAuthorisation,
    login_hint: &str,
    browser_token: String,
) -> Result<Redirect, Error> {
    let provider = Provider::discover(identity, client).await;
    let url = provider.and_then(|provider| provider.sign_in_url(&pending, login_hint));
    leave(identity, client, pending, url, browser_token).await
}

/// Stores the pending authorisation of either protocol, or reports why it has no URL.
pub(crate) async fn leave(
    identity: &Identity,
    client: Client<'_>,
    mut pending: PendingAuthorisation,
    url: Result<String, Failure>,
    browser_token: String,
) -> Result<Redirect, Error> {
    pending.directory = client.id;
    let url = match url {
        Ok(url) => url,
        Err(failure) => {
            failure.report(identity, client).await;
            return Err(Error::DirectoryUnavailable);
        }
    };
    // A browser keeps its secret, so that two tabs can sign in at once.
    let browser_token = Some(browser_token)
        .filter(|it| it.len() == BROWSER_TOKEN_LENGTH)
        .unwrap_or_else(kernel::random_secret);
    pending.store(identity, &browser_token).await?;
    Ok(Redirect { url, browser_token })
}

/// Verifies the provider's response, and returns its user.
pub(crate) async fn read_answer(
    identity: &Identity,
    client: Client<'_>,
    pending: &PendingAuthorisation,
    answer: Callback,
) -> Result<Claims, Failure> {
    let Callback { provider_id, code, iss, error } = answer;
    // The code of one provider must never go to another (RFC 9207).
    if provider_id != client.id.to_string() || !iss.is_empty() && !client.is_named_by(&iss) {
        return Err(Failure::new(
            AnswerInvalid,
            "the answer came from another provider than the one that was asked",
        ));
    }
    if !error.is_empty() || code.is_empty() {
        let is_code =
            error.len() <= 64 && error.bytes().all(|it| it.is_ascii_lowercase() || it == b'_');
        let cause = match error.as_str() {
            // The second is Apple's.
            "access_denied" | "user_cancelled_authorize" => Denied,
            // Microsoft's answer to "Cancel" on its consent page.
            "consent_required" if client.social.is_some() => Denied,
            // The provider cannot sign the person in again (OpenID Connect Core, 3.1.2.1).
            "login_required" | "interaction_required" if pending.max_age.is_some() => NotRecent,
            _ => AnswerInvalid,
        };
        return Err(Failure::new(
            cause,
            format!(
                "the identity provider sent no code, but the error '{}'",
                if is_code { &error } else { "?" }
            ),
        ));
    }
    let claims = Provider::discover(identity, client).await?.identify(pending, code).await?;
    require_recent(client, pending, claims)
}

/// Refuses a sign-in at the provider that is older than the application allows.
pub(crate) fn require_recent(
    client: Client<'_>,
    pending: &PendingAuthorisation,
    claims: Claims,
) -> Result<Claims, Failure> {
    // The person can remove `max_age` from the URL. `Authorise` would answer an older sign-in with the sign-in page.
    let earliest = pending
        .max_age
        .map(|age| pending.began_at - i64::from(age).max(MAX_CLOCK_SKEW.num_seconds()));
    let fault = match (earliest, claims.authenticated_at) {
        (Some(_), None) => {
            "an application wants a recent sign-in, but the token has no auth_time in seconds"
        }
        (Some(earliest), Some(at)) if at.timestamp() < earliest => {
            "the sign-in (auth_time or AuthnInstant) is older than max_age allows"
        }
        _ => return Ok(claims),
    };
    // No operator can make a social provider sign people in again, so Usher then asks for a factor itself.
    if client.social.is_some() {
        return Ok(Claims { authenticated_at: None, ..claims });
    }
    Err(Failure::new(NotRecent, fault))
}
