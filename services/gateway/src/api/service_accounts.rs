//! Service accounts: callers that are not people. Only the platform owner manages them.

use api::identity::v1::{
    CreateServiceAccountRequest, CreateServiceAccountResponse, IssueServiceTokenRequest,
    IssueServiceTokenResponse, ListServiceAccountsRequest, ListServiceAccountsResponse,
    RotateServiceAccountSecretRequest, RotateServiceAccountSecretResponse, ServiceAccount,
    SetServiceAccountScopesRequest, UpdateServiceAccountRequest,
    service_account_service_client::ServiceAccountServiceClient,
};
use axum::{Json, response::IntoResponse as _};
use prost_types::FieldMask;
use serde::Serialize;
use serde_json::json;
use service::Peer;
use utoipa::ToSchema;

use super::{
    call::{Call, Reply},
    openapi::{Field, JSON, Kind, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .get("/api/service-accounts", list, about_list())
        .post("/api/service-accounts", create, about_create())
        .get("/api/service-accounts/{id}", get, about_get())
        .patch("/api/service-accounts/{id}", update, about_update())
        .delete("/api/service-accounts/{id}", delete, about_delete())
        .post("/api/service-accounts/{id}/secret", rotate_secret, about_rotate_secret())
        .post("/api/service-accounts/token", issue_token, about_issue_token())
        .tagged("service accounts")
}

/// `GET /api/service-accounts`: lists service accounts in the order of their creation.
async fn list(mut call: Call) -> Reply {
    let response = service(&call).list_service_accounts(call.request()?).await;
    call.answer(response)
}

fn about_list() -> Operation {
    Operation::new("listServiceAccounts", "List service accounts", 200)
        .query(Field::all::<ListServiceAccountsRequest>(&[]))
        .answers::<ListServiceAccountsResponse>()
}

/// `POST /api/service-accounts`: creates a service account, and returns its secret.
async fn create(mut call: Call) -> Reply {
    let response = service(&call).create_service_account(call.request()?).await;
    call.answer(response)
}

fn about_create() -> Operation {
    Operation::new(
        "createServiceAccount",
        "Create a service account, and show its secret once",
        201,
    )
    .body(Field::all::<CreateServiceAccountRequest>(&["organisation_id"]))
    .body(organisation_id())
    .required(&["name"])
    .answers::<CreateServiceAccountResponse>()
    .refuses(409, &["SERVICE_ACCOUNT_EXISTS"])
}

/// `GET /api/service-accounts/{id}`: returns a service account, without its secret.
async fn get(mut call: Call) -> Reply {
    let response = service(&call).get_service_account(call.request()?).await;
    call.answer(response)
}

fn about_get() -> Operation {
    Operation::new("getServiceAccount", "Read a service account", 200)
        .answers::<ServiceAccount>()
        .with_etag()
        .refuses(404, &["SERVICE_ACCOUNT_NOT_FOUND"])
}

/// `PATCH /api/service-accounts/{id}`: disables or enables a service account, or replaces its scopes.
///
/// `disabled` and `scopes` cannot be combined.
async fn update(mut call: Call) -> Reply {
    if call.has("scopes") {
        call.body.require_alone("scopes", &["disabled"]);
        let response = service(&call).set_service_account_scopes(call.request()?).await;
        return call.answer(response);
    }
    call.body.require_alone("disabled", &[]);
    let mut request = call.request::<UpdateServiceAccountRequest>()?;
    request.get_mut().update_mask = Some(FieldMask { paths: vec!["disabled".to_owned()] });
    let response = service(&call).update_service_account(request).await;
    call.answer(response)
}

fn about_update() -> Operation {
    let summary = "Disable or enable a service account, or replace its scopes";
    Operation::new("updateServiceAccount", summary, 200)
        .conditional()
        .body(Field::some::<UpdateServiceAccountRequest>(&["disabled"]))
        .body(Field::some::<SetServiceAccountScopesRequest>(&["scopes"]))
        .body([Field::etag()])
        .body_example(json!({"disabled": true}))
        .answers::<ServiceAccount>()
        .with_etag()
        .refuses(404, &["SERVICE_ACCOUNT_NOT_FOUND"])
        .refuses(409, &["SERVICE_ACCOUNT_BUILT_IN"])
}

/// `DELETE /api/service-accounts/{id}`: deletes a service account. Its tokens are invalid at once.
async fn delete(mut call: Call) -> Reply {
    let response = service(&call).delete_service_account(call.request()?).await;
    call.answer(response)
}

fn about_delete() -> Operation {
    Operation::new("deleteServiceAccount", "Delete a service account", 204)
        .refuses(409, &["SERVICE_ACCOUNT_BUILT_IN"])
}

/// `POST /api/service-accounts/{id}/secret`: rotates a service account's secret, and returns it.
async fn rotate_secret(mut call: Call) -> Reply {
    let response = service(&call).rotate_service_account_secret(call.request()?).await;
    call.answer(response)
}

fn about_rotate_secret() -> Operation {
    Operation::new(
        "rotateServiceAccountSecret",
        "Rotate a service account's secret, and show it once",
        200,
    )
    .body(Field::all::<RotateServiceAccountSecretRequest>(&["id"]))
    .answers::<RotateServiceAccountSecretResponse>()
    .refuses(404, &["SERVICE_ACCOUNT_NOT_FOUND"])
    .refuses(409, &["SERVICE_ACCOUNT_BUILT_IN"])
}

/// `POST /api/service-accounts/token`: returns an access token for a service account.
async fn issue_token(mut call: Call) -> Reply {
    let response = service(&call).issue_service_token(call.request()?).await;
    let IssueServiceTokenResponse { access_token, expires_in } = call.response(response)?;
    let expires_in = expires_in.map_or(0, |life| life.seconds);
    Ok(Json(ServiceToken { access_token, token_type: "Bearer", expires_in }).into_response())
}

fn about_issue_token() -> Operation {
    Operation::new("issueServiceToken", "Get an access token for a service account", 200)
        .for_everybody()
        .body(Field::all::<IssueServiceTokenRequest>(&[]))
        .required(&["name", "secret"])
        .answers_as::<ServiceToken>(JSON)
        .refuses(401, &["CREDENTIALS_INVALID"])
}

fn service(call: &Call) -> ServiceAccountServiceClient<Peer> {
    call.gateway.service_accounts(call.auth.clone())
}

/// Describes `organisation_id` as a text, as it was released.
fn organisation_id() -> impl Iterator<Item = Field> {
    let fields = Field::some::<CreateServiceAccountRequest>(&["organisation_id"]);
    fields.into_iter().map(|mut field| {
        field.kind = Kind::Text;
        field
    })
}

/// An access token, with the names of RFC 6749, section 5.1.
#[derive(Serialize, ToSchema)]
struct ServiceToken {
    access_token: String,
    token_type: &'static str,
    /// The lifetime of the token in seconds.
    expires_in: i64,
}
