//! The device and the network that a call comes from.

pub(crate) mod network;

use std::net::IpAddr;

use api::identity::v1 as proto;
use kernel::{DisplayName, Fields};
use tonic::Request;

use crate::{error::Error, foundation::device::network::ClientNetwork};

/// The device with which a person signs in.
pub(crate) struct Device {
    pub from: ClientNetwork,
    /// The whole address, for the security log.
    pub ip: Option<IpAddr>,
    /// The token that an earlier sign-in on this device has returned. May be empty.
    pub token: String,
    pub name: String,
    /// True if the refresh token is kept in a browser's cookie.
    pub is_browser: bool,
    /// The token that says that a second factor was proved in this browser. May be empty.
    pub remembered_token: String,
}

impl Device {
    /// Reads the device of a call.
    ///
    /// Errors: see [`ClientNetwork::of`]; a name of more than 200 characters or with control characters.
    pub(crate) fn of<T>(call: &Request<T>, device: &Option<proto::Device>) -> Result<Self, Error> {
        let device = device.clone().unwrap_or_default();
        let proto::Device { ip_address, token, name, is_browser, remembered_token } = device;
        let mut fields = Fields::default();
        let Some(name) = fields.read("device.name", DisplayName::parse_optional(&name)) else {
            return Err(Error::Invalid(fields));
        };
        let name = name.map(String::from).unwrap_or_default();
        let ip = network::client_ip(call, &ip_address)?;
        Ok(Self {
            from: ip.map_or(ClientNetwork::PLATFORM, ClientNetwork::from),
            ip,
            token,
            name,
            is_browser,
            remembered_token,
        })
    }
}
