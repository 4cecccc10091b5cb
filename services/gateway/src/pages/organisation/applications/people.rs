use std::collections::HashSet;

use api::organisation::v1::{
    ApplicationAccess, GrantApplicationAccessRequest, ListApplicationAccessRequest,
    ListMembershipsRequest, ListRolesRequest, Membership, MembershipState, Role,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use service::Auth;

use super::ApplicationHead;
use crate::{
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    pages::{
        head::name_or_address,
        refusals,
        rights::{list_roles, role_names},
    },
    web::{
        errors::Errors, form::Submitted, layout::page, refusal::Refusal, session::SignedIn,
        top::user,
    },
};

#[derive(Template)]
#[template(path = "organisation/application/people.html")]
struct People {
    place: ApplicationHead,
    query: String,
    access: Vec<ApplicationAccess>,
    /// The roles of the application.
    roles: Vec<Role>,
    next_page_token: String,
    /// The members without access that the query finds.
    others: Vec<Membership>,
    errors: Errors,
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
            ApplicationHead::read(gateway, person, organisation, application, "application-people")
                .await?;
        let mut content = Self {
            place,
            query,
            access: Vec::new(),
            roles: Vec::new(),
            next_page_token: String::new(),
            others: Vec::new(),
            errors: Errors::default(),
        };
        if !content.place.head.may("members.read") {
            return Ok(content);
        }
        let is_first_page = page_token.is_empty();
        let request = ListApplicationAccessRequest {
            application_id: application.clone(),
            organisation_id: organisation.clone(),
            query: content.query.clone(),
            page_size: 100,
            page_token,
            ..Default::default()
        };
        let of_application =
            ListRolesRequest { application_id: application.clone(), ..Default::default() };
        let mut applications = gateway.applications(person.clone());
        let (listed, roles) = tokio::try_join!(
            applications.list_application_access(request),
            list_roles(gateway, person, of_application),
        )?;
        let listed = listed.into_inner();
        (content.access, content.next_page_token) = (listed.access, listed.next_page_token);
        content.roles = roles;
        // After a full page, others could have access, too. Giving it again would replace their roles.
        let is_complete = is_first_page && content.access.len() < 100;
        if is_complete && !content.query.is_empty() && content.place.head.may("applications.grant")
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
            organisation_id: self.place.head.organisation.id.clone(),
            state: MembershipState::Active.into(),
            query: self.query.clone(),
            order_by: "display_name".to_owned(),
            ..Default::default()
        };
        let listed = gateway.memberships(person.clone()).list_memberships(request).await?;
        let mut members = listed.into_inner().memberships;
        let with_access: HashSet<_> = self.access.iter().map(|it| &it.user_id).collect();
        // Only those who manage an application can give it to themselves.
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

    fn path(&self) -> String {
        let at = &self.place.head.organisation.id;
        let id = &self.place.application.id;
        format!("/organisations/{at}/applications/{id}")
    }
}

/// `GET /organisations/{id}/applications/{application_id}?query=&page_token=`: lists the members who have
/// access on behalf of the organisation. With a query, it also finds members to whom access can be given.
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
    ensure_valid([parameters.fields])?;
    Ok(page(StatusCode::OK, People::read(&gateway, &person, &ids, query, page_token).await?))
}

/// `POST /organisations/{id}/applications/{application_id}`: gives a member access with the default role, and
/// leads to the page of this access (303).
///
/// Errors: 422 with the page and the reason.
pub(super) async fn give(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let (organisation, application) = &ids;
    let query = form.text("query").to_owned();
    let request = GrantApplicationAccessRequest {
        application_id: application.clone(),
        organisation_id: organisation.clone(),
        user_id: form.text("give").to_owned(),
        roles: Vec::new(),
        request_id: String::new(),
    };
    let mut service = gateway.applications(person.clone());
    let Err(refusal) = form.submit(service.grant_application_access(request)).await else {
        let member = form.text("give");
        let location =
            format!("/organisations/{organisation}/applications/{application}/members/{member}");
        return Ok(Redirect::to(&location).into_response());
    };
    let errors = correctable(refusal, form.text("give"))?;
    let content = People::read(&gateway, &person, &ids, query, String::new()).await?;
    Ok(page(errors.status(), People { errors, ..content }))
}

/// Returns the reason why this member cannot get access. Other problems have their own page.
pub(super) fn correctable(refusal: Refusal, member: &str) -> Result<Errors, Problem> {
    let is_oneself = user().is_some_and(|user| user.id == member);
    let own = if is_oneself { refusals::OWN_APPLICATION_ACCESS } else { &[] };
    refusal.explain(&[own, refusals::APPLICATION_ACCESS].concat())
}
