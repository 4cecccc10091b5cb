use api::identity::v1::{AuthorisationError, AuthoriseRequest, authorise_response::Next};
use db::migration::{Feature, is_blocked};
use kernel::{Duration, MENU_SCOPE, Strength, Time};

use super::{
    claims_by_scope::ClaimsRequest,
    client::Client,
    listed_apis::{NOT_LISTED, Target},
    pkce,
};
use crate::{
    Identity,
    domain::client_scope::{
        OPENID, has, permissions, select, uses_api, with_permissions, without_api, without_menu,
    },
    error::Error,
};

/// Maximum size of an OpenID Connect `nonce`.
const MAX_NONCE_BYTES: usize = 500;
/// Maximum number of permissions in the `scope` of one sign-in.
const MAX_REQUESTED_PERMISSIONS: usize = 50;

/// The validated parameters of an authorisation request.
pub(super) struct Parameters {
    pub redirect_url: String,
    /// The scopes, including the requested permissions.
    pub scope: String,
    /// The APIs that the request names in `resource`, without duplicates. An application's settings list the APIs that
    /// it may get tokens for, and the request can name only those. See [`super::listed_apis`].
    pub apis: Vec<Target>,
    /// Set if the request names exactly one API, and the application admits everybody who has access to that API.
    pub access_api: Option<Target>,
    /// True if the tokens must be limited to one of the person's organisations.
    pub is_for_one: bool,
    /// The claims that the `claims` parameter requests for the userinfo endpoint, separated by spaces.
    pub claims: String,
    /// The claims that the `claims` parameter requests for the ID token, separated by spaces.
    pub id_token_claims: String,
    /// The `sub` that the `claims` parameter demands, if any. Only that person may sign in.
    pub subject: Option<String>,
    pub nonce: String,
    pub code_challenge: String,
    /// True if the request names an organisation.
    pub names_organisation: bool,
    /// The text that the person has typed to search the organisations that they can choose from. May be empty.
    pub organisation_search: String,
    /// True if the application asks for the consent page (`prompt=consent`).
    pub asks_for_consent: bool,
    /// True if the person has just agreed on the consent page.
    pub confirmed: bool,
    /// The maximum time since the person signed in. `None` if the application sets no limit.
    pub max_age: Option<Duration>,
    /// The age from which a sign-in has no access to one of the APIs, because of the limits of the person's roots.
    pub api_max_age: Option<Duration>,
    /// When the person was sent to sign in again. A session that was created after this time counts as new.
    pub signed_in_since: Option<Time>,
    /// An ID token of the person whom the application expects. May be empty.
    pub id_token_hint: String,
    /// True if the person must see no page (`prompt=none`).
    pub is_silent: bool,
    /// The minimum authentication strength that the application accepts (`acr_values`), such as a second factor.
    pub strength: Strength,
}

impl Parameters {
    /// Validates the parameters. The caller must already have checked the application and its redirect URL.
    ///
    /// The inner `Err` is an OAuth error, which is sent to the application's redirect URL.
    pub(super) async fn read(
        identity: &Identity,
        mut request: AuthoriseRequest,
        client: &Client,
        is_device_grant: bool,
    ) -> Result<Result<Self, AuthorisationError>, Error> {
        if has(&request.scope, MENU_SCOPE)
            && is_blocked(identity.database.read(), Feature::OrganisationMenu).await?
        {
            request.scope = without_menu(&request.scope);
        }
        if !client.lists_apis() {
            return Ok(Self::parse(request, client, is_device_grant, Vec::new(), Vec::new()));
        }
        let names = Vec::from_iter(
            request.resources.iter().map(String::as_str).filter(|name| !name.is_empty()),
        );
        let Some(apis) = Target::named(identity, client, &names).await? else {
            return Ok(Err(refusal("invalid_target", NOT_LISTED)));
        };
        // An unknown permission counts too. If a typo were ignored, the tokens could have all permissions.
        let permissions = permissions(&request.scope);
        Ok(Self::parse(request, client, is_device_grant, apis, permissions))
    }

