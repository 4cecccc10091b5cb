use api::organisation::v1::RotateCallbackSecretRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::openapi::Operation,
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, ensure_valid},
        problem::Problem,
    },
};

/// The new secret that signs callbacks. No later response contains it.
#[derive(Serialize, ToSchema)]
pub(super) struct CallbackSecret {
    callback_secret: String,
}

/// `POST /api/applications/{id}/callback-secret` → 200: replaces the secret that signs callbacks.
///
/// The old secret signs nothing from then on. The request has no body.
pub(super) async fn rotate_callback_secret(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
) -> Result<Json<CallbackSecret>, Problem> {
    headers.reject_if_match();
    ensure_valid([headers.fields])?;
    let request = RotateCallbackSecretRequest { id, request_id: headers.request_id };
    let answer = gateway.applications(bearer.into()).rotate_callback_secret(request).await?;
    Ok(Json(CallbackSecret { callback_secret: answer.into_inner().callback_secret }))
}

pub(super) fn about() -> Operation {
    Operation::new("Replace the secret that signs an application's callbacks", 200)
        .repeatable()
        .answers::<CallbackSecret>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["APPLICATION_NOT_FOUND"])
        .refuses(409, &["ORGANISATION_ARCHIVED"])
}
