use api::notification::v1::{PreviewTemplateRequest, PreviewTemplateResponse};
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::place;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Ids, Object, Query, ensure_valid},
        problem::Problem,
    },
};

/// A mail with an example for each variable.
#[derive(Serialize, ToSchema)]
pub(super) struct MailPreview {
    subject: String,
    text: String,
    html: String,
}

/// `POST /api/organisations/{id}/mail-templates/{template}/preview?language=&application_id= {"source"?}` →
/// 200: makes a sample mail. Nothing is saved.
pub(super) async fn preview(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Ids((organisation_id, template)): Ids<(String, String)>,
    mut headers: ChangeHeaders,
    mut query: Query,
    mut body: Object,
) -> Result<Json<MailPreview>, Problem> {
    headers.reject_if_match();
    let request = PreviewTemplateRequest {
        organisation_id,
        application_id: query.text("application_id"),
        template,
        language: query.text("language"),
        source: body.text("source"),
    };
    ensure_valid([headers.fields, query.finish(), body.finish()])?;
    let answer = gateway.templates(bearer.into()).preview_template(request).await?;
    let PreviewTemplateResponse { subject, text, html } = answer.into_inner();
    Ok(Json(MailPreview { subject, text, html }))
}

pub(super) fn about() -> Operation {
    Operation::new("Preview a mail", 200)
        .query(place())
        .body([Field::text("source", "The text to try out; the one that applies if left out.")])
        .answers::<MailPreview>()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
