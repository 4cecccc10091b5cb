use api::identity::v1::IssueServiceTokenRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use service::Auth;
use utoipa::ToSchema;

use crate::{
    api::openapi::{Field, Operation},
    http::{
        clients::Gateway,
        input::{Object, ensure_valid},
        problem::Problem,
    },
};

/// An access token, with the names of RFC 6749, section 5.1.
#[derive(Serialize, ToSchema)]
pub(super) struct ServiceToken {
    access_token: String,
    token_type: &'static str,
    /// The life of the token in seconds.
    expires_in: i64,
}

/// `POST /api/service-accounts/token {"name", "secret"}` → 200: returns an access token for a service
/// account.
pub(super) async fn issue(
    State(gateway): State<Gateway>,
    mut body: Object,
) -> Result<Json<ServiceToken>, Problem> {
    let request = IssueServiceTokenRequest { name: body.text("name"), secret: body.text("secret") };
    ensure_valid([body.finish()])?;
    let answer = gateway.service_accounts(Auth::Anonymous).issue_service_token(request).await?;
    let answer = answer.into_inner();
    Ok(Json(ServiceToken {
        access_token: answer.access_token,
        token_type: "Bearer",
        expires_in: answer.expires_in.map_or(0, |life| life.seconds),
    }))
}

pub(super) fn about() -> Operation {
    Operation::new("Get an access token for a service account", 200)
        .for_everybody()
        .body([
            Field::text("name", "The name of the service account.").required(),
            Field::text("secret", "Its secret.").required(),
        ])
        .answers::<ServiceToken>()
        .refuses(401, &["CREDENTIALS_INVALID"])
}
