//! The provisioning account, with which `usher apply` needs no person.
//!
//! It has no membership, and can call only the RPCs that a file needs. It deletes nothing, makes no platform owners,
//! and changes a person's membership only through group mappings. Those need no approval, and can grant `approver`,
//! which its invitations cannot. Its `actor_id` in the audit log is `00000000-0000-0000-0000-000000000100`.

use kernel::{PROVISIONING_ID, PROVISIONING_NAME, Uuid};
use secrecy::ExposeSecret as _;
use service::{Claims, Environment, Settings};

use super::hash;

/// The provisioning account. It exists only in the settings, so no RPC can create it or rotate its secret.
#[derive(Clone)]
pub(crate) struct Account {
    secret_hash: Vec<u8>,
    scopes: &'static str,
}

impl Account {
    /// Returns the account, if the operator has configured one.
    pub(crate) fn of(settings: &Settings) -> Option<Self> {
        let secret = settings.provisioning_secret.as_ref()?;
        // With the links of invitations, it enrols the people of a file.
        let is_development = settings.environment == Environment::Development;
        let scopes = if is_development { "invitations.mail" } else { "" };
        Some(Self { secret_hash: hash(secret.expose_secret()), scopes })
    }

    /// Returns the claims of a token, if these are the account's name and secret.
    pub(super) fn claims(&self, name: &str, secret: &str, jti: Uuid) -> Option<Claims> {
        (name == PROVISIONING_NAME && hash(secret) == self.secret_hash).then(|| {
            Claims::service(PROVISIONING_ID, name.to_owned(), self.scopes.to_owned(), None, jti)
        })
    }
}
