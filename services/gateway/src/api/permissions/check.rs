use api::organisation::v1::{BatchCheckPermissionsRequest, CheckPermissionRequest};
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Object, ensure_valid},
        problem::Problem,
    },
};

/// The results of the checks, in the order of the request.
#[derive(Serialize, ToSchema)]
pub(super) struct PermissionCheckResults {
    allowed: Vec<bool>,
}

/// `POST /api/permission-checks {"checks": [{"organisation_id", "permission", "subject_id"?}]}` → 200: checks
/// up to 100 permissions, and returns the results in the same order. It changes nothing.
pub(super) async fn check(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut body: Object,
) -> Result<Json<PermissionCheckResults>, Problem> {
    let checks = body.objects("checks", |check| CheckPermissionRequest {
        subject_id: check.text("subject_id"),
        organisation_id: check.text("organisation_id"),
        permission: check.text("permission"),
    });
    ensure_valid([body.finish()])?;
    let request = BatchCheckPermissionsRequest { checks };
    let mut permissions = gateway.permissions(bearer.into());
    let answer = permissions.batch_check_permissions(request).await?.into_inner();
    Ok(Json(PermissionCheckResults { allowed: answer.allowed }))
}

pub(super) fn about() -> Operation {
    let check = vec![
        Field::id("subject_id", "A user or service account; the caller if left out."),
        Field::id("organisation_id", "The organisation.").required(),
        Field::text("permission", "The key of a permission, such as `members.read`.").required(),
    ];
    Operation::new("Check permissions of a user or service account", 200)
        .body([Field::objects("checks", check, "1 to 100 checks.").required()])
        .answers::<PermissionCheckResults>()
        .refuses(403, &["PERMISSION_MISSING", "SCOPE_MISSING"])
}
