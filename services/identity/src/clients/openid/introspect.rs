use api::{
    identity::v1::{
        BatchIntrospectTokensRequest, BatchIntrospectTokensResponse, IntrospectTokenRequest,
        IntrospectTokenResponse,
    },
    organisation::v1::GetClientRequest,
};
use futures::future::{OptionFuture, join};
use kernel::{Duration, Uuid, parse_client_id};
use prost_types::Timestamp;
use service::{ACCESS_TOKEN_SECONDS, Caller};

use super::{
    access_token::{self, AudienceAccess},
    batch::answer_all,
    client::{self, Client, authenticate_confidential},
    grant::Grant,
    listed_apis::{self, ApiAccess, Target},
    organisations_claim::{NamedOrganisation, OrganisationsClaim},
    service_token::{self, ServiceToken},
    terms::GrantTerms,
};
use crate::{
    Identity, domain::client_scope::without_permissions, entity::client_session, error::Error,
    foundation::security_log::Addresses,
};

/// Says whether a token of the application is valid (RFC 7662).
///
/// No kind of token is active if the application would no longer admit its sign-in. A JWT access token belongs to the
/// application in its `aud`. The answer then has the roles and organisations of this moment.
///
/// About a token of another application, the answer is the same as about nonsense. A public
/// application cannot prove who it is, so it gets no answer.
pub(crate) async fn introspect(
    identity: &Identity,
    from: Addresses,
    request: IntrospectTokenRequest,
) -> Result<IntrospectTokenResponse, Error> {
    answer(identity, request)
        .await
        .inspect_err(|error| identity.log_client_failure(error, None, from))
}

async fn answer(
    identity: &Identity,
    request: IntrospectTokenRequest,
) -> Result<IntrospectTokenResponse, Error> {
    let IntrospectTokenRequest { client_id, client_secret, token, organisation_id } = request;
    let id = parse_client_id(&client_id).ok();
    let named = NamedOrganisation::parse(&organisation_id);
    let access = access_token::read(identity, &token).await?;
    if access.is_none()
        && let Some(token) = service_token::find_valid(identity, &token).await?
        && parse_client_id(&token.aud).is_ok_and(|audience| Some(audience) == id)
    {
        return introspect_service_token(identity, client_id, client_secret, token, named).await;
    }
    let is_refresh_token = access.is_none();
    let audience = access.as_ref().and_then(|it| it.audience);
    let subject = access.as_ref().and_then(|it| it.subject.clone());
    let scope = access.as_ref().and_then(|it| it.scope.clone());
    let actors = access.as_ref().map(|it| it.actors.clone()).unwrap_or_default();
    let has_list = access.as_ref().is_some_and(|it| it.is_for_listed_api);
    let listed_api = audience.filter(|_| has_list || !actors.is_empty());
    let requested = access.as_ref().and_then(|it| it.requested_permissions.clone());
    let sealed = access.map(|it| it.sealed).or_else(|| identity.openid.refresh_tokens.open(&token));
    let is_own = move |terms: GrantTerms| Some(audience.unwrap_or(terms.application)) == id;
    let find_clients = |terms: Option<GrantTerms>| {
        let terms = terms.map(|it| named.narrow(it));
        // Usually the caller has got the token itself. Then one call also reads the person's access.
        let own = terms.filter(|it| Some(it.application) == id);
        let request = GetClientRequest {
            client_id: client_id.clone(),
            client_secret: client_secret.clone(),
            access_only: true,
            ..own.map(GrantTerms::request).unwrap_or_default()
        };
        // Otherwise the two lookups run at once, and usually share a call.
        let other = terms.filter(|_| own.is_none()).map(|it| client::find_of(identity, it));
        join(authenticate_confidential(identity, request), OptionFuture::from(other))
    };
    let expected = identity.openid.terms.get(sealed).filter(|it| is_own(*it));
    let early = OptionFuture::from(expected.map(|it| Box::pin(find_clients(Some(it)))));
    let (grant, early) = tokio::join!(Grant::find(identity, sealed), early);
    let grant = grant?.filter(|it| it.user.is_some() && is_own(GrantTerms::of(&it.session)));
    let terms = grant.as_ref().map(|it| GrantTerms::of(&it.session));
    let (client, other) = match early {
        Some(found) if terms.is_none() || terms == expected => found,
        _ => Box::pin(find_clients(terms)).await,
    };
    let client = client?;
    let Some(grant) = grant else { return Ok(IntrospectTokenResponse::default()) };

    let (issued_at, expires_at, is_current) = if is_refresh_token {
        let is_current = grant.generation == grant.session.generation;
        (grant.session.refreshed_at, grant.session.expires_at, is_current)
    } else {
        let end = grant.access_expires_at();
        (
            Some(end - Duration::seconds(ACCESS_TOKEN_SECONDS)),
            grant.session.ends_at.map_or(end, |last| last.min(end)),
            identity.clock.now() < end,
        )
    };
    if !is_current {
        return Ok(IntrospectTokenResponse::default());
    }
    let session = grant.session;
    let terms = GrantTerms::of(&session);
    let holder = match other.unwrap_or(Ok(client)) {
        Ok(holder) => {
            let admits = |holder: &Client| holder.admits(identity, &session);
            named.admit(identity, holder, terms, Some(&session), admits).await?
        }
        Err(Error::TokenInvalid) => None,
        Err(error) => return Err(error),
    };
    let holder = match holder {
        Some(first) if !actors.is_empty() => {
            Box::pin(listed_apis::follow(identity, first, &session, &actors, has_list, named))
                .await?
        }
        holder => holder,
    };
    let Some(mut holder) = holder else { return Ok(IntrospectTokenResponse::default()) };
    let mut answer = IntrospectTokenResponse {
        active: true,
        sub: subject.unwrap_or_else(|| session.subject()),
        scope: scope.unwrap_or_else(|| without_permissions(&session.scope)),
        issued_at: issued_at.map(api::timestamp),
        expires_at: Some(api::timestamp(expires_at)),
        is_refresh_token,
        actors,
        ..Default::default()
    };
    let claim = if let Some(api) = listed_api.or(session.access_api_id) {
        let access =
            Box::pin(find_api_access(identity, &holder, &session, api, named, requested)).await?;
        let Some(access) = access else { return Ok(IntrospectTokenResponse::default()) };
        answer.scope = access.scope(&answer.scope);
        holder.roles = access.roles;
        Some(access.organisations)
    } else if let Some(audience) = audience {
        let access = AudienceAccess::read(identity, &holder, &session, audience, named).await?;
        holder.roles = access.roles;
        access.organisations
    } else {
        None
    };
    if let Some(OrganisationsClaim { entries, has_more }) = claim.map(|it| named.filter(it)) {
        answer.organisations = entries;
        answer.has_organisations = true;
        answer.has_more_organisations = has_more;
    }
    if audience.is_some() {
        answer.client_id = holder.application.client_id.clone();
        answer.roles = holder.roles;
        answer.organisation_id =
            session.organisation_id.map(|id| id.to_string()).unwrap_or_default();
    }
    Ok(answer)
}

