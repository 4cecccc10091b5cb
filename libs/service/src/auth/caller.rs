//! The authenticated caller of an RPC: a user, a service account, or an application acting for a user.

use std::sync::Arc;

use api::Reason;
use kernel::{EmailAddress, Strength, Time, Uuid};
use tonic::{Code, Request, Status};

use crate::{
    Auth, Claims, Keys,
    auth::token::{ACCESS_TOKEN_LIFETIME, MANAGING_APPLICATION},
};

/// The caller of an RPC. All its data comes from a verified access token.
#[derive(Clone, Debug)]
pub struct Caller {
    /// The user or service account.
    pub subject: Uuid,
    /// The kind of caller: a person or a service account.
    pub kind: CallerKind,
    /// The given name of a person. Empty if the token has none, although the account may.
    pub given_name: String,
    /// The family name, like `given_name`.
    pub family_name: String,
    /// The session that the token belongs to. Every person has one, but not Usher's own services.
    pub session: Option<Uuid>,
    /// The organisation that this person has chosen for an application. `None` if the caller is not an application.
    pub acts_only_in: Option<Uuid>,
    /// The application that acts for this person.
    pub application: Option<Uuid>,
    /// True if the application has the scope `api.manage`, with which it also acts below the chosen organisation.
    pub manages: bool,
    /// The authentication strength (`acr`) of the person's sign-in.
    pub strength: Strength,
    /// The token, for further calls in the name of the caller.
    token: Arc<str>,
    /// The time at which the token expires.
    expires_at: Time,
    is_usher: bool,
    /// The keys that have verified the token.
    keys: Option<Keys>,
}

/// The kind of a caller, with its data.
#[derive(Clone, Debug)]
pub enum CallerKind {
    /// A signed-in person.
    Person {
        /// The email address, which was verified at enrolment.
        email: EmailAddress,
        /// The name as the person wrote it.
        display_name: String,
    },
    /// A service account.
    Service {
        /// The scopes, from the closed list in `identity/v1/service_account_service.proto`.
        scopes: Vec<String>,
    },
}

impl Caller {
    /// Returns the caller that a verified access token names. `None` if the token of a person names no
    /// session, or that of an application no organisation.
    pub fn from_claims(claims: Claims, token: &str) -> Option<Self> {
        let manages = claims.kind == MANAGING_APPLICATION;
        if manages && claims.client_id.is_none() {
            return None;
        }
        let kind = match (claims.kind.as_str(), claims.sid, claims.organisation) {
            ("person", Some(_), None) | ("application" | MANAGING_APPLICATION, _, Some(_)) => {
                CallerKind::Person {
                    email: EmailAddress::parse(&claims.email).ok()?,
                    display_name: claims.name,
                }
            }
            ("service", ..) => CallerKind::Service {
                scopes: claims.scope.split_whitespace().map(str::to_owned).collect(),
            },
            _ => return None,
        };
        let expires_at = Time::from_timestamp(claims.exp, 0)?;
        Some(Self {
            subject: claims.sub,
            kind,
            given_name: claims.given_name,
            family_name: claims.family_name,
            session: claims.sid,
            acts_only_in: claims.organisation,
            application: claims.client_id,
            manages,
            strength: Strength::of_acr(&claims.acr).unwrap_or_default(),
            token: token.into(),
            expires_at,
            is_usher: false,
            keys: None,
        })
    }

    /// Notes the keys that have verified the token, for [`Self::require_token`].
    pub(crate) fn verified_by(self, keys: &Keys) -> Self {
        Self { keys: Some(keys.clone()), ..self }
    }

    /// Returns a caller whose work goes on in the background, such as an import.
    ///
    /// The caller has no token, so no other service can be called in their name. `as_of` is the time at which the data
    /// in `kind` was read.
    pub fn background(subject: Uuid, kind: CallerKind, as_of: Time) -> Self {
        let expires_at = as_of + ACCESS_TOKEN_LIFETIME;
        Self {
            subject,
            kind,
            given_name: String::new(),
            family_name: String::new(),
            session: None,
            acts_only_in: None,
            application: None,
            manages: false,
            strength: Strength::Password,
            token: "".into(),
            expires_at,
            is_usher: false,
            keys: None,
        }
    }

