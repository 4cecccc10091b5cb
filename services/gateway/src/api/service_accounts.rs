//! Service accounts: callers that are not people. Only the platform owner manages them.

use api::{
    Reason::*,
    identity::v1::{service_account_service_client::ServiceAccountServiceClient, *},
};
use axum::{Json, response::IntoResponse as _};
use prost_types::FieldMask;
use serde::Serialize;
use serde_json::json;
use service::Peer;
use utoipa::ToSchema;

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, JSON, Kind, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/service-accounts", 200)
            .named("listServiceAccounts", "List service accounts")
            .query(Field::all::<ListServiceAccountsRequest>(&[]))
            .answers::<ListServiceAccountsResponse>()
            .forward::<ListServiceAccountsRequest>(),
        Operation::post("/api/service-accounts", 201)
            .named("createServiceAccount", "Create a service account, and show its secret once")
            .body(Field::all::<CreateServiceAccountRequest>(&["organisation_id"]))
            .body(organisation_id())
            .required(&["name"])
            .answers::<CreateServiceAccountResponse>()
            .refuses(&[ServiceAccountExists, UpgradeInProgress])
            .forward::<CreateServiceAccountRequest>(),
        Operation::get("/api/service-accounts/{id}", 200)
            .named("getServiceAccount", "Read a service account")
            .answers::<ServiceAccount>()
            .with_etag()
            .refuses(&[ServiceAccountNotFound])
            .forward::<GetServiceAccountRequest>(),
        Operation::patch("/api/service-accounts/{id}", 200)
            .named(
                "updateServiceAccount",
                "Disable or enable a service account, or replace its scopes",
            )
            .conditional()
            .body(Field::some::<UpdateServiceAccountRequest>(&["disabled"]))
            .body(Field::some::<SetServiceAccountScopesRequest>(&["scopes"]))
            .body([Field::etag()])
            .body_example(json!({"disabled": true}))
            .answers::<ServiceAccount>()
            .with_etag()
            .refuses(&[ServiceAccountNotFound, ServiceAccountBuiltIn, UpgradeInProgress])
            .handle(update),
        Operation::delete("/api/service-accounts/{id}", 204)
            .named("deleteServiceAccount", "Delete a service account")
            .refuses(&[ServiceAccountBuiltIn])
            .forward::<DeleteServiceAccountRequest>(),
        Operation::post("/api/service-accounts/{id}/secret", 200)
            .named(
                "rotateServiceAccountSecret",
                "Rotate a service account's secret, and show it once",
            )
            .body(Field::all::<RotateServiceAccountSecretRequest>(&["id"]))
            .answers::<RotateServiceAccountSecretResponse>()
            .refuses(&[ServiceAccountNotFound, ServiceAccountBuiltIn])
            .forward::<RotateServiceAccountSecretRequest>(),
        Operation::put("/api/service-accounts/{id}/workload", 200)
            .named("setServiceAccountWorkload", "Bind a service account to a workload, or to none")
            .conditional()
            .body(Field::all::<SetServiceAccountWorkloadRequest>(&["id", "etag"]))
            .body([Field::etag()])
            .body_example(json!({
                "workload_issuer": "kubernetes",
                "workload_subject": "system:serviceaccount:shop:billing",
            }))
            .answers::<ServiceAccount>()
            .with_etag()
            .refuses(&[ServiceAccountNotFound, ServiceAccountBuiltIn])
            .forward::<SetServiceAccountWorkloadRequest>(),
        Operation::post("/api/service-accounts/token", 200)
            .named("issueServiceToken", "Get an access token for a service account")
            .for_everybody()
            .body(Field::all::<IssueServiceTokenRequest>(&[]))
            .required(&["name"])
            .answers_as::<ServiceToken>(JSON)
            .refuses(&[CredentialsInvalid, ApiCredentialRefused, OrganisationSuspended])
            .handle(issue_token),
    ]
}

/// Disables or enables a service account, or replaces its scopes.
///
/// `disabled` and `scopes` cannot be combined.
async fn update(mut call: Call) -> Reply {
    if call.has("scopes") {
        call.body.require_alone("scopes", &["disabled"]);
        return call.forward::<SetServiceAccountScopesRequest>().await;
    }
    call.body.require_alone("disabled", &[]);
    let mut request = call.request::<UpdateServiceAccountRequest>()?;
    request.get_mut().update_mask = Some(FieldMask { paths: vec!["disabled".to_owned()] });
    let response = service(&call).update_service_account(request).await;
    call.answer(response)
}

/// Returns an access token for a service account.
async fn issue_token(mut call: Call) -> Reply {
    let request = call.request::<IssueServiceTokenRequest>()?.into_inner();
    let response = service(&call).issue_service_token(call.from.attach(request)).await;
    let IssueServiceTokenResponse { access_token, expires_in } = call.response(response)?;
    let expires_in = expires_in.map_or(0, |life| life.seconds);
    Ok(Json(ServiceToken { access_token, token_type: "Bearer", expires_in }).into_response())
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
