//! SAML as a directory's protocol. The crate `saml` verifies responses, and this module turns them into claims.
//!
//! | Step | File |
//! |---|---|
//! | The browser leaves with a request | this one |
//! | The provider's form arrives, without cookies | `receive_response` |
//! | The browser follows the redirect, with its cookie | `claims`, for `finish_sign_in` |

pub(super) mod claims;
pub(super) mod findings;
pub(super) mod metadata;
pub(crate) mod receive_response;
pub(crate) mod rollover;
mod subject;
#[cfg(test)]
mod tests;

use api::identity::v1::DirectoryFailure::Unavailable;
use kernel::Uuid;
use saml::{Certificate, Request, Service};
use url::Url;

use super::{failure::Failure, pending_authorisation::PendingAuthorisation};
use crate::{Identity, entity::directory};

/// Returns Usher's names for a directory.
pub(super) fn service(identity: &Identity, directory: Uuid) -> Service {
    Service::of_directory(&identity.public_url, directory)
}

/// Returns the URL at which the person signs in. `hint` is the address that the provider may suggest.
pub(super) fn sign_in_url(
    identity: &Identity,
    row: &directory::Model,
    pending: &PendingAuthorisation,
    hint: &str,
) -> Result<String, Failure> {
    let endpoint = Url::parse(&row.saml_sign_in_url)
        .map_err(|_| Failure::new(Unavailable, "the draft has no metadata yet"))?;
    let request = Request {
        id: &request_id(identity, pending),
        now: identity.clock.now(),
        forces_sign_in: pending.prompt_login || pending.max_age.is_some(),
        relay_state: &pending.state(identity),
    };
    let mut url = service(identity, row.id).sign_in_url(endpoint, &request);
    if !hint.is_empty() {
        url.query_pairs_mut().append_pair("login_hint", hint);
    }
    Ok(url.into())
}

/// Returns the day on which the provider's last certificate expires. It is empty for a draft without metadata.
pub(super) fn last_day(row: &directory::Model) -> String {
    let end = certificates(row).iter().map(|certificate| certificate.expires_at).max();
    end.map(|end| end.date_naive().to_string()).unwrap_or_default()
}

fn provider_hash(row: &directory::Model) -> [u8; 32] {
    kernel::sha256(format!("{}\n{}", row.issuer(), row.saml_certificates).as_bytes())
}

fn certificates(row: &directory::Model) -> Vec<Certificate> {
    row.saml_certificates.split_whitespace().flat_map(Certificate::parse).collect()
}

fn request_id(identity: &Identity, pending: &PendingAuthorisation) -> String {
    // An XML ID cannot begin with a digit or a hyphen.
    format!("_{}", pending.nonce(identity))
}