    /// Returns Usher itself, for a command that works directly on the databases. It may do all that the platform owner
    /// may. No token yields this caller.
    pub fn usher(now: Time) -> Self {
        let kind = CallerKind::Service { scopes: Vec::new() };
        Self { is_usher: true, ..Self::background(Uuid::nil(), kind, now) }
    }

    /// Returns true for [`Self::usher`].
    pub fn is_usher(&self) -> bool {
        self.is_usher
    }

    /// Returns the caller of a request. Every RPC that needs a token has one.
    ///
    /// An application that acts for a person is refused with `APPLICATION_REFUSED`.
    pub fn of<T>(request: &Request<T>) -> Result<Self, Status> {
        let caller = Self::or_application(request)?;
        if caller.acts_only_in.is_none() {
            return Ok(caller);
        }
        Err(crate::refusal(
            "identity.usher",
            Code::PermissionDenied,
            Reason::ApplicationRefused,
            "an application cannot do this on behalf of a user; the user can do it in Usher",
            &[],
            None,
        ))
    }

    /// Returns the caller of a request, who may be an application that acts for a person.
    pub fn or_application<T>(request: &Request<T>) -> Result<Self, Status> {
        let caller = request.extensions().get::<Self>().cloned();
        caller.ok_or_else(crate::server::grpc_middleware::unauthenticated)
    }

    /// Returns true if the caller is a service account with this scope.
    pub fn has_scope(&self, scope: &str) -> bool {
        match &self.kind {
            CallerKind::Person { .. } => false,
            CallerKind::Service { scopes } => scopes.iter().any(|held| held == scope),
        }
    }

    /// Returns true if the caller is the provisioning account, which acts for the operator.
    pub fn is_provisioning(&self) -> bool {
        self.subject == kernel::PROVISIONING_ID
    }

    /// Requires a scope. The error is the missing scope.
    pub fn require_scope(&self, scope: &'static str) -> Result<(), &'static str> {
        if self.has_scope(scope) { Ok(()) } else { Err(scope) }
    }

    /// Returns true for one of Usher's own services. People and all other service accounts have sessions.
    pub fn is_own_service(&self) -> bool {
        matches!(self.kind, CallerKind::Service { .. })
            && self.session.is_none()
            && !self.is_provisioning()
    }

    /// Returns true for the organisation service: the only one of Usher's own services that invites.
    pub fn is_organisation_service(&self) -> bool {
        self.is_own_service() && self.has_scope("users.invite")
    }

    /// Returns true if the caller is a person, and not an application that acts for them.
    pub fn is_person(&self) -> bool {
        self.acts_only_in.is_none() && matches!(self.kind, CallerKind::Person { .. })
    }

    /// Returns when the token was issued, and so when its claims were current.
    pub fn issued_at(&self) -> Time {
        self.expires_at - ACCESS_TOKEN_LIFETIME
    }

    /// Returns an error if the token has expired, or its key has been removed.
    ///
    /// A long call must check this, so that it does not outlive its token. A person whose sessions have ended
    /// gets no new token.
    pub fn require_token(&self, now: Time) -> Result<(), Status> {
        if now < self.expires_at && self.keys.as_ref().is_none_or(|it| it.has_key_of(&self.token)) {
            Ok(())
        } else {
            Err(crate::server::grpc_middleware::unauthenticated())
        }
    }

    /// Returns an error if the cache knows that the caller's session has ended since the call began.
    pub async fn require_session(&self, cache: &cache::Cache) -> Result<(), Status> {
        let Some(session) = self.session else { return Ok(()) };
        match cache.value(&crate::ended_session(session)).await {
            Ok(1..) => Err(crate::server::grpc_middleware::unauthenticated()),
            _ => Ok(()),
        }
    }

    /// Returns the authorisation to call other services in the name of this caller.
    pub fn auth(&self) -> Auth {
        Auth::Bearer(self.token.clone())
    }
}
