use api::organisation::v1::{ListPermissionsRequest, Permission as ProtoPermission};
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::openapi::Operation,
    http::{bearer::Bearer, clients::Gateway, problem::Problem},
};

/// The catalogue of permissions.
#[derive(Serialize, ToSchema)]
pub(super) struct Permissions {
    permissions: Vec<Permission>,
}

/// A permission: the right to do one kind of thing.
#[derive(Serialize, ToSchema)]
struct Permission {
    /// The key, as `noun.verb`.
    #[schema(example = "invitations.create")]
    key: String,
    /// A sentence that says what the permission allows.
    description: String,
}

/// `GET /api/permissions` → 200: lists all permissions. Usher defines them; only roles can be created.
pub(super) async fn list_permissions(
    State(gateway): State<Gateway>,
    bearer: Bearer,
) -> Result<Json<Permissions>, Problem> {
    let request = ListPermissionsRequest {};
    let answer = gateway.roles(bearer.into()).list_permissions(request).await?.into_inner();
    let permission = |ProtoPermission { key, description }| Permission { key, description };
    Ok(Json(Permissions { permissions: answer.permissions.into_iter().map(permission).collect() }))
}

pub(super) fn about() -> Operation {
    Operation::new("List the catalogue of permissions", 200).answers::<Permissions>()
}
