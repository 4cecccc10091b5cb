//! The pages at which people arrive in an application.

use url::Url;

use super::Model;

impl Model {
    /// The page at which people enter the application: where it starts a sign-in, or else the start page of its
    /// site. `None` for an application on people's devices.
    pub(crate) fn entrance_url(&self, issuer: &str) -> Option<String> {
        let landing = self.landing_url(issuer)?;
        if !self.initiate_login_url.is_empty() {
            return Some(landing);
        }
        let site = Url::parse(&landing).ok().filter(|it| !self.is_public || it.scheme() == "https");
        site.map(|it| it.origin().ascii_serialization())
    }

    /// The URL that a person is sent to after accepting an invitation. `None` if the application has no URLs.
    ///
    /// It is the URL at which the application starts a sign-in, with the parameter `iss` (OpenID Connect
    /// Core, section 4). Without such a URL, it is the first redirect URL that a browser can open. `issuer`
    /// is Usher's public URL.
    pub(crate) fn landing_url(&self, issuer: &str) -> Option<String> {
        match Url::parse(&self.initiate_login_url) {
            Ok(mut url) => {
                url.query_pairs_mut().append_pair("iss", issuer);
                Some(url.into())
            }
            Err(_) => {
                let mut urls = self.redirect_urls.lines();
                let is_of_web = |url: &&str| url.starts_with("https:") || url.starts_with("http:");
                urls.find(is_of_web).map(str::to_owned)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use kernel::{Time, Uuid};

    use super::*;
    use crate::testing::application_row;

    #[test]
    fn the_landing_url_is_the_login_url_or_the_first_redirect_url() {
        let id = Uuid::from_u128(7);
        for (login, expected) in [
            ("", "https://shop.example/a"),
            ("https://shop.example/in", "https://shop.example/in?iss=https%3A%2F%2Fusher.example"),
            ("https://shop.example", "https://shop.example/?iss=https%3A%2F%2Fusher.example"),
            (
                "https://shop.example/in?a=%20b&c",
                "https://shop.example/in?a=%20b&c&iss=https%3A%2F%2Fusher.example",
            ),
        ] {
            let application = Model {
                initiate_login_url: login.to_owned(),
                redirect_urls: "example.shop:/a\nhttps://shop.example/a\nhttps://shop.example/b"
                    .to_owned(),
                ..application_row(id, id, id, Time::UNIX_EPOCH)
            };
            let landing = application.landing_url("https://usher.example");
            assert_eq!(landing.as_deref(), Some(expected), "{login:?}");
        }
        let silent = application_row(id, id, id, Time::UNIX_EPOCH);
        assert_eq!(silent.landing_url("https://usher.example"), None);
    }
}
