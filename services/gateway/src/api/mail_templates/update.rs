use api::notification::v1::UpdateTemplateRequest;
use axum::extract::State;

use super::{MailTemplate, place};
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Ids, Object, Query, ensure_valid},
        problem::Problem,
    },
};

/// `PUT /api/organisations/{id}/mail-templates/{template}?language=&application_id= {"source"}` → 200:
/// overrides the text of a mail. Every error has its line.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Ids((organisation_id, template)): Ids<(String, String)>,
    mut headers: ChangeHeaders,
    mut query: Query,
    mut body: Object,
) -> Result<Answer<MailTemplate>, Problem> {
    let request = UpdateTemplateRequest {
        organisation_id,
        application_id: query.text("application_id"),
        template,
        language: query.text("language"),
        source: body.text("source"),
        etag: headers.etag(body.text("etag")),
    };
    let fields = std::mem::take(&mut headers.fields);
    ensure_valid([fields, query.finish(), body.finish()])?;
    let answer = gateway.templates(bearer.into()).update_template(request).await;
    let answer = answer.map_err(|status| headers.to_problem(status))?.into_inner();
    let template = MailTemplate::from(answer.template.ok_or_else(Problem::internal)?);
    let etag = template.etag.clone();
    Ok(Answer::of(template).with_etag(&etag))
}

pub(super) fn about() -> Operation {
    Operation::new("Override the text of a mail", 200)
        .conditional()
        .query(place())
        .body([
            Field::text("source", "`Subject: …`, an empty line, and a body in CommonMark.")
                .required(),
            Field::text("etag", "The version to change, as in `If-Match`; `v0` if there is none."),
        ])
        .answers::<MailTemplate>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(429, &["TEMPLATE_LIMIT_REACHED"])
}
