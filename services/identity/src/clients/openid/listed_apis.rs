//! A client with a list of APIs gets a JWT for one of them at a time (RFC 8707).
//!
//! The token has the person's access to that API, or to the client if the entry says so. A sign-in with permissions
//! among its scopes is narrowed: its tokens have no other permissions, and no roles.

use api::organisation::v1::GetClientRequest;
use futures::future::try_join_all;
use kernel::{Fields, Malformed, Uuid, parse_client_id, parse_id};
use url::Url;

use super::{
    client::{self, Client},
    organisations_claim::{NamedOrganisation, OrganisationsClaim},
    terms::GrantTerms,
};
use crate::{
    Identity,
    domain::client_scope::{self, without_api, without_permissions},
    entity::{client_session, id_token_key::Algorithm},
    error::Error,
};

/// The description of `invalid_target` for an unlisted API. An unknown one gets the same.
pub(super) const NOT_LISTED: &str = "the API is not on the application's list of APIs";
/// The description for a person who cannot use a listed API.
pub(super) const NO_ACCESS: &str = "the person has no access to the API";

/// An API for which a client can get tokens.
#[derive(Clone, Copy)]
pub(super) struct Target {
    pub id: Uuid,
    /// True if the tokens have the person's access to the client, and they need none to the API.
    pub has_client_permissions: bool,
}

impl Target {
    /// Returns the entries of a client's list.
    pub(super) fn all(client: &Client) -> Vec<Self> {
        let entries = client.application.apis.iter().filter_map(|it| {
            let id = parse_id(&it.application_id).ok()?;
            Some(Self { id, has_client_permissions: it.client_permissions })
        });
        entries.collect()
    }

    /// Returns the entry of an API in a client's list.
    pub(super) fn listed(client: &Client, id: Uuid) -> Option<Self> {
        Self::all(client).into_iter().find(|it| it.id == id)
    }

    /// Returns true if access to this API is enough for a client's sign-in that names no other.
    pub(super) fn gives_access_to(self, client: &Client) -> bool {
        client.application.access_from_api && !self.has_client_permissions && self.id != client.id
    }

    /// Returns the entries of a client's list that have these names, each once. `None` if a name is not listed.
    pub(super) async fn named(
        identity: &Identity,
        client: &Client,
        names: &[&str],
    ) -> Result<Option<Vec<Self>>, Error> {
        let mut unnamed = Self::all(client);
        let listed = Vec::from_iter(unnamed.iter().map(|target| target.id));
        let Some(ids) = find_named(identity, names, &listed).await? else { return Ok(None) };
        let mut named = Vec::new();
        for id in ids {
            named.extend(unnamed.extract_if(.., |target| target.id == id));
        }
        Ok(Some(named))
    }

    /// Returns the target of a token with this audience. As the default audience, the client itself needs no entry.
    pub(super) fn of_audience(client: &Client, id: Uuid) -> Option<Self> {
        let own = (id == client.id).then_some(Self { id, has_client_permissions: true });
        own.or_else(|| Self::listed(client, id))
    }

    /// Reads the API and the person's access to it, with the `request` by which `holder` was read.
    ///
    /// Unless the API is the holder itself, this is a remote call.
    pub(super) async fn read(
        self,
        identity: &Identity,
        holder: &Client,
        request: GetClientRequest,
    ) -> Result<Option<Client>, Error> {
        if self.id == holder.id {
            return Ok(Some(holder.clone()));
        }
        let client_id = self.id.to_string();
        let request = GetClientRequest { client_id, client_secret: String::new(), ..request };
        Box::pin(client::find(identity, request)).await
    }

    /// Reads the API with the current access of a sign-in. `None` if it is gone, or does not admit the sign-in.
    pub(super) async fn read_admitting(
        self,
        identity: &Identity,
        holder: &Client,
        session: &client_session::Model,
        named: NamedOrganisation,
    ) -> Result<Option<Client>, Error> {
        let terms = self.terms(holder, session);
        let api = self.read(identity, holder, named.narrow(terms).request()).await?;
        let Some(api) = api else { return Ok(None) };
        let admits = |api: &Client| self.find_obstacle(api, session).is_none();
        named.admit(identity, api, terms, Some(session), admits).await
    }

    /// Returns the terms of a sign-in at the API. Access from it counts only where the sign-in's client can be used.
    pub(super) fn terms(self, holder: &Client, session: &client_session::Model) -> GrantTerms {
        let takes_access = session.access_api_id.is_some() && holder.id == session.application_id;
        let only = holder.only_organisation().filter(|_| takes_access);
        let organisation = session.organisation_id.or(only);
        GrantTerms { application: self.id, organisation, ..GrantTerms::of(session) }
    }

