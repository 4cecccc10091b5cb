use api::identity::v1::{DenyDeviceLoginRequest, DenyDeviceLoginResponse};
use service::Caller;

use super::decide;
use crate::{Identity, error::Error};

/// Refuses to let a client sign in. The caller uses a browser. Of several decisions, the first counts.
pub(crate) async fn deny(
    identity: &Identity,
    caller: &Caller,
    request: DenyDeviceLoginRequest,
) -> Result<DenyDeviceLoginResponse, Error> {
    let DenyDeviceLoginRequest { user_code } = request;
    decide(identity, caller, &identity.login_keys, &user_code, false).await?;
    Ok(DenyDeviceLoginResponse {})
}
