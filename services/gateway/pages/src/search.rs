//! The one search for people, organisations, applications and pages, which the navbar of every page has.

mod pages;

use std::collections::HashSet;

use api::{
    identity::v1::{ListUsersRequest, User},
    organisation::v1::{
        AccessRequest, AccessRequestState, Invitation, InvitationState, ListAccessRequestsRequest,
        ListApplicationsRequest, ListInvitationsRequest, ListMembershipsRequest,
        ListOrganisationsRequest, ListOwnApplicationsRequest, Membership, Organisation,
    },
};
use askama::Template;
use axum::{
    Router,
    extract::State,
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        routing::get,
    },
    page,
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use crate::{rights::role_list, tabs::name_or_address};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/search", get(search))
}

/// Matches of each kind that the search page lists.
const MAX_SEARCH_RESULTS: i32 = 20;

#[derive(Default, Template)]
#[template(path = "search.html")]
struct SearchResults {
    query: String,
    /// The id of the organisation whose pages are searched. May be empty.
    organisation: String,
    pages: Vec<pages::FoundPage>,
    people: Vec<Membership>,
    /// The pending requests of people who are not among `people`.
    approvals: Vec<AccessRequest>,
    organisations: Vec<Organisation>,
    applications: Vec<FoundApplication>,
    has_more: bool,
    /// True if the person may see all accounts.
    is_staff: bool,
}

struct FoundApplication {
    id: String,
    name: String,
    /// Its page at `organisation`. For a person who only uses the application, its own URL, if it has one.
    link: String,
    organisation: String,
}

impl SearchResults {
    /// Adds the applications that the person administers or uses.
    async fn add_applications(&mut self, gateway: &Gateway, person: &Auth) -> Result<(), Status> {
        let mut service = gateway.applications(person.clone());
        let query = self.query.clone();
        let request =
            ListApplicationsRequest { query, page_size: MAX_SEARCH_RESULTS, ..Default::default() };
        let found = service.list_applications(request).await?.into_inner();
        self.has_more |= !found.next_page_token.is_empty();
        let mut own = Vec::new();
        if found.organisations.iter().any(|at| at.id.is_empty()) {
            let request = ListOwnApplicationsRequest { page_size: 100, ..Default::default() };
            own = service.list_own_applications(request).await?.into_inner().applications;
        }
        for (it, at) in found.applications.into_iter().zip(found.organisations) {
            let link = match at.id.as_str() {
                "" => own.iter().find(|own| own.id == it.id).map(|own| own.url.clone()),
                at => Some(format!("/organisations/{at}/applications/{}", it.id)),
            };
            self.applications.extend(link.map(|link| FoundApplication {
                id: it.id,
                name: it.display_name,
                link,
                organisation: at.display_name,
            }));
        }
        Ok(())
    }

    /// Adds the people who await approval.
    async fn add_approvals(&mut self, gateway: &Gateway, person: Auth) -> Result<(), Status> {
        let request = ListAccessRequestsRequest {
            query: self.query.clone(),
            state: AccessRequestState::Pending.into(),
            page_size: MAX_SEARCH_RESULTS,
            ..Default::default()
        };
        let found =
            gateway.access_requests(person).list_access_requests(request).await?.into_inner();
        self.has_more |= !found.next_page_token.is_empty();
        self.approvals = found.access_requests;
        self.approvals.retain(|request| {
            let mut here =
                self.people.iter().filter(|it| it.organisation_id == request.organisation_id);
            !here.any(|it| it.user_id == request.requester_id)
        });
        Ok(())
    }

    /// Adds the accounts that are in none of the memberships, and keeps one row for each person.
    fn add_accounts(&mut self, users: Vec<User>) {
        self.people.extend(users.into_iter().map(|user| Membership {
            user_id: user.id,
            email: user.email,
            display_name: user.display_name,
            ..Default::default()
        }));
        let mut seen = HashSet::new();
        self.people.retain(|it| it.is_service_account || seen.insert(it.user_id.clone()));
    }

    /// Adds the invitees whose unused account was removed after their invitation had expired.
    fn add_expired(&mut self, invitations: Vec<Invitation>) {
        let mut seen: HashSet<_> =
            self.people.iter().flat_map(|it| [it.email.clone(), it.user_id.clone()]).collect();
        let missing = invitations.into_iter().filter(|it| {
            !it.email.is_empty()
                && seen.insert(it.invitee_id.clone())
                && seen.insert(it.email.clone())
        });
        self.people.extend(missing.map(|it| Membership {
            user_id: it.invitee_id,
            email: it.email,
            display_name: it.display_name,
            invitation_id: it.id,
            ..Default::default()
        }));
    }

