use api::organisation::v1::{Role as ProtoRole, UpdateRoleRequest};
use axum::extract::State;
use prost_types::FieldMask;

use super::{Role, given_below, respond};
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, ensure_valid},
        problem::Problem,
    },
};

/// `PATCH /api/roles/{id} {"display_name"?, "permissions"?, …}` → 200: changes the fields of a role that are in
/// the body.
///
/// New permissions apply at once to everybody who holds the role.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Role>, Problem> {
    let paths = body.changes(&["display_name", "permissions", "invitable", "given_below"]);
    let role = ProtoRole {
        id,
        display_name: body.text("display_name"),
        permissions: body.texts("permissions"),
        invitable: body.flag("invitable"),
        given_below: body.optional_flag("given_below"),
        etag: headers.etag(body.text("etag")),
        ..ProtoRole::default()
    };
    ensure_valid([std::mem::take(&mut headers.fields), body.finish()])?;
    let request = UpdateRoleRequest {
        role: Some(role),
        update_mask: Some(FieldMask { paths }),
        request_id: headers.request_id.clone(),
    };
    let answer = gateway.roles(bearer.into()).update_role(request).await;
    let answer = answer.map_err(|status| headers.to_problem(status).renaming("role.", ""))?;
    respond(answer.into_inner().role)
}

pub(super) fn about() -> Operation {
    Operation::new("Change a role", 200)
        .repeatable()
        .conditional()
        .body([
            Field::text("display_name", "1 to 200 characters."),
            Field::texts(
                "permissions",
                "The keys of all permissions of the role. They replace the current ones.",
            ),
            Field::flag("invitable", "True if a service account may invite people with this role."),
            given_below(),
            Field::text("etag", "The version to change, as in `If-Match`."),
        ])
        .answers::<Role>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED"])
        .refuses(404, &["ROLE_NOT_FOUND"])
        .refuses(409, &["ROLE_BUILT_IN", "LAST_OWNER", "ORGANISATION_ARCHIVED"])
}
