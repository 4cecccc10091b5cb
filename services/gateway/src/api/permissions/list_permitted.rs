use api::organisation::v1::ListPermittedOrganisationsRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
};

/// A page of organisations at which a permission is held.
#[derive(Serialize, ToSchema)]
pub(super) struct PermittedOrganisations {
    /// The ids of the organisations, in the order of their creation.
    organisation_ids: Vec<String>,
    /// Empty on the last page.
    next_page_token: String,
}

/// `GET /api/permitted-organisations?permission=&subject_id=` → 200: lists the organisations at which a user
/// or service account has a permission.
pub(super) async fn list_permitted(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<PermittedOrganisations>, Problem> {
    let request = ListPermittedOrganisationsRequest {
        subject_id: query.text("subject_id"),
        permission: query.text("permission"),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
    };
    ensure_valid([query.finish()])?;
    let mut permissions = gateway.permissions(bearer.into());
    let answer = permissions.list_permitted_organisations(request).await?.into_inner();
    let (organisation_ids, next_page_token) = (answer.organisation_ids, answer.next_page_token);
    Ok(Json(PermittedOrganisations { organisation_ids, next_page_token }))
}

pub(super) fn about() -> Operation {
    Operation::new(
        "List the organisations at which a user or service account has a permission",
        200,
    )
    .query([
        Field::text("permission", "The key of a permission, such as `members.read`.").required(),
        Field::id("subject_id", "A user or service account; the caller if left out."),
    ])
    .query(Field::paging())
    .answers::<PermittedOrganisations>()
    .refuses(403, &["SCOPE_MISSING"])
}
