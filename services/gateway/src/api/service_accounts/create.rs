use api::identity::v1::CreateServiceAccountRequest;
use axum::{Json, extract::State, http::StatusCode};

use super::NewSecret;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Object, ensure_valid},
        problem::Problem,
    },
};

/// `POST /api/service-accounts {"name", "scopes"?, "organisation_id"?}` → 201: creates a service account, and
/// returns its secret.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<(StatusCode, Json<NewSecret>), Problem> {
    headers.reject_if_match();
    let request = CreateServiceAccountRequest {
        name: body.text("name"),
        scopes: body.texts("scopes"),
        organisation_id: body.text("organisation_id"),
    };
    ensure_valid([headers.fields, body.finish()])?;
    let answer = gateway.service_accounts(bearer.into()).create_service_account(request).await?;
    let answer = answer.into_inner();
    let account = answer.service_account.ok_or_else(Problem::internal)?.into();
    Ok((StatusCode::CREATED, Json(NewSecret { account, secret: answer.secret })))
}

pub(super) fn about() -> Operation {
    Operation::new("Create a service account, and show its secret once", 201)
        .body([
            Field::text("name", "3 to 64 lower-case letters, digits and hyphens.").required(),
            Field::texts(
                "scopes",
                "Rights that hold on the whole platform: `users.read`, `users.invite`, `invitations.mail`, `access_requests.mail`, `members.mail`, `accounts.mail`, `deliveries.write`, `deliveries.read`, `deliveries.resend`, `bounces.report`, `operations.manage`, `templates.read`, `templates.update`, `permissions.check`, `sessions.forward`, `verifications.create`.",
            ),
            Field::text("organisation_id", "The organisation that the account is made for."),
        ])
        .answers::<NewSecret>()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(409, &["SERVICE_ACCOUNT_EXISTS"])
}
