use api::identity::v1::{GetDeviceLoginRequest, GetDeviceLoginResponse};
use service::Caller;

use super::find;
use crate::{Identity, error::Error};

/// Returns the device login that waits for the caller, by the code that they have typed.
pub(crate) async fn get(
    identity: &Identity,
    caller: &Caller,
    request: GetDeviceLoginRequest,
) -> Result<GetDeviceLoginResponse, Error> {
    let GetDeviceLoginRequest { user_code } = request;
    let (login, code) = find(identity, caller, &[&identity.login_keys], &user_code).await?;
    Ok(GetDeviceLoginResponse { device_login: Some(login.into_proto(code)) })
}
