//! The access tokens of applications: opaque ones, and JWTs that an API can check by itself (RFC 9068).

use kernel::{Sealed, Time, Uuid, parse_client_id, parse_id};
use serde_json::{Value, json};
use service::{ACCESS_TOKEN_SECONDS, Claims};

use super::{
    client::{self, Client},
    grant::Grant,
    jwt,
    keys::Key,
    listed_apis::ApiAccess,
    organisations_claim::{NamedOrganisation, OrganisationsClaim},
    terms::GrantTerms,
};
use crate::{
    Identity,
    authentication::sessions::methods::Methods,
    domain::client_scope::{MANAGE, has_permissions, uses_api, without_api},
    entity::{client_session, profile::Profile},
    error::Error,
};

/// The type of access tokens that are JWTs (RFC 9068, 2.1).
pub(super) const TYPE: &str = "at+jwt";

/// An access token that Usher has issued. It may have expired, or been revoked.
pub(super) struct AccessToken {
    /// The sign-in, and the number of seconds from its beginning to the end of the token.
    pub sealed: Sealed,
    /// The application that a JWT is for. `None` for an opaque token.
    pub audience: Option<Uuid>,
    /// The `sub` of a JWT. `None` for an opaque token.
    pub subject: Option<String>,
    /// The scopes of a JWT, which never open Usher's API. `None` for an opaque token: it has those of its sign-in.
    pub scope: Option<String>,
    /// True for a JWT that a client got while it had a list of APIs, and for those exchanged from it.
    pub is_for_listed_api: bool,
    /// The only permissions that such a JWT can have. `None` if it is not narrowed.
    pub requested_permissions: Option<Vec<String>>,
    /// The `exp` of a JWT. `None` for an opaque token.
    pub expires_at: Option<i64>,
    /// The client IDs of the APIs that have exchanged the token, in that order.
    pub actors: Vec<String>,
}

/// The person's access to the application in `aud`, for the JWT of a client without a list of APIs.
pub(super) struct AudienceAccess {
    pub roles: Vec<String>,
    /// `None` unless the client has the setting `organisations_claim`.
    pub organisations: Option<OrganisationsClaim>,
}

impl AudienceAccess {
    /// Reads the access of a sign-in that `holder` admits, and leaves out that for which the sign-in is too weak.
    ///
    /// A separate API takes a remote call. It never gets the roles in `holder`, which it would take for its own.
    pub(super) async fn read(
        identity: &Identity,
        holder: &Client,
        session: &client_session::Model,
        audience: Uuid,
        named: NamedOrganisation,
    ) -> Result<Self, Error> {
        let terms = GrantTerms { application: audience, ..GrantTerms::of(session) };
        let mut api = if audience == holder.id {
            Some(holder.clone())
        } else if let Some(api) = client::find(identity, named.narrow(terms).request()).await? {
            named
                .admit(identity, api, terms, Some(session), |api| api.accepts_strength_of(session))
                .await?
        } else {
            None
        };
        if let Some(api) = &mut api {
            api.retain_access_of(session);
        }
        let claim = || api.as_ref().map(OrganisationsClaim::of).unwrap_or_default();
        let organisations = holder.application.organisations_claim.then(claim);
        Ok(Self { roles: api.map(|api| api.roles).unwrap_or_default(), organisations })
    }
}

/// Returns the application that the access tokens of a sign-in are for by default. `None` if they are opaque.
///
/// A token for Usher's API is always opaque: an application's API must not get the person's rights in Usher. A token
/// with `narrowed` scopes is always a JWT, because an opaque one cannot name them.
pub(super) fn audience(
    client: &Client,
    session: &client_session::Model,
    narrowed: Option<&str>,
) -> Option<Uuid> {
    let chosen = session.api_id.filter(|_| narrowed.is_some() || !uses_api(&session.scope));
    let default = match narrowed {
        Some(_) => Some(client.default_api()),
        None => default_audience(client, &session.scope),
    };
    chosen.or(default)
}

