use api::organisation::v1::{
    GetMembershipRequest, GrantApplicationAccessRequest, ListApplicationAccessRequest,
    ListRolesRequest, MemberApplication, Membership, Role, WithdrawApplicationAccessRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, input::Query, problem::Problem},
    page, translate,
};
use service::Auth;

use super::{ApplicationTabs, people::change::correctable};
use crate::{
    organisation::grant,
    rights::{is_reader, list_roles, role_names},
    role_origins::{RoleOrigins, is_from_group},
    tabs::name_or_address,
};

/// The access of one member to an application.
#[derive(Template)]
#[template(path = "organisation/application/member.html")]
struct Access {
    place: ApplicationTabs,
    member: Membership,
    /// The roles of the application.
    roles: Vec<Role>,
    /// The keys of the roles that the reader may grant.
    grantable: Vec<String>,
    /// The keys of the roles that the member has. Empty without access.
    held: Vec<String>,
    /// The keys of the ticked roles.
    ticked: Vec<String>,
    /// True if saving leads back to the person's page.
    is_from_person: bool,
    errors: FormErrors,
}

type Ids = (String, String, String);

impl Access {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, application, user): &Ids,
    ) -> Result<Self, Problem> {
        let organisation_id = organisation.clone();
        let user_id = user.clone();
        let access = ListApplicationAccessRequest {
            application_id: application.clone(),
            organisation_id: organisation_id.clone(),
            user_id: user_id.clone(),
            ..Default::default()
        };
        let of_application =
            ListRolesRequest { application_id: application.clone(), ..Default::default() };
        let grantable = ListRolesRequest {
            organisation_id: organisation_id.clone(),
            grantable: true,
            to_self: is_reader(user),
            ..of_application.clone()
        };
        let member = GetMembershipRequest { organisation_id, user_id, show_allowed_changes: false };
        let mut memberships = gateway.memberships(person.clone());
        let mut applications = gateway.applications(person.clone());
        let (place, member, roles, mut grantable, access) = tokio::try_join!(
            ApplicationTabs::read(gateway, person, organisation, application, "application-people"),
            memberships.get_membership(member),
            list_roles(gateway, person, of_application),
            list_roles(gateway, person, grantable),
            applications.list_application_access(access),
        )?;
        let member = member.into_inner().membership.ok_or_else(Problem::internal)?;
        if member.is_service_account
            && grant::needs_approver(gateway, person, organisation, user).await
        {
            grantable.clear();
        }
        let held = access.into_inner().access.pop().map(|access| access.roles).unwrap_or_default();
        // A member without access would get the default role.
        let ticked = match held.is_empty() {
            true => vec![place.application.default_role.clone()],
            false => held.clone(),
        };
        Ok(Self {
            place,
            member,
            roles,
            grantable: grantable.into_iter().map(|role| role.key).collect(),
            held,
            ticked,
            is_from_person: false,
            errors: FormErrors::default(),
        })
    }

    /// Returns the roles that the reader may choose: those that they may grant, and those that the member has.
    fn offered(&self) -> impl Iterator<Item = &Role> {
        self.roles.iter().filter(|role| {
            self.grantable.contains(&role.key)
                || self.held.contains(&role.key)
                || self.is_demotion(role)
        })
    }

    /// Returns true for a lesser role in a suspended root, where no role is grantable. Saving checks it exactly.
    fn is_demotion(&self, role: &Role) -> bool {
        let allows_more = |held: &Role| {
            role.permissions.iter().all(|it| held.permissions.contains(it))
                && (held.applies_below || !role.applies_below)
                && (self.is_default(role) || role.permissions.len() < held.permissions.len())
        };
        let is_direct = |it: &Role| self.held.contains(&it.key) && !self.is_from_group(it);
        !self.place.tabs.is_active() && self.roles.iter().any(|it| is_direct(it) && allows_more(it))
    }

    fn is_from_group(&self, role: &Role) -> bool {
        is_from_group(&self.member.role_origins, &self.place.application.id, &role.key)
    }

    /// Returns false if a group gives one of the roles.
    fn may_take(&self) -> bool {
        !self.held.is_empty() && !self.roles.iter().any(|role| self.is_from_group(role))
    }

    /// Lists the roles in this application that groups give.
    fn role_origins(&self) -> RoleOrigins {
        let id = &self.place.application.id;
        let (roles, role_display_names) =
            self.roles.iter().map(|it| (it.key.clone(), it.display_name.clone())).unzip();
        let application =
            MemberApplication { id: id.clone(), roles, role_display_names, ..Default::default() };
        let mut member = Membership { applications: vec![application], ..self.member.clone() };
        member.role_origins.retain(|it| it.application_id == *id);
        RoleOrigins::of(&[member], &self.place.tabs)
    }

    fn is_default(&self, role: &Role) -> bool {
        role.key == self.place.application.default_role
    }
}

/// `GET /organisations/{id}/applications/{application_id}/members/{user_id}`: shows a member's roles in the
/// application.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the member.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<Ids>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let is_from_person = parameters.text("from") == "person";
    let content = Access::read(&gateway, &person, &ids).await?;
    Ok(page(StatusCode::OK, Access { is_from_person, ..content }))
}

/// `POST /organisations/{id}/applications/{application_id}/members/{user_id}`: grants the member the ticked
/// roles, or removes the access. It leads back, or to the access request if the role needs an approval (303).
///
/// Errors: 422 with the page and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(ids): Path<Ids>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let ticked: Vec<_> = form.texts("role").map(str::to_owned).collect();
    let (organisation_id, application_id, user_id) = ids.clone();
    let held: Vec<_> = form.texts("held").map(str::to_owned).collect();
    let is_from_person = form.text("from") == "person";
    let next = match is_from_person {
        true => format!("/organisations/{organisation_id}/members/{user_id}?saved=access"),
        false => format!("/organisations/{organisation_id}/applications/{application_id}?saved=1"),
    };
    let mut service = gateway.applications(person.clone());
    let change = async {
        if form.text("action") == "take" {
            let request = WithdrawApplicationAccessRequest {
                application_id,
                organisation_id,
                user_id,
                ..Default::default()
            };
            service.withdraw_application_access(request).await?;
        } else if ticked.is_empty() {
            return Err(FormRejection::Invalid(FormErrors::one(
                "role",
                translate("access-no-role"),
            )));
        } else {
            let roles = ticked.clone();
            let request = GrantApplicationAccessRequest {
                application_id,
                organisation_id,
                user_id,
                roles,
                ..Default::default()
            };
            return Ok(grant::save(&gateway, &person, request, &held).await?.path_or(next));
        }
        Ok(next)
    };
    let rejection = match form.submit(change).await {
        Ok(next) => return Ok(Redirect::to(&next).into_response()),
        Err(rejection) => rejection,
    };
    let errors = correctable(rejection, &ids.2)?;
    let content = Access::read(&gateway, &person, &ids).await?;
    Ok(page(errors.status(), Access { ticked, is_from_person, errors, ..content }))
}
