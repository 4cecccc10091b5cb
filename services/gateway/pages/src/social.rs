//! Social sign-in: the redirect to a provider such as Google, and the return from it.

use api::{
    Reason,
    identity::v1::{
        BeginSocialSignInRequest, ConfirmSocialSignInRequest, FinishSocialSignInRequest,
        SocialFailure, SocialSignIn,
    },
};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form,
    http::{
        clients::Gateway,
        input::Query,
        problem::Problem,
        routing::{get_post, post},
        security_headers::allow_redirects,
        visitor::Visitor,
    },
    language,
    notice::notice,
    openid::authorisation::demands_on_directory,
    page,
    session::{NewSession, Session},
    translate_with,
};
use service::Auth;

use crate::{
    directory::{self, Failed},
    invitation::{
        error::{DeadEnd, LinkError},
        forms,
    },
    second_factor::{self, ReturnTo},
};

/// The name of the last pair in the return state of a sign-in that is the holder's proof in a challenge.
const PROOF: &str = "proof";

pub(crate) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/social/{id}/return", get_post(come_back, directory::forward_form))
        .route("/social/confirm", post(confirm))
}

/// The question whether to link an identity whose address is not the account's.
#[derive(Template)]
#[template(path = "social/confirm.html")]
struct Confirmation {
    result: SocialSignIn,
    /// The page on which the person began.
    back: String,
}

/// Leads a person to a provider (303). `auth` is the gateway's own, unless the request connects an account.
pub(crate) async fn lead(
    gateway: &Gateway,
    auth: Auth,
    visitor: &Visitor,
    request: BeginSocialSignInRequest,
    return_to: &ReturnTo,
) -> Result<Response, Problem> {
    let demands = demands_on_directory(&return_to.next);
    let mut return_to = return_to.clone();
    if !request.challenge_token.is_empty() {
        return_to.kept.push((PROOF.to_owned(), String::new()));
    }
    let request = BeginSocialSignInRequest {
        // Only the gateway may name an IP address.
        device: if request.connect { None } else { visitor.browser() },
        browser_token: visitor.directory_token.clone(),
        return_state: directory::write(&return_to),
        locale: language::own_tag(),
        application_id: demands.application_id,
        prompt_login: demands.prompt_login,
        max_age: demands.max_age,
        ..request
    };
    let begun = gateway.linked_identities(auth).begin_social_sign_in(request).await?.into_inner();
    Ok(directory::redirect(gateway, &begun.url, &begun.browser_token))
}

/// `GET /social/{id}/return`: signs in a person who comes back from a provider, or connects their account (303).
///
/// A confirmation of the address or a second factor may come first. A trial shows its result.
///
/// Errors: 403 or 409 with the reason; 410 if the sign-in or its invitation is over, or it began in another browser.
async fn come_back(
    State(gateway): State<Gateway>,
    Path(provider_id): Path<String>,
    visitor: Visitor,
    earlier: Session,
    mut query: Query,
) -> Result<Response, Problem> {
    let request = FinishSocialSignInRequest {
        provider_id,
        browser_token: visitor.directory_token.clone(),
        state: query.text("state"),
        code: query.text("code"),
        iss: query.text("iss"),
        error: query.text("error"),
        device: visitor.browser(),
    };
    let own = gateway.peers.own().await?;
    let answer = match gateway.linked_identities(own).finish_social_sign_in(request).await {
        Ok(answer) => answer.into_inner(),
        Err(status) => return refused(status.into(), &visitor, &earlier),
    };
    let result = answer.result.unwrap_or_default();
    if let Some(trial) = answer.trial {
        let back = directory::read(&result.return_state).next;
        return Ok(directory::show_trial(result.provider_display_name, trial, back));
    }
    follow(&gateway, &visitor, earlier, result).await
}

/// `POST /social/confirm`: links the identity although its address differs, and goes on as [`come_back`] does.
///
/// The form has only a token, which works in the browser that began the sign-in.
async fn confirm(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    earlier: Session,
    form: Form,
) -> Result<Response, Problem> {
    let request = ConfirmSocialSignInRequest {
        confirmation_token: form.text("token").to_owned(),
        browser_token: visitor.directory_token.clone(),
        device: visitor.browser(),
    };
    let own = gateway.peers.own().await?;
    let answer = match gateway.linked_identities(own).confirm_social_sign_in(request).await {
        Ok(answer) => answer.into_inner(),
        Err(status) => return refused(status.into(), &visitor, &earlier),
    };
    follow(&gateway, &visitor, earlier, answer.result.unwrap_or_default()).await
}

