//! Email templates. An organisation can override each for itself and everything below it.

use api::notification::v1::{
    DeleteTemplateRequest, GetTemplateRequest, ListTemplateVersionsRequest,
    ListTemplateVersionsResponse, ListTemplatesRequest, ListTemplatesResponse,
    PreviewTemplateRequest, PreviewTemplateResponse, Template, UpdateTemplateRequest,
    template_service_client::TemplateServiceClient,
};
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .get("/api/organisations/{id}/mail-templates", list, about_list())
        .get("/api/organisations/{id}/mail-templates/{template}", get, about_get())
        .put("/api/organisations/{id}/mail-templates/{template}", update, about_update())
        .delete("/api/organisations/{id}/mail-templates/{template}", delete, about_delete())
        .post("/api/organisations/{id}/mail-templates/{template}/preview", preview, about_preview())
        .get(
            "/api/organisations/{id}/mail-templates/{template}/versions",
            list_versions,
            about_list_versions(),
        )
        .tagged("mail templates")
}

/// `GET /api/organisations/{id}/mail-templates`: lists every template that applies at an organisation.
async fn list(mut call: Call) -> Reply {
    let response = service(&call).list_templates(call.request()?).await;
    call.answer(response)
}

fn about_list() -> Operation {
    Operation::new("listMailTemplates", "List email templates", 200)
        .query(Field::all::<ListTemplatesRequest>(&["organisation_id"]))
        .answers::<ListTemplatesResponse>()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

/// `GET /api/organisations/{id}/mail-templates/{template}`: returns the template that applies, or an earlier or
/// inherited one.
async fn get(mut call: Call) -> Reply {
    let response = service(&call).get_template(call.request()?).await;
    call.answer(response)
}

fn about_get() -> Operation {
    Operation::new("getMailTemplate", "Get an email template", 200)
        .query(Field::all::<GetTemplateRequest>(&["organisation_id", "template"]))
        .answers::<Template>()
        .with_etag()
        .refuses(404, &["ORGANISATION_NOT_FOUND", "TEMPLATE_NOT_FOUND"])
}

/// `PUT /api/organisations/{id}/mail-templates/{template}`: overrides the template of an email. Every error has its line.
async fn update(mut call: Call) -> Reply {
    let response = service(&call).update_template(call.request()?).await;
    call.answer(response)
}

fn about_update() -> Operation {
    Operation::new("updateMailTemplate", "Override an email template", 200)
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
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(429, &["TEMPLATE_LIMIT_REACHED"])
}

/// `DELETE /api/organisations/{id}/mail-templates/{template}`: removes an override. The inherited one applies.
async fn delete(mut call: Call) -> Reply {
    let response = service(&call).delete_template(call.request()?).await;
    call.answer(response)
}

fn about_delete() -> Operation {
    Operation::new("deleteMailTemplate", "Revert to the inherited email template", 204)
        .conditional()
        .query(Field::all::<DeleteTemplateRequest>(&["organisation_id", "template", "etag"]))
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "TEMPLATE_NOT_FOUND"])
}

/// `POST /api/organisations/{id}/mail-templates/{template}/preview`: makes a sample email. Nothing is saved.
async fn preview(mut call: Call) -> Reply {
    let response = service(&call).preview_template(call.request()?).await;
    call.answer(response)
}

fn about_preview() -> Operation {
    Operation::new("previewMailTemplate", "Preview an email template", 200)
        .query(Field::all::<PreviewTemplateRequest>(&["organisation_id", "template", "source"]))
        .body(Field::some::<PreviewTemplateRequest>(&["source"]))
        .answers::<PreviewTemplateResponse>()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

/// `GET /api/organisations/{id}/mail-templates/{template}/versions`: lists the versions that were saved at exactly
/// this place.
async fn list_versions(mut call: Call) -> Reply {
    let response = service(&call).list_template_versions(call.request()?).await;
    call.answer(response)
}

fn about_list_versions() -> Operation {
    Operation::new("listMailTemplateVersions", "List the versions of an email template", 200)
        .query(Field::all::<ListTemplateVersionsRequest>(&["organisation_id", "template"]))
        .answers::<ListTemplateVersionsResponse>()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

fn service(call: &Call) -> TemplateServiceClient<Peer> {
    call.gateway.templates(call.auth.clone())
}
