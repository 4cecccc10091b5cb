//! Email templates. An organisation can override each for itself and everything below it.

use api::{Reason::*, notification::v1::*};

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/organisations/{id}/mail-templates", 200)
            .named("listMailTemplates", "List email templates")
            .query(Field::all::<ListTemplatesRequest>(&["organisation_id"]))
            .answers::<ListTemplatesResponse>()
            .refuses(&[OrganisationNotFound])
            .forward::<ListTemplatesRequest>(),
        Operation::get("/api/organisations/{id}/mail-templates/{template}", 200)
            .named("getMailTemplate", "Get an email template")
            .query(Field::all::<GetTemplateRequest>(&["organisation_id", "template"]))
            .answers::<Template>()
            .with_etag()
            .refuses(&[OrganisationNotFound, TemplateNotFound])
            .forward::<GetTemplateRequest>(),
        Operation::put("/api/organisations/{id}/mail-templates/{template}", 200)
            .named("updateMailTemplate", "Override an email template")
            .conditional()
            .query(Field::some::<UpdateTemplateRequest>(&["language", "application_id"]))
            .body(Field::some::<UpdateTemplateRequest>(&["source"]))
            .body([Field::text(
                "etag",
                "The version to change, as in `If-Match`; `v0` if there is none.",
            )])
            .required(&["source"])
            .answers::<Template>()
            .with_etag()
            .refuses(&[PermissionMissing, OrganisationNotFound, TemplateLimitReached])
            .forward::<UpdateTemplateRequest>(),
        Operation::delete("/api/organisations/{id}/mail-templates/{template}", 204)
            .named("deleteMailTemplate", "Revert to the inherited email template")
            .conditional()
            .query(Field::all::<DeleteTemplateRequest>(&["organisation_id", "template", "etag"]))
            .refuses(&[PermissionMissing, OrganisationNotFound, TemplateNotFound])
            .forward::<DeleteTemplateRequest>(),
        Operation::post("/api/organisations/{id}/mail-templates/{template}/preview", 200)
            .named("previewMailTemplate", "Preview an email template")
            .query(Field::all::<PreviewTemplateRequest>(&[
                "organisation_id",
                "template",
                "source",
                "colour",
                "logo",
            ]))
            .body(Field::some::<PreviewTemplateRequest>(&["source"]))
            .answers::<PreviewTemplateResponse>()
            .refuses(&[OrganisationNotFound])
            .forward::<PreviewTemplateRequest>(),
        Operation::get("/api/organisations/{id}/mail-templates/{template}/versions", 200)
            .named("listMailTemplateVersions", "List the versions of an email template")
            .query(Field::all::<ListTemplateVersionsRequest>(&["organisation_id", "template"]))
            .answers::<ListTemplateVersionsResponse>()
            .refuses(&[OrganisationNotFound])
            .forward::<ListTemplateVersionsRequest>(),
    ]
}
