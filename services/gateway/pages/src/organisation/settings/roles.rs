use api::organisation::v1::{ListRolesRequest, Role};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page,
};
use kernel::Permission;

use super::Tabs;
use crate::rights::{covers, is_locked, role_in_words, role_name};

/// The built-in roles that a root can replace by its own.
pub(super) const REPLACEABLE: &[&str] = &["user", "approver"];

#[derive(Template)]
#[template(path = "organisation/settings/roles.html")]
struct Roles {
    tabs: Tabs,
    roles: Vec<Role>,
    next_page_token: String,
}

impl Roles {
    /// Returns the end of the path of a role's page. `None` if the person may not change the role.
    fn page_of(&self, role: &Role) -> Option<String> {
        if is_locked(&self.tabs.organisation, &role.key) {
            return None;
        }
        // A suspension hides some of an owner's permissions, but they can still remove those from a role.
        let is_suspended_owner = !self.tabs.is_active() && self.tabs.may(Permission::OwnersManage);
        let may_give =
            is_suspended_owner || role.permissions.iter().all(|it| covers(&self.tabs, it));
        match (may_give && self.tabs.may(Permission::RolesManage), role.built_in) {
            (false, _) => None,
            (true, false) => Some(role.id.clone()),
            (true, true) => (self.tabs.is_active() && REPLACEABLE.contains(&&*role.key))
                .then(|| role.key.clone()),
        }
    }
}

/// `GET /organisations/{id}/settings/roles?page_token=`: lists the roles of a root, with what they allow.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation that the person may not see.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let page_token = parameters.text("page_token");
    ensure_valid([parameters.fields])?;
    let request =
        ListRolesRequest { organisation_id: id.clone(), page_token, ..Default::default() };
    let mut roles = gateway.roles(person.clone());
    let (tabs, listed) = tokio::try_join!(
        Tabs::read(&gateway, &person, &id, "settings"),
        roles.list_roles(request),
    )?;
    let listed = listed.into_inner();
    let roles = listed.roles;
    let next_page_token = listed.next_page_token;
    Ok(page(StatusCode::OK, Roles { tabs, roles, next_page_token }))
}
