use std::collections::HashSet;

use api::organisation::v1::{Application, GetApplicationRequest, ListRolesRequest, Role};
use askama::Template;
use axum::{http::StatusCode, response::Response};
use gateway_web::{
    Form, FormRejection,
    http::{clients::Gateway, problem::Problem},
    page, translate_count,
};
use service::Auth;

use crate::{answers, lists::List, rights::list_roles, tabs::Tabs};

#[derive(Template)]
#[template(path = "organisation/choose_role.html")]
struct ChooseRole {
    tabs: Tabs,
    list: List,
    application: Application,
    /// The roles that the reader may grant, the default first.
    roles: Vec<Role>,
    /// The chosen people, in words.
    people: String,
    /// The fields of the list's form.
    fields: Vec<(String, String)>,
    error: Option<String>,
}

/// Asks which role the chosen members get in the application of the pressed button.
pub(super) async fn show(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    list: &List,
    form: &Form,
) -> Result<Response, FormRejection> {
    let people = if answers::has_all_matches(form) {
        translate_count("access-for-matches", answers::unticked(form).len())
    } else {
        let keys = answers::ticked(form)?;
        let users: HashSet<_> = keys.iter().map(|key| key.split(' ').next()).collect();
        translate_count("access-for-people", users.len())
    };
    let id = form.text("application").to_owned();
    let grantable = ListRolesRequest {
        organisation_id: organisation.to_owned(),
        application_id: id.clone(),
        grantable: true,
        ..Default::default()
    };
    let mut applications = gateway.applications(person.clone());
    let (tabs, application, mut roles) = tokio::try_join!(
        Tabs::read(gateway, person, organisation, "members"),
        applications.get_application(GetApplicationRequest { id }),
        list_roles(gateway, person, grantable),
    )?;
    let application = application.into_inner().application.ok_or_else(Problem::internal)?;
    roles.sort_by_key(|role| role.key != application.default_role);
    let fields = form.without("grant");
    let list = list.clone();
    // An answer comes back here only if it names no role.
    let error = (form.text("is_answer") == "yes").then(|| crate::translate("invite-choose-role"));
    let status = if error.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    Ok(page(status, ChooseRole { tabs, list, application, roles, people, fields, error }))
}
