use api::identity::v1::{ExchangeAccessTokenRequest, ExchangeAccessTokenResponse};
use service::Caller;

use super::access_token;
use crate::{
    Identity,
    domain::client_scope::{API, MANAGE},
    error::Error,
};

/// Exchanges an access token of an application for one that the other services accept.
///
/// The token needs the scope `api` or `api.manage`. The new one gives the rights of the person in the organisation
/// that they have chosen, and with `api.manage` also below it.
///
/// The gateway calls this for each request, with one query and one call to the organisation service. So a token
/// stops working at once when it is revoked, when the person loses access, or when the application may no
/// longer use the API. The other services need not know the tokens of applications.
pub(crate) async fn exchange_access_token(
    identity: &Identity,
    caller: &Caller,
    request: ExchangeAccessTokenRequest,
) -> Result<ExchangeAccessTokenResponse, Error> {
    caller.require_scope("sessions.forward").map_err(Error::ScopeMissing)?;
    let ExchangeAccessTokenRequest { access_token } = request;
    let (session, user, client) =
        access_token::find_valid(identity, &access_token, |it| it.organisation.is_some()).await?;
    let organisation =
        session.organisation_id.filter(|_| session.has_scope(API) || session.has_scope(MANAGE));
    let organisation = organisation.ok_or(Error::ScopeMissing(API))?;
    if !client.is_some_and(|it| it.admits(identity, &session)) {
        return Err(Error::TokenInvalid);
    }
    let access_token = access_token::write_for_services(identity, &session, organisation, user)?;
    Ok(ExchangeAccessTokenResponse { access_token })
}
