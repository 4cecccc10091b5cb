use api::{
    identity::v1::{PreviewSignInRequest, PreviewSignInResponse},
    organisation::v1::GetClientRequest,
};
use kernel::{Fields, Permission, Uuid, parse_id};
use sea_orm::EntityTrait as _;
use service::Caller;

use super::{
    claims_by_scope,
    client::{self, Client},
    terms::GrantTerms,
};
use crate::{
    Identity,
    domain::client_scope,
    entity::{client_session, profile::Profile, used_application, user},
    error::Error,
};

/// The scopes that most libraries ask for.
const USUAL_SCOPES: &str = "openid profile email";

/// Returns the claims that an application would get about the caller, and whether anybody has signed in to it.
///
/// Needs a person with `applications.manage` at the application's organisation.
pub(crate) async fn preview_sign_in(
    identity: &Identity,
    caller: &Caller,
    request: PreviewSignInRequest,
) -> Result<PreviewSignInResponse, Error> {
    let PreviewSignInRequest { application_id } = request;
    let application_id = Fields::only("application_id", parse_id(&application_id))?;
    let mut client = find_managed(identity, caller, application_id).await?;
    let database = identity.database.read();
    let profile = user::Entity::find_by_id(caller.subject).into_partial_model::<Profile>();
    let profile = profile.one(database).await?.ok_or(Error::UserNotFound)?;

    let chosen = client.access.first().filter(|_| client.application.organisation_needed).cloned();
    // This sign-in is never stored.
    let session = client_session::Model {
        user_id: caller.subject,
        former_subject: client.former_subject.clone(),
        application_id,
        signed_in_at: identity.clock.now(),
        organisation_id: chosen.as_ref().and_then(|it| parse_id(&it.organisation_id).ok()),
        scope: client_scope::select(USUAL_SCOPES, &client.application.scopes),
        ..Default::default()
    };
    let terms = GrantTerms::of(&session);
    if chosen.is_some() {
        client =
            client::find(identity, terms.request()).await?.ok_or(Error::ApplicationNotFound)?;
    }
    let has_access = client.has_access(&session);
    // A real sign-in would first ask for the factor that its policy requires.
    client.retain_access_at(caller.strength.max(client.policy.strength));
    let claims = claims_by_scope::user_info(profile, &session, terms.has_roles.then_some(&client));
    Ok(PreviewSignInResponse {
        has_first_sign_in: used_application::is_used(database, application_id).await?,
        user_info: has_access.then_some(claims),
        organisation_display_name: chosen.unwrap_or_default().organisation_display_name,
    })
}

/// Returns an application that the caller manages, with the caller's own access.
async fn find_managed(identity: &Identity, caller: &Caller, id: Uuid) -> Result<Client, Error> {
    if !caller.is_person() {
        return Err(Error::UserNotFound);
    }
    let request = GetClientRequest {
        client_id: id.to_string(),
        user_id: caller.subject.to_string(),
        ..Default::default()
    };
    let client = client::find(identity, request).await?.ok_or(Error::ApplicationNotFound)?;
    let organisation = parse_id(&client.application.organisation_id)
        .map_err(|_| Error::Internal("an application without an organisation".to_owned()))?;
    let check = identity.peers.allow(caller, organisation, Permission::ApplicationsManage.as_str());
    let is_manager = check.await.map_err(|status| Error::Peer(Box::new(status)))?;
    if is_manager { Ok(client) } else { Err(Error::ApplicationNotFound) }
}
