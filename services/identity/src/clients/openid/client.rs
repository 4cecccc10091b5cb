use std::collections::BTreeSet;

use api::{
    identity::v1::SignInOrganisation,
    organisation::v1::{
        Application, ApplicationRegistration, ClientAccess, GetClientRequest, GetClientResponse,
    },
};
use kernel::{Time, Uuid, parse_id};
use tonic::Code;

use super::{client_query::ClientQuery, listed_apis::Target, terms::GrantTerms};
use crate::{
    Identity,
    accounts::users::organisation_path,
    authentication::sign_in::Policy,
    entity::{client_session, id_token_key::Algorithm},
    error::Error,
};

/// An application that signs people in, and the access of one person to it.
#[derive(Clone)]
pub(super) struct Client {
    pub id: Uuid,
    pub application: Application,
    /// The root of the application's organisation. `None` if the client was read with `access_only`.
    pub root: Option<Uuid>,
    pub access: Vec<ClientAccess>,
    /// True if `access` leaves organisations out.
    pub has_more_access: bool,
    /// The flat claim `roles`.
    pub roles: Vec<String>,
    /// With `organisation_needed`, the roles that the claim would have without it.
    pub application_wide_roles: Vec<String>,
    /// The policy for the person's sign-in.
    pub policy: Policy,
    /// The person's former subject in the application's source. May be empty.
    pub former_subject: String,
    /// Their former subject in the source of the application in `api_application_id`. May be empty.
    pub api_former_subject: String,
    /// The client ID of the application that JWT access tokens are for.
    pub audience: String,
    /// The time of reading, from which the age of a sign-in is counted.
    pub read_at: Time,
    is_authenticated: bool,
}

/// Reads an application from the organisation service. Returns `None` if the application does not exist.
///
/// This is a remote call, so no transaction may be open.
pub(super) async fn find(
    identity: &Identity,
    request: GetClientRequest,
) -> Result<Option<Client>, Error> {
    let names_user = !request.user_id.is_empty();
    let query = ClientQuery { auth: identity.own_auth("clients.read")?, request };
    let answer = match identity.openid.clients.run(query, &identity.peers).await {
        Ok(answer) => answer,
        Err(status) if status.code() == Code::NotFound => return Ok(None),
        Err(status) => return Err(Error::Peer(Box::new(status))),
    };
    let GetClientResponse {
        application,
        authenticated,
        access,
        roles,
        sign_in_policy,
        has_more_access,
        root_id,
        former_subject,
        api_former_subject,
        api_client_id,
        application_wide_roles,
    } = answer;
    let policy =
        if names_user { Policy::require(sign_in_policy)?.into() } else { Policy::default() };
    let application = application.unwrap_or_default();
    let id = parse_id(&application.id)
        .map_err(|_| Error::Internal("an application without an identifier".to_owned()))?;
    let audience = match (&*api_client_id, &*application.api_application_id) {
        ("", "") => application.client_id.clone(),
        ("", api) | (api, _) => api.to_owned(),
    };
    Ok(Some(Client {
        id,
        root: parse_id(&root_id).ok(),
        application,
        access,
        has_more_access,
        roles,
        application_wide_roles,
        policy,
        former_subject,
        api_former_subject,
        audience,
        read_at: identity.clock.now(),
        is_authenticated: authenticated,
    }))
}

/// Reads the application that a client calls itself. A UUID does not stand in for a text, which its tokens would have.
pub(super) async fn find_by_client_id(
    identity: &Identity,
    request: GetClientRequest,
) -> Result<Option<Client>, Error> {
    let client_id = request.client_id.clone();
    let client = find(identity, request).await?;
    // Only a UUID can differ in case here: a text in another case has another identifier.
    Ok(client.filter(|client| client.application.client_id.eq_ignore_ascii_case(&client_id)))
}

/// Reads the access that the person of a sign-in has now. The client has only the fields of `access_only`.
///
/// If the sign-in is for one organisation, only the access for that organisation counts. This is a remote call, so
/// no transaction may be open.
///
/// Errors: [`Error::TokenInvalid`] if the application no longer exists.
pub(super) async fn find_of(identity: &Identity, terms: GrantTerms) -> Result<Client, Error> {
    find(identity, terms.request()).await?.ok_or(Error::TokenInvalid)
}

/// Returns an application that lets everybody create an account.
///
/// Errors: [`Error::RegistrationClosed`] for all others, also unknown ones.
pub(crate) async fn find_registering(identity: &Identity, id: Uuid) -> Result<Application, Error> {
    let client =
        find(identity, GetClientRequest { client_id: id.to_string(), ..Default::default() })
            .await?;
    client
        .filter(Client::has_registration)
        .map(|it| it.application)
        .ok_or(Error::RegistrationClosed)
}

/// Returns true if people of a directory may create an account for an application.
///
/// With `registration = directory`, a root's own directory counts only for the applications in that root.
pub(crate) async fn registers_directory_people(
    identity: &Identity,
    id: Uuid,
    root: Option<Uuid>,
) -> Result<bool, Error> {
    let request = GetClientRequest { client_id: id.to_string(), ..Default::default() };
    let Some(client) = find(identity, request).await? else { return Ok(false) };
    if client.application.registration() != ApplicationRegistration::Directory {
        return Ok(client.has_registration());
    }
    let Some(root) = root else { return Ok(true) };
    let place = parse_id(&client.application.organisation_id).unwrap_or_default();
    Ok(!place.is_nil()
        && organisation_path(identity, place).await?.ids.first() == Some(&root.to_string()))
}

