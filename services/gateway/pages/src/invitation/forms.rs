//! The forms behind an invitation's link: to enrol, to sign in, or only to accept.

use api::organisation::v1::Invitation;
use askama::Template;
use axum::{http::StatusCode, response::Response};
use gateway_web::{
    FormErrors, http::security_headers::allow_redirects, page, second_factor::allow_passkeys,
    translate, translate_with,
};

use super::link::Link;

#[derive(Template)]
#[template(path = "invitation/enrol.html")]
struct EnrolForm {
    link: Link,
    errors: FormErrors,
}

impl EnrolForm {
    fn heading(&self) -> String {
        match self.link.is_proved {
            true if self.link.is_passwordless => translate("join-passkey.last-step"),
            true => translate("join-last-step"),
            false => translate_with("join-title", "organisation", &self.link.organisation),
        }
    }
}

#[derive(Template)]
#[template(path = "invitation/sign_in.html")]
struct SignInForm {
    link: Link,
    /// The reason why the person gets this form after choosing another way.
    notice: Option<String>,
    errors: FormErrors,
}

#[derive(Template)]
#[template(path = "invitation/accept.html")]
struct AcceptForm {
    link: Link,
}

#[derive(Template)]
#[template(path = "invitation/directory.html")]
struct DirectoryForm {
    link: Link,
    /// True if the invitee has just given their password, which is not enough.
    is_after_password: bool,
}

#[derive(Template)]
#[template(path = "invitation/other_person.html")]
struct OtherPerson {
    link: Link,
    /// The name of the person who is signed in.
    person: String,
    /// The name of the invitee, or the address if there is no name.
    invitee: String,
}

/// The question who wants to go on, if the person who is signed in is not the invitee.
pub(super) fn other_person(link: &Link, person: String) -> Response {
    let Invitation { display_name, email, .. } = &link.invitation;
    let invitee = if display_name.is_empty() { email } else { display_name };
    page(StatusCode::OK, OtherPerson { link: link.clone(), person, invitee: invitee.clone() })
}

/// The buttons for an invitee who is signed in.
pub(super) fn acceptance(link: &Link) -> Response {
    form(StatusCode::OK, link, AcceptForm { link: link.clone() })
}

/// The button that leads to the directory.
pub(super) fn directory(link: &Link) -> Response {
    let content = DirectoryForm { link: link.clone(), is_after_password: false };
    allow_redirects(page(StatusCode::OK, content))
}

/// The button that leads to the directory, for an invitee whose password no longer signs them in.
pub(super) fn directory_after_password(link: &Link) -> Response {
    let content = DirectoryForm { link: link.clone(), is_after_password: true };
    allow_redirects(page(StatusCode::UNPROCESSABLE_ENTITY, content))
}

/// The enrolment form, for a person without a password. It never contains a typed password.
pub(super) fn enrolment(status: StatusCode, link: &Link, errors: FormErrors) -> Response {
    let page = form(status, link, EnrolForm { link: link.clone(), errors });
    if link.needs_script() { allow_passkeys(page) } else { page }
}

/// The sign-in form, for a person with a password.
pub(super) fn sign_in(status: StatusCode, link: &Link, errors: FormErrors) -> Response {
    form(status, link, SignInForm { link: link.clone(), notice: None, errors })
}

/// The sign-in form for a person who submitted the enrolment form but has enrolled before, perhaps a moment
/// ago in another window.
pub(super) fn sign_in_instead(link: &Link) -> Response {
    let notice = Some(translate("join-sign-in-instead"));
    let content = SignInForm { link: link.clone(), notice, errors: FormErrors::default() };
    form(StatusCode::CONFLICT, link, content)
}

/// The sign-in form for an invitee who comes back from a provider with an identity that is not linked.
///
/// It is the same for every account, so it does not show which sign-in methods the invitee has.
pub(crate) fn sign_in_unconnected(link: &Link, provider: &str) -> Response {
    let notice = Some(translate_with("join-not-connected", "provider", provider));
    let content = SignInForm { link: link.clone(), notice, errors: FormErrors::default() };
    form(StatusCode::OK, link, content)
}

/// Renders a page whose form may redirect to the application, or to a social provider.
fn form(
    status: StatusCode,
    link: &Link,
    template: impl Template + Send + Sync + 'static,
) -> Response {
    let response = page(status, template);
    if link.redirect_url.is_some() || link.offers_providers() {
        allow_redirects(response)
    } else {
        response
    }
}
