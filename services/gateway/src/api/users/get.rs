use api::identity::v1::GetUserRequest;
use axum::{Json, extract::State};

use super::User;
use crate::{
    api::openapi::Operation,
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `GET /api/users/{id}` → 200: returns the account of a person.
pub(super) async fn get(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
) -> Result<Json<User>, Problem> {
    let answer = gateway.users(bearer.into()).get_user(GetUserRequest { id }).await?.into_inner();
    Ok(Json(answer.user.ok_or_else(Problem::internal)?.into()))
}

pub(super) fn about() -> Operation {
    Operation::new("Read an account", 200)
        .answers::<User>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["USER_NOT_FOUND"])
}
