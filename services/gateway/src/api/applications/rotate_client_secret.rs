use api::organisation::v1::RotateClientSecretRequest;
use axum::extract::State;
use serde::Serialize;
use utoipa::ToSchema;

use super::Application;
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

/// An application with its new client secret. No later response contains the secret.
#[derive(Serialize, ToSchema)]
pub(super) struct ClientSecret {
    application: Application,
    /// The secret with which the application signs people in. It is empty in the response to a repeated
    /// request.
    client_secret: String,
}

/// `POST /api/applications/{id}/client-secret {"overlap_hours"?}` → 200: replaces the secret with which an
/// application signs people in.
pub(super) async fn rotate_client_secret(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<ClientSecret>, Problem> {
    headers.reject_if_match();
    let seconds = body.number("overlap_hours").saturating_mul(3_600);
    let overlap = Some(prost_types::Duration { seconds, nanos: 0 });
    ensure_valid([headers.fields, body.finish()])?;
    let request = RotateClientSecretRequest { id, overlap, request_id: headers.request_id };
    let answer = gateway.applications(bearer.into()).rotate_client_secret(request).await;
    let answer = answer
        .map_err(|status| Problem::from(status).renaming("overlap", "overlap_hours"))?
        .into_inner();
    let application = Application::from(answer.application.ok_or_else(Problem::internal)?);
    let etag = application.etag.clone();
    let client_secret = answer.client_secret;
    Ok(Answer::of(ClientSecret { application, client_secret }).with_etag(&etag))
}

pub(super) fn about() -> Operation {
    Operation::new("Replace the secret with which an application signs people in", 200)
        .repeatable()
        .body([Field::number(
            "overlap_hours",
            "The hours for which the earlier secret stays valid, at most 720. Without it, the earlier secret is invalid at once.",
        )])
        .answers::<ClientSecret>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["APPLICATION_NOT_FOUND"])
        .refuses(409, &["APPLICATION_PUBLIC", "ORGANISATION_ARCHIVED"])
}
