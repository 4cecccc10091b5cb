//! The page behind the link that confirms a name which an organisation proposes.

use api::identity::v1::{ChallengePurpose, ChallengeState, ConfirmNameRequest};
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    Form,
    http::{clients::Gateway, problem::Problem, routing::get_post},
    markup, markup_with,
    notice::notice,
    page, translate,
};
use service::Auth;

use crate::challenge::{LinkButton, dead_end, dead_end_for, dead_end_of, inspect};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/confirm-name/{token}", get_post(show, confirm))
}

/// `GET /confirm-name/{token}`: shows the proposed name, and a button. This changes nothing.
///
/// Errors: a page with the reason if the link does not work: 404 if it is unknown, otherwise 410.
async fn show(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
) -> Result<Response, Problem> {
    let link = inspect(&gateway, &token).await?;
    Ok(match (link.purpose(), link.state()) {
        (ChallengePurpose::Name, ChallengeState::Pending) => {
            let values =
                [("organisation", &*link.organisation_display_name), ("name", &link.proposed_name)];
            let mut sentences = vec![markup_with("name-confirm-about", 1, &values)];
            for (message, part) in [
                ("name-confirm-given", &link.proposed_given_name),
                ("name-confirm-family", &link.proposed_family_name),
            ] {
                if !part.is_empty() {
                    sentences.push(markup(message, "name", part));
                }
            }
            let offer = LinkButton {
                heading: translate("name-confirm"),
                about: sentences.join(" "),
                action: format!("/confirm-name/{token}"),
                button: translate("name-confirm-button"),
            };
            page(StatusCode::OK, offer)
        }
        (ChallengePurpose::Name, _) => dead_end_of(&link, None),
        _ => dead_end("link-invalid", None),
    })
}

/// `POST /confirm-name/{token}`: gives the account the name.
///
/// Errors: the pages of [`show`].
async fn confirm(
    State(gateway): State<Gateway>,
    Path(link_token): Path<String>,
    _: Form,
) -> Result<Response, Problem> {
    inspect(&gateway, &link_token).await?;
    let request = ConfirmNameRequest { link_token };
    match gateway.challenges(Auth::Anonymous).confirm_name(request).await.map_err(Problem::from) {
        Ok(_) => Ok(notice(StatusCode::OK, "name-confirmed", Some("/account"))),
        Err(problem) => dead_end_for(problem.reason(), None).ok_or(problem),
    }
}
