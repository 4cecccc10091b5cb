//! OpenID Connect: applications sign people in through Usher.
//!
//! 1. The application sends a person to Usher with an authorisation request ([`authorise`]). They come back
//!    with a code, which is valid for a minute.
//! 2. The application exchanges the code for an access token, a refresh token and an ID token
//!    ([`issue_tokens`]).
//! 3. With the access token, it reads what it may know about the person ([`get_user_info`]).
//!
//! Codes and tokens are sealed, so none of them is stored. All that belong to one sign-in have one row
//! ([`crate::entity::client_session`]). They are invalid as soon as it is revoked. Usher's own API refuses
//! them, except access tokens with the scope `api` or `api.manage` ([`exchange_access_token`]). An application can get
//! its access tokens as JWTs instead ([`access_token`]), also for several APIs ([`listed_apis`]).
//!
//! When the session of the person ends, or they lose their access, the application gets a logout token
//! ([`logout_token`]).
//!
//! A service account gets a JWT for an application's API without a person (`client_credentials`). That token has no
//! row ([`service_token`]).
//!
//! The applications are those of the organisation service.

mod access_token;
pub(crate) mod authorise;
mod batch;
pub(crate) mod check_confirmation;
pub(crate) mod check_logout;
mod claims_by_scope;
pub(crate) mod client;
mod client_query;
pub(crate) mod exchange_access_token;
pub(crate) mod get_user_info;
mod grant;
mod id_token;
pub(crate) mod introspect;
pub(crate) mod issue_tokens;
mod jwt;
mod key_pair;
pub(crate) mod keys;
pub(crate) mod list_keys;
mod listed_apis;
pub(crate) mod logout_token;
mod only_users_with_access;
mod organisations_claim;
mod parameters;
mod pkce;
pub(crate) mod preview_sign_in;
pub(crate) mod revoke;
mod service_token;
mod terms;

use std::sync::Arc;

use kernel::SealKey;
use service::{Counter, Infra, batch::Batches};
use tokio::sync::Mutex;

/// The purpose of the key that encrypts the private keys of ID tokens.
pub(crate) const PRIVATE_KEYS: &str = "id-token-keys";

/// The secrets with which Usher signs people in to applications, and the lookups that wait for their batch.
pub(crate) struct Provider {
    codes: SealKey,
    /// The generation of an access token is the number of seconds from the sign-in to its end.
    access_tokens: SealKey,
    refresh_tokens: SealKey,
    /// Encrypts the private keys of ID tokens.
    private_keys: SealKey,
    known_keys: Arc<Mutex<keys::KnownKeys>>,
    terms: terms::TermsCache,
    grants: Batches<grant::GrantQuery>,
    clients: Batches<client_query::ClientQuery>,
    refused_grants: Counter,
}

impl Provider {
    pub(crate) fn open(infra: &Infra) -> Self {
        Self {
            codes: infra.seal_key("authorisation-code"),
            access_tokens: infra.seal_key("client-access-token"),
            refresh_tokens: infra.seal_key("client-refresh-token"),
            private_keys: infra.seal_key(PRIVATE_KEYS),
            known_keys: Arc::default(),
            terms: Default::default(),
            grants: Batches::default(),
            clients: Batches::default(),
            refused_grants: Counter::new(
                "usher_grants_refused",
                "Codes and refresh tokens of applications that were refused, by cause",
            ),
        }
    }
}

#[cfg(test)]
mod tests;
