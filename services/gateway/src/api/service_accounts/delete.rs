use api::identity::v1::DeleteServiceAccountRequest;
use axum::{extract::State, http::StatusCode};

use crate::{
    api::openapi::Operation,
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `DELETE /api/service-accounts/{id}` → 204: deletes a service account. Its tokens are invalid at once.
pub(super) async fn delete(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
) -> Result<StatusCode, Problem> {
    let request = DeleteServiceAccountRequest { id };
    gateway.service_accounts(bearer.into()).delete_service_account(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Delete a service account", 204)
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(409, &["SERVICE_ACCOUNT_BUILT_IN"])
}
