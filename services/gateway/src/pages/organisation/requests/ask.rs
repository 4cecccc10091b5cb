mod applications;

use api::organisation::v1::{
    AccessRequest, AccessRequestState, CreateAccessRequestRequest, GetMembershipRequest,
    ListOwnAccessRequestsRequest, ListRolesRequest, Membership, MembershipState, Role,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::{StatusCode, header::LOCATION},
    response::{IntoResponse as _, Response},
};
use service::Auth;

use self::applications::applications;
use crate::{
    http::{clients::Gateway, problem::Problem},
    pages::{
        head::Head,
        rights::{list_roles, role_in_words},
    },
    say, say_with,
    web::{errors::Errors, form::Submitted, layout::page, session::SignedIn},
};

#[derive(Template)]
#[template(path = "organisation/ask.html")]
struct Ask {
    head: Head,
    roles: Vec<Choice>,
    applications: Vec<Choice>,
    /// The value of the chosen role or application.
    chosen: String,
    reason: String,
    /// Sent with the form, so that a second click gets the answer of the first.
    request_id: String,
    errors: Errors,
}

/// Something that the person can ask for.
struct Choice {
    /// `role:KEY`, or `application:ID:KEY` with a role of the application.
    value: String,
    name: String,
    about: String,
}

impl Ask {
    /// Reads what the person can ask for: what they neither have nor have already asked for.
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let organisation_id = id.to_owned();
        let of_roles =
            ListRolesRequest { organisation_id: organisation_id.clone(), ..Default::default() };
        let pending = ListOwnAccessRequestsRequest {
            organisation_id,
            state: AccessRequestState::Pending.into(),
            page_size: 100,
            ..Default::default()
        };
        let mut requests = gateway.access_requests(person.clone());
        let (head, mut roles, pending, own) = tokio::try_join!(
            Head::read(gateway, person, id, "requests"),
            list_roles(gateway, person, of_roles),
            requests.list_own_access_requests(pending),
            async { Ok(own_membership(gateway, person, id).await) },
        )?;
        let pending = pending.into_inner().access_requests;
        roles.retain(|role| {
            let is_held = own.as_ref().is_some_and(|own| own.roles.contains(&role.key));
            // A role that adds no permission is useless. One without any is for something outside Usher.
            let adds_any = role.permissions.iter().any(|it| !head.may(it));
            let is_asked = pending.iter().any(|it| asks_for_role(it, role));
            !is_held && !is_asked && (adds_any || role.permissions.is_empty())
        });
        // The role with the fewest permissions is the one that most people need.
        roles.sort_by_key(|role| role.permissions.len());
        let applications = match own {
            Some(_) => applications(gateway, person, id, &pending).await?,
            // Access to an application belongs to a membership.
            None => Vec::new(),
        };
        let choice = |role: Role| Choice {
            value: format!("role:{}", role.key),
            about: role_in_words(&role),
            name: role.display_name,
        };
        Ok(Self {
            head,
            roles: roles.into_iter().map(choice).collect(),
            applications,
            chosen: String::new(),
            reason: String::new(),
            request_id: gateway.clock.new_id().to_string(),
            errors: Errors::default(),
        })
    }
}

/// Returns the person's active membership in exactly this organisation.
async fn own_membership(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
) -> Option<Membership> {
    let own = GetMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: String::new(),
        show_allowed_changes: false,
    };
    let own = gateway.memberships(person.clone()).get_membership(own).await;
    let own = own.ok().and_then(|answer| answer.into_inner().membership);
    own.filter(|own| own.state() == MembershipState::Active)
}

fn asks_for_role(request: &AccessRequest, role: &Role) -> bool {
    request.application_id.is_empty() && request.roles.contains(&role.key)
}

/// `GET /organisations/{id}/requests/new`: shows the form to ask for a role or an application.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation that the person may not see.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, &Ask::read(&gateway, &person, &id).await?))
}

/// `POST /organisations/{id}/requests/new`: asks for a role or an application, and leads to the request
/// (303).
///
/// Errors: 422 with the form, the typed text and the reason.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form, is_kept }: Submitted,
) -> Result<Response, Problem> {
    let (chosen, reason) = (form.text("choice").to_owned(), form.text("reason").to_owned());
    let mut errors = Errors::default();
    let (application_id, role) = match chosen.split(':').collect::<Vec<_>>()[..] {
        ["role", role] => (String::new(), role.to_owned()),
        ["application", application, role] => (application.to_owned(), role.to_owned()),
        _ if is_kept => Default::default(),
        _ => {
            errors.add("choice", say("access-ask-choose"));
            Default::default()
        }
    };
    if errors.is_empty() && !is_kept {
        let request = CreateAccessRequestRequest {
            organisation_id: id.clone(),
            role,
            application_id,
            reason: reason.clone(),
            request_id: form.text("request_id").to_owned(),
            member_id: String::new(),
        };
        let created = gateway.access_requests(person.clone()).create_access_request(request).await;
        match created {
            Ok(answer) => {
                let created = answer.into_inner().access_request.unwrap_or_default();
                let there = format!("/access-requests/{}", created.id);
                return Ok((StatusCode::SEE_OTHER, [(LOCATION, there)]).into_response());
            }
            Err(status) => errors = correctable(status.into())?,
        }
    }
    let status = if is_kept { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let content = Ask::read(&gateway, &person, &id).await?;
    Ok(page(status, &Ask { chosen, reason, errors, ..content }))
}

/// Returns the error that the person can correct, at its field. Other problems have their own page.
fn correctable(problem: Problem) -> Result<Errors, Problem> {
    let mut errors = Errors::default();
    let is_about = |field: &str| problem.errors.iter().any(|wrong| wrong.field == field);
    match &*problem.reason {
        "INVALID_ARGUMENT" if is_about("reason") => errors.add("reason", say("reason-long")),
        "INVALID_ARGUMENT" | "APPLICATION_NOT_FOUND" => {
            errors.add("choice", say("access-ask-choose"))
        }
        "ACCESS_REQUEST_PENDING" => errors.add("choice", say("access-ask-pending")),
        "ALREADY_GRANTED" => errors.add("choice", say("access-ask-granted")),
        "MEMBER_REQUIRED" => errors.add("choice", say("access-ask-member")),
        "DOMAIN_NOT_ALLOWED" => {
            let domain = problem.metadata.get("domain").map_or("", String::as_str);
            errors.add("choice", say_with("access-ask-domain", "domain", domain));
        }
        _ => return Err(problem),
    }
    Ok(errors)
}
