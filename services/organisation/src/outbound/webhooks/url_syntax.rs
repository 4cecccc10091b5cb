use std::cell::Cell;

use kernel::Malformed;
use url::Url;

/// Characters of an application's URL.
const MAX_URL_LENGTH: usize = 2_000;

/// The URL at which an application is informed of the outcome of an invitation.
///
/// The scheme is `https`, or `http` for this machine (`localhost`, `127.0.0.1`, `[::1]`). [`parse_plain_url`]
/// has the other rules.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CallbackUrl {
    /// The URL exactly as it was written.
    text: String,
    url: Url,
}

const EXPECTED: Malformed = Malformed(
    "an https URL such as https://app.example.com/invitations, without user information and fragment",
);

impl CallbackUrl {
    pub(crate) fn parse(text: &str) -> Result<Self, Malformed> {
        let url = parse_plain_url(text).ok_or(EXPECTED)?;
        Ok(Self { text: text.to_owned(), url })
    }

    /// Returns the host as applications register it: in lower case, with the port unless it is the scheme's
    /// default port.
    pub(crate) fn host(&self) -> String {
        let host = self.url.host_str().unwrap_or_default();
        self.url.port().map_or_else(|| host.to_owned(), |port| format!("{host}:{port}"))
    }

    /// Returns the URL to call.
    pub(crate) fn url(&self) -> &Url {
        &self.url
    }
}

impl From<CallbackUrl> for String {
    fn from(url: CallbackUrl) -> Self {
        url.text
    }
}

/// Parses an https URL, or an http URL of this machine. See [`parse_exact_url`] for the other rules.
pub(crate) fn parse_plain_url(text: &str) -> Option<Url> {
    let url = parse_exact_url(text)?;
    let host = url.host_str()?;
    let is_local = matches!(host, "127.0.0.1" | "localhost" | "[::1]");
    let is_secure = url.scheme() == "https" || url.scheme() == "http" && is_local;
    (is_secure && !host.split('.').any(str::is_empty)).then_some(url)
}

/// Parses a URL that all URL parsers understand in the same way.
///
/// It is absolute. It has at most 2,000 visible ASCII characters, and no user information or fragment. It
/// contains nothing that a browser would have to repair.
pub(crate) fn parse_exact_url(text: &str) -> Option<Url> {
    let is_repaired = Cell::new(false);
    let repair = |_| is_repaired.set(true);
    let url = Url::options().syntax_violation_callback(Some(&repair)).parse(text).ok()?;
    let is_plain = text.len() <= MAX_URL_LENGTH && text.bytes().all(|b| b.is_ascii_graphic());
    let names_user = !url.username().is_empty() || url.password().is_some();
    let is_valid = is_plain && !names_user && !is_repaired.get();
    (is_valid && url.fragment().is_none()).then_some(url)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_urls_with_an_unambiguous_host_are_accepted() {
        for (url, host) in [
            ("https://App.Example.com/hook?a=b", "app.example.com"),
            ("https://app.example.com:443", "app.example.com"),
            ("https://app.example.com:8443", "app.example.com:8443"),
            ("http://localhost:9/x", "localhost:9"),
            ("http://[::1]/x", "[::1]"),
            ("https://app.example.com?x", "app.example.com"),
        ] {
            assert_eq!(CallbackUrl::parse(url).unwrap().host(), host);
        }
        for bad in [
            "",
            "app.example.com",
            "http://app.example.com/",
            "ftp://app.example.com/",
            "https://",
            "https://app.example.com@evil.example/",
            "https://app.example.com:80@evil.example/",
            "https://app.example.com\\@evil.example/",
            "https://app.example.com:port/",
            "https://app.example.com:+80/",
            "https://app..example.com/",
            "https://app.example.com/#here",
            "https://app.example.com/ x",
            "https://\u{430}pp.example.com/",
            "http://[::1/",
            "http://127.0.0.1.evil.example/",
        ] {
            assert!(CallbackUrl::parse(bad).is_err(), "{bad:?}");
        }
    }
}
