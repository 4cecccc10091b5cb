use api::identity::v1::ListServiceAccountsRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::ServiceAccount;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
};

/// A page of service accounts.
#[derive(Serialize, ToSchema)]
pub(super) struct ServiceAccounts {
    service_accounts: Vec<ServiceAccount>,
    /// Empty on the last page.
    next_page_token: String,
}

/// `GET /api/service-accounts` → 200: lists service accounts in the order of their creation.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<ServiceAccounts>, Problem> {
    let request = ListServiceAccountsRequest {
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
    };
    ensure_valid([query.finish()])?;
    let answer = gateway.service_accounts(bearer.into()).list_service_accounts(request).await?;
    let page = answer.into_inner();
    let service_accounts = page.service_accounts.into_iter().map(Into::into).collect();
    Ok(Json(ServiceAccounts { service_accounts, next_page_token: page.next_page_token }))
}

pub(super) fn about() -> Operation {
    Operation::new("List service accounts", 200)
        .query(Field::paging())
        .answers::<ServiceAccounts>()
        .refuses(403, &["SCOPE_MISSING"])
}
