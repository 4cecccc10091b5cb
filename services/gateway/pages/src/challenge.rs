//! Emailed links of the identity service, as the pages show them.

use api::{
    Reason,
    identity::v1::{
        Challenge, ChallengeState, InspectChallengeLinkRequest, ListEmailChangesRequest,
        ListFactorsRequest, ListFactorsResponse,
    },
};
use askama::Template;
use axum::{http::StatusCode, response::Response};
use gateway_web::{
    http::{clients::Gateway, problem::Problem},
    language,
    openid::follow_appearance,
    page, translate,
};
use service::Auth;

#[derive(Template)]
#[template(path = "dead_end.html")]
struct DeadEnd {
    heading: String,
    why: String,
    /// The page on which the person can ask for another link.
    again: Option<&'static str>,
}

/// The page behind a link that asks the person to press one button.
#[derive(Template)]
#[template(path = "account/link.html")]
pub(crate) struct LinkButton {
    /// The path of the form.
    pub action: String,
    pub heading: String,
    /// Markup.
    pub about: String,
    pub button: String,
}

/// Reads what a link is for. The page continues in the language of its email. An unknown link gets the state
/// `Unspecified`.
pub(crate) async fn inspect(gateway: &Gateway, token: &str) -> Result<Challenge, Problem> {
    let request = InspectChallengeLinkRequest { link_token: token.to_owned() };
    match gateway.challenges(Auth::Anonymous).inspect_challenge_link(request).await {
        Ok(answer) => {
            let challenge = answer.into_inner().challenge.ok_or_else(Problem::internal)?;
            language::follow_mail(&challenge.locale);
            if challenge.state() != ChallengeState::Pending || !challenge.application_id.is_empty()
            {
                follow_appearance(gateway, &challenge.application_id).await;
            }
            Ok(challenge)
        }
        Err(status) => match Problem::from(status) {
            problem
                if matches!(problem.reason(), Reason::LinkInvalid | Reason::InvalidArgument) =>
            {
                follow_appearance(gateway, "").await;
                Ok(Challenge::default())
            }
            problem => Err(problem),
        },
    }
}

/// Returns the changes of an account's addresses that wait. The page is useful without them, so an error gives none.
pub(crate) async fn email_changes(gateway: &Gateway, person: &Auth, user: &str) -> Vec<Challenge> {
    let request = ListEmailChangesRequest { user_id: user.to_owned() };
    let listed = gateway.challenges(person.clone()).list_email_changes(request).await;
    listed.map(|it| it.into_inner().challenges).unwrap_or_default()
}

/// Returns the MFA factors of an account. The page is useful without them, so an error gives `None`.
pub(crate) async fn list_factors(
    gateway: &Gateway,
    person: &Auth,
    user: &str,
) -> Option<ListFactorsResponse> {
    let request = ListFactorsRequest { user_id: user.to_owned() };
    gateway
        .factors(person.clone())
        .list_factors(request)
        .await
        .ok()
        .map(tonic::Response::into_inner)
}

/// Shows why a link does not work, by its state. The status is 404 for an unknown link, otherwise 410.
pub(crate) fn dead_end_of(challenge: &Challenge, again: Option<&'static str>) -> Response {
    let message = match challenge.state() {
        ChallengeState::Expired => "link-expired",
        ChallengeState::Used => "link-used",
        ChallengeState::Pending | ChallengeState::Unspecified => "link-invalid",
    };
    dead_end(message, again)
}

/// Shows why a link does not work, by the reason of the identity service. `None` for other reasons.
pub(crate) fn dead_end_for(reason: Reason, again: Option<&'static str>) -> Option<Response> {
    let message = match reason {
        Reason::LinkExpired => "link-expired",
        Reason::LinkUsed => "link-used",
        Reason::LinkInvalid | Reason::InvalidArgument => "link-invalid",
        _ => return None,
    };
    Some(dead_end(message, again))
}

/// Shows why a link does not work. `again` is the page on which the person can ask for another one.
pub(crate) fn dead_end(message: &str, again: Option<&'static str>) -> Response {
    let status = match message {
        "link-invalid" => StatusCode::NOT_FOUND,
        _ => StatusCode::GONE,
    };
    let why = translate(&format!("{message}.why"));
    page(status, DeadEnd { heading: translate(message), why, again })
}
