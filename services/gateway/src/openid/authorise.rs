use api::identity::v1::{
    AuthorisationError, AuthoriseRequest, SignInNeeded, authorise_response::Next,
};
use askama::Template;
use axum::{
    extract::State,
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    http::{
        clients::Gateway, problem::Problem, security_headers::allow_redirects, visitor::Visitor,
    },
    just_joined, language,
    notice::notice,
    offer::Offer,
    openid::{
        Refusal,
        authorisation::{PATH, SINCE, prompts, to_request},
        client_error_page::refuse,
        follow_appearance, invitations_for, needed_application,
        parameters::Parameters,
        reply::{ClientRedirect, RESPONSE_MODES, Reply},
    },
    page,
    request_context::user,
    second_factor,
    session::{MAX_RETURN_PATH_BYTES, redirect_to_sign_in, sign_in_path},
    translate_with,
};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use service::Auth;

use super::{
    consent::Consent, front_channel::FrontChannelRequest, organisation_choice::OrganisationChoice,
};

/// The value of `prompt` that lets the person go on with their account, or choose another one.
const SELECT_ACCOUNT: &str = "select_account";

#[derive(Template)]
#[template(path = "openid/access.html")]
struct NoAccess {
    heading: String,
    /// The path of the request, to which the person comes back.
    next: String,
    invitations: Vec<Offer>,
    refusal: Refusal,
    /// The path of the form that asks for access.
    ask: String,
    redirect: ClientRedirect,
}

/// `GET /oauth2/authorize` and `POST`: signs a person in to an application (OpenID Connect Core, section
/// 3.1.2).
///
/// It leads back to the application with a code or an error (303, or a form with `response_mode=form_post`).
/// Before that, it may lead to the sign-in page or to an invitation, or ask the person something.
///
/// Errors: those of [`FrontChannelRequest`]; a page, and never a redirect, if the application or its URL is
/// unknown.
pub(super) async fn authorise(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    FrontChannelRequest { person, parameters, confirmed }: FrontChannelRequest,
) -> Result<Response, Problem> {
    language::follow_application(parameters.text("ui_locales"));
    let request = AuthoriseRequest { confirmed, ip_address: visitor.ip, ..to_request(&parameters) };
    let client_error = find_client_error(&parameters, &request);
    // After a client error, and before the person has chosen an account, the call must not create a code.
    let is_ready = client_error.is_none() && !prompts(&parameters, SELECT_ACCOUNT);
    let caller = person.filter(|_| is_ready).unwrap_or(Auth::Anonymous);
    let answer = match gateway.open_id(caller.clone()).authorise(request).await {
        Ok(answer) => answer.into_inner(),
        Err(status) => {
            let problem = Problem::from(status);
            if problem.reason() == api::Reason::ApplicationNotFound {
                // The application is unknown, so the error page shows the platform's help contact.
                follow_appearance(&gateway, "").await;
            }
            return refuse(problem, &parameters);
        }
    };
    let application_id = parameters.application_id();
    let (needed_id, needed_name) = needed_application(&application_id, &answer);
    let application = answer.application_display_name;
    let reply =
        Reply { application: &application, request: &parameters, issuer: &gateway.public_url };
    let is_form = reply.is_form();
    if let Some(client_error) = client_error {
        return Ok(reply.refuse("invalid_request", client_error));
    }
    let question = match answer.next.ok_or_else(Problem::internal)? {
        Next::Code(code) => {
            let back = reply.send(&[("code", &code)]);
            // The `just_joined` cookie preselects the organisation that the person has just joined, for their next
            // interactive sign-in. Delete the cookie now, unless this is only a silent renewal (`prompt=none`).
            let is_silent = prompts(&parameters, "none");
            return Ok(if is_silent { back } else { just_joined::forget(&gateway, back) });
        }
        Next::DeviceApproved(_) => notice(StatusCode::OK, "device-granted", None),
        Next::Error(AuthorisationError { error, description }) => {
            return Ok(reply.refuse(&error, &description));
        }
        Next::SignIn(SignInNeeded { again }) => {
            return Ok(sign_in(&parameters, again, gateway.clock.now().timestamp(), &reply));
        }
        Next::ChallengeToken(token) => {
            return Ok(second_factor::redirect(&gateway, &token, &parameters.to_path(PATH)));
        }
        Next::Access(_) => {
            let next = parameters.to_path(PATH);
            let ask = utf8_percent_encode(&next, NON_ALPHANUMERIC);
            let ask = format!("/requests/application?next={ask}");
            let invitations = match next.len() <= MAX_RETURN_PATH_BYTES {
                true => invitations_for(&gateway, &caller, &needed_id, &next).await,
                false => Vec::new(),
            };
            // Only an invitation to this application counts: others give membership, but perhaps no access to it.
            let is_invited = invitations.iter().any(|it| it.application_id == needed_id);
            let refusal = Refusal::read(&gateway, &caller, &needed_id, &next).await;
            let heading = match (is_invited, refusal.is_withdrawn) {
                (true, _) => "access-invitation",
                (false, true) => "openid-access-withdrawn",
                (false, false) => "openid-access",
            };
            let heading = translate_with(heading, "application", &needed_name);
            let content =
                NoAccess { heading, next, invitations, refusal, ask, redirect: reply.deny() };
            match content.invitations.is_empty() && content.refusal.grantable_at.is_empty() {
                true => page(StatusCode::FORBIDDEN, content),
                // The forms for accepting and granting redirect to the application, which the CSP must allow.
                false => allow_redirects(page(StatusCode::FORBIDDEN, content)),
            }
        }
        Next::Organisation(needed) => {
            let redirect = reply.deny();
            let choice = OrganisationChoice::new(application, needed, parameters, redirect);
            if let Some(joined) = choice.find_joined(&gateway, &caller).await {
                // The new request is checked like any other, also against the organisation's MFA policy.
                let chosen = Redirect::to(&choice.path_of(&joined)).into_response();
                return Ok(just_joined::forget(&gateway, chosen));
            }
            page(StatusCode::OK, choice)
        }
        Next::Confirmation(needed) => {
            let content = Consent::new(needed, &reply);
            allow_redirects(page(StatusCode::OK, content))
        }
    };
    follow_appearance(&gateway, &application_id).await;
    // With `response_mode=form_post`, the page may have a form that posts to the application, so the CSP must allow it.
    Ok(if is_form { allow_redirects(question) } else { question })
}

