//! The sign-in page for people who come without an invitation's link.

use api::{
    Reason,
    identity::v1::{
        BeginSocialSignInRequest, FindDirectoryRequest, FindDirectoryResponse,
        begin_directory_sign_in_request::Person,
    },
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
use service::Auth;

use crate::{
    directory, form_messages,
    invitation::link::Link,
    second_factor::{ReturnTo, lead, sign_in_with_passkey},
    social,
};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/sign-in", get_post(show, sign_in)).route("/sign-out", post(sign_out))
}

/// `GET /sign-in?next=`: shows the form. After signing in, the person goes to `next`, a path on this site.
///
/// A person who is already signed in can continue without the form, or sign in as somebody else. If an application
/// demands a new sign-in, they must use the form. A person whose session still lacks a second factor is redirected to
/// the page that asks for it (303).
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

/// Shows the empty form, which leads to the page `next`.
///
/// A [`WeakSession`] is one that still lacks a second factor. Its owner is redirected to the page that asks for the
/// factor, unless an application demands a new sign-in.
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
    // If the person is on their way to an invitation, offer social providers only if that invitation allows them.
    if !options.social_providers.is_empty()
        && Link::behind(gateway, next).await.is_some_and(|it| !it.offers_providers())
    {
        options.social_providers.clear();
    }
    SignInForm {
        has_directories: options.has_directories,
        hides_providers: takes_everybody(&options),
        providers: options.social_providers,
        email,
        next: next.to_owned(),
        has_registration: application.as_ref().is_some_and(|it| it.has_registration),
        application: application.map(|it| it.name).unwrap_or_default(),
        has_passkeys: gateway.has_passkeys,
        // Passkeys are unavailable only if the public URL has an IP address instead of a host name.
        is_at_ip_address: !gateway.has_passkeys,
        // Whether the form is needed even for a person who is already signed in.
        is_needed: asks_again(next),
        has_mailbox: gateway.has_mailbox && next == "/",
        ..Default::default()
    }
    .show(StatusCode::OK)
}

/// `POST /sign-in`: signs a person in with a password or a passkey, or redirects them to their second factor. The new
/// session replaces any session that the browser had.
///
/// If the form has no password, the address decides the next step. If its domain has a directory, the person is
/// redirected to that directory (303). Otherwise they are asked for their password. The button of a social provider is
/// handled by [`lead_to_provider`].
///
/// Errors show the form again: 422 for an empty field or a wrong password, and 429 or 503 with the time to wait. An
/// unknown address gets the same message as a wrong password.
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
        apply_application_branding(&gateway, next).await;
        let again = SignInForm { errors, ..read_form(&gateway, &form).await };
        return Ok(again.show(StatusCode::UNPROCESSABLE_ENTITY));
    }
    let answer = match gateway.sign_in_browser(&visitor, email, password).await {
        Ok(answer) => answer,
        Err(status) => return refused(&gateway, &form, status.into()).await,
    };
    // The browser's device token names the person who last signed in with it. The identity service returns the token
    // unchanged only if that same person has signed in now.
    let is_same_person = answer.device_token == visitor.device_token;
    let session = NewSession::new(answer.tokens, answer.device_token, answer.user)?;
    // If a session ends while somebody fills in another form, the sign-in page keeps the fields of that form. A 307
    // posts them on to the original page, which shows the filled-in form again. Another person must not see them.
    let has_interrupted_form = !form.kept().is_empty();
    let status = match has_interrupted_form && is_same_person {
        true => StatusCode::TEMPORARY_REDIRECT,
        false => StatusCode::SEE_OTHER,
    };
    let return_to = (status, [(LOCATION, next.to_owned())]).into_response();
    Ok(session.keep(&gateway, earlier, return_to).await)
}

/// Redirects to the social provider whose button was pressed (303).
async fn lead_to_provider(
    gateway: &Gateway,
    visitor: &Visitor,
    form: &Form,
) -> Result<Response, Problem> {
    // Employees mistake the social button "Sign in with Microsoft" for their company's SSO. So if the typed address has
    // a directory, redirect to the directory instead of the social provider.
    let email = form.text("email").trim();
    if !email.is_empty()
        && takes_everybody(&gateway.find_directory(email).await)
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
    apply_application_branding(gateway, &return_to.next).await;
    form_again(gateway, form, problem, form_messages::TO_SOCIAL_PROVIDER).await
}

/// Returns true if a directory of the platform has the domain. That of a root leaves outsiders alone.
pub(crate) fn takes_everybody(found: &FindDirectoryResponse) -> bool {
    !found.display_name.is_empty() && found.root_id.is_empty()
}

/// Redirects to the directory of the typed address, or shows the step that asks for the password.
///
/// Returns `None` if no directory takes over and the form had a password field. The caller then checks the password.
async fn choose_way(
    gateway: &Gateway,
    visitor: &Visitor,
    form: &Form,
) -> Result<Option<Response>, Problem> {
    let email = form.text("email").trim();
    let is_first_step = form.text("step") == "address";
    // Somebody at a root's domain may have nothing to do with that root, so they choose the way themselves.
    let request = FindDirectoryRequest { email: email.to_owned() };
    let found = gateway.directories(Auth::Anonymous).find_directory(request).await?.into_inner();
    let has_choice = !found.root_id.is_empty() && form.text("way") != "directory";
    if form.text("way") != "password"
        && !has_choice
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
                    || (is_first_step && problem.reason() != Reason::DirectoryNotFound) =>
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
    apply_application_branding(gateway, form.text("next")).await;
    let directory = if has_choice { found.display_name } else { String::new() };
    let second_step =
        SignInForm { wants_password: true, directory, ..read_form(gateway, form).await };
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
    apply_application_branding(gateway, typed.text("next")).await;
    problem.metadata.insert("contact".to_owned(), help_contact());
    form_again(gateway, typed, problem, form_messages::SIGN_IN).await
}

/// If `next` is an application's authorisation request, gives the page that application's branding.
async fn apply_application_branding(gateway: &Gateway, next: &str) {
    // The lookup sets the branding as a side effect.
    application_of(gateway, next).await;
}

/// Returns the contact that a person should ask for help if they cannot sign in.
pub(crate) fn help_contact() -> String {
    gateway_web::request_context::help_contact().unwrap_or_else(|| translate("sign-in-operators"))
}

/// Shows the submitted form again, with an error message. `rows` maps problems to messages. A problem that is not in
/// `rows` is returned as the error.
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
    // The application's name comes from a hidden field. It can be trusted, because forms from other sites are refused.
    let application = typed.text("application");
    // Which social providers are offered depends on the typed address, so look them up again. The form has the
    // hidden field `social` only if some address could get a provider. Without it, the lookup is skipped.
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
        directory: String::new(),
        wants_password: typed.text("step") == "password",
        errors: FormErrors::default(),
    }
}