/// Returns the [`audience`] of a sign-in with these scopes that names no API.
pub(super) fn default_audience(client: &Client, scope: &str) -> Option<Uuid> {
    let is_jwt = client.application.jwt_access_tokens || has_permissions(scope);
    (is_jwt && !uses_api(scope)).then(|| client.default_api())
}

/// Writes an access token that is valid for ten minutes.
pub(super) async fn write(
    identity: &Identity,
    key: &Key,
    client: &Client,
    session: &client_session::Model,
    narrowed: Option<&str>,
) -> Result<String, Error> {
    let Some(audience) = audience(client, session, narrowed) else {
        let generation = generation(session, identity.clock.now());
        return Ok(identity.openid.access_tokens.seal(Sealed { id: session.id, generation }));
    };
    let anywhere = NamedOrganisation::default();
    let access = AudienceAccess::read(identity, client, session, audience, anywhere).await?;
    let mut claims = jwt::claims_of(identity, session);
    if audience != client.id {
        // The API may know the person from another source.
        claims["sub"] = json!(client_session::subject(session.user_id, &client.api_former_subject));
    }
    claims["aud"] = json!(client.audience);
    claims["client_id"] = json!(client.application.client_id);
    claims["jti"] = json!(identity.clock.new_id().to_string());
    claims["scope"] = json!(narrowed.unwrap_or(&session.scope));
    claims["roles"] = json!(access.roles);
    if let Some(organisations) = access.organisations {
        organisations.add_to(&mut claims);
    }
    sign(identity, key, session, claims)
}

/// Returns the claims of the JWT that `holder` gets for a listed API, except `grant`.
pub(super) fn claims_for_api(
    identity: &Identity,
    holder: &Client,
    session: &client_session::Model,
    access: &ApiAccess,
    scope: &str,
) -> Value {
    let mut claims = jwt::claims_of(identity, session);
    claims["sub"] = json!(access.subject);
    claims["aud"] = json!(access.audience);
    claims["client_id"] = json!(holder.application.client_id);
    claims["jti"] = json!(identity.clock.new_id().to_string());
    claims["scope"] = json!(scope);
    claims["roles"] = json!(access.roles);
    claims["listed_api"] = json!(true);
    if let Some(requested) = &access.requested {
        claims["requested_permissions"] = json!(requested);
    }
    access.organisations.add_to(&mut claims);
    claims
}

/// Signs the claims of an access token, together with the `grant` that names its sign-in.
pub(super) fn sign(
    identity: &Identity,
    key: &Key,
    session: &client_session::Model,
    mut claims: Value,
) -> Result<String, Error> {
    let generation = generation(session, identity.clock.now());
    claims["grant"] = json!(format!("{}.{generation}", session.id));
    jwt::sign(key, TYPE, claims)
}

/// Signs the claims of a token that the last of `actors` gets for `presented`. Both end together.
pub(super) fn sign_exchanged(
    key: &Key,
    presented: &AccessToken,
    actors: &[String],
    mut claims: Value,
) -> Result<String, Error> {
    for actor in actors {
        let act = match claims.get("act") {
            Some(earlier) => json!({ "sub": actor, "act": earlier }),
            None => json!({ "sub": actor }),
        };
        claims["act"] = act;
    }
    claims["exp"] = json!(presented.expires_at);
    claims["listed_api"] = json!(presented.is_for_listed_api);
    // The claim `grant` would mark it as a token of the sign-in's own client.
    let Sealed { id, generation } = presented.sealed;
    claims["exchanged_grant"] = json!(format!("{id}.{generation}"));
    jwt::sign(key, TYPE, claims)
}

/// Writes the token with which the other services serve the application of a sign-in. It must not leave Usher.
pub(super) fn write_for_services(
    identity: &Identity,
    session: &client_session::Model,
    organisation: Uuid,
    user: Profile,
) -> Result<String, Error> {
    let place = (session.application_id, organisation);
    let id = identity.clock.new_id();
    let claims = Claims {
        acr: Methods::read(&session.methods).strength().acr().to_owned(),
        ..Claims::application(place, session.user_id, user.email, user.display_name, id)
    };
    let claims = if session.has_scope(MANAGE) { claims.managing() } else { claims };
    let token = identity.signer.sign(claims, identity.clock.now());
    token.map_err(|error| Error::Internal(error.to_string()))
}

