use api::identity::v1::{CheckScimTokenRequest, CheckScimTokenResponse};

use super::tokens;
use crate::{Identity, error::Error};

/// Says whether a SCIM token is valid. Anybody may ask.
pub(crate) async fn check_token(
    identity: &Identity,
    request: CheckScimTokenRequest,
) -> Result<CheckScimTokenResponse, Error> {
    let CheckScimTokenRequest { token } = request;
    let found = tokens::find(identity, &token).await?;
    let is_valid = found.is_some_and(|it| it.is_valid(identity.clock.now()));
    Ok(CheckScimTokenResponse { is_valid })
}
