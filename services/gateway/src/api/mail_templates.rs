//! The texts of mails. An organisation can override each for itself and everything below it.

mod delete;
mod get;
mod list;
mod list_versions;
mod preview;
mod update;

use api::notification::v1::{Origin, Template};
use serde::Serialize;
use utoipa::ToSchema;

use super::openapi::{Field, Routes, words};
use crate::http::{
    clients::Gateway,
    input::word_of,
    timestamp::{Stamp, stamp_of},
};

pub(crate) fn routes() -> Routes<Gateway> {
    let one = "/api/organisations/{id}/mail-templates/{template}";
    Routes::new()
        .get("/api/organisations/{id}/mail-templates", list::list, list::about())
        .get(one, get::get, get::about())
        .put(one, update::update, update::about())
        .delete(one, delete::delete, delete::about())
        .post(
            "/api/organisations/{id}/mail-templates/{template}/preview",
            preview::preview,
            preview::about(),
        )
        .get(
            "/api/organisations/{id}/mail-templates/{template}/versions",
            list_versions::list_versions,
            list_versions::about(),
        )
        .tagged("mail templates")
}

/// The name of each origin in the API.
pub(crate) const ORIGINS: [(&str, Origin); 4] = [
    ("built_in", Origin::BuiltIn),
    ("platform", Origin::Platform),
    ("organisation", Origin::Organisation),
    ("application", Origin::Application),
];

pub(crate) fn origins() -> utoipa::openapi::Object {
    words(&ORIGINS)
}

/// The text of a mail, as it applies at an organisation.
#[derive(Serialize, ToSchema)]
struct MailTemplate {
    /// The name, such as `invitation-new-user`.
    template: String,
    /// The language of the text. It differs from the requested one if there is no text in that.
    language: String,
    /// The text: `Subject: …`, an empty line, and a body in CommonMark. Empty in lists.
    source: String,
    #[schema(schema_with = origins)]
    origin: &'static str,
    /// The organisation that overrides the text. It is `null` for a built-in text, and if the caller may not
    /// see the organisation.
    organisation_id: Option<String>,
    /// The application, if the text is only for its mails.
    application_id: Option<String>,
    /// The version of the override, from 1; 0 for a built-in text.
    version: i32,
    /// Empty if the text is not overridden at exactly this place.
    etag: String,
    created_at: Option<Stamp>,
    /// The languages that have a text. Empty outside of lists.
    languages: Vec<String>,
}

impl From<Template> for MailTemplate {
    fn from(template: Template) -> Self {
        Self {
            origin: word_of(template.origin(), &ORIGINS),
            template: template.template,
            language: template.language,
            source: template.source,
            organisation_id: Some(template.organisation_id).filter(|id| !id.is_empty()),
            application_id: Some(template.application_id).filter(|id| !id.is_empty()),
            version: template.version,
            etag: template.etag,
            created_at: stamp_of(template.created_at),
            languages: template.languages,
        }
    }
}

/// Describes the parameters that choose a text.
fn place() -> [Field; 2] {
    [
        Field::text("language", "The language tag, such as `de`; `en` if left out."),
        Field::id("application_id", "Only the text for mails about this application."),
    ]
}