/// Answers several requests of [`introspect`], by the rules of [`answer_all`].
///
/// It logs no wrong secret, because the gateway repeats a refused request alone.
pub(crate) async fn introspect_batch(
    identity: &Identity,
    caller: &Caller,
    request: BatchIntrospectTokensRequest,
) -> Result<BatchIntrospectTokensResponse, Error> {
    let responses = answer_all(caller, request.requests, |it| answer(identity, it)).await?;
    Ok(BatchIntrospectTokensResponse { responses })
}

/// Returns the current access of a token for a listed API. `None` if the API is no longer listed, or refuses the sign-in.
async fn find_api_access(
    identity: &Identity,
    holder: &Client,
    session: &client_session::Model,
    audience: Uuid,
    named: NamedOrganisation,
    requested: Option<Vec<String>>,
) -> Result<Option<ApiAccess>, Error> {
    let Some(target) = Target::of_audience(holder, audience) else { return Ok(None) };
    let api = target.read_admitting(identity, holder, session, named).await?;
    Ok(api.map(|api| {
        let access = ApiAccess::new(target, holder, api, session, requested);
        // At another organisation, the token has no permissions among its scopes either.
        ApiAccess { organisations: named.filter(access.organisations), ..access }
    }))
}

/// Answers the application in a service account's token with the access that the account has now.
async fn introspect_service_token(
    identity: &Identity,
    client_id: String,
    client_secret: String,
    token: ServiceToken,
    named: NamedOrganisation,
) -> Result<IntrospectTokenResponse, Error> {
    let organisation_id = token.organisation_id.map(|id| id.to_string()).unwrap_or_default();
    let terms = GrantTerms {
        application: parse_client_id(&client_id)
            .map_err(|_| Error::ClientInvalid { application: None })?,
        user: token.sub,
        organisation: token.organisation_id,
        has_roles: true,
    };
    let request = GetClientRequest { client_id, client_secret, ..named.narrow(terms).request() };
    let client = authenticate_confidential(identity, request).await?;
    let client = named.admit(identity, client, terms, None, |it| !it.access.is_empty()).await?;
    let Some(mut client) = client else { return Ok(IntrospectTokenResponse::default()) };
    if token.organisation_id.is_some() {
        client.retain_held_roles();
    }
    let claim = named.filter(OrganisationsClaim::of(&client));
    Ok(IntrospectTokenResponse {
        active: true,
        sub: token.sub.to_string(),
        client_id: token.sub.to_string(),
        issued_at: Some(Timestamp { seconds: token.iat, nanos: 0 }),
        expires_at: Some(Timestamp { seconds: token.exp, nanos: 0 }),
        is_service_account: true,
        organisation_id,
        organisations: claim.entries,
        has_organisations: true,
        has_more_organisations: claim.has_more,
        roles: client.roles,
        ..Default::default()
    })
}
