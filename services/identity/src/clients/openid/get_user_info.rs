use api::{
    identity::v1::{
        BatchGetUserInfoRequest, BatchGetUserInfoResponse, GetUserInfoRequest, GetUserInfoResponse,
        OrganisationMenu, SignInOrganisation,
    },
    organisation::v1::ClientAccess,
};
use kernel::MENU_SCOPE;
use service::Caller;

use super::{access_token, batch::answer_all, claims_by_scope, client, terms::GrantTerms};
use crate::{Identity, domain::client_scope::OPENID, entity::client_session, error::Error};

/// Returns what an application may know about a person (OpenID Connect Core, 5.3 to 5.5).
///
/// The scopes of the access token decide, and the claims that the application has asked for by name.
///
/// This takes one query. For the roles, it also takes a call to the organisation service. Concurrent calls share both.
pub(crate) async fn get_user_info(
    identity: &Identity,
    request: GetUserInfoRequest,
) -> Result<GetUserInfoResponse, Error> {
    let GetUserInfoRequest { access_token } = request;
    let (session, user, mut client) =
        access_token::find_valid(identity, &access_token, |terms| terms.has_roles).await?;
    if !session.has_scope(OPENID) {
        return Err(Error::TokenInvalid);
    }
    if let Some(client) = &mut client {
        client.retain_access_of(&session);
    }
    let mut known = claims_by_scope::user_info(user, &session, client.as_ref());
    if session.has_scope(MENU_SCOPE) {
        known.menu = Some(Box::pin(read_menu(identity, &session)).await?);
    }
    Ok(known)
}

/// Lists the organisations that the person can switch to. It includes those that will ask for MFA or a new sign-in,
/// so it has no roles.
async fn read_menu(
    identity: &Identity,
    session: &client_session::Model,
) -> Result<OrganisationMenu, Error> {
    let anywhere = GrantTerms { organisation: None, ..GrantTerms::of(session) };
    let client = client::find_of(identity, anywhere).await?;
    let name = |access: ClientAccess| SignInOrganisation {
        id: access.organisation_id,
        root_id: access.root_id,
        display_name: access.organisation_display_name,
        ..Default::default()
    };
    let organisations = client.access.into_iter().map(name).collect();
    Ok(OrganisationMenu { organisations, has_more: client.has_more_access })
}

/// Answers several requests of [`get_user_info`], by the rules of [`answer_all`].
pub(crate) async fn get_user_info_batch(
    identity: &Identity,
    caller: &Caller,
    request: BatchGetUserInfoRequest,
) -> Result<BatchGetUserInfoResponse, Error> {
    let responses = answer_all(caller, request.requests, |it| get_user_info(identity, it)).await?;
    Ok(BatchGetUserInfoResponse { responses })
}
