use std::net::{IpAddr, Ipv4Addr};

use ipnet::IpNet;
use kernel::{Fields, Malformed};
use service::Caller;
use tonic::Request;

use crate::error::Error;

/// The [network](kernel::client_network) that a call comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ClientNetwork(IpAddr);

impl ClientNetwork {
    /// The platform itself.
    pub(crate) const PLATFORM: Self = Self(IpAddr::V4(Ipv4Addr::UNSPECIFIED));

    /// Returns true if one of the networks contains this one.
    pub(crate) fn is_in(self, networks: &[IpNet]) -> bool {
        networks.iter().any(|network| network.contains(&self.0))
    }

    /// Returns the network of a call. See [`client_ip`].
    pub(crate) fn of<T>(call: &Request<T>, named: &str) -> Result<Self, Error> {
        Ok(client_ip(call, named)?.map_or(Self::PLATFORM, Self::from))
    }
}

/// Returns the IP address of a call. `None` if it comes from this process.
///
/// It is the address in the request (`named`), which needs the scope `sessions.forward`. If there is none, it is the
/// caller's own.
pub(super) fn client_ip<T>(call: &Request<T>, named: &str) -> Result<Option<IpAddr>, Error> {
    if named.is_empty() {
        return Ok(call.remote_addr().map(|caller| caller.ip()));
    }
    if !Caller::of(call).is_ok_and(|caller| caller.has_scope("sessions.forward")) {
        return Err(Error::ScopeMissing("sessions.forward"));
    }
    let ip = named.parse::<IpAddr>().map_err(|_| Malformed("an IP address"));
    Ok(Some(Fields::only("device.ip_address", ip)?))
}

impl From<IpAddr> for ClientNetwork {
    fn from(ip: IpAddr) -> Self {
        Self(kernel::client_network(ip))
    }
}

impl std::fmt::Display for ClientNetwork {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_network_is_an_ipv4_address_or_an_ipv6_prefix() {
        for (ip, source) in [
            ("192.0.2.7", "192.0.2.7"),
            ("::ffff:192.0.2.7", "192.0.2.7"),
            ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::"),
        ] {
            assert_eq!(ClientNetwork::from(ip.parse::<IpAddr>().unwrap()).to_string(), source);
        }
    }
}