/// Reads a person's access token of either form. `None` for all other texts, also for a service account's token.
pub(super) async fn read(identity: &Identity, token: &str) -> Result<Option<AccessToken>, Error> {
    if let Some(sealed) = identity.openid.access_tokens.open(token) {
        return Ok(Some(AccessToken {
            sealed,
            audience: None,
            subject: None,
            scope: None,
            is_for_listed_api: false,
            requested_permissions: None,
            expires_at: None,
            actors: Vec::new(),
        }));
    }
    Ok(jwt::read(identity, TYPE, token).await?.and_then(|claims| {
        let grant = claims.get("grant").or_else(|| claims.get("exchanged_grant"))?;
        let (id, generation) = grant.as_str()?.split_once('.')?;
        let sealed = Sealed { id: parse_id(id).ok()?, generation: generation.parse().ok()? };
        let audience = Some(parse_client_id(claims["aud"].as_str()?).ok()?);
        let subject = Some(claims["sub"].as_str()?.to_owned());
        let scope = Some(without_api(claims["scope"].as_str()?));
        let is_for_listed_api = claims["listed_api"] == true;
        let requested_permissions: Option<Vec<String>> =
            serde_json::from_value(claims["requested_permissions"].clone()).ok()?;
        let mut actors = Vec::new();
        let mut act = &claims["act"];
        while let Some(actor) = act["sub"].as_str() {
            actors.insert(0, actor.to_owned());
            act = &act["act"];
        }
        Some(AccessToken {
            sealed,
            audience,
            subject,
            scope,
            is_for_listed_api,
            requested_permissions,
            expires_at: claims["exp"].as_i64(),
            actors,
        })
    }))
}

/// Finds the sign-in and the person that a valid access token belongs to, with one query.
///
/// The sign-in is returned with the scopes of the token. If `needs_access` says so, it also reads the person's access,
/// usually at the same time.
///
/// Errors: [`Error::TokenInvalid`] for all other texts, also for an exchanged token.
pub(super) async fn find_valid(
    identity: &Identity,
    token: &str,
    needs_access: fn(GrantTerms) -> bool,
) -> Result<(client_session::Model, Profile, Option<Client>), Error> {
    let token = read(identity, token).await?.filter(|token| token.actors.is_empty());
    let sealed = token.as_ref().map(|token| token.sealed);
    let find_grant = async {
        let grant = Grant::find(identity, sealed).await?;
        match grant.filter(|grant| identity.clock.now() < grant.access_expires_at()) {
            Some(Grant { session, user: Some(user), .. }) => Ok((session, user)),
            _ => Err(Error::TokenInvalid),
        }
    };
    let find_client = move |terms: Option<GrantTerms>| async move {
        match terms {
            Some(terms) if needs_access(terms) => client::find_of(identity, terms).await.map(Some),
            _ => Ok(None),
        }
    };
    let expected = identity.openid.terms.get(sealed);
    // An invalid token is refused at once, even if the organisation service fails or hangs.
    let early = async { Ok::<_, Error>(find_client(expected).await) };
    let ((mut session, user), early) = tokio::try_join!(find_grant, early)?;
    if let Some(scope) = token.and_then(|token| token.scope) {
        session.scope = scope;
    }
    let terms = Some(GrantTerms::of(&session));
    let client = if terms == expected { early? } else { find_client(terms).await? };
    Ok((session, user, client))
}

/// Returns the generation of an access token that is issued now.
fn generation(session: &client_session::Model, now: Time) -> i32 {
    let seconds = (now - session.created_at).num_seconds() + ACCESS_TOKEN_SECONDS;
    // An i32 lasts for 68 years.
    i32::try_from(seconds).unwrap_or(i32::MAX)
}
