use api::organisation::v1::GetOrganisationRequest;
use axum::extract::State;

use super::{Organisation, respond};
use crate::{
    api::{answer::Answer, openapi::Operation},
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `GET /api/organisations/{id}` → 200: returns one organisation.
///
/// An organisation that the caller may not see gets the same response as one that does not exist.
pub(super) async fn get(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
) -> Result<Answer<Organisation>, Problem> {
    let mut organisations = gateway.organisations(bearer.into());
    let answer = organisations.get_organisation(GetOrganisationRequest { id }).await?.into_inner();
    respond(answer.organisation)
}

pub(super) fn about() -> Operation {
    Operation::new("Read an organisation", 200)
        .answers::<Organisation>()
        .with_etag()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
