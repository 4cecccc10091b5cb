use api::identity::v1::{CheckSessionRequest, CheckSessionResponse};
use service::Caller;

use super::ended_token_denylist::has_ended;
use crate::{Identity, error::Error};

/// Checks that the session of a token has not ended. It asks the database, because the caller of this RPC
/// could not ask the cache.
pub(crate) async fn check(
    identity: &Identity,
    caller: &Caller,
    request: CheckSessionRequest,
) -> Result<CheckSessionResponse, Error> {
    let CheckSessionRequest {} = request;
    match caller.session {
        Some(session) if has_ended(&identity.database, session).await? => Err(Error::TokenInvalid),
        _ => Ok(CheckSessionResponse {}),
    }
}
