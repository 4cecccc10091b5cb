use api::organisation::v1::ListSubjectPermissionsRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::explain::Grounds;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
};

/// All permissions of a user or service account at an organisation.
#[derive(Serialize, ToSchema)]
pub(super) struct SubjectPermissions {
    permissions: Vec<SubjectPermission>,
}

/// A permission, with the role that gives it.
#[derive(Serialize, ToSchema)]
struct SubjectPermission {
    permission: String,
    grounds: Grounds,
}

/// `GET /api/subject-permissions?organisation_id=&subject_id=` → 200: lists all permissions that a user or
/// service account has at an organisation.
pub(super) async fn list_subject(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<SubjectPermissions>, Problem> {
    let request = ListSubjectPermissionsRequest {
        subject_id: query.text("subject_id"),
        organisation_id: query.text("organisation_id"),
    };
    ensure_valid([query.finish()])?;
    let mut permissions = gateway.permissions(bearer.into());
    let answer = permissions.list_subject_permissions(request).await?.into_inner();
    let permissions = answer.permissions.into_iter().map(|held| SubjectPermission {
        permission: held.permission,
        grounds: held.grounds.unwrap_or_default().into(),
    });
    Ok(Json(SubjectPermissions { permissions: permissions.collect() }))
}

pub(super) fn about() -> Operation {
    Operation::new("List all permissions of a user or service account at an organisation", 200)
        .query([
            Field::id("organisation_id", "The organisation.").required(),
            Field::id("subject_id", "A user or service account; the caller if left out."),
        ])
        .answers::<SubjectPermissions>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
