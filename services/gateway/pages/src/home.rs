pub(crate) mod checklist;

use api::organisation::v1::{
    AccessRequest, AccessRequestState, ListOrganisationsRequest, ListOwnAccessRequestsRequest,
    ListOwnApplicationsRequest, ListSubjectMembershipsRequest, Membership, MembershipState,
    Organisation, OwnApplication,
};
use askama::Template;
use axum::{
    Extension, Router,
    extract::State,
    http::{HeaderMap, StatusCode},
    response::Response,
};
use gateway_web::{
    http::{
        clients::Gateway,
        input::Query,
        problem::Problem,
        routing::{get, post},
        security_headers::allow_redirects,
    },
    offer::Offer,
    openid::follow_help,
    page,
    session::{Session, WeakSession},
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use self::checklist::Step;
use crate::{
    directory_notices::DirectoryNotices,
    organisation::attention::Attention,
    own_invitations,
    requests::{self, DecisionButtons},
    sign_in,
};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/", get(home)).route("/checklist/dismiss", post(checklist::dismiss))
}

/// The start page of a signed-in person.
#[derive(Template)]
#[template(path = "home.html")]
struct Home {
    has_mailbox: bool,
    /// The invitations that the person can accept.
    invitations: Vec<Offer>,
    attention: Attention,
    /// The first applications to which the person has access.
    applications: Vec<OwnApplication>,
    /// The oldest access requests that the person can decide.
    requests: Vec<AccessRequest>,
    decision_buttons: DecisionButtons,
    /// The accepted invitations that wait for an approval.
    approvals: Vec<AccessRequest>,
    /// The memberships that are suspended or begin later.
    inactive: Vec<Membership>,
    /// The organisations that the person is a member of: the first by name.
    organisations: Vec<Organisation>,
    has_more_organisations: bool,
    /// The path of the page where the person invites people. `None` if they may not invite anywhere.
    invite: Option<String>,
    /// The first steps of a new owner. Empty for everybody else.
    checklist: Vec<Step>,
    /// True if the person belongs to the staff of the platform.
    is_staff: bool,
    notices: DirectoryNotices,
}

/// `GET /`: the start page. It shows what waits for the person, and their organisations.
///
/// Without a session, it shows the sign-in form.
async fn home(
    State(gateway): State<Gateway>,
    Session(session): Session,
    weak: Option<Extension<WeakSession>>,
    headers: HeaderMap,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let has_mailbox = gateway.has_mailbox;
    let Some(person) = session else {
        return Ok(sign_in::form_for(&gateway, weak, "/").await);
    };
    let own = ListOrganisationsRequest {
        order_by: "display_name".to_owned(),
        page_size: 10,
        show_archived: true,
        ..Default::default()
    };
    let mut organisations = gateway.organisations(person.clone());
    let (invitations, (mut requests, _), own, invite, is_staff, approvals, inactive, applications) =
        tokio::try_join!(
            own_invitations::waiting(&gateway, &person),
            requests::waiting(&gateway, &person, String::new()),
            organisations.list_organisations(own),
            invite(&gateway, &person),
            gateway.allows_at_platform(person.clone(), Permission::OrganisationsRead),
            approvals(&gateway, &person),
            inactive(&gateway, &person),
            applications(&gateway, &person),
        )?;
    requests.truncate(5);
    let awaited = approvals.first().map(|it| &it.organisation_id);
    if let Some(organisation) = inactive.first().map(|it| &it.organisation_id).or(awaited) {
        follow_help(&gateway, organisation).await;
    }
    let own = own.into_inner();
    let decision_buttons =
        DecisionButtons::read(&gateway, &person, "/".to_owned(), parameters.text("decided")).await;
    let (checklist, attention) = tokio::join!(
        async {
            if checklist::is_dismissed(&gateway, &headers) {
                return Ok(Vec::new());
            }
            checklist::read(&gateway, &person, &own.organisations, invite.is_some()).await
        },
        Attention::read(&gateway, &person, &own.organisations),
    );
    let checklist = checklist?;
    let notices = match is_staff {
        true => DirectoryNotices::for_staff(&gateway, &person).await,
        false => DirectoryNotices::default(),
    };
    let home = Home {
        has_mailbox,
        invitations,
        attention,
        applications,
        requests,
        decision_buttons,
        approvals,
        inactive,
        organisations: own.organisations,
        has_more_organisations: !own.next_page_token.is_empty(),
        invite,
        checklist,
        is_staff,
        notices,
    };
    Ok(allow_redirects(page(StatusCode::OK, home)))
}

/// Finds the page where the person invites people. If they may invite into several organisations, they choose
/// one first.
async fn invite(gateway: &Gateway, person: &Auth) -> Result<Option<String>, Status> {
    let request = ListOrganisationsRequest {
        recursive: true,
        permission: Permission::InvitationsCreate.as_str().to_owned(),
        page_size: 2,
        ..Default::default()
    };
    let mut organisations = gateway.organisations(person.clone());
    let found = organisations.list_organisations(request).await?.into_inner().organisations;
    Ok(match &*found {
        [] => None,
        [only] => Some(format!("/invite/{}", only.id)),
        _ => Some("/invite".to_owned()),
    })
}

async fn applications(gateway: &Gateway, person: &Auth) -> Result<Vec<OwnApplication>, Status> {
    let request = ListOwnApplicationsRequest { page_size: 100, ..Default::default() };
    let listed = gateway.applications(person.clone()).list_own_applications(request).await?;
    let mut applications = listed.into_inner().applications;
    applications.sort_by_cached_key(|it| kernel::sort_key(&it.display_name));
    Ok(applications)
}

async fn approvals(gateway: &Gateway, person: &Auth) -> Result<Vec<AccessRequest>, Status> {
    let request = ListOwnAccessRequestsRequest {
        state: AccessRequestState::Pending.into(),
        ..Default::default()
    };
    let listed = gateway.access_requests(person.clone()).list_own_access_requests(request).await?;
    Ok(listed
        .into_inner()
        .access_requests
        .into_iter()
        .filter(|it| !it.invitation_id.is_empty())
        .collect())
}

async fn inactive(gateway: &Gateway, person: &Auth) -> Result<Vec<Membership>, Status> {
    use MembershipState::{NotYetValid, Suspended};
    let request = ListSubjectMembershipsRequest { page_size: 100, ..Default::default() };
    let listed = gateway.memberships(person.clone()).list_subject_memberships(request).await?;
    Ok(listed
        .into_inner()
        .memberships
        .into_iter()
        .filter(|it| [Suspended, NotYetValid].contains(&it.state()))
        .collect())
}
