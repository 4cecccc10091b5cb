use api::organisation::v1::CreateApplicationRequest;
use axum::extract::State;
use serde::Serialize;
use utoipa::ToSchema;

use super::{Application, fields};
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, ensure_valid},
        problem::Problem,
    },
};

/// A new application with its secrets. No later response contains them.
#[derive(Serialize, ToSchema)]
pub(super) struct CreatedApplication {
    application: Application,
    /// The secret that signs callbacks, in the format of Standard Webhooks. It is empty in the response to a
    /// repeated request.
    callback_secret: String,
    /// The secret with which the application signs people in. It is empty for a public application, and in
    /// the response to a repeated request.
    client_secret: String,
}

/// `POST /api/organisations/{id}/applications {"display_name", …}` → 201: creates an application.
///
/// Only this response contains the secrets of the application.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<CreatedApplication>, Problem> {
    headers.reject_if_match();
    let request = CreateApplicationRequest {
        organisation_id: id,
        display_name: body.text("display_name"),
        redirect_urls: body.texts("redirect_urls"),
        callback_hosts: body.texts("callback_hosts"),
        default_role: body.text("default_role"),
        assign_on_invite: body.flag("assign_on_invite"),
        request_id: headers.request_id,
        public: body.flag("public"),
        open: body.flag("open"),
        organisation_needed: body.flag("organisation_needed"),
        logout_urls: body.texts("logout_urls"),
        initiate_login_url: body.text("initiate_login_url"),
        id_token_algorithm: body.text("id_token_algorithm"),
        backchannel_logout_url: body.text("backchannel_logout_url"),
        scopes: body.texts("scopes"),
        for_organisations_below: body.optional_flag("for_organisations_below"),
    };
    ensure_valid([headers.fields, body.finish()])?;
    let answer = gateway.applications(bearer.into()).create_application(request).await;
    let answer =
        answer.map_err(|status| Problem::from(status).renaming("organisation_id", "id"))?;
    let answer = answer.into_inner();
    let application = Application::from(answer.application.ok_or_else(Problem::internal)?);
    let (path, etag) = (format!("/api/applications/{}", application.id), application.etag.clone());
    let (callback_secret, client_secret) = (answer.callback_secret, answer.client_secret);
    let created = CreatedApplication { application, callback_secret, client_secret };
    Ok(Answer::created(created, path).with_etag(&etag))
}

pub(super) fn about() -> Operation {
    Operation::new("Create an application", 201)
        .repeatable()
        .body([
            Field::text("display_name", "1 to 200 characters.").required(),
            Field::flag(
                "public",
                "True if it cannot keep a secret, because it runs in browsers or on people's devices. This cannot be changed later.",
            ),
        ])
        .body(fields())
        .answers::<CreatedApplication>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "API_RESERVED"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["ORGANISATION_ARCHIVED", "ADDRESS_FORBIDDEN"])
}
