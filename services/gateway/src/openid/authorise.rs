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
        follow_appearance, follow_sign_in_appearance, invitations_for, needed_application,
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

/// The value of `prompt` that lets the person continue with their current account, or choose another one.
const SELECT_ACCOUNT: &str = "select_account";

#[derive(Template)]
#[template(path = "openid/access.html")]
struct NoAccess {
    heading: String,
    /// The path of the authorisation request, to which the person returns once they have access.
    next: String,
    invitations: Vec<Offer>,
    refusal: Refusal,
    /// The path of the form with which the person can request access.
    ask: String,
    redirect: ClientRedirect,
}

/// `GET /oauth2/authorize` and `POST`: signs a person in to an application (OpenID Connect Core, section
/// 3.1.2).
///
/// The final response takes the browser back to the application, with a code or an error. It is a redirect (303), or a
/// form if `response_mode=form_post`. Before that, the person may have to sign in, accept an invitation, choose an
/// organisation or give consent.
///
/// Errors: those of [`FrontChannelRequest`]. If the application or its redirect URL is unknown, the person gets an
/// error page, and is never redirected.
pub(super) async fn authorise(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    FrontChannelRequest { person, parameters, confirmed }: FrontChannelRequest,
) -> Result<Response, Problem> {
    language::follow_application(parameters.text("ui_locales"));
    let request = AuthoriseRequest { confirmed, ip_address: visitor.ip, ..to_request(&parameters) };
    let client_error = find_client_error(&parameters, &request);
    // No code may be issued if the request is invalid, or if the person has yet to choose an account. In those cases
    // the identity service is called anonymously, so that it only checks the request.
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
            // The `just_joined` cookie names an organisation that the person has just joined, so that their next
            // sign-in can choose it for them. That sign-in is now complete, so delete the cookie. A background renewal
            // (`prompt=none`) does not count.
            let is_silent = prompts(&parameters, "none");
            return Ok(if is_silent { back } else { just_joined::forget(&gateway, back) });
        }
        Next::DeviceApproved(_) => notice(StatusCode::OK, "device-granted", None),
        Next::Error(AuthorisationError { error, description }) => {
            return Ok(reply.refuse(&error, &description));
        }
        Next::SignIn(SignInNeeded { again, max_age }) => {
            let limited = max_age.map(|age| parameters.with("max_age", &age.seconds.to_string()));
            let resumed = limited.as_ref().unwrap_or(&parameters);
            return Ok(sign_in(resumed, again, gateway.clock.now().timestamp(), &reply));
        }
        Next::ChallengeToken(token) => {
            return Ok(second_factor::redirect(&gateway, &token, &parameters.to_path(PATH)));
        }
        // The person has no access to the application. Show why, and how they can get access.
        Next::Access(_) => {
            let next = parameters.to_path(PATH);
            let ask = utf8_percent_encode(&next, NON_ALPHANUMERIC);
            let ask = format!("/requests/application?next={ask}");
            let invitations = match next.len() <= MAX_RETURN_PATH_BYTES {
                true => invitations_for(&gateway, &caller, &needed_id, &next).await,
                false => Vec::new(),
            };
            // Only an invitation that names this application counts. Others may give a membership without access.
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
                // The page has a form to accept an invitation or to grant oneself access. Submitting it ends in a
                // redirect to the application, which the Content Security Policy (CSP) must allow.
                false => allow_redirects(page(StatusCode::FORBIDDEN, content)),
            }
        }
        Next::Organisation(needed) => {
            let redirect = reply.deny();
            let choice = OrganisationChoice::new(application, needed, parameters.clone(), redirect);
            if let Some(joined) = choice.find_joined(&gateway, &caller).await {
                // Choose the organisation that the person has just joined, by redirecting to a request that names it.
                // That request goes through all checks again, including the organisation's MFA policy.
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
    follow_sign_in_appearance(&gateway, &parameters).await;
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

/// Redirects to the sign-in page, which afterwards resumes this authorisation request.
///
/// The application can demand a new sign-in, with `prompt=login` or `max_age`. The resumed request still has that
/// parameter, so that the person cannot skip the sign-in. To avoid an endless loop, the current time is added to the
/// request as [`SINCE`]. The identity service then accepts a session that began after that time.
///
/// `again` is true if the identity service demands a new sign-in, even though the person may have a session.
fn sign_in(parameters: &Parameters, again: bool, now: i64, reply: &Reply<'_>) -> Response {
    // The sign-in page is also where people choose their account, so the resumed request must not ask for that again.
    let other_prompts =
        parameters.text("prompt").split(' ').filter(|prompt| *prompt != SELECT_ACCOUNT);
    let resumed = match prompts(parameters, SELECT_ACCOUNT) {
        true => &parameters.with("prompt", &Vec::from_iter(other_prompts).join(" ")),
        false => parameters,
    };
    // With `select_account`, the page lets a signed-in person keep their session. If that is older than `max_age`,
    // the identity service sends the person back here. With `max_age=0`, every session is too old.
    let max_age = parameters.text("max_age");
    let may_keep_session =
        prompts(parameters, SELECT_ACCOUNT) && user().is_some() && max_age != "0";
    let max_age_needs_sign_in = !max_age.is_empty() && !may_keep_session;
    let needs_new_sign_in = again || max_age_needs_sign_in || prompts(parameters, "login");
    let next = match needs_new_sign_in {
        true => resumed.with(SINCE, &now.to_string()).to_path(PATH),
        false => resumed.to_path(PATH),
    };
    if next.len() > MAX_RETURN_PATH_BYTES {
        return reply.refuse("invalid_request", "The request is too long. Shorten state or nonce.");
    }
    redirect_to_sign_in(&next)
}
