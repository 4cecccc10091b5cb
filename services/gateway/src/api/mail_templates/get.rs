use api::notification::v1::GetTemplateRequest;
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
        input::{Ids, Query, ensure_valid},
        problem::Problem,
    },
};

/// `GET /api/organisations/{id}/mail-templates/{template}?language=&application_id=&version=&inherited=` → 200:
/// returns the text that applies, or an earlier or inherited one.
pub(super) async fn get(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Ids((organisation_id, template)): Ids<(String, String)>,
    mut query: Query,
) -> Result<Answer<MailTemplate>, Problem> {
    let request = GetTemplateRequest {
        organisation_id,
        application_id: query.text("application_id"),
        template,
        language: query.text("language"),
        version: query.number("version"),
        inherited: query.flag("inherited"),
    };
    ensure_valid([query.finish()])?;
    let answer = gateway.templates(bearer.into()).get_template(request).await?.into_inner();
    let template = MailTemplate::from(answer.template.ok_or_else(Problem::internal)?);
    let etag = template.etag.clone();
    Ok(Answer::of(template).with_etag(&etag))
}

pub(super) fn about() -> Operation {
    Operation::new("Get the text of a mail", 200)
        .query(place())
        .query([
            Field::number("version", "A version that was saved at exactly this place."),
            Field::flag("inherited", "The text that would apply without the one of this place."),
        ])
        .answers::<MailTemplate>()
        .with_etag()
        .refuses(404, &["ORGANISATION_NOT_FOUND", "TEMPLATE_NOT_FOUND"])
}
