//! The page at which people start in an application, as its forms derive it from the redirect URLs.

use api::organisation::v1::Application;
use url::Url;

use super::{ApplicationForm, lines};

/// Returns the typed URL, or else the origin of the first redirect URL that belongs to a website.
///
/// With an empty one, invitees would reach the redirect URL without a code.
pub(super) fn of(typed: &ApplicationForm, is_public: bool) -> String {
    if !typed.initiate_login_url.is_empty() {
        return typed.initiate_login_url.clone();
    }
    websites(&lines(&typed.redirect_urls), is_public).into_iter().next().unwrap_or_default()
}

/// Returns the URL that the settings save. An unedited one follows the application to its new or first website.
///
/// Otherwise invitees would still start at `localhost` after the application has gone into production.
pub(super) fn after_change(typed: &ApplicationForm, stored: &Application) -> String {
    let start = &typed.initiate_login_url;
    let before = websites(&stored.redirect_urls, stored.public);
    let after = websites(&lines(&typed.redirect_urls), stored.public);
    let Some(first) = after.first().filter(|_| *start == stored.initiate_login_url) else {
        return start.clone();
    };
    if start.is_empty() && before.is_empty() {
        return first.clone();
    }
    let mut removed = before.iter().filter(|site| !after.contains(site));
    let path = removed.find_map(|site| start.strip_prefix(site.as_str()));
    let added = after.iter().find(|site| !before.contains(site));
    path.map_or_else(|| start.clone(), |path| format!("{}{path}", added.unwrap_or(first)))
}

/// Returns the home page of each redirect URL that belongs to a website.
fn websites(redirect_urls: &[String], is_public: bool) -> Vec<String> {
    let is_website = |url: &Url| match url.scheme() {
        "https" => true,
        // A native app registers no port, and listens only during a sign-in (RFC 8252, section 7.3).
        "http" => !is_public || url.port().is_some(),
        _ => false,
    };
    let sites = redirect_urls.iter().filter_map(|it| Url::parse(it).ok()).filter(is_website);
    sites.map(|it| format!("{}/", it.origin().ascii_serialization())).collect()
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

    #[test]
    fn an_unedited_start_follows_the_website() {
        for (before, after, start, expected) in [
            ("https://a/cb", "https://b/cb", "https://a/in", "https://b/in"),
            ("https://c/\nhttps://a/", "https://c/\nhttps://b/", "https://a/", "https://b/"),
            ("https://a/cb\nhttps://b/cb", "https://b/cb", "https://a/", "https://b/"),
            ("https://a/cb", "https://b/cb\nhttps://a/cb", "https://a/", "https://a/"),
            ("https://a/cb", "https://b/cb", "https://ab/", "https://ab/"),
            ("https://a/cb", "https://b/cb", "", ""),
            ("", "https://b/cb", "", "https://b/"),
        ] {
            let stored = Application {
                redirect_urls: lines(before),
                initiate_login_url: start.to_owned(),
                ..Default::default()
            };
            let mut typed = ApplicationForm {
                redirect_urls: after.to_owned(),
                initiate_login_url: start.to_owned(),
                ..Default::default()
            };
            assert_eq!(after_change(&typed, &stored), expected, "{before} to {after}");
            typed.initiate_login_url = "https://a/edited".to_owned();
            assert_eq!(after_change(&typed, &stored), "https://a/edited");
        }
    }
}