/// Returns true for the redirect URL that every sign-in by the device grant has.
pub(super) fn is_device_url(identity: &Identity, url: &str) -> bool {
    url.strip_suffix(kernel::DEVICE_ANSWER_PATH).is_some_and(|base| base == identity.public_url)
}

/// Returns those sign-ins that rest on a setting which their application no longer has.
///
/// This takes a remote call for each application with such sign-ins.
pub(crate) async fn find_turned_off(
    identity: &Identity,
    sign_ins: &[client_session::Model],
) -> Result<Vec<Uuid>, Error> {
    let dependent = sign_ins
        .iter()
        .filter(|row| row.access_api_id.is_some() || is_device_url(identity, &row.redirect_url));
    let mut ended = Vec::new();
    for id in BTreeSet::from_iter(dependent.clone().map(|row| row.application_id)) {
        let request =
            GetClientRequest { client_id: id.to_string(), access_only: true, ..Default::default() };
        // The tokens of an unknown application are refused anyway, and on a foreign database all would be unknown.
        let Some(client) = find(identity, request).await? else { continue };
        for row in dependent.clone().filter(|row| row.application_id == id) {
            let mut is_allowed = client.has_settings_for(identity, row);
            // A sign-in for all organisations stays if the person has access at the only one that is left.
            if let Some(api) = row.access_api_id.and_then(|api| Target::listed(&client, api))
                && is_allowed
                && row.organisation_id.is_none()
                && client.only_organisation().is_some()
            {
                let api = find(identity, api.terms(&client, row).request()).await?;
                is_allowed = api.is_some_and(|api| api.has_access(row));
            }
            ended.extend((!is_allowed).then_some(row.id));
        }
    }
    Ok(ended)
}

/// Returns the application that has this secret. An unknown application and a wrong secret get the same error.
pub(super) async fn authenticate(
    identity: &Identity,
    request: GetClientRequest,
) -> Result<Client, Error> {
    let client = find_by_client_id(identity, request).await?;
    let application = client.as_ref().map(|client| client.id);
    client.filter(|client| client.is_authenticated).ok_or(Error::ClientInvalid { application })
}

/// Returns the application that has this secret, if it may use the device grant.
pub(super) async fn authenticate_device(
    identity: &Identity,
    client_id: &str,
    secret: &str,
) -> Result<Client, Error> {
    let request = GetClientRequest {
        client_id: client_id.to_owned(),
        client_secret: secret.to_owned(),
        ..Default::default()
    };
    let client = authenticate(identity, request).await?;
    if client.application.device_grant { Ok(client) } else { Err(Error::DeviceGrantOff) }
}

/// Returns the application that has this secret. A public one has none.
pub(super) async fn authenticate_confidential(
    identity: &Identity,
    request: GetClientRequest,
) -> Result<Client, Error> {
    let client = authenticate(identity, request).await?;
    if client.application.public {
        return Err(Error::ClientInvalid { application: Some(client.id) });
    }
    Ok(client)
}

impl Client {
    /// Returns true if the application has a list of APIs.
    pub(super) fn lists_apis(&self) -> bool {
        !self.application.apis.is_empty()
    }

    /// Returns the application that a JWT access token is for, unless a request names another.
    pub(super) fn default_api(&self) -> Uuid {
        parse_id(&self.application.api_application_id).unwrap_or(self.id)
    }

    /// Returns the `sub` that a new sign-in would have. `user` must be the person whose access was read.
    pub(super) fn subject(&self, user: Uuid) -> String {
        client_session::subject(user, &self.former_subject)
    }

    /// Leaves out the flat roles that are not held in `access`, for a service account's token for one organisation.
    ///
    /// It adds none, because a school's `admin` must not become an `admin` of the whole application.
    pub(super) fn retain_held_roles(&mut self) {
        self.roles.retain(|role| self.access.iter().any(|it| it.roles.contains(role)));
    }

    /// Returns true if everybody can create an account for the application.
    pub(super) fn has_registration(&self) -> bool {
        self.application.registration() == ApplicationRegistration::Everybody
    }

    /// Returns the algorithm that signs the tokens for this application.
    pub(super) fn algorithm(&self) -> Algorithm {
        match &*self.application.id_token_algorithm {
            "ES256" => Algorithm::Es256,
            _ => Algorithm::Rs256,
        }
    }

    /// Converts the access of the person for the API.
    pub(super) fn organisations(&self) -> Vec<SignInOrganisation> {
        let convert = |access: &ClientAccess| SignInOrganisation {
            id: access.organisation_id.clone(),
            root_id: access.root_id.clone(),
            display_name: access.organisation_display_name.clone(),
            roles: access.roles.clone(),
            external_id: access.organisation_external_id.clone(),
            permissions: access.permissions.clone(),
            member_attributes: access.member_attributes.clone(),
            organisation_attributes: access.organisation_attributes.clone(),
            inherited_from: access.inherited_from.clone(),
        };
        self.access.iter().map(convert).collect()
    }
}
