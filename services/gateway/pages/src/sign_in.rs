//! The sign-in page for people who come without an invitation's link.

use api::{
    Reason,
    identity::v1::{BeginSocialSignInRequest, begin_directory_sign_in_request::Person},
};
use axum::{
    Extension, Router,
    extract::State,
    http::{HeaderMap, StatusCode, header::LOCATION},
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    Form, FormErrors, cookie_check,
    form_rejection::{Row, show_again},
    http::{
        clients::Gateway,
        input::Query,
        problem::Problem,
        routing::{get_post, post},
        visitor::Visitor,
    },
    openid::{
        application_of,
        authorisation::{asks_again, suggested_address},
    },
    second_factor::{challenge_of, forget, redirect},
    session::{
        NewSession, Session, WeakSession, end_by_cookie, end_session, forget_session, local_path,
    },
    sign_in_form::SignInForm,
    translate,
};

use crate::{
    directory, form_messages,
    invitation::link::Link,
    second_factor::{ReturnTo, lead, sign_in_with_passkey},
    social,
};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/sign-in", get_post(show, sign_in)).route("/sign-out", post(sign_out))
}

/// `GET /sign-in?next=`: shows the form. After it, the person goes to the page `next` of this site.
///
/// A person who is signed in already can go on without the form, or sign in as somebody else. An application
/// can ask for the form in any case. A person whose session needs a second factor is led to its challenge (303).
async fn show(
    State(gateway): State<Gateway>,
    _: Session,
    weak: Option<Extension<WeakSession>>,
    headers: HeaderMap,
    mut query: Query,
) -> Response {
    let next = query.text("next");
    if !query.text(cookie_check::PARAMETER).is_empty() {
        return cookie_check::finish(&headers, local_path(&next));
    }
    form_for(&gateway, weak, local_path(&next)).await
}

/// Shows the empty form, which leads to the page `next`. A weak session goes to its challenge instead.
pub(crate) async fn form_for(
    gateway: &Gateway,
    weak: Option<Extension<WeakSession>>,
    next: &str,
) -> Response {
    if let Some(Extension(WeakSession(token))) = weak.filter(|_| !asks_again(next)) {
        return redirect(gateway, &token, next);
    }
    let email = suggested_address(next).unwrap_or_default();
    let (application, mut options) =
        tokio::join!(application_of(gateway, next), gateway.sign_in_options(&email));
    if !options.social_providers.is_empty()
        && Link::behind(gateway, next).await.is_some_and(|it| !it.offers_providers())
    {
        options.social_providers.clear();
    }
    SignInForm {
        has_directories: options.has_directories,
        hides_providers: !options.display_name.is_empty(),
        providers: options.social_providers,
        email,
        next: next.to_owned(),
        has_registration: application.as_ref().is_some_and(|it| it.has_registration),
        application: application.map(|it| it.name).unwrap_or_default(),
        has_passkeys: gateway.has_passkeys,
        is_at_ip_address: !gateway.has_passkeys,
        is_needed: asks_again(next),
        has_mailbox: gateway.has_mailbox && next == "/",
        ..Default::default()
    }
    .show(StatusCode::OK)
}

/// `POST /sign-in`: signs a person in with a password or a passkey, or leads to their second factor. An earlier
/// session of the browser ends.
///
/// If no password is sent, an address whose domain has a directory is redirected to that directory (303). Any other
/// address gets the password step. The button of a social provider redirects to that provider (303), unless the typed
/// address has a directory.
///
/// Errors: 422 with the form for an empty field or a wrong password; 429 or 503 with the form and the waiting
/// time.
/// An unknown address gets the same message as a wrong password.
///
/// If the person had to sign in while submitting another form, the sign-in page carries that form's fields. They are
/// posted on to the original page (307), provided that the same person has signed in as before. That page then shows
/// the filled-in form again.
async fn sign_in(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    earlier: Session,
    form: Form,
) -> Result<Response, Problem> {
    if !form.text("provider").is_empty() {
        return lead_to_provider(&gateway, &visitor, &form).await;
    }
    if !form.text("passkey").is_empty() {
        return match sign_in_with_passkey(&gateway, &visitor, earlier, &form).await {
            Err(problem) => refused(&gateway, &form, problem).await,
            signed_in => signed_in,
        };
    }
    let email = form.text("email").trim();
    let password = form.text("password");
    let next = local_path(form.text("next"));
    if (password.is_empty() || form.text("way") == "directory")
        && let Some(answer) = choose_way(&gateway, &visitor, &form).await?
    {
        return Ok(answer);
    }
    let mut errors = FormErrors::default();
    if email.is_empty() {
        errors.add("email", translate("enter-address"));
    }
    if password.is_empty() {
        errors.add("password", translate("enter-password"));
    }
    if !errors.is_empty() {
        application_of(&gateway, next).await;
        let again = SignInForm { errors, ..read_form(&gateway, &form).await };
        return Ok(again.show(StatusCode::UNPROCESSABLE_ENTITY));
    }
    let answer = match gateway.sign_in_browser(&visitor, email, password).await {
        Ok(answer) => answer,
        Err(status) => return refused(&gateway, &form, status.into()).await,
    };
    // The device token is returned unchanged only if the same person signed in last on this device.
    let is_same_person = answer.device_token == visitor.device_token;
    let session = NewSession::new(answer.tokens, answer.device_token, answer.user)?;
    let status = match form.kept().is_empty() || !is_same_person {
        true => StatusCode::SEE_OTHER,
        false => StatusCode::TEMPORARY_REDIRECT,
    };
    let return_to = (status, [(LOCATION, next.to_owned())]).into_response();
    Ok(session.keep(&gateway, earlier, return_to).await)
}

