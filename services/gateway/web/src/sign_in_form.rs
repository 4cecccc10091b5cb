use api::identity::v1::SocialProviderChoice;
use askama::Template;
use axum::{http::StatusCode, response::Response};

use crate::{
    form_errors::FormErrors, http::security_headers::allow_redirects, layout::page,
    second_factor::allow_passkeys,
};

/// The sign-in page. Every form can lead to it, because a session can end at any time.
#[derive(Default, Template)]
#[template(path = "sign_in.html")]
pub struct SignInForm {
    pub email: String,
    /// The page to which the person goes next.
    pub next: String,
    /// The name of the application that has sent the person. Empty if they go to a page of this site.
    pub application: String,
    /// True if people can create an account for that application.
    pub has_registration: bool,
    /// True if the person must sign in although they may be signed in already.
    pub is_needed: bool,
    /// The typed text of a form whose session had ended.
    pub kept: Vec<(String, String)>,
    pub has_passkeys: bool,
    /// True to say that passkeys need a host name.
    pub is_at_ip_address: bool,
    /// True to say that emails stay on this machine, and link to them.
    pub has_mailbox: bool,
    /// True if the platform has directories. Then the page asks for the address first.
    pub has_directories: bool,
    /// The social providers. Empty if the address is at a directory's domain.
    pub providers: Vec<SocialProviderChoice>,
    /// True if another address may get providers, although this one gets none.
    pub hides_providers: bool,
    /// The name of the directory that a root has at the address's domain. The page offers it beside the password.
    pub directory: String,
    /// True if the person has gone on to their password.
    pub wants_password: bool,
    pub errors: FormErrors,
}

impl SignInForm {
    fn asks_for_password(&self) -> bool {
        self.wants_password || !self.has_directories
    }

    /// Shows the page. Its form can end at the application.
    pub fn show(self, status: StatusCode) -> Response {
        let has_passkeys = self.has_passkeys;
        let page = allow_redirects(page(status, self));
        if has_passkeys { allow_passkeys(page) } else { page }
    }
}
