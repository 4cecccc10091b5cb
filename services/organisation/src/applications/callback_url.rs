use kernel::Malformed;
use url::Url;

use super::settings::parse_plain_url;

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
