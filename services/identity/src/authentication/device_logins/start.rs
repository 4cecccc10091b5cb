use api::identity::v1::{StartDeviceLoginRequest, StartDeviceLoginResponse};
use kernel::{DisplayName, Fields};

use super::new_codes::store;
use crate::{Identity, error::Error, foundation::device::network::ClientNetwork};

/// Begins a device login. Returns the secret of the client, and the code that the person enters.
///
/// The code is derived from the identifier, and only its keyed hash is stored.
///
/// Errors: too many device logins from one network, or altogether.
pub(crate) async fn start(
    identity: &Identity,
    from: ClientNetwork,
    request: StartDeviceLoginRequest,
) -> Result<StartDeviceLoginResponse, Error> {
    let StartDeviceLoginRequest { device_name } = request;
    let mut fields = Fields::default();
    let name = fields.read("device_name", DisplayName::parse_optional(&device_name));
    let Some(name) = name else { return Err(Error::Invalid(fields)) };
    let name = name.map(String::from).unwrap_or_default();
    store(identity, &identity.login_keys, from, name, None).await
}
