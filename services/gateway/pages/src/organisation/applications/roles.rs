use api::organisation::v1::{CreateRoleRequest, ListRolesRequest, Role};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors, SignedIn, Submitted,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page,
};
use service::Auth;

use super::{ApplicationTabs, read_yes_or_no};
use crate::form_messages;

/// The roles of an application, and the form for a new one.
#[derive(Template)]
#[template(path = "organisation/application/roles.html")]
struct Roles {
    place: ApplicationTabs,
    roles: Vec<Role>,
    next_page_token: String,
    display_name: String,
    key: String,
    /// The typed permissions.
    permissions: String,
    given_below: Option<bool>,
    applies_below: bool,
    invitable: bool,
    /// Sent with the form, so that a second click creates no second role.
    request_id: String,
    errors: FormErrors,
}

impl Roles {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, application): &(String, String),
        page_token: String,
    ) -> Result<Self, Problem> {
        let request = ListRolesRequest {
            application_id: application.clone(),
            page_token,
            ..Default::default()
        };
        let mut roles = gateway.roles(person.clone());
        let (place, listed) = tokio::try_join!(
            ApplicationTabs::read(gateway, person, organisation, application, "application-roles"),
            roles.list_roles(request),
        )?;
        let listed = listed.into_inner();
        let request_id = gateway.clock.new_id().to_string();
        let roles = listed.roles;
        let next_page_token = listed.next_page_token;
        let (display_name, key, permissions, errors) = Default::default();
        // Otherwise a role that sub-organisations grant would be missing from the claim `roles`.
        let is_used_below = place.application.organisation_needed
            && place.application.for_organisations_below != Some(false);
        Ok(Self {
            given_below: is_used_below.then_some(true),
            applies_below: false,
            invitable: false,
            place,
            roles,
            next_page_token,
            display_name,
            key,
            permissions,
            request_id,
            errors,
        })
    }
}

/// Returns the typed permissions, which are separated by spaces or lines.
pub(super) fn read_permissions(form: &Form) -> Vec<String> {
    form.text("permissions").split_whitespace().map(str::to_owned).collect()
}

/// `GET /organisations/{id}/applications/{application_id}/roles?page_token=`: lists the roles.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the application.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let page_token = parameters.text("page_token");
    ensure_valid([parameters.fields])?;
    Ok(page(StatusCode::OK, Roles::read(&gateway, &person, &ids, page_token).await?))
}

/// `POST /organisations/{id}/applications/{application_id}/roles`: creates a role, and leads back (303).
///
/// Errors: 422 with the form, the typed text and a message for every error that the person can correct.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let display_name = form.text("display_name").trim().to_owned();
    let key = form.text("key").trim().to_owned();
    let given_below = read_yes_or_no(&form, "given_below");
    let applies_below = !form.text("applies_below").is_empty();
    let invitable = !form.text("invitable").is_empty();
    let request = CreateRoleRequest {
        application_id: ids.1.clone(),
        key: key.clone(),
        display_name: display_name.clone(),
        permissions: read_permissions(&form),
        given_below,
        applies_below,
        invitable,
        request_id: form.text("request_id").to_owned(),
        ..Default::default()
    };
    let Err(rejection) = form.submit(gateway.roles(person.clone()).create_role(request)).await
    else {
        let back = format!("/organisations/{}/applications/{}/roles?saved=1", ids.0, ids.1);
        return Ok(Redirect::to(&back).into_response());
    };
    let errors = rejection.explain(form_messages::APPLICATION_ROLE)?;
    let content = Roles::read(&gateway, &person, &ids, String::new()).await?;
    let permissions = form.text("permissions").to_owned();
    let content = Roles {
        display_name,
        key,
        permissions,
        given_below,
        applies_below,
        invitable,
        errors,
        ..content
    };
    Ok(page(content.errors.status(), content))
}
