use api::organisation::v1::GetRoleRequest;
use axum::extract::State;

use super::{Role, respond};
use crate::{
    api::{answer::Answer, openapi::Operation},
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `GET /api/roles/{id}` → 200: returns one role.
pub(super) async fn get(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
) -> Result<Answer<Role>, Problem> {
    let answer = gateway.roles(bearer.into()).get_role(GetRoleRequest { id }).await?;
    respond(answer.into_inner().role)
}

pub(super) fn about() -> Operation {
    Operation::new("Read a role", 200)
        .answers::<Role>()
        .with_etag()
        .refuses(404, &["ROLE_NOT_FOUND"])
}
