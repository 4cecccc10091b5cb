//! The signed-in user: the account, the password and the sessions.

mod change_email;
mod change_password;
mod erase;
mod list_sessions;
mod revoke_session;

use api::identity::v1::GetCurrentUserRequest;
use axum::{Json, extract::State};

use super::{
    openapi::{Operation, Routes},
    users::{User, update},
};
use crate::http::{bearer::Bearer, clients::Gateway, problem::Problem};

pub(crate) fn routes() -> Routes<Gateway> {
    let about = Operation::new("Read who is signed in", 200).answers::<User>();
    Routes::new()
        .get("/api/me", me, about)
        .patch("/api/me", update::update_own, update::about_own())
        .post("/api/me/password", change_password::change, change_password::about())
        .post("/api/me/email", change_email::request, change_email::about())
        .post("/api/me/erase", erase::erase, erase::about())
        .get("/api/me/sessions", list_sessions::list, list_sessions::about())
        .delete("/api/me/sessions", revoke_session::others, revoke_session::about_others())
        .delete("/api/me/sessions/{id}", revoke_session::one, revoke_session::about())
        .tagged("sessions")
}

/// `GET /api/me` → 200: returns the signed-in user.
async fn me(State(gateway): State<Gateway>, bearer: Bearer) -> Result<Json<User>, Problem> {
    let request = GetCurrentUserRequest {};
    let answer = gateway.users(bearer.into()).get_current_user(request).await?.into_inner();
    Ok(Json(answer.user.ok_or_else(Problem::internal)?.into()))
}
