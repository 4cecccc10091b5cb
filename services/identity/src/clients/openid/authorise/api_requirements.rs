//! A sign-in meets the requirements of the APIs that it names, so that their tokens are not refused afterwards.

use api::{identity::v1::authorise_response::Next, organisation::v1::GetClientRequest};
use futures::future::try_join_all;

use crate::{
    Identity,
    clients::openid::{
        access_token,
        client::Client,
        listed_apis::{NO_ACCESS, NOT_LISTED, Target},
        only_users_with_access::policy_at,
        parameters::Parameters,
    },
    domain::client_scope::has_permissions,
    error::Error,
};

/// Gives a client the person's access to an API, with its MFA policy, in place of its own. Returns the API's name.
///
/// From now on, `request` asks about the API. Access counts only at organisations that can use the client.
pub(super) async fn take_access(
    identity: &Identity,
    client: &mut Client,
    request: &mut GetClientRequest,
    target: Target,
) -> Result<String, Error> {
    let only = client.only_organisation().map(|id| id.to_string());
    if let Some(only) = only.as_ref().filter(|_| request.organisation_id.is_empty()) {
        request.organisation_id.clone_from(only);
    }
    let mut api =
        target.read(identity, client, request.clone()).await?.ok_or(Error::ApplicationNotFound)?;
    api.access.retain(|access| only.as_ref().is_none_or(|only| access.organisation_id == *only));
    request.client_id = api.id.to_string();
    client.access = api.access;
    client.has_more_access = api.has_more_access;
    client.policy = api.policy;
    client.application.open = api.application.open;
    Ok(api.application.display_name)
}

/// Adds the requirements of the APIs to a sign-in. Returns the refusal if the person cannot use one of them.
///
/// `client` gets their MFA policies. For a sign-in for one organisation, it keeps only the access where all APIs work.
pub(super) async fn apply(
    identity: &Identity,
    client: &mut Client,
    request: &GetClientRequest,
    wanted: &mut Parameters,
) -> Result<Option<Next>, Error> {
    if !client.lists_apis() {
        return Ok(None);
    }
    let mut targets = wanted.apis.clone();
    if targets.is_empty() {
        let default = access_token::default_audience(client, &wanted.scope);
        targets.extend(default.and_then(|id| Target::listed(client, id)));
    }
    let apis = read_all(identity, client, &targets, request).await?;
    let needs_organisation = has_permissions(&wanted.scope)
        || apis.iter().flatten().any(|it| it.application.organisation_needed);
    wanted.is_for_one |= needs_organisation;
    let had_access = !client.access.is_empty();
    for (target, api) in targets.into_iter().zip(apis) {
        let Some(api) = api else { return Ok(Some(wanted.refuse("invalid_target", NOT_LISTED))) };
        if target.has_client_permissions {
            continue;
        }
        if api.access.is_empty() && !api.application.open {
            return Ok(Some(wanted.refuse("access_denied", NO_ACCESS)));
        }
        client.policy = client.policy.and(api.policy);
        wanted.api_max_age = wanted.api_max_age.into_iter().chain(api.loosest_max_age()).min();
        if wanted.is_for_one && !api.has_more_access && !client.has_more_access {
            let is_usable = |id: &str| api.access.iter().any(|it| it.organisation_id == id);
            client.access.retain(|it| is_usable(&it.organisation_id));
        }
    }
    if client.access.is_empty() && (had_access || needs_organisation) {
        let why = "the person has no organisation with access to both the application and the API";
        return Ok(Some(wanted.refuse("access_denied", why)));
    }
    if wanted.is_for_one
        && let [only] = &client.access[..]
    {
        client.policy = client.policy.and(policy_at(only));
    }
    Ok(None)
}

/// Returns the sorted names of the APIs for which a refresh token will yield tokens, for the consent page.
pub(super) async fn list_names(
    identity: &Identity,
    client: &Client,
    wanted: &Parameters,
) -> Result<Vec<String>, Error> {
    let targets = wanted.access_api.map_or_else(|| Target::all(client), |only| vec![only]);
    let apis = read_all(identity, client, &targets, &Default::default()).await?;
    let mut names =
        Vec::from_iter(apis.into_iter().flatten().map(|it| it.application.display_name));
    names.sort();
    Ok(names)
}

/// Reads APIs at once, so that they share calls to the organisation service.
async fn read_all(
    identity: &Identity,
    client: &Client,
    targets: &[Target],
    request: &GetClientRequest,
) -> Result<Vec<Option<Client>>, Error> {
    let lookups =
        Vec::from_iter(targets.iter().map(|it| it.read(identity, client, request.clone())));
    try_join_all(lookups).await
}
