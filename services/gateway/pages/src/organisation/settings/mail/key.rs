use api::notification::v1::{
    GetTemplateRequest, PreviewTemplateRequest, PreviewTemplateResponse, Template,
};
use gateway_web::http::{clients::Gateway, problem::Problem};
use service::Auth;

use super::text::Text;

/// The key of a template: the organisation, the name of the template and the language.
#[derive(Clone)]
pub(super) struct MailKey {
    pub organisation_id: String,
    pub template: String,
    pub language: String,
}

impl MailKey {
    /// Returns the template that applies, or the one that would apply without the organisation's own.
    pub async fn get(
        &self,
        gateway: &Gateway,
        person: &Auth,
        inherited: bool,
    ) -> Result<Template, Problem> {
        let request = GetTemplateRequest {
            organisation_id: self.organisation_id.clone(),
            template: self.template.clone(),
            language: self.language.clone(),
            inherited,
            ..Default::default()
        };
        let answer = gateway.templates(person.clone()).get_template(request).await?.into_inner();
        let found = answer.template.unwrap_or_default();
        // The organisation may have a text of its own only in a more general language.
        let etag = if found.language == self.language { found.etag } else { String::new() };
        Ok(Template { etag, ..found })
    }

    /// Returns a sample email with this text.
    pub async fn preview(
        &self,
        gateway: &Gateway,
        person: &Auth,
        text: &Text,
    ) -> Result<PreviewTemplateResponse, Problem> {
        let request = PreviewTemplateRequest {
            organisation_id: self.organisation_id.clone(),
            template: self.template.clone(),
            language: self.language.clone(),
            source: text.source(),
            ..Default::default()
        };
        Ok(gateway.templates(person.clone()).preview_template(request).await?.into_inner())
    }
}
