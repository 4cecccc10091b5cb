use api::notification::v1::{ListTemplateVersionsRequest, TemplateVersion};
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::place;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Ids, Query, ensure_valid},
        problem::Problem,
        timestamp::{Stamp, stamp_of},
    },
};

/// A page of the versions of a text.
#[derive(Serialize, ToSchema)]
pub(super) struct MailTemplateVersions {
    versions: Vec<MailTemplateVersion>,
    /// Empty on the last page.
    next_page_token: String,
}

/// One version of the override of a text.
#[derive(Serialize, ToSchema)]
struct MailTemplateVersion {
    version: i32,
    /// True if this version removed the override.
    deleted: bool,
    created_by: String,
    created_at: Option<Stamp>,
}

impl From<TemplateVersion> for MailTemplateVersion {
    fn from(version: TemplateVersion) -> Self {
        let TemplateVersion { version, deleted, created_by, created_at } = version;
        Self { version, deleted, created_by, created_at: stamp_of(created_at) }
    }
}

/// `GET /api/organisations/{id}/mail-templates/{template}/versions?language=&application_id=` → 200: lists the
/// versions that were saved at exactly this place.
pub(super) async fn list_versions(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Ids((organisation_id, template)): Ids<(String, String)>,
    mut query: Query,
) -> Result<Json<MailTemplateVersions>, Problem> {
    let request = ListTemplateVersionsRequest {
        organisation_id,
        application_id: query.text("application_id"),
        template,
        language: query.text("language"),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
        order_by: query.text("order_by"),
    };
    ensure_valid([query.finish()])?;
    let answer = gateway.templates(bearer.into()).list_template_versions(request).await?;
    let answer = answer.into_inner();
    let versions = answer.versions.into_iter().map(MailTemplateVersion::from).collect();
    Ok(Json(MailTemplateVersions { versions, next_page_token: answer.next_page_token }))
}

pub(super) fn about() -> Operation {
    Operation::new("List the saved versions of a text", 200)
        .query(place())
        .query([Field::text("order_by", "`created_at` (the default) or `created_at desc`.")])
        .query(Field::paging())
        .answers::<MailTemplateVersions>()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