    /// Returns the path or URL of each match.
    fn links(&self) -> Vec<String> {
        let mut links = Vec::from_iter(self.pages.iter().map(|page| page.path.clone()));
        links.extend(self.people.iter().map(|member| self.path(member)));
        links.extend(
            self.approvals.iter().map(|request| format!("/access-requests/{}", request.id)),
        );
        links.extend(self.organisations.iter().map(|found| format!("/organisations/{}", found.id)));
        links.extend(self.applications.iter().map(|application| application.link.clone()));
        links
    }

    /// Returns the path of a single match. A search never leaves Usher by itself.
    fn only_match(&self) -> Option<String> {
        let [link] = self.links().try_into().ok()?;
        link.starts_with('/').then_some(link)
    }

    /// Returns the path of a person's page for staff. For others, that of the member or of the invitation.
    fn path(&self, member: &Membership) -> String {
        let Membership { organisation_id, user_id, invitation_id, .. } = member;
        if self.is_staff && !member.is_service_account {
            format!("/platform/users/{user_id}")
        } else if invitation_id.is_empty() {
            format!("/organisations/{organisation_id}/members/{user_id}")
        } else {
            format!("/organisations/{organisation_id}/invitations/{invitation_id}")
        }
    }
}

/// `GET /search?query=&organisation=&stay=`: finds members, people who are invited or await approval, organisations
/// and applications, wherever the person may see them, and the pages of one organisation. Staff find every account.
///
/// Without `stay`, a single match leads to its page (303).
///
/// Errors: 303 to the sign-in page without a session.
async fn search(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let query: String = parameters.text("query").trim().chars().take(200).collect();
    let organisation = parameters.text("organisation");
    let stays = !parameters.text("stay").is_empty();
    ensure_valid([parameters.fields])?;
    if kernel::search_terms(&query).is_empty() {
        return Ok(page(
            StatusCode::OK,
            SearchResults { query, organisation, ..SearchResults::default() },
        ));
    }
    let of_people = ListMembershipsRequest {
        query: query.clone(),
        order_by: "display_name".to_owned(),
        page_size: MAX_SEARCH_RESULTS,
        ..Default::default()
    };
    let of_organisations = ListOrganisationsRequest {
        query: query.clone(),
        order_by: "display_name".to_owned(),
        page_size: MAX_SEARCH_RESULTS,
        recursive: true,
        show_archived: true,
        ..Default::default()
    };
    let mut memberships = gateway.memberships(person.clone());
    let mut organisations = gateway.organisations(person.clone());
    let (pages, people, places, is_staff) = tokio::try_join!(
        async { Ok(pages::find(&gateway, &person, &organisation, &query).await) },
        async { Ok(memberships.list_memberships(of_people).await?.into_inner()) },
        async { Ok(organisations.list_organisations(of_organisations).await?.into_inner()) },
        gateway.allows_at_platform(person.clone(), Permission::UsersSupport),
    )?;
    let mut found = SearchResults {
        query: query.clone(),
        organisation,
        pages,
        people: people.memberships,
        organisations: places.organisations,
        has_more: !people.next_page_token.is_empty() || !places.next_page_token.is_empty(),
        is_staff,
        ..SearchResults::default()
    };
    found.add_applications(&gateway, &person).await?;
    if is_staff {
        let of_expired = ListInvitationsRequest {
            organisation_id: kernel::Uuid::nil().to_string(),
            recursive: true,
            states: vec![InvitationState::Expired.into()],
            query: query.clone(),
            order_by: "created_at desc".to_owned(),
            page_size: MAX_SEARCH_RESULTS,
            ..Default::default()
        };
        let of_users =
            ListUsersRequest { query, page_size: MAX_SEARCH_RESULTS, ..Default::default() };
        let accounts = gateway.users(person.clone()).list_users(of_users).await?.into_inner();
        let expired = gateway.invitations(person).list_invitations(of_expired).await?.into_inner();
        found.has_more |= !accounts.next_page_token.is_empty();
        found.add_accounts(accounts.users);
        found.add_expired(expired.invitations);
    } else {
        found.add_approvals(&gateway, person).await?;
    }
    Ok(match found.only_match().filter(|_| !stays) {
        Some(path) => Redirect::to(&path).into_response(),
        None => page(StatusCode::OK, found),
    })
}
