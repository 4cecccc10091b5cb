use api::organisation::v1::{GetMembershipRequest, ListRolesRequest, Membership, Role};
use askama::Template;
use axum::response::Response;
use gateway_web::{
    FormErrors, FormRejection,
    http::{clients::Gateway, problem::Problem},
    language, page,
    request_context::user,
};
use service::Auth;
use tonic::Code;

use super::sources::{Source, sources};
use crate::{
    form_messages,
    rights::{list_roles, role_in_words},
    role_origins::RoleOrigins,
    tabs::Tabs,
};

/// The page of an organisation for people who may not see its members.
#[derive(Template)]
#[template(path = "organisation/own.html")]
struct Own {
    tabs: Tabs,
    /// `None` if the person belongs only to an organisation above this one.
    membership: Option<Membership>,
    /// The person's roles here.
    roles: Vec<Role>,
    sources: Vec<Source>,
    errors: FormErrors,
}

impl Own {
    fn role_origins(&self) -> RoleOrigins {
        RoleOrigins::of(self.membership.as_slice(), &self.tabs)
    }
}

/// Shows the person's own roles, what they allow, and how to ask for more or leave.
///
/// `rejection` is the reason why they could not leave.
pub(super) async fn show(
    gateway: &Gateway,
    person: &Auth,
    tabs: Tabs,
    rejection: Option<FormRejection>,
) -> Result<Response, Problem> {
    // Members get this page at the paths of console pages.
    if !tabs.is_platform {
        language::leave_console();
    }
    let errors = match rejection {
        Some(rejection) => rejection.explain(form_messages::MEMBER)?,
        None => FormErrors::default(),
    };
    let organisation_id = tabs.organisation.id.clone();
    let user_id = user().unwrap_or_default().id;
    let mut memberships = gateway.memberships(person.clone());
    let own = GetMembershipRequest {
        organisation_id: organisation_id.clone(),
        user_id: user_id.clone(),
        show_allowed_changes: false,
    };
    let of_roles = ListRolesRequest { organisation_id, ..Default::default() };
    let membership = async {
        match memberships.get_membership(own).await {
            Ok(found) => Ok(found.into_inner().membership),
            Err(status) if status.code() == Code::NotFound => Ok(None),
            Err(status) => Err(status),
        }
    };
    let (membership, mut roles) =
        tokio::try_join!(membership, list_roles(gateway, person, of_roles))?;
    let sources = sources(&tabs, &user_id, tabs.permissions.clone(), &roles);
    let held = |role: &Role| membership.as_ref().is_some_and(|it| it.roles.contains(&role.key));
    roles.retain(held);
    Ok(page(errors.status(), Own { tabs, membership, roles, sources, errors }))
}