    /// Gives the API the person's access to `holder`, if the entry says so.
    fn pass_on_access(self, holder: &Client, api: &mut Client) {
        if self.has_client_permissions {
            api.access.clone_from(&holder.access);
            api.has_more_access = holder.has_more_access;
            api.application_wide_roles = match holder.application.organisation_needed {
                true => holder.application_wide_roles.clone(),
                false => holder.roles.clone(),
            };
            // An API that knows nothing of organisations would take a school's `admin` for its own.
            api.roles = match &api.access[..] {
                [chosen] if api.application.organisation_needed => chosen.roles.clone(),
                _ => api.application_wide_roles.clone(),
            };
            api.policy = holder.policy;
            let keys = &api.application.attribute_keys;
            for entry in &mut api.access {
                entry.member_attributes.retain(|key, _| keys.contains(key));
                entry.organisation_attributes.retain(|key, _| keys.contains(key));
            }
        }
    }

    /// Returns the reason why the API does not admit a sign-in that its client admits.
    pub(super) fn find_obstacle(
        self,
        api: &Client,
        session: &client_session::Model,
    ) -> Option<&'static str> {
        if api.application.organisation_needed && session.organisation_id.is_none() {
            Some(
                "the API needs a sign-in for one organisation; sign in with organisation or resource",
            )
        } else if self.has_client_permissions {
            // Both belong to one organisation, so the client's MFA policy is also the API's.
            None
        } else if !api.has_access(session) {
            Some(NO_ACCESS)
        } else if !api.accepts_strength_of(session) {
            Some("the API needs a stronger sign-in; sign in with acr_values or resource")
        } else {
            None
        }
    }
}

/// The facts about a person that an API gets in a token, and by introspection.
pub(super) struct ApiAccess {
    /// The client ID of the API.
    pub audience: String,
    pub subject: String,
    pub algorithm: Algorithm,
    pub roles: Vec<String>,
    pub organisations: OrganisationsClaim,
    /// The only permissions that the token can have. `None` if it is not narrowed.
    pub requested: Option<Vec<String>>,
}

impl ApiAccess {
    /// Computes the access of a sign-in that both `holder` and `api` admit.
    pub(super) fn new(
        target: Target,
        holder: &Client,
        mut api: Client,
        session: &client_session::Model,
        requested: Option<Vec<String>>,
    ) -> Self {
        target.pass_on_access(holder, &mut api);
        api.retain_access_of(session);
        if let Some(requested) = &requested {
            // A role stands for all its permissions.
            api.roles.clear();
            for entry in &mut api.access {
                entry.roles.clear();
                entry.permissions.retain(|it| requested.contains(it));
            }
        }
        let is_own = api.id == session.application_id;
        Self {
            audience: api.application.client_id.clone(),
            subject: if is_own { session.subject() } else { api.subject(session.user_id) },
            algorithm: api.algorithm(),
            organisations: OrganisationsClaim::of(&api),
            roles: api.roles,
            requested,
        }
    }

    /// Returns the scopes of the token. It never opens Usher's API, and has only the requested permissions that are held.
    pub(super) fn scope(&self, granted: &str) -> String {
        let others = without_api(&without_permissions(granted));
        match (&self.requested, &self.organisations.entries[..]) {
            (Some(_), [chosen]) => client_scope::with_permissions(&others, &chosen.permissions),
            _ => others,
        }
    }
}

/// Follows an exchanged token from `holder`, the client of its sign-in, through the APIs with these client IDs.
///
/// Returns the last of them, with the access that it can pass on. `None` if one would no longer get its token.
/// `has_list` is false if the first token came from a client without a list. Each API takes a remote call.
pub(super) async fn follow(
    identity: &Identity,
    mut holder: Client,
    session: &client_session::Model,
    actors: &[String],
    has_list: bool,
    named: NamedOrganisation,
) -> Result<Option<Client>, Error> {
    for (index, actor) in actors.iter().enumerate() {
        let Ok(id) = parse_client_id(actor) else { return Ok(None) };
        let api = if index == 0 && !has_list {
            read_unlisted(identity, &holder, session, id, named).await?
        } else {
            let Some(target) = Target::of_audience(&holder, id) else { return Ok(None) };
            let mut api = target.read_admitting(identity, &holder, session, named).await?;
            if let Some(api) = &mut api {
                target.pass_on_access(&holder, api);
            }
            api
        };
        let Some(api) = api else { return Ok(None) };
        holder = api;
    }
    Ok(Some(holder))
}

