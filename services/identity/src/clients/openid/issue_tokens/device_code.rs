use api::identity::v1::DeviceLoginState;
use kernel::Uuid;
use sea_orm::EntityTrait as _;

use crate::{
    Identity, authentication::device_logins, clients::openid::client,
    domain::grant_refusal::GrantRefusal, entity::device_login, error::Error,
};

/// Returns the state and the identifier of the device login for which an application has this code.
pub(super) async fn poll(
    identity: &Identity,
    client_id: &str,
    client_secret: &str,
    device_code: &str,
) -> Result<(DeviceLoginState, Uuid), Error> {
    let client = client::authenticate_device(identity, client_id, client_secret).await?;
    let id = identity.device_grant_keys.device.open(device_code).ok_or(GrantRefusal::Unknown)?.id;
    let Some(login) = device_login::Entity::find_by_id(id).one(identity.database.read()).await?
    else {
        return Ok((DeviceLoginState::Expired, id));
    };
    if login.request()?.client_id != client.application.client_id {
        return Err(GrantRefusal::WrongClient.into());
    }
    Ok((device_logins::poll(identity, &login).await?, id))
}
