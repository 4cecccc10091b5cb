//! The answer that a person takes back to the application.

use askama::Template;
use axum::{
    http::{
        StatusCode,
        header::{LOCATION, REFERRER_POLICY},
    },
    response::{IntoResponse as _, Response},
};

use super::{
    error::printable,
    parameters::{Parameters, with_query},
};
use crate::{
    http::security_headers::{allow_redirects, allow_script},
    page,
    session::set_user,
};

/// The values of `response_mode`. The first is the default.
pub const RESPONSE_MODES: [&str; 3] = ["query", "fragment", "form_post"];

/// The description of a refusal that is the person's own choice.
pub const GONE_BACK: &str = "The person has gone back.";

/// The way back to the application.
pub struct Reply<'a> {
    /// The name of the application.
    pub application: &'a str,
    /// The authorisation request. The identity service must have checked its redirect URL.
    pub request: &'a Parameters,
    /// The URL of this site, by which the application knows whose answer it gets (RFC 9207).
    pub issuer: &'a str,
}

/// A link to the application, or a form if it has fields.
pub struct ClientRedirect {
    pub application: String,
    pub url: String,
    pub fields: Vec<(&'static str, String)>,
}

impl ClientRedirect {
    /// Returns the words of the link. In the device grant, it ends the sign-in, but leads to no application.
    pub fn words(&self) -> String {
        match self.url.ends_with(kernel::DEVICE_ANSWER_PATH) {
            true => crate::translate("reject"),
            false => crate::translate_with("openid-back", "application", &self.application),
        }
    }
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
    /// Returns true if a form carries the answer, and not the URL.
    pub fn is_form(&self) -> bool {
        self.request.for_reply("response_mode") == "form_post"
    }

    /// Sends the person back with these parameters, and with `state` and `iss`.
    pub fn send(&self, outcome: &[(&'static str, &str)]) -> Response {
        let redirect = self.redirect(outcome);
        if !self.is_form() {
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
        self.redirect(&[("error", "access_denied"), ("error_description", GONE_BACK)])
    }

    /// Returns the way back for people whose identity provider confirms no recent sign-in.
    pub fn login_required(&self) -> ClientRedirect {
        self.redirect(&[
            ("error", "login_required"),
            ("error_description", "The identity provider has not confirmed a recent sign-in."),
        ])
    }

    fn redirect(&self, outcome: &[(&'static str, &str)]) -> ClientRedirect {
        let state = self.request.for_reply("state");
        let ours = [("state", state.as_str()), ("iss", self.issuer)];
        let fields = outcome.iter().copied().chain(ours).filter(|(_, value)| !value.is_empty());
        let application = self.application.to_owned();
        let url = self.request.text("redirect_uri");
        if self.is_form() {
            let fields = fields.map(|(name, value)| (name, value.to_owned())).collect();
            return ClientRedirect { application, url: url.to_owned(), fields };
        }
        let url = match self.request.for_reply("response_mode").as_str() {
            "fragment" => format!("{url}#{}", with_query("", fields).trim_start_matches('?')),
            _ => with_query(url, fields),
        };
        ClientRedirect { application, url, fields: Vec::new() }
    }
}