/// Reads the API of a client without a list. The person needs no access to it, but it then has none to pass on.
async fn read_unlisted(
    identity: &Identity,
    holder: &Client,
    session: &client_session::Model,
    id: Uuid,
    named: NamedOrganisation,
) -> Result<Option<Client>, Error> {
    let target = Target { id, has_client_permissions: false };
    if let Some(api) = target.read_admitting(identity, holder, session, named).await? {
        return Ok(Some(api));
    }
    let request = GetClientRequest { access_only: true, ..Default::default() };
    let Some(mut api) = target.read(identity, holder, request).await? else { return Ok(None) };
    for entry in &mut api.application.apis {
        entry.client_permissions = false;
    }
    Ok(Some(api))
}

/// Returns the permissions that a sign-in has asked for. `None` if it is not narrowed.
pub(super) fn requested_by(session: &client_session::Model) -> Option<Vec<String>> {
    Some(client_scope::permissions(&session.scope)).filter(|it| !it.is_empty())
}

/// Narrows a token to the permissions in the `scope` of its request, if that names any (RFC 6749, 6).
///
/// `limit` has the permissions that were requested before. Without any, the request may name none: the person has not
/// chosen the organisation at which they would hold.
pub(super) fn narrow(
    limit: Option<Vec<String>>,
    scope: &str,
) -> Result<Option<Vec<String>>, Fields> {
    let mut named = client_scope::permissions(scope);
    if named.is_empty() {
        return Ok(limit);
    }
    let expected = Malformed("no permissions, unless the sign-in has asked for some");
    let limit = limit.ok_or_else(|| Fields::rejected("scope", expected))?;
    named.retain(|permission| limit.contains(permission));
    Ok(Some(named))
}

/// Returns the name that `resource` or `audience` has in a token request. `None` if both are missing.
pub(super) fn parse_target<'a>(
    resource: &'a str,
    audience: &'a str,
) -> Result<Option<&'a str>, Error> {
    let names = Vec::from_iter([resource, audience].into_iter().filter(|name| !name.is_empty()));
    if names.iter().any(|name| parse_name(name).is_none() && parse_url(name).is_none()) {
        let why = "resource and audience must be a client ID or urn:uuid:APPLICATION_ID";
        return Err(Error::TargetInvalid(why));
    }
    let is_same = || {
        parse_name(resource).is_some_and(|id| Some(id) == parse_name(audience))
            || parse_url(resource).is_some_and(|url| Some(url) == parse_url(audience))
    };
    if names.len() == 2 && !is_same() {
        return Err(Error::TargetInvalid("resource and audience name different applications"));
    }
    Ok(names.first().copied())
}

/// Returns the application that each name stands for, among these. `None` if a name stands for none of them.
///
/// Clients rewrite a URL: they add the slash of an empty path, lower the host's case, or drop a default port. So a URL
/// without an exact match is compared with the client IDs, which takes a remote call.
pub(super) async fn find_named(
    identity: &Identity,
    names: &[&str],
    among: &[Uuid],
) -> Result<Option<Vec<Uuid>>, Error> {
    let exact = |name: &str| parse_name(name).filter(|id| among.contains(id));
    let mut applications = Vec::new();
    if names.iter().any(|name| exact(name).is_none() && parse_url(name).is_some()) {
        let requests = among
            .iter()
            .map(|id| GetClientRequest { client_id: id.to_string(), ..Default::default() });
        let lookups = Vec::from_iter(requests.map(|request| client::find(identity, request)));
        applications.extend(try_join_all(lookups).await?.into_iter().flatten());
    }
    let equivalent = |name: &str| {
        let url = Some(parse_url(name)?);
        let found = applications.iter().find(|api| parse_url(&api.application.client_id) == url);
        found.map(|api| api.id)
    };
    Ok(names.iter().map(|name| exact(name).or_else(|| equivalent(name))).collect())
}

/// Parses the exact name of an application: its client ID, or `urn:uuid:ID`.
pub(super) fn parse_name(name: &str) -> Option<Uuid> {
    match name.strip_prefix("urn:uuid:") {
        Some(id) => parse_id(id).ok(),
        None => parse_client_id(name).ok(),
    }
}

/// Parses a name that is a web URL. The results of equivalent spellings are equal (RFC 3986, 6.2).
pub(super) fn parse_url(name: &str) -> Option<Url> {
    Url::parse(name).ok().filter(|url| matches!(url.scheme(), "http" | "https"))
}
