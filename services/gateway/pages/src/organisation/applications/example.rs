use api::organisation::v1::{
    Application, CreateApplicationRequest, ListRolesRequest, Role, UpdateApplicationRequest,
    UpdateRoleRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::Redirect,
};
use gateway_web::{
    Form, SignedIn,
    http::{clients::Gateway, problem::Problem},
};
use prost_types::FieldMask;

use super::creator_access;
use crate::rights::list_roles;

/// The button that registers the example application.
#[derive(Clone, Template)]
#[template(path = "organisation/application/use_example.html")]
pub(crate) struct ExampleButton {
    organisation: String,
    /// Sent with the form, so that a second click creates no second application.
    request_id: String,
}

impl ExampleButton {
    /// Returns `None` if this process does not serve the example.
    pub(crate) fn new(gateway: &Gateway, organisation: &str) -> Option<Self> {
        gateway.has_example.then(|| Self {
            organisation: organisation.to_owned(),
            request_id: gateway.clock.new_id().to_string(),
        })
    }
}

/// `POST /organisations/{id}/example-application`: registers the application at `/example`, and gives the person
/// access to it. It leads to the start page (303).
///
/// Errors: 404 if this process does not serve the example; 403 without the permission to add an application.
pub(super) async fn register(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    form: Form,
) -> Result<Redirect, Problem> {
    if !gateway.has_example {
        return Err(Problem::path_unknown());
    }
    let home = format!("{}/example", gateway.public_url);
    let request = CreateApplicationRequest {
        request_id: form.text("request_id").to_owned(),
        organisation_id: id,
        display_name: "Timetable".to_owned(),
        public: true,
        redirect_urls: vec![format!("{home}/callback")],
        logout_urls: vec![home.clone()],
        default_role: "teacher".to_owned(),
        assign_on_invite: true,
        id_token_claims: true,
        ..Default::default()
    };
    let mut applications = gateway.applications(person.clone());
    let created = applications.create_application(request).await?.into_inner();
    let application = created.application.ok_or_else(Problem::internal)?;
    // The example stores nothing, so it learns its client ID from this URL.
    let initiate_login_url = format!("{home}?client_id={}", application.id);
    let request = UpdateApplicationRequest {
        application: Some(Application {
            id: application.id.clone(),
            initiate_login_url,
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["initiate_login_url".to_owned()] }),
        ..Default::default()
    };
    applications.update_application(request).await?;
    let of_application =
        ListRolesRequest { application_id: application.id.clone(), ..Default::default() };
    let teacher =
        list_roles(&gateway, &person, of_application).await?.pop().ok_or_else(Problem::internal)?;
    let request = UpdateRoleRequest {
        role: Some(Role {
            id: teacher.id,
            display_name: "Teacher".to_owned(),
            permissions: vec!["lessons.read".to_owned()],
            ..Default::default()
        }),
        update_mask: Some(FieldMask {
            paths: ["display_name", "permissions"].map(str::to_owned).into(),
        }),
        ..Default::default()
    };
    gateway.roles(person.clone()).update_role(request).await?;
    // If this fails, the person can still ask for access when they sign in.
    creator_access::obtain(&gateway, &person, &application).await;
    Ok(Redirect::to("/"))
}
