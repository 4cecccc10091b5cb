//! The page behind the link that stops the removal of a person's MFA factors.

use api::identity::v1::{CancelFactorResetRequest, ChallengePurpose, ChallengeState};
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    Form,
    http::{clients::Gateway, problem::Problem, routing::get_post},
    notice::notice,
    page, time, translate,
};
use service::Auth;

use crate::challenge::{LinkButton, dead_end, dead_end_for, dead_end_of, inspect};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/keep-factors/{token}", get_post(show, keep))
}

/// `GET /keep-factors/{token}`: says when the factors go, and shows a button. This changes nothing.
///
/// Errors: a page with the reason if the link does not work: 404 if it is unknown, otherwise 410.
async fn show(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
) -> Result<Response, Problem> {
    let link = inspect(&gateway, &token).await?;
    Ok(match (link.purpose(), link.state()) {
        (ChallengePurpose::KeepFactors, ChallengeState::Pending) => {
            let offer = LinkButton {
                heading: translate("factor-keep"),
                about: time::said("factor-reset-due", &link.expires_at),
                action: format!("/keep-factors/{token}"),
                button: translate("factor-keep"),
            };
            page(StatusCode::OK, offer)
        }
        (ChallengePurpose::KeepFactors, _) => dead_end_of(&link, None),
        _ => dead_end("link-invalid", None),
    })
}

/// `POST /keep-factors/{token}`: stops the removal of the factors.
///
/// Errors: the pages of [`show`].
async fn keep(
    State(gateway): State<Gateway>,
    Path(link_token): Path<String>,
    _: Form,
) -> Result<Response, Problem> {
    inspect(&gateway, &link_token).await?;
    let request = CancelFactorResetRequest { link_token, user_id: String::new() };
    match gateway.factors(Auth::Anonymous).cancel_factor_reset(request).await.map_err(Problem::from)
    {
        Ok(_) => Ok(notice(StatusCode::OK, "factor-kept", Some("/account"))),
        Err(problem) => dead_end_for(problem.reason(), None).ok_or(problem),
    }
}
