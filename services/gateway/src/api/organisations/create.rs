use api::organisation::v1::CreateOrganisationRequest;
use axum::extract::State;

use super::{Organisation, external_id, policy};
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Object, ensure_valid},
        problem::Problem,
    },
};

/// `POST /api/organisations {"display_name", "parent_id"?, "external_id"?, "invitation_policy"?}` → 201:
/// creates a root organisation, or a sub-organisation if `parent_id` is set.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Organisation>, Problem> {
    headers.reject_if_match();
    let request = CreateOrganisationRequest {
        display_name: body.text("display_name"),
        parent_id: body.text("parent_id"),
        external_id: body.text("external_id"),
        invitation_policy: policy::read(&mut body).map(|(policy, _)| policy),
        request_id: headers.request_id,
    };
    ensure_valid([headers.fields, body.finish()])?;
    let mut organisations = gateway.organisations(bearer.into());
    let answer = organisations.create_organisation(request).await?.into_inner();
    let created = Organisation::from(answer.organisation.ok_or_else(Problem::internal)?);
    let (path, etag) = (format!("/api/organisations/{}", created.id), created.etag.clone());
    Ok(Answer::created(created, path).with_etag(&etag))
}

pub(super) fn about() -> Operation {
    Operation::new("Create a root organisation, or one below another", 201)
        .repeatable()
        .body([
            Field::text("display_name", "1 to 200 characters.").required(),
            Field::id("parent_id", "The organisation above; a root organisation if left out.")
                .nullable(),
            external_id(),
            policy::field(),
        ])
        .answers::<Organisation>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["DEPTH_EXCEEDED", "EXTERNAL_ID_EXISTS", "ORGANISATION_ARCHIVED"])
}
