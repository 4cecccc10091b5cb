use api::identity::v1::GetServiceAccountRequest;
use axum::{Json, extract::State};

use super::ServiceAccount;
use crate::{
    api::openapi::Operation,
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `GET /api/service-accounts/{id}` → 200: returns a service account, without its secret.
pub(super) async fn get(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
) -> Result<Json<ServiceAccount>, Problem> {
    let request = GetServiceAccountRequest { id };
    let answer = gateway.service_accounts(bearer.into()).get_service_account(request).await?;
    let account = answer.into_inner().service_account.ok_or_else(Problem::internal)?;
    Ok(Json(account.into()))
}

pub(super) fn about() -> Operation {
    Operation::new("Read a service account", 200)
        .answers::<ServiceAccount>()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["SERVICE_ACCOUNT_NOT_FOUND"])
}