async fn lead_to_provider(
    gateway: &Gateway,
    visitor: &Visitor,
    form: &Form,
) -> Result<Response, Problem> {
    // Employees mistake the social button "Sign in with Microsoft" for their company's SSO. So if the typed address has
    // a directory, redirect to the directory instead of the social provider.
    let email = form.text("email").trim();
    if !email.is_empty()
        && !gateway.find_directory(email).await.display_name.is_empty()
        && let Some(answer) = choose_way(gateway, visitor, form).await?
    {
        return Ok(answer);
    }
    let provider_id = form.text("provider").to_owned();
    let request = BeginSocialSignInRequest { provider_id, ..Default::default() };
    let return_to = ReturnTo::of(form);
    let own = gateway.peers.own().await?;
    let problem = match social::lead(gateway, own, visitor, request, &return_to).await {
        Ok(redirect) => return Ok(redirect),
        Err(problem) => problem,
    };
    // The page keeps the branding of the application.
    application_of(gateway, &return_to.next).await;
    form_again(gateway, form, problem, form_messages::TO_SOCIAL_PROVIDER).await
}

/// Redirects to the directory of the typed address, or shows the password step. `None` if the submitted form already
/// had a password field, and the caller should go on with the password sign-in.
async fn choose_way(
    gateway: &Gateway,
    visitor: &Visitor,
    form: &Form,
) -> Result<Option<Response>, Problem> {
    let email = form.text("email").trim();
    let is_first_step = form.text("step") == "address";
    if form.text("way") != "password"
        && (is_first_step || !email.is_empty() || form.text("way") == "directory")
    {
        let person = Person::Email(email.to_owned());
        match directory::lead(
            gateway,
            gateway.peers.own().await?,
            visitor,
            person,
            &ReturnTo::of(form),
        )
        .await
        {
            Ok(redirect) => return Ok(Some(redirect)),
            Err(problem)
                if form.text("way") == "directory"
                    || problem.reason() == Reason::DirectoryUnavailable
                    || is_first_step && problem.reason() != Reason::DirectoryNotFound =>
            {
                return form_again(gateway, form, problem, form_messages::TO_DIRECTORY)
                    .await
                    .map(Some);
            }
            Err(_) => {}
        }
    }
    if !is_first_step {
        return Ok(None);
    }
    application_of(gateway, form.text("next")).await;
    let second_step = SignInForm { wants_password: true, ..read_form(gateway, form).await };
    Ok(Some(second_step.show(StatusCode::OK)))
}

/// `POST /sign-out`: ends the session at the identity service and deletes the cookie.
async fn sign_out(
    State(gateway): State<Gateway>,
    session: Result<Session, Problem>,
    visitor: Visitor,
    headers: HeaderMap,
    _: Form,
) -> Response {
    match session {
        Ok(Session(Some(session))) => end_session(&gateway, session).await,
        _ => end_by_cookie(&gateway, &headers).await,
    }
    let answer =
        forget_session(&gateway, (StatusCode::SEE_OTHER, [(LOCATION, "/")]).into_response());
    if visitor.challenge_token.is_empty() { answer } else { forget(&gateway, answer) }
}

async fn refused(
    gateway: &Gateway,
    typed: &Form,
    mut problem: Problem,
) -> Result<Response, Problem> {
    if let Some(token) = challenge_of(&problem) {
        return lead(gateway, &token, ReturnTo::of(typed)).await;
    }
    // The page keeps the branding of the application.
    application_of(gateway, typed.text("next")).await;
    problem.metadata.insert("contact".to_owned(), help_contact());
    form_again(gateway, typed, problem, form_messages::SIGN_IN).await
}

/// Returns whom a person asks for help if they cannot sign in.
pub(crate) fn help_contact() -> String {
    gateway_web::request_context::help_contact().unwrap_or_else(|| translate("sign-in-operators"))
}

/// Shows the typed form with the message that `rows` has for the problem. Returns every other problem as it is.
async fn form_again(
    gateway: &Gateway,
    typed: &Form,
    problem: Problem,
    rows: &[Row],
) -> Result<Response, Problem> {
    let form = read_form(gateway, typed).await;
    show_again(problem, rows, |errors| {
        let status = errors.status();
        SignInForm { errors, ..form }.show(status)
    })
}

async fn read_form(gateway: &Gateway, typed: &Form) -> SignInForm {
    let email = typed.text("email").trim();
    let next = local_path(typed.text("next"));
    // The application's name can be trusted: cross-site forms are refused, so it comes from our own page.
    let application = typed.text("application");
    // The social providers on offer depend on the typed address, so look them up again. The form has the hidden field
    // `social` only if it showed or hid providers. Without that field, the lookup is skipped.
    let may_have_providers = !typed.text("social").is_empty();
    let providers = match may_have_providers {
        true => gateway.find_directory(email).await.social_providers,
        false => Vec::new(),
    };
    SignInForm {
        has_mailbox: false,
        email: email.to_owned(),
        next: next.to_owned(),
        application: application.to_owned(),
        has_registration: !typed.text("registration").is_empty(),
        is_needed: asks_again(next),
        kept: typed.kept(),
        has_passkeys: gateway.has_passkeys,
        is_at_ip_address: !gateway.has_passkeys,
        has_directories: !typed.text("step").is_empty(),
        hides_providers: may_have_providers && providers.is_empty(),
        providers,
        wants_password: typed.text("step") == "password",
        errors: FormErrors::default(),
    }
}
