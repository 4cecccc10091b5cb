pub(super) mod change;

use std::collections::HashSet;

use api::organisation::v1::{
    ApplicationAccess, ApplicationAccessState, ListApplicationAccessRequest,
    ListMembershipsRequest, ListRolesRequest, Membership, MembershipState, Role,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use service::Auth;

use super::ApplicationTabs;
use crate::{
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    pages::{
        rights::{list_roles, role_names},
        tabs::name_or_address,
    },
    web::{FormErrors, SignedIn, page, request_context::user},
};

/// The most roles that a row shows as buttons. With more, people use the page of the person.
const INLINE_ROLES: usize = 12;

#[derive(Template)]
#[template(path = "organisation/application/people.html")]
struct People {
    place: ApplicationTabs,
    query: String,
    page_token: String,
    access: Vec<ApplicationAccess>,
    /// The roles of the application.
    roles: Vec<Role>,
    /// The keys of the roles that the reader may grant here.
    grantable: Vec<String>,
    next_page_token: String,
    /// The members without access that the query finds.
    others: Vec<Membership>,
    /// The message about the last change. Empty if there was none.
    done: &'static str,
    /// Sent with the form, so that a second click sends no second email.
    request_id: String,
    errors: FormErrors,
}

impl People {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, application): &(String, String),
        query: String,
        page_token: String,
    ) -> Result<Self, Problem> {
        let place =
            ApplicationTabs::read(gateway, person, organisation, application, "application-people")
                .await?;
        let mut content = Self {
            place,
            query,
            page_token: page_token.clone(),
            access: Vec::new(),
            roles: Vec::new(),
            next_page_token: String::new(),
            others: Vec::new(),
            grantable: Vec::new(),
            done: "",
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        };
        if !content.place.tabs.may("members.read") {
            return Ok(content);
        }
        let is_first_page = page_token.is_empty();
        let request = ListApplicationAccessRequest {
            application_id: application.clone(),
            organisation_id: organisation.clone(),
            query: content.query.clone(),
            page_size: 100,
            include_invited: true,
            recursive: true,
            page_token,
            ..Default::default()
        };
        let of_application =
            ListRolesRequest { application_id: application.clone(), ..Default::default() };
        let mut applications = gateway.applications(person.clone());
        let grantable = ListRolesRequest {
            organisation_id: organisation.clone(),
            grantable: true,
            ..of_application.clone()
        };
        let (listed, roles, grantable) = tokio::try_join!(
            applications.list_application_access(request),
            list_roles(gateway, person, of_application),
            list_roles(gateway, person, grantable),
        )?;
        let listed = listed.into_inner();
        (content.access, content.next_page_token) = (listed.access, listed.next_page_token);
        content.roles = roles;
        content.grantable = grantable.into_iter().map(|role| role.key).collect();
        // After a full page, others could have access, too. Granting it again would replace their roles.
        let is_complete = is_first_page && content.access.len() < 100;
        if is_complete && !content.query.is_empty() && content.place.tabs.may("applications.grant")
        {
            content.others = content.members_without_access(gateway, person).await?;
        }
        Ok(content)
    }

    /// Returns the members that the query finds and who have no access.
    async fn members_without_access(
        &self,
        gateway: &Gateway,
        person: &Auth,
    ) -> Result<Vec<Membership>, Problem> {
        let request = ListMembershipsRequest {
            organisation_id: self.place.tabs.organisation.id.clone(),
            state: MembershipState::Active.into(),
            query: self.query.clone(),
            order_by: "display_name".to_owned(),
            ..Default::default()
        };
        let listed = gateway.memberships(person.clone()).list_memberships(request).await?;
        let mut members = listed.into_inner().memberships;
        let here = self.access.iter().filter(|it| self.is_here(it));
        let with_access: HashSet<_> = here.map(|it| &it.user_id).collect();
        // Only those who manage an application can grant it to themselves.
        let oneself = user().filter(|_| !self.place.may_manage()).map(|user| user.id);
        members.retain(|member| {
            !with_access.contains(&member.user_id) && oneself.as_ref() != Some(&member.user_id)
        });
        Ok(members)
    }

    /// Returns the message that says where members of the organisations below get access.
    fn where_to_give(&self) -> &'static str {
        match self.place.application.for_organisations_below {
            Some(false) => "access-only-here",
            _ => "access-elsewhere",
        }
    }

    fn is_here(&self, one: &ApplicationAccess) -> bool {
        one.organisation_id == self.place.tabs.organisation.id
    }

    /// Returns the page of a person's access, or of their invitation. `None` if the reader may not see it.
    fn page_of(&self, one: &ApplicationAccess) -> Option<String> {
        let at = format!("/organisations/{}", one.organisation_id);
        if one.invitation_id.is_empty() {
            return Some(format!(
                "{at}/applications/{}/members/{}",
                one.application_id, one.user_id
            ));
        }
        self.place
            .tabs
            .may("invitations.read")
            .then(|| format!("{at}/invitations/{}", one.invitation_id))
    }

    /// Returns the roles that one press grants or removes. It is empty if the row only names them.
    fn switches(&self, one: &ApplicationAccess) -> Vec<&Role> {
        let tabs = &self.place.tabs;
        let is_changeable = match one.state() {
            ApplicationAccessState::Invited => tabs.may("invitations.update"),
            ApplicationAccessState::Expired => false,
            ApplicationAccessState::Granted | ApplicationAccessState::Unspecified => true,
        };
        let is_offered =
            |role: &&Role| self.grantable.contains(&role.key) || one.roles.contains(&role.key);
        let roles: Vec<_> = self.roles.iter().filter(is_offered).collect();
        let has_choice =
            (2..=INLINE_ROLES).contains(&roles.len()) || roles.len() == 1 && one.roles.is_empty();
        if is_changeable && has_choice && tabs.may("applications.grant") {
            roles
        } else {
            Vec::new()
        }
    }

    fn path(&self) -> String {
        let at = &self.place.tabs.organisation.id;
        let id = &self.place.application.id;
        format!("/organisations/{at}/applications/{id}")
    }
}

/// `GET /organisations/{id}/applications/{application_id}?query=&page_token=`: lists the people who have
/// access or are invited, here and below. With a query, it also finds members to whom access can be granted.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the application.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let query = parameters.text("query").trim().to_owned();
    let page_token = parameters.text("page_token");
    let done = match &*parameters.text("done") {
        "invite" => "access-invited",
        "reissue" => "access-sent-again",
        _ => "",
    };
    ensure_valid([parameters.fields])?;
    let content = People::read(&gateway, &person, &ids, query, page_token).await?;
    Ok(page(StatusCode::OK, People { done, ..content }))
}
