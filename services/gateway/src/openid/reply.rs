//! The answer that a person takes back to the application.

use askama::Template;
use axum::{
    http::{
        StatusCode,
        header::{LOCATION, REFERRER_POLICY},
    },
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    http::security_headers::{allow_redirects, allow_script},
    openid::{error::printable, parameters::with_query},
    page,
    session::set_user,
};

/// The way back to the application. The identity service has checked the URL.
pub(super) struct Reply<'a> {
    /// The name of the application.
    pub application: &'a str,
    pub redirect_uri: &'a str,
    pub state: &'a str,
    /// The URL of this site, by which the application knows whose answer it gets (RFC 9207).
    pub issuer: &'a str,
    /// True if a form carries the answer (`response_mode=form_post`), and not the query of the URL.
    pub is_form: bool,
}

/// A link to the application, or a form if it has fields.
pub(super) struct ClientRedirect {
    pub application: String,
    pub url: String,
    pub fields: Vec<(&'static str, String)>,
}

/// The page whose form goes to the application at once (OAuth 2.0 Form Post Response Mode). Without
/// JavaScript, the person presses its button.
#[derive(Template)]
#[template(path = "openid/form_post.html")]
struct FormPost {
    redirect: ClientRedirect,
    script: &'static str,
}

/// The only script on any page.
const SCRIPT: &str = "document.getElementById('answer').submit()";

impl Reply<'_> {
    /// Sends the person back with these parameters, and with `state` and `iss`.
    pub fn send(&self, outcome: &[(&'static str, &str)]) -> Response {
        let redirect = self.redirect(outcome);
        if !self.is_form {
            return (StatusCode::SEE_OTHER, [(LOCATION, redirect.url)]).into_response();
        }
        // Nobody sees this page for long, so it does not wait for the navbar.
        set_user(None);
        let page = page(StatusCode::OK, FormPost { redirect, script: SCRIPT });
        let page = allow_script(allow_redirects(page), SCRIPT);
        // With our usual policy, the form would come from the origin `null`, which applications may refuse.
        ([(REFERRER_POLICY, "strict-origin")], page).into_response()
    }

    /// Sends the person back with an error (RFC 6749, section 4.1.2.1).
    pub fn refuse(&self, error: &str, description: &str) -> Response {
        self.send(&[("error", error), ("error_description", &printable(description))])
    }

    /// Returns the way back for people who do not want to go on.
    pub fn deny(&self) -> ClientRedirect {
        self.redirect(&[
            ("error", "access_denied"),
            ("error_description", "The person has gone back."),
        ])
    }

    fn redirect(&self, outcome: &[(&'static str, &str)]) -> ClientRedirect {
        let ours = [("state", self.state), ("iss", self.issuer)];
        let fields = outcome.iter().copied().chain(ours).filter(|(_, value)| !value.is_empty());
        let application = self.application.to_owned();
        let url = self.redirect_uri;
        if self.is_form {
            let fields = fields.map(|(name, value)| (name, value.to_owned())).collect();
            return ClientRedirect { application, url: url.to_owned(), fields };
        }
        ClientRedirect { application, url: with_query(url, fields), fields: Vec::new() }
    }
}
