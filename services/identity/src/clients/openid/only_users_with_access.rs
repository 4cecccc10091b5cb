//! Only users with access sign in to an application, unless it is open. Each use of a code or token checks again.

use api::{
    identity::v1::{AccessNeeded, authorise_response::Next},
    organisation::v1::{ClientAccess, GetClientRequest, SignInPolicy},
};
use kernel::{Duration, Strength, Uuid, parse_id};

use super::{
    claims_by_scope,
    client::{self, Client},
    listed_apis::Target,
    parameters::Parameters,
};
use crate::{
    Identity,
    authentication::{sessions::methods::Methods, sign_in::Policy},
    domain::client_scope,
    entity::client_session,
    error::Error,
};

/// Returns the answer for a person who has no access to the application, on behalf of the organisation that the
/// request names if there is one.
pub(super) async fn refuse_access(
    identity: &Identity,
    client: &Client,
    client_request: GetClientRequest,
    wanted: &Parameters,
) -> Result<Option<Next>, Error> {
    let is_open = client.application.open;
    if !client.access.is_empty() || is_open && !wanted.names_organisation {
        return Ok(None);
    }
    let anywhere = GetClientRequest { organisation_id: String::new(), ..client_request };
    let has_other = wanted.names_organisation
        && (is_open
            || client::find(identity, anywhere).await?.is_some_and(|it| !it.access.is_empty()));
    let error = "access_denied";
    let description = "the person has no access";
    Ok(Some(match has_other {
        true => wanted.refuse(error, description),
        false => wanted.ask(Next::Access(AccessNeeded {}), error, description),
    }))
}

/// Returns the MFA policy that a sign-in must meet to use this access.
pub(super) fn policy_at(access: &ClientAccess) -> Policy {
    Policy::from(SignInPolicy { sign_in_factor: access.sign_in_factor, ..Default::default() })
}

/// Returns the greatest age of a sign-in that has this access. `None` if its root sets no limit.
fn max_age_at(access: &ClientAccess) -> Option<Duration> {
    (access.max_sign_in_hours > 0).then(|| Duration::hours(access.max_sign_in_hours.into()))
}

/// Returns true if the root of this access accepts a sign-in of this age.
fn accepts_age(access: &ClientAccess, age: Duration) -> bool {
    max_age_at(access).is_none_or(|limit| age < limit)
}

impl Client {
    /// Returns the age from which a sign-in counts at none of the person's organisations. `None` if there is no such age.
    pub(super) fn loosest_max_age(&self) -> Option<Duration> {
        let limits: Option<Vec<_>> = self.access.iter().map(max_age_at).collect();
        limits?.into_iter().max()
    }

    /// Returns true if the person of a sign-in still has access, it is strong enough, and all its scopes are allowed.
    ///
    /// `access` must be that of the sign-in, as [`find_of`] returns it.
    pub(super) fn admits(&self, identity: &Identity, session: &client_session::Model) -> bool {
        let allowed = &self.application.scopes;
        let needs_list = session.api_id.is_some() || client_scope::has_permissions(&session.scope);
        // With access from an API, each access token is for that API, which checks access and strength itself.
        let has_access = session.access_api_id.is_some()
            || self.has_access(session) && self.accepts_strength_of(session);
        has_access
            && self.has_settings_for(identity, session)
            && (!needs_list || self.lists_apis())
            && client_scope::are_allowed(&session.scope, allowed)
            && claims_by_scope::are_allowed(&session.claims, allowed)
            && claims_by_scope::are_allowed(&session.id_token_claims, allowed)
    }

    /// Returns true if the settings that have let a sign-in begin are still on: the device grant, and access from an API.
    pub(super) fn has_settings_for(
        &self,
        identity: &Identity,
        session: &client_session::Model,
    ) -> bool {
        // Serves 0.6: with `access_only`, its organisation service leaves out both of these settings.
        let has_device_grant =
            self.application.device_grant || self.application.for_organisations_below.is_none();
        let takes_access_from = |id| {
            Target::listed(self, id).is_some_and(|api| api.gives_access_to(self))
                && self
                    .only_organisation()
                    .zip(session.organisation_id)
                    .is_none_or(|(only, chosen)| only == chosen)
        };
        (has_device_grant || !client::is_device_url(identity, &session.redirect_url))
            && session.access_api_id.is_none_or(takes_access_from)
    }

    /// Returns the application's own organisation, if those below cannot use the application.
    pub(super) fn only_organisation(&self) -> Option<Uuid> {
        let is_closed = self.application.for_organisations_below == Some(false);
        is_closed.then(|| parse_id(&self.application.organisation_id).unwrap_or(Uuid::max()))
    }

    /// Returns true if the person of a sign-in has access at a root that accepts its age, or needs no access.
    pub(super) fn has_access(&self, session: &client_session::Model) -> bool {
        let is_open = self.application.open && session.organisation_id.is_none();
        let age = self.read_at - session.signed_in_at;
        self.access.iter().any(|access| accepts_age(access, age)) || is_open
    }

    /// Returns true if a sign-in meets the application's MFA policy.
    pub(super) fn accepts_strength_of(&self, session: &client_session::Model) -> bool {
        Methods::read(&session.methods).strength() >= self.policy.strength
    }

    /// Leaves out the access and the roles for which a sign-in is too weak or too old.
    pub(super) fn retain_access_of(&mut self, session: &client_session::Model) {
        let age = self.read_at - session.signed_in_at;
        if self.loosest_max_age().is_some_and(|limit| age >= limit) {
            self.roles.clear();
        }
        self.access.retain(|access| accepts_age(access, age));
        self.retain_access_at(Methods::read(&session.methods).strength());
    }

    /// Leaves out the access and the roles that need more than this strength.
    pub(super) fn retain_access_at(&mut self, strength: Strength) {
        if strength < self.policy.strength {
            self.access.clear();
            self.roles.clear();
        }
        self.access.retain(|access| strength >= policy_at(access).strength);
    }
}
