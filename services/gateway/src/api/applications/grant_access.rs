use api::organisation::v1::GrantApplicationAccessRequest;
use axum::{Json, extract::State};

use super::ApplicationAccess;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Ids, Object, ensure_valid},
        problem::Problem,
    },
};

/// `PUT /api/organisations/{id}/applications/{application_id}/access/{user_id} {"roles"?}` → 200: gives a
/// member access to an application, or replaces the roles that they have in it.
pub(super) async fn grant_access(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Ids((organisation_id, application_id, user_id)): Ids<(String, String, String)>,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Json<ApplicationAccess>, Problem> {
    headers.reject_if_match();
    let request = GrantApplicationAccessRequest {
        application_id,
        organisation_id,
        user_id,
        roles: body.texts("roles"),
        request_id: headers.request_id,
    };
    ensure_valid([headers.fields, body.finish()])?;
    let answer = gateway.applications(bearer.into()).grant_application_access(request).await;
    let answer =
        answer.map_err(|status| Problem::from(status).renaming("organisation_id", "id"))?;
    Ok(Json(answer.into_inner().access.ok_or_else(Problem::internal)?.into()))
}

pub(super) fn about() -> Operation {
    Operation::new("Give a member access to an application", 200)
        .repeatable()
        .body([Field::texts(
            "roles",
            "The keys of the application's roles; its default role if left out.",
        )])
        .answers::<ApplicationAccess>()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED", "ROLE_NOT_INVITABLE"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "APPLICATION_NOT_FOUND", "MEMBERSHIP_NOT_FOUND"])
        .refuses(409, &["MEMBER_REQUIRED", "APPROVAL_REQUIRED", "ORGANISATION_ARCHIVED"])
}