/// Finds an invalid parameter that the identity service cannot check, because `AuthoriseRequest` does not carry it.
fn find_client_error(parameters: &Parameters, request: &AuthoriseRequest) -> Option<&'static str> {
    let mode = parameters.text("response_mode");
    if !mode.is_empty() && !RESPONSE_MODES.contains(&mode) {
        return Some("response_mode must be query, fragment or form_post.");
    }
    let is_number = parameters.text("max_age").is_empty() || request.max_age.is_some();
    (!is_number).then_some("max_age must be a number of seconds.")
}

/// Leads to the sign-in page, and from there back to the same request.
///
/// If the application wants a new sign-in, the current time is added to the request, and only a later sign-in counts as
/// new. So the person is asked only once, but cannot skip the sign-in: `prompt=login` stays in the request.
///
/// People also choose their account on the sign-in page, so `select_account` is removed from the resumed request.
fn sign_in(parameters: &Parameters, again: bool, now: i64, reply: &Reply<'_>) -> Response {
    let other_prompts =
        parameters.text("prompt").split(' ').filter(|prompt| *prompt != SELECT_ACCOUNT);
    let resumed = match prompts(parameters, SELECT_ACCOUNT) {
        true => &parameters.with("prompt", &Vec::from_iter(other_prompts).join(" ")),
        false => parameters,
    };
    // With `select_account`, a signed-in person may continue with their current session, so `max_age` alone does not
    // call for a new sign-in here (unless it is 0). If the session is too old, the identity service asks for a new
    // sign-in when the request is resumed.
    let max_age = parameters.text("max_age");
    let can_go_on = prompts(parameters, SELECT_ACCOUNT) && user().is_some() && max_age != "0";
    let is_timed = !max_age.is_empty() && !can_go_on;
    let next = match again || is_timed || prompts(parameters, "login") {
        true => resumed.with(SINCE, &now.to_string()).to_path(PATH),
        false => resumed.to_path(PATH),
    };
    if next.len() > MAX_RETURN_PATH_BYTES {
        return reply.refuse("invalid_request", "The request is too long. Shorten state or nonce.");
    }
    redirect_to_sign_in(&next)
}
