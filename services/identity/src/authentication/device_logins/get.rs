use api::identity::v1::{DeviceLogin, GetDeviceLoginRequest, GetDeviceLoginResponse};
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
    let (login, code) = find(identity, caller, &user_code).await?;
    Ok(GetDeviceLoginResponse {
        device_login: Some(DeviceLogin {
            user_code: code.to_string(),
            device_name: login.device_name,
            ip_address: login.ip_address,
            created_at: Some(api::timestamp(login.created_at)),
        }),
    })
}
