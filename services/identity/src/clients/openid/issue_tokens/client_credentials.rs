//! The grant `client_credentials`: a service account gets a token for an application or for Usher (RFC 6749, 4.4).

use api::{
    identity::v1::{IssueTokensResponse, TokenTarget},
    organisation::v1::{
        GetClientRequest, ListOwnApplicationsRequest,
        application_service_client::ApplicationServiceClient,
    },
};
use kernel::{OWN_AUDIENCE, Uuid, parse_client_id, parse_id};
use service::{ACCESS_TOKEN_SECONDS, Auth, Claims};

use crate::{
    Identity,
    clients::{
        api_credentials,
        openid::{
            client::{self, Client},
            keys, listed_apis, service_token,
        },
        service_accounts::{hash, suspended_roots, workload},
    },
    entity::service_account,
    error::Error,
    foundation::{rate_limits::TOKENS_PER_SERVICE_ACCOUNT, security_log::Addresses},
};

/// Applications of a service account among which another spelling of a URL in `resource` is found.
const MAX_COMPARED_APPLICATIONS: i32 = 100;

/// Issues an access token for one application to which a service account has access. An open application is no
/// exception.
///
/// The token has no scopes: those of the account are rights in Usher, and those of the application are for people.
///
/// Usher's own API is never the default audience: an application that got such a token would have the account's rights.
pub(super) async fn issue(
    identity: &Identity,
    from: Addresses,
    client_id: String,
    client_secret: String,
    assertion: &str,
    target: TokenTarget,
) -> Result<IssueTokensResponse, Error> {
    let TokenTarget { resource, audience, mut organisation_id } = target;
    let account = authenticate(identity, from, client_id, client_secret, assertion).await?;
    // Only the holder of the secret can use up the limit.
    let counted = TOKENS_PER_SERVICE_ACCOUNT.check(&identity.cache, account.id).await;
    if let Err(cache::RateLimited::Exceeded(retry_after)) = counted {
        return Err(Error::TooManyAttempts { retry_after });
    }
    suspended_roots::require_active(identity, &account).await?;
    if audience == OWN_AUDIENCE {
        if account.is_api_credential() {
            return Err(Error::TargetInvalid(
                "an API credential gets tokens only for applications",
            ));
        }
        if !resource.is_empty() || !organisation_id.is_empty() {
            let why = "a token for Usher's own API takes neither resource nor organisation";
            return Err(Error::TargetInvalid(why));
        }
        return issue_for_own_api(identity, account);
    }
    let mut client = match listed_apis::parse_target(&resource, &audience)? {
        Some(name) => find_named(identity, &account, name, &organisation_id).await?,
        None => {
            let only = find_only_application(identity, &account).await?;
            find_access(identity, &account, Some(only), &organisation_id).await?
        }
    };
    if client.application.organisation_needed && organisation_id.is_empty() {
        // Marking a role to apply below must not break a service that names no organisation.
        client.access.retain(|it| it.inherited_from.is_empty());
        let [only] = &client.access[..] else {
            return Err(Error::TargetInvalid(
                "the application needs one organisation; send its ID as the parameter organisation",
            ));
        };
        organisation_id = only.organisation_id.clone();
        // The claim `roles` depends on the organisation.
        client = find_access(identity, &account, Some(client.id), &organisation_id).await?;
    }
    let key = keys::signing(identity, client.algorithm()).await?;
    let organisation = parse_id(&organisation_id).ok();
    if organisation.is_some() {
        client.retain_held_roles();
    }
    api_credentials::note_use(identity, &account).await?;
    Ok(IssueTokensResponse {
        access_token: service_token::write(identity, &key, &client, &account, organisation)?,
        expires_in: Some(prost_types::Duration { seconds: ACCESS_TOKEN_SECONDS, nanos: 0 }),
        ..Default::default()
    })
}

