pub(super) mod create;

use api::identity::v1::{ListServiceAccountsRequest, ServiceAccount};
use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page,
};

use super::tabs;
use crate::tabs::Tabs;

#[derive(Template)]
#[template(path = "platform/service_accounts.html")]
struct ServiceAccounts {
    tabs: Tabs,
    accounts: Vec<ServiceAccount>,
    next_page_token: String,
}

/// A new secret, which is shown only this once.
#[derive(Template)]
#[template(path = "platform/secret.html")]
pub(super) struct NewSecret {
    pub account: ServiceAccount,
    pub secret: String,
}

/// `GET /platform/service-accounts?page_token=`: lists the service accounts.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for everybody but the platform owner.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let request = ListServiceAccountsRequest {
        page_token: parameters.text("page_token"),
        ..Default::default()
    };
    ensure_valid([parameters.fields])?;
    let mut accounts = gateway.service_accounts(person.clone());
    let (tabs, listed) = tokio::try_join!(tabs(&gateway, &person, "service-accounts"), async {
        Ok(accounts.list_service_accounts(request).await?.into_inner())
    })?;
    let accounts = listed.service_accounts;
    let next_page_token = listed.next_page_token;
    Ok(page(StatusCode::OK, ServiceAccounts { tabs, accounts, next_page_token }))
}
