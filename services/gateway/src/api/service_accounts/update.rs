use api::identity::v1::UpdateServiceAccountRequest;
use axum::{Json, extract::State};

use super::ServiceAccount;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, ensure_valid},
        problem::Problem,
    },
};

/// `PATCH /api/service-accounts/{id} {"disabled"}` → 200: disables or enables a service account.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Json<ServiceAccount>, Problem> {
    headers.reject_if_match();
    body.require_alone("disabled");
    let request = UpdateServiceAccountRequest { id, disabled: body.flag("disabled") };
    ensure_valid([headers.fields, body.finish()])?;
    let answer = gateway.service_accounts(bearer.into()).update_service_account(request).await?;
    let account = answer.into_inner().service_account.ok_or_else(Problem::internal)?;
    Ok(Json(account.into()))
}

pub(super) fn about() -> Operation {
    Operation::new("Disable or enable a service account", 200)
        .body([Field::flag("disabled", "True to make all its tokens invalid at once.").required()])
        .answers::<ServiceAccount>()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["SERVICE_ACCOUNT_NOT_FOUND"])
        .refuses(409, &["SERVICE_ACCOUNT_BUILT_IN"])
}
