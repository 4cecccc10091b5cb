//! The claims of an access token.

use std::collections::BTreeMap;

use serde::Deserialize;

/// The claims of a verified access token, from a user or a service account.
#[derive(Clone, Debug, Deserialize)]
pub struct Claims {
    pub(super) iss: String,
    pub(super) aud: String,
    #[serde(default)]
    kind: String,
    /// The user or service account.
    pub sub: String,
    /// The client ID of the application that the user has signed in to, or the service account's ID.
    /// After a token exchange, it is the service in `act`.
    pub client_id: String,
    /// The time at which the token expires, in seconds since 1970.
    pub exp: i64,
    /// The scopes of a user's sign-in, separated by spaces. A permission among them holds only at `organisation_id`.
    #[serde(default)]
    pub scope: String,
    /// The authentication strength of a user's sign-in.
    #[serde(default)]
    pub acr: String,
    /// The methods of a user's sign-in, such as `pwd` and `mfa` (RFC 8176).
    #[serde(default)]
    pub amr: Vec<String>,
    /// The time of a user's sign-in, in seconds since 1970.
    pub auth_time: Option<i64>,
    /// A user's session, as in ID tokens and back-channel logouts. A service account may have one too.
    pub sid: Option<String>,
    /// The service that calls for the user, if the token comes from a token exchange.
    pub act: Option<Actor>,
    /// The caller's roles. A user's are those in the application `client_id`, so check that too.
    /// A listed API gets the roles behind `organisations` instead, and none if permissions were requested as scopes.
    #[serde(default)]
    pub roles: Vec<String>,
    /// The one organisation that the caller has chosen.
    pub organisation_id: Option<String>,
    /// The caller's access to the application. A user's token has it for a listed API, or with `organisations_claim`.
    #[serde(default)]
    pub organisations: Vec<Access>,
    /// True if `organisations` was cut. [`crate::Verifier::allows`] answers for the others.
    #[serde(default)]
    pub more_organisations: bool,
    /// True if an entry of `organisations` lacks its attributes, for want of room. `GetPersonAccess` has them.
    #[serde(default)]
    pub more_attributes: bool,
}

/// A service that acts for a user (RFC 8693, section 4.1).
#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct Actor {
    /// The client ID of the service.
    pub sub: String,
    /// The service that has called this one. It is for logs, not for access decisions.
    pub act: Option<Box<Actor>>,
}

/// A caller's access to the application at one organisation.
#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct Access {
    /// The organisation.
    pub id: String,
    /// The root of the organisation. Empty in a token that Usher 0.3.0 has issued.
    #[serde(default)]
    pub root_id: String,
    /// The tenant's own reference, or empty. It is unique only together with `root_id`.
    #[serde(default)]
    pub external_id: String,
    /// The name of the organisation.
    pub display_name: String,
    /// The keys of the caller's roles there.
    pub roles: Vec<String>,
    /// The application's permissions that these roles have. If the client has asked for some as scopes, only those.
    pub permissions: Vec<String>,
    /// The organisation above from which the caller inherits access.
    pub inherited_from: Option<String>,
    /// The attributes of the caller's membership that the application names. See [`Claims::more_attributes`].
    #[serde(default)]
    pub member_attributes: BTreeMap<String, String>,
    /// The attributes of the organisation that the application names, including its root's `platform.` attributes.
    #[serde(default)]
    pub organisation_attributes: BTreeMap<String, String>,
}

impl Claims {
    /// Returns true if the caller is a service account, and not a user.
    pub fn is_service_account(&self) -> bool {
        self.kind == "service"
    }

    /// Returns true if the token lists a permission at exactly this organisation.
    ///
    /// A token lists only about twenty organisations. [`crate::Verifier::allows`] also finds the others.
    pub fn allows(&self, organisation_id: &str, permission: &str) -> bool {
        let there = self.organisations.iter().filter(|it| it.id == organisation_id);
        there.flat_map(|it| &it.permissions).any(|it| it == permission)
    }

    /// Returns false if the token may have had no room for this organisation.
    pub(crate) fn answers_for(&self, organisation_id: &str) -> bool {
        !self.more_organisations || self.organisations.iter().any(|it| it.id == organisation_id)
    }
}
