//! The EHLO name with which Usher greets a mail server. Google's relay closes the connection after `[127.0.0.1]`.

use kernel::MailDomain;
use lettre::transport::smtp::extension::ClientId;
use url::Url;

pub(super) fn name(configured: Option<&MailDomain>, public_url: &str) -> ClientId {
    match configured {
        Some(name) => ClientId::Domain(name.as_str().to_owned()),
        None => default(public_url, &rustix::system::uname().nodename().to_string_lossy()),
    }
}

/// Returns the first that is a real name: the host of the pages, or the machine's name if it has a dot.
fn default(public_url: &str, machine: &str) -> ClientId {
    let url = Url::parse(public_url).ok();
    let machine = MailDomain::parse(machine).ok().filter(|_| machine.contains('.'));
    let names = [url.as_ref().and_then(Url::domain), machine.as_ref().map(MailDomain::as_str)];
    let name = names.into_iter().flatten().find(|name| name.split('.').all(|it| it != "localhost"));
    name.map_or_else(ClientId::default, |name| ClientId::Domain(name.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_real_name_counts() {
        for (public_url, machine, name) in [
            ("https://people.example.com:8443", "mx.example.org", "people.example.com"),
            ("http://localhost:8080", "mx.example.org", "mx.example.org"),
            ("http://192.0.2.1", "mx.example.org", "mx.example.org"),
            ("http://[::1]", "usher-mailer-7d9f", "[127.0.0.1]"),
            ("http://usher.localhost", "localhost.localdomain", "[127.0.0.1]"),
            ("http://127.0.0.1", "MacBook..", "[127.0.0.1]"),
        ] {
            assert_eq!(default(public_url, machine).to_string(), name, "{public_url} {machine}");
        }
    }
}
