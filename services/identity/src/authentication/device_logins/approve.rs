use api::identity::v1::{ApproveDeviceLoginRequest, ApproveDeviceLoginResponse};
use service::Caller;

use super::decide;
use crate::{Identity, error::Error};

/// Lets a client sign in as the caller, who uses a browser. Of several decisions, the first counts.
pub(crate) async fn approve(
    identity: &Identity,
    caller: &Caller,
    request: ApproveDeviceLoginRequest,
) -> Result<ApproveDeviceLoginResponse, Error> {
    let ApproveDeviceLoginRequest { user_code } = request;
    decide(identity, caller, &identity.login_keys, &user_code, true).await?;
    Ok(ApproveDeviceLoginResponse {})
}
