use api::identity::v1::{RevokeOtherSessionsRequest, RevokeSessionRequest};
use axum::{extract::State, response::Response};

use super::done;
use crate::{
    http::{clients::Gateway, problem::Problem},
    web::form::Submitted,
};

/// `POST /account/sessions`: ends one session, or all others, and leads back to the page (303).
pub(super) async fn revoke(
    State(gateway): State<Gateway>,
    Submitted { person, form, is_kept }: Submitted,
) -> Result<Response, Problem> {
    let mut sessions = gateway.sessions(person);
    match form.text("id") {
        _ if is_kept => {}
        "" => {
            sessions.revoke_other_sessions(RevokeOtherSessionsRequest {}).await?;
        }
        id => {
            sessions.revoke_session(RevokeSessionRequest { id: id.to_owned() }).await?;
        }
    }
    Ok(done())
}
