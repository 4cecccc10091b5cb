use api::notification::v1::ListTemplatesRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::{MailTemplate, place};
use crate::{
    api::openapi::Operation,
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Id, Query, ensure_valid},
        problem::Problem,
    },
};

/// All texts of mails, without their sources.
#[derive(Serialize, ToSchema)]
pub(super) struct MailTemplates {
    templates: Vec<MailTemplate>,
}

/// `GET /api/organisations/{id}/mail-templates?language=&application_id=` → 200: lists every text that applies
/// at an organisation.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(organisation_id): Id,
    mut query: Query,
) -> Result<Json<MailTemplates>, Problem> {
    let request = ListTemplatesRequest {
        organisation_id,
        application_id: query.text("application_id"),
        language: query.text("language"),
    };
    ensure_valid([query.finish()])?;
    let answer = gateway.templates(bearer.into()).list_templates(request).await?.into_inner();
    let templates = answer.templates.into_iter().map(MailTemplate::from).collect();
    Ok(Json(MailTemplates { templates }))
}

pub(super) fn about() -> Operation {
    Operation::new("List the texts of mails", 200)
        .query(place())
        .answers::<MailTemplates>()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