/// Returns the service account with this identifier or name, if the secret or the assertion is its own.
async fn authenticate(
    identity: &Identity,
    from: Addresses,
    client_id: String,
    client_secret: String,
    assertion: &str,
) -> Result<service_account::Model, Error> {
    let account = match service_account::of_id_or_name(&client_id) {
        Ok(query) => query.one(identity.database.read()).await?,
        Err(_) => None,
    };
    let id = account.as_ref().map(|account| account.id);
    let log_failure = |error: &Error| identity.log_client_failure(error, id, from);
    match account {
        account if client_secret.is_empty() && !assertion.is_empty() => {
            workload::authenticate(identity, account, assertion, Error::ClientAssertionInvalid)
                .await
                .inspect_err(log_failure)
        }
        Some(account) if account.accepts(&hash(&client_secret), identity.clock.now()) => {
            Ok(account)
        }
        // Other providers take the credentials of an application here, so its developer gets told.
        None if parse_client_id(&client_id).is_ok() => {
            let request = GetClientRequest { client_id, client_secret, ..Default::default() };
            Err(match client::authenticate(identity, request).await.inspect_err(log_failure) {
                Ok(_) => Error::ClientUnauthorised,
                Err(Error::ClientInvalid { .. }) => Error::ServiceClientInvalid,
                Err(error) => error,
            })
        }
        _ => Err(Error::ServiceClientInvalid).inspect_err(log_failure),
    }
}

/// Issues the token that `IssueServiceToken` would, with all scopes of the account.
fn issue_for_own_api(
    identity: &Identity,
    account: service_account::Model,
) -> Result<IssueTokensResponse, Error> {
    let jti = identity.clock.new_id();
    let claims = Claims::service(account.id, account.name, account.scopes, account.session_id, jti);
    let token = identity.signer.sign(claims, identity.clock.now());
    Ok(IssueTokensResponse {
        access_token: token.map_err(|error| Error::Internal(error.to_string()))?,
        expires_in: Some(prost_types::Duration { seconds: ACCESS_TOKEN_SECONDS, nanos: 0 }),
        ..Default::default()
    })
}

/// Returns the identifier of the only application to which an account has access. It asks in the account's name.
async fn find_only_application(
    identity: &Identity,
    account: &service_account::Model,
) -> Result<Uuid, Error> {
    match list_applications(identity, account, 2).await?[..] {
        [only] => Ok(only),
        [] if account.is_api_credential() => {
            Err(Error::TargetInvalid("the API credential has access to no application"))
        }
        [] => Err(Error::TargetInvalid(
            "the service account has access to no application; for Usher's own API, send audience=usher",
        )),
        _ => Err(Error::TargetInvalid(
            "the service account has access to several applications; send resource=urn:uuid:APPLICATION_ID",
        )),
    }
}

/// Returns the first applications to which an account has access.
async fn list_applications(
    identity: &Identity,
    account: &service_account::Model,
    page_size: i32,
) -> Result<Vec<Uuid>, Error> {
    let name = account.name.clone();
    let claims = Claims::service(account.id, name, String::new(), None, identity.clock.new_id());
    let token = identity.signer.sign(claims, identity.clock.now());
    let auth = Auth::Bearer(token.map_err(|error| Error::Internal(error.to_string()))?.into());
    let mut applications = ApplicationServiceClient::new(identity.peers.organisation(auth));
    let request = ListOwnApplicationsRequest { page_size, ..Default::default() };
    let listed = applications.list_own_applications(request).await;
    let listed = listed.map_err(|status| Error::Peer(Box::new(status)))?.into_inner().applications;
    Ok(listed.iter().filter_map(|application| parse_id(&application.id).ok()).collect())
}

/// Returns the application with this name. A URL without an exact match is compared with the account's applications.
async fn find_named(
    identity: &Identity,
    account: &service_account::Model,
    name: &str,
    organisation: &str,
) -> Result<Client, Error> {
    match find_access(identity, account, listed_apis::parse_name(name), organisation).await {
        Err(Error::TargetInvalid(_)) if listed_apis::parse_url(name).is_some() => {
            let own = list_applications(identity, account, MAX_COMPARED_APPLICATIONS).await?;
            let found = listed_apis::find_named(identity, &[name], &own).await?;
            find_access(identity, account, found.and_then(|mut ids| ids.pop()), organisation).await
        }
        exact => exact,
    }
}

/// Returns an application with the access of an account. An unknown one gets the same error as one without access.
async fn find_access(
    identity: &Identity,
    account: &service_account::Model,
    application: Option<Uuid>,
    organisation: &str,
) -> Result<Client, Error> {
    let why = match organisation {
        "" => "the service account has no access to this application",
        _ => "the service account has no access to this application at this organisation",
    };
    let request = GetClientRequest {
        client_id: application.ok_or(Error::TargetInvalid(why))?.to_string(),
        client_secret: String::new(),
        user_id: account.id.to_string(),
        organisation_id: organisation.to_owned(),
        access_only: false,
        query: String::new(),
    };
    let client = client::find(identity, request).await?;
    client.filter(|it| !it.access.is_empty()).ok_or(Error::TargetInvalid(why))
}
