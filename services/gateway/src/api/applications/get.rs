use api::organisation::v1::GetApplicationRequest;
use axum::extract::State;

use super::{Application, respond};
use crate::{
    api::{answer::Answer, openapi::Operation},
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `GET /api/applications/{id}` → 200: returns one application.
pub(super) async fn get(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
) -> Result<Answer<Application>, Problem> {
    let request = GetApplicationRequest { id };
    let answer = gateway.applications(bearer.into()).get_application(request).await?;
    respond(answer.into_inner().application)
}

pub(super) fn about() -> Operation {
    Operation::new("Read an application", 200)
        .answers::<Application>()
        .with_etag()
        .refuses(404, &["APPLICATION_NOT_FOUND"])
}
