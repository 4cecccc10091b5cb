use api::identity::v1::{RevokeOtherSessionsRequest, RevokeSessionRequest};
use axum::{extract::State, response::Response};
use gateway_web::{
    FormRejection, Submitted,
    http::{clients::Gateway, problem::Problem},
};

use super::done;

/// `POST /account/sessions`: ends one session, or all others, and leads back to the page (303).
pub(super) async fn revoke(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut sessions = gateway.sessions(person);
    let revoke = async {
        match form.text("id").to_owned() {
            id if id.is_empty() => {
                sessions.revoke_other_sessions(RevokeOtherSessionsRequest {}).await.map(drop)
            }
            id => sessions.revoke_session(RevokeSessionRequest { id }).await.map(drop),
        }
    };
    form.submit(revoke).await.or_else(FormRejection::fail_unless_kept)?;
    Ok(done())
}