    /// Does the checks that need no lookup. [`Self::read`] has already found the requested `apis` and `permissions`.
    fn parse(
        request: AuthoriseRequest,
        client: &Client,
        is_device_grant: bool,
        apis: Vec<Target>,
        permissions: Vec<String>,
    ) -> Result<Self, AuthorisationError> {
        let application = &client.application;
        let allowed = &application.scopes;
        // PKCE protects a code on its way through the browser. The device grant sends no code that way.
        let needs_pkce = application.public && !is_device_grant;
        // Libraries for the device grant are often plain OAuth clients, which want no ID token.
        let needs_openid = apis.is_empty() && !is_device_grant;
        if let Some((error, description)) = find_violation(&request, needs_pkce, needs_openid) {
            return Err(refusal(error, description));
        }
        let AuthoriseRequest {
            client_id: _,
            redirect_uri,
            response_type: _,
            scope,
            nonce,
            code_challenge,
            code_challenge_method: _,
            prompt,
            max_age,
            organisation_id,
            signed_in_since,
            confirmed,
            request: _,
            request_uri: _,
            id_token_hint,
            claims,
            acr_values,
            organisation_search,
            resources: _,
            user_code: _,
            ip_address: _,
        } = request;
        let claims = ClaimsRequest::parse(&claims)
            .ok_or_else(|| refusal("invalid_request", "claims must be a JSON object"))?;
        let accepted_acrs = acr_values.split(' ').chain(claims.acr_values());
        let asks = |page: &str| has(&prompt, page);
        let max_age = max_age.map(|age| Duration::seconds(age.seconds.clamp(0, 1 << 32)));
        if permissions.len() > MAX_REQUESTED_PERMISSIONS {
            return Err(refusal("invalid_scope", "scope must have at most 50 permissions"));
        }
        let access_api = match apis[..] {
            [only] if only.gives_access_to(client) => Some(only),
            _ => None,
        };
        let scope = with_permissions(&select(&scope, allowed), &permissions);
        // A person who is admitted through their access to one API gets tokens only for that API. So remove the scopes
        // for Usher's own API.
        let scope = if access_api.is_some() { without_api(&scope) } else { scope };
        // The API may serve organisations that cannot use the application. Their access must not count.
        let names_organisation = !organisation_id.is_empty()
            || access_api.is_some() && client.only_organisation().is_some();
        // A token for Usher's API is always limited to one organisation.
        let is_for_one = application.organisation_needed || names_organisation || uses_api(&scope);
        Ok(Self {
            redirect_url: redirect_uri,
            scope,
            apis,
            access_api,
            is_for_one,
            claims: claims.named("userinfo", allowed),
            id_token_claims: claims.named("id_token", allowed),
            subject: claims.subject().map(str::to_owned),
            nonce,
            code_challenge,
            names_organisation,
            organisation_search: organisation_search.trim().to_owned(),
            asks_for_consent: asks("consent"),
            confirmed,
            max_age: if asks("login") { Some(Duration::zero()) } else { max_age },
            api_max_age: None,
            signed_in_since: signed_in_since.as_ref().and_then(api::time),
            id_token_hint,
            is_silent: asks("none"),
            strength: accepted_acrs.filter_map(Strength::of_acr).min().unwrap_or_default(),
        })
    }

    /// Returns `page` as the next step. With `prompt=none` no page may be shown, so this returns the error instead.
    pub(super) fn ask(&self, page: Next, error: &str, description: &str) -> Next {
        if self.is_silent { self.refuse(error, description) } else { page }
    }

    /// Returns an OAuth error for the application as the next step.
    ///
    /// With `prompt=none` and a `sub` in `claims`, every error becomes `login_required`. Otherwise a site could try one
    /// `sub` after another, and recognise its visitor by the different error.
    pub(super) fn refuse(&self, error: &str, description: &str) -> Next {
        Next::Error(match self.is_silent && self.subject.is_some() {
            true => refusal("login_required", "the person must sign in"),
            false => refusal(error, description),
        })
    }
}

/// Returns the OAuth error code and the description of the first mistake in a request.
fn find_violation(
    request: &AuthoriseRequest,
    needs_pkce: bool,
    needs_openid: bool,
) -> Option<(&'static str, &'static str)> {
    let AuthoriseRequest { response_type, nonce, .. } = request;
    let pkce_violation = pkce::find_violation(request, needs_pkce);
    let is_contradictory = has(&request.prompt, "none") && request.prompt.trim() != "none";
    let is_wrong_nonce = nonce.len() > MAX_NONCE_BYTES || nonce.chars().any(char::is_control);

    let invalid = "invalid_request";
    let checks = [
        (!request.request.is_empty(), "request_not_supported", "request is not supported"),
        (
            !request.request_uri.is_empty(),
            "request_uri_not_supported",
            "request_uri is not supported",
        ),
        (response_type.is_empty(), invalid, "response_type is missing"),
        (response_type != "code", "unsupported_response_type", "response_type must be code"),
        (
            needs_openid && !has(&request.scope, OPENID),
            "invalid_scope",
            "the scope openid is missing",
        ),
        (pkce_violation.is_some(), invalid, pkce_violation.unwrap_or_default()),
        (is_contradictory, invalid, "prompt=none excludes other values"),
        (is_wrong_nonce, invalid, "nonce must have at most 500 visible characters"),
    ];
    let (_, error, description) = checks.into_iter().find(|(is_wrong, ..)| *is_wrong)?;
    Some((error, description))
}

/// Builds an OAuth error for the application. The description must be ASCII, without quotation marks or backslashes
/// (RFC 6749, 4.1.2.1).
pub(super) fn refusal(error: &str, description: &str) -> AuthorisationError {
    AuthorisationError { error: error.to_owned(), description: description.to_owned() }
}
