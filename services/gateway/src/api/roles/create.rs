use api::organisation::v1::CreateRoleRequest;
use axum::extract::State;
use service::Auth;

use super::{Role, given_below};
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

/// `POST /api/organisations/{id}/roles {"key", …}` → 201: creates a custom role of a root organisation.
pub(super) async fn of_organisation(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(organisation_id): Id,
    headers: ChangeHeaders,
    body: Object,
) -> Result<Answer<Role>, Problem> {
    let owner = CreateRoleRequest { organisation_id, ..CreateRoleRequest::default() };
    create(&gateway, bearer.into(), owner, headers, body).await
}

/// `POST /api/applications/{id}/roles {"key", …}` → 201: creates a role of an application.
pub(super) async fn of_application(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(application_id): Id,
    headers: ChangeHeaders,
    body: Object,
) -> Result<Answer<Role>, Problem> {
    let owner = CreateRoleRequest { application_id, ..CreateRoleRequest::default() };
    create(&gateway, bearer.into(), owner, headers, body).await
}

async fn create(
    gateway: &Gateway,
    auth: Auth,
    owner: CreateRoleRequest,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Role>, Problem> {
    headers.reject_if_match();
    let request = CreateRoleRequest {
        key: body.text("key"),
        display_name: body.text("display_name"),
        permissions: body.texts("permissions"),
        invitable: body.flag("invitable"),
        given_below: body.optional_flag("given_below"),
        request_id: headers.request_id,
        ..owner
    };
    ensure_valid([headers.fields, body.finish()])?;
    let answer = gateway.roles(auth).create_role(request).await.map_err(|status| {
        Problem::from(status).renaming("organisation_id", "id").renaming("application_id", "id")
    })?;
    let role = Role::from(answer.into_inner().role.ok_or_else(Problem::internal)?);
    let (path, etag) = (format!("/api/roles/{}", role.id), role.etag.clone());
    Ok(Answer::created(role, path).with_etag(&etag))
}

pub(super) fn about() -> Operation {
    Operation::new("Create a role", 201)
        .repeatable()
        .body([
            Field::text("key", "A letter, then up to 63 letters, digits, hyphens or underscores.")
                .required(),
            Field::text("display_name", "The name that people see; the key if left out."),
            Field::texts(
                "permissions",
                "Keys of the catalogue of permissions. For a role of an application: at most 50 words of \
                 the application's own, such as `people.read`.",
            ),
            Field::flag("invitable", "True if a service account may invite people with this role."),
            given_below(),
        ])
        .answers::<Role>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "APPLICATION_NOT_FOUND"])
        .refuses(409, &["ROLE_EXISTS", "ORGANISATION_ARCHIVED"])
}
