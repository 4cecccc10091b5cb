//! Rules of HTTP and IP that several services share.

use std::{
    net::{IpAddr, Ipv6Addr},
    time::Duration,
};

use url::{Host, Url};

use crate::Time;

/// Returns true for `localhost` and loopback addresses.
pub fn is_loopback(host: &Host<&str>) -> bool {
    match host {
        Host::Domain(name) => *name == "localhost",
        Host::Ipv4(address) => address.is_loopback(),
        Host::Ipv6(address) => address.is_loopback(),
    }
}

/// Returns true if any program on a person's device could receive a redirect to this URL (RFC 8252, 8.6).
///
/// Any app can claim a scheme such as `myapp`, whatever host follows it, and any program can listen on loopback.
pub fn is_on_device(redirect_url: &str) -> bool {
    let url = Url::parse(redirect_url).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
    match url.as_ref().and_then(Url::host) {
        // Browsers resolve all names below `localhost` to loopback (RFC 6761, 6.3).
        Some(Host::Domain(name)) => name.split_terminator('.').next_back() == Some("localhost"),
        Some(ip) => is_loopback(&ip),
        None => true,
    }
}

/// Returns the network by which a rate limit counts a client: its IPv4 address, or the /64 network of its IPv6 address.
///
/// That is the part of the address that one customer of a network has alone.
pub fn client_network(ip: IpAddr) -> IpAddr {
    match ip.to_canonical() {
        IpAddr::V6(ip) => IpAddr::V6(Ipv6Addr::from_bits(ip.to_bits() >> 64 << 64)),
        ip @ IpAddr::V4(_) => ip,
    }
}

/// Parses `Retry-After`: seconds or a date (RFC 9110, section 10.2.3).
pub fn parse_retry_after(text: &str, now: Time) -> Option<Duration> {
    let until = || (chrono::DateTime::parse_from_rfc2822(text).ok()?.to_utc() - now).to_std().ok();
    text.parse().ok().map(Duration::from_secs).or_else(until)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_after_is_seconds_or_a_date() {
        let now = "2026-06-01T12:00:00Z".parse().unwrap();
        for (text, seconds) in [
            ("120", Some(120)),
            ("Mon, 01 Jun 2026 12:05:00 GMT", Some(300)),
            ("Mon, 01 Jun 2026 11:00:00 GMT", None),
            ("-1", None),
            ("soon", None),
        ] {
            assert_eq!(parse_retry_after(text, now), seconds.map(Duration::from_secs), "{text}");
        }
    }
}
