use api::identity::v1::{
    BatchGetUserInfoRequest, BatchGetUserInfoResponse, GetUserInfoRequest, GetUserInfoResponse,
};
use service::Caller;

use super::{access_token, batch::answer_all, claims_by_scope};
use crate::{Identity, error::Error};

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
    let (session, user, client) =
        access_token::find_valid(identity, &access_token, |terms| terms.has_roles).await?;
    let mut known = claims_by_scope::of_person(user, &session, &session.scope, &session.claims);
    if let Some(mut client) = client {
        client.retain_access_of(&session);
        known.roles = client.roles.clone();
        known.has_roles = true;
        if claims_by_scope::has_organisations(&session, &client.application) {
            known.organisations = client.organisations();
            known.has_organisations = true;
            known.has_more_organisations = client.has_more_access;
        }
    }
    Ok(known)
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
