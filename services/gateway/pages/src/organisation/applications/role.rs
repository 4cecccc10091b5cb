use api::{
    Reason,
    organisation::v1::{
        DeleteRoleRequest, GetRoleRequest, ListRolesRequest, Role, UpdateRoleRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use prost_types::FieldMask;
use service::Auth;

use super::{ApplicationTabs, read_yes_or_no, roles::read_permissions};
use crate::{form_messages, rights::list_roles};

/// One role of an application.
#[derive(Template)]
#[template(path = "organisation/application/role.html")]
struct OneRole {
    place: ApplicationTabs,
    role: Role,
    /// The other roles, one of which can replace this one.
    others: Vec<Role>,
    display_name: String,
    /// The permissions in the form, one on each line.
    permissions: String,
    invitable: bool,
    given_below: Option<bool>,
    applies_below: bool,
    errors: FormErrors,
}

type Ids = (String, String, String);

impl OneRole {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, application, id): &Ids,
    ) -> Result<Self, Problem> {
        let of_application =
            ListRolesRequest { application_id: application.clone(), ..Default::default() };
        let mut roles = gateway.roles(person.clone());
        let (place, role, mut others) = tokio::try_join!(
            ApplicationTabs::read(gateway, person, organisation, application, "application-roles"),
            roles.get_role(GetRoleRequest { id: id.clone() }),
            list_roles(gateway, person, of_application),
        )?;
        let role = role.into_inner().role.ok_or_else(Problem::internal)?;
        others.retain(|other| other.id != role.id);
        Ok(Self {
            place,
            display_name: role.display_name.clone(),
            permissions: role.permissions.join("\n"),
            invitable: role.invitable,
            given_below: role.given_below,
            applies_below: role.applies_below,
            role,
            others,
            errors: FormErrors::default(),
        })
    }
}

/// `GET /organisations/{id}/applications/{application_id}/roles/{role_id}`: shows a role of the application.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the role.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<Ids>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, OneRole::read(&gateway, &person, &ids).await?))
}

/// `POST /organisations/{id}/applications/{application_id}/roles/{role_id}`: changes or deletes the role, and
/// leads back to all roles (303).
///
/// Errors: 422 with the page, the typed text and the reason. If somebody else has changed the role since, the
/// page shows the role as it is now instead of the typed text.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(ids): Path<Ids>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let Err(rejection) = form.submit(apply(&gateway, &person, &ids.2, &form)).await else {
        let done = if form.text("action") == "delete" { "role-deleted" } else { "1" };
        let back = format!("/organisations/{}/applications/{}/roles?saved={done}", ids.0, ids.1);
        return Ok(Redirect::to(&back).into_response());
    };
    // A deletion has no typed text. Saved with a new etag, the text would undo another person's change.
    let keeps_text = form.text("action") != "delete" && !rejection.is(Reason::EtagMismatch);
    let errors = rejection.explain(form_messages::APPLICATION_ROLE)?;
    let mut content = OneRole::read(&gateway, &person, &ids).await?;
    if keeps_text {
        content.display_name = form.text("display_name").to_owned();
        content.permissions = form.text("permissions").to_owned();
        content.invitable = !form.text("invitable").is_empty();
        content.applies_below = !form.text("applies_below").is_empty();
        if !form.text("given_below").is_empty() {
            content.given_below = read_yes_or_no(&form, "given_below");
        }
    }
    Ok(page(errors.status(), OneRole { errors, ..content }))
}

async fn apply(gateway: &Gateway, person: &Auth, id: &str, form: &Form) -> Result<(), Problem> {
    let mut roles = gateway.roles(person.clone());
    let id = id.to_owned();
    let request_id = String::new();
    if form.text("action") == "delete" {
        let replacement = form.text("replacement").to_owned();
        roles.delete_role(DeleteRoleRequest { id, replacement, request_id }).await?;
        return Ok(());
    }
    let role = Role {
        id,
        display_name: form.text("display_name").trim().to_owned(),
        permissions: read_permissions(form),
        invitable: !form.text("invitable").is_empty(),
        given_below: read_yes_or_no(form, "given_below"),
        applies_below: !form.text("applies_below").is_empty(),
        etag: form.text("etag").to_owned(),
        ..Default::default()
    };
    // Serves 0.6: the form also sends `applied_below`, without which that gateway would not unmark the role.
    let paths = ["display_name", "permissions", "invitable", "given_below", "applies_below"];
    let update_mask = Some(FieldMask { paths: paths.map(str::to_owned).into() });
    roles
        .update_role(UpdateRoleRequest {
            role: Some(role),
            update_mask,
            request_id,
            ..Default::default()
        })
        .await?;
    Ok(())
}
