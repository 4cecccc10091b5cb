//! The management addresses that `usher status` and the status page scrape.

use std::{fmt, ops::RangeInclusive};

use axum::http::uri::Authority;

/// The default management ports of the services. `usher up` has the first.
const PORTS: RangeInclusive<u16> = 9464..=9469;

/// A host, and the ports at which to look for processes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatusTarget {
    pub host: String,
    pub ports: RangeInclusive<u16>,
}

impl StatusTarget {
    /// Reads `HOST[:PORT]`, or a URL at a management port.
    pub fn parse(text: &str) -> Result<Self, &'static str> {
        const EXPECTED: &str = "expected HOST or HOST:PORT, such as 127.0.0.1:9464";
        let text = text.trim_start_matches("http://");
        let text = text.trim_end_matches("/metrics").trim_end_matches("/readyz");
        let authority: Authority = text.trim_end_matches('/').parse().map_err(|_| EXPECTED)?;
        let ports = match authority.port_u16() {
            Some(port) => port..=port,
            None if authority == authority.host() => PORTS,
            None => return Err(EXPECTED),
        };
        Ok(Self { host: authority.host().trim_matches(['[', ']']).to_owned(), ports })
    }
}

impl fmt::Display for StatusTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.host.contains(':') {
            true => write!(f, "[{}]:{}", self.host, self.ports.start()),
            false => write!(f, "{}:{}", self.host, self.ports.start()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_host_without_a_port_stands_for_all_services() {
        for (text, host, ports) in [
            ("usher-management", "usher-management", 9464..=9469),
            ("[::1]:80", "::1", 80..=80),
            ("http://127.0.0.1:9470/metrics", "127.0.0.1", 9470..=9470),
        ] {
            assert_eq!(
                StatusTarget::parse(text),
                Ok(StatusTarget { host: host.to_owned(), ports })
            );
        }
        for wrong in ["", "usher:94640", "usher:port", "https://usher", "a b"] {
            assert!(StatusTarget::parse(wrong).is_err(), "{wrong}");
        }
    }
}
