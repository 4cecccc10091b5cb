use api::notification::v1::DeleteTemplateRequest;
use axum::{extract::State, http::StatusCode};

use super::place;
use crate::{
    api::openapi::Operation,
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Ids, Query, ensure_valid},
        problem::Problem,
    },
};

/// `DELETE /api/organisations/{id}/mail-templates/{template}?language=&application_id=` → 204: removes an
/// override. The inherited text applies again.
pub(super) async fn delete(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Ids((organisation_id, template)): Ids<(String, String)>,
    mut headers: ChangeHeaders,
    mut query: Query,
) -> Result<StatusCode, Problem> {
    let request = DeleteTemplateRequest {
        organisation_id,
        application_id: query.text("application_id"),
        template,
        language: query.text("language"),
        etag: headers.etag(String::new()),
    };
    ensure_valid([std::mem::take(&mut headers.fields), query.finish()])?;
    let answer = gateway.templates(bearer.into()).delete_template(request).await;
    answer.map_err(|status| headers.to_problem(status))?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Go back to the inherited text of a mail", 204)
        .conditional()
        .query(place())
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "TEMPLATE_NOT_FOUND"])
}
