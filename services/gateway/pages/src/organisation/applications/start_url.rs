//! The page at which people start in an application that the form creates.

use url::Url;

use super::{ApplicationForm, lines};

/// Returns the typed URL, or else the origin of the first redirect URL that belongs to a website.
///
/// With an empty one, invitees would reach the redirect URL without a code.
pub(super) fn of(typed: &ApplicationForm, is_public: bool) -> String {
    if !typed.initiate_login_url.is_empty() {
        return typed.initiate_login_url.clone();
    }
    let is_website = |url: &Url| match url.scheme() {
        "https" => true,
        // A native app registers no port, and listens only during a sign-in (RFC 8252, section 7.3).
        "http" => !is_public || url.port().is_some(),
        _ => false,
    };
    let urls = lines(&typed.redirect_urls);
    let site = urls.iter().filter_map(|it| Url::parse(it).ok()).find(is_website);
    site.map(|it| format!("{}/", it.origin().ascii_serialization())).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_start_at_the_first_website() {
        for (redirect_urls, is_public, expected) in [
            (
                "https://a.example:8443/back?x=1\r\nhttps://b.example/",
                false,
                "https://a.example:8443/",
            ),
            ("com.example.app:/back\n https://b.example/back", true, "https://b.example/"),
            ("http://localhost:5173/back", true, "http://localhost:5173/"),
            ("http://localhost/back", false, "http://localhost/"),
            ("http://127.0.0.1/back", true, ""),
            ("a.example/back", false, ""),
            ("", false, ""),
        ] {
            let typed =
                ApplicationForm { redirect_urls: redirect_urls.to_owned(), ..Default::default() };
            assert_eq!(of(&typed, is_public), expected, "{redirect_urls}");
        }
    }
}
