use api::identity::v1::RotateServiceAccountSecretRequest;
use axum::{Json, extract::State};

use super::NewSecret;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, ensure_valid},
        problem::Problem,
    },
};

/// `POST /api/service-accounts/{id}/secret {"overlap_hours"?}` → 200: gives a service account a new secret,
/// and returns it.
pub(super) async fn rotate(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Json<NewSecret>, Problem> {
    headers.reject_if_match();
    let seconds = body.number("overlap_hours").saturating_mul(3_600);
    let overlap = Some(prost_types::Duration { seconds, nanos: 0 });
    ensure_valid([headers.fields, body.finish()])?;
    let request = RotateServiceAccountSecretRequest { id, overlap };
    let mut accounts = gateway.service_accounts(bearer.into());
    let answer = accounts.rotate_service_account_secret(request).await;
    let answer = answer
        .map_err(|status| Problem::from(status).renaming("overlap", "overlap_hours"))?
        .into_inner();
    let account = answer.service_account.ok_or_else(Problem::internal)?.into();
    Ok(Json(NewSecret { account, secret: answer.secret }))
}

pub(super) fn about() -> Operation {
    Operation::new("Give a service account a new secret, and show it once", 200)
        .body([Field::number(
            "overlap_hours",
            "The hours for which the earlier secret stays valid, at most 720. Without it, its tokens are invalid at once.",
        )])
        .answers::<NewSecret>()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["SERVICE_ACCOUNT_NOT_FOUND"])
        .refuses(409, &["SERVICE_ACCOUNT_BUILT_IN"])
}