/// Takes the step that the result of a sign-in names.
async fn follow(
    gateway: &Gateway,
    visitor: &Visitor,
    earlier: Session,
    result: SocialSignIn,
) -> Result<Response, Problem> {
    let mut return_to = directory::read(&result.return_state);
    let is_proof = return_to.kept.pop_if(|(name, _)| name == PROOF).is_some();
    if result.connected {
        return Ok(Redirect::to(&return_to.next).into_response());
    }
    if result.tokens.is_some() {
        let is_same_person = result.device_token == visitor.device_token;
        let session = NewSession::new(result.tokens, result.device_token, result.user)?;
        return Ok(directory::go_on(gateway, session, earlier, return_to, is_same_person).await);
    }
    let return_to = return_to.branded(gateway).await;
    if is_proof && result.failure() != SocialFailure::Unspecified {
        let message = match result.failure() {
            SocialFailure::UnknownIdentity => "holder-proof.other-identity",
            failure => explain(failure).1,
        };
        let why = translate_with(message, "provider", &result.provider_display_name);
        return second_factor::ask_for_proof_again(gateway, visitor, return_to, why).await;
    }
    if !result.challenge_token.is_empty() {
        return second_factor::lead(gateway, &result.challenge_token, return_to).await;
    }
    if result.failure() == SocialFailure::UnknownIdentity
        && let Some(link) = return_to.link.as_ref().filter(|link| link.is_enrolled)
    {
        return Ok(forms::sign_in_unconnected(link, &result.provider_display_name));
    }
    let back = directory::starting_page(&return_to.next, earlier.0.is_some());
    if result.confirmation_token.is_empty() {
        return Ok(failed(&result, back));
    }
    Ok(allow_redirects(page(StatusCode::OK, Confirmation { result, back })))
}

/// Says why a sign-in has failed, and leads back to the page `again`, which offers the other sign-in methods.
fn failed(result: &SocialSignIn, again: String) -> Response {
    let (status, message) = explain(result.failure());
    let say = |id: &str| translate_with(id, "provider", &result.provider_display_name);
    let advice =
        (result.failure() == SocialFailure::UnknownIdentity).then(|| say("social-unknown.advice"));
    page(status, Failed { why: say(message), again, advice })
}

/// Returns the status and the message of a failure.
fn explain(failure: SocialFailure) -> (StatusCode, &'static str) {
    match failure {
        // A server error would page the operator for the provider's outage.
        SocialFailure::Unavailable => (StatusCode::CONFLICT, "social-unavailable"),
        SocialFailure::AnswerInvalid | SocialFailure::Unspecified => {
            (StatusCode::FORBIDDEN, "social-invalid")
        }
        SocialFailure::Denied => (StatusCode::FORBIDDEN, "social-cancelled"),
        SocialFailure::NotRecent => (StatusCode::FORBIDDEN, "social-not-recent"),
        SocialFailure::UnknownIdentity => (StatusCode::FORBIDDEN, "social-unknown"),
        SocialFailure::AlreadyLinked => (StatusCode::CONFLICT, "social-already-linked"),
        SocialFailure::AccountUnusable => (StatusCode::FORBIDDEN, "social-unusable"),
        SocialFailure::SsoRequired => (StatusCode::FORBIDDEN, "social-sso-required"),
    }
}

/// Answers a return whose sign-in or invitation is over. Returns every other problem as it is.
fn refused(problem: Problem, visitor: &Visitor, earlier: &Session) -> Result<Response, Problem> {
    let next = problem.metadata.get("return_state").map(|it| directory::read(it).next);
    match problem.reason() {
        // A new invitee cannot use the sign-in page, so they go back to their invitation.
        Reason::ChallengeInvalid if earlier.0.is_none() && next.is_some() => {
            let again = next.map(|it| directory::starting_page(&it, false));
            Ok(notice(StatusCode::GONE, "directory-over", again.as_deref()))
        }
        Reason::ChallengeInvalid | Reason::SocialProviderNotFound => {
            Ok(directory::begin_again(&problem, visitor, earlier))
        }
        Reason::AlreadyEnrolled => {
            Ok(notice(StatusCode::GONE, "social-enrolled", Some("/sign-in")))
        }
        _ => {
            DeadEnd::behind(&problem).map(|end| LinkError::from(end).into_response()).ok_or(problem)
        }
    }
}
