mod applications;

use api::organisation::v1::{
    AccessRequest, AccessRequestState, CreateAccessRequestRequest, GetMembershipRequest,
    ListOwnAccessRequestsRequest, ListRolesRequest, Membership, MembershipState, Role,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    notice::notice,
    page, translate,
};
use service::Auth;

use self::applications::applications;
use crate::{
    form_messages,
    rights::{covers, list_roles, role_in_words},
    tabs::Tabs,
};

#[derive(Template)]
#[template(path = "organisation/ask.html")]
struct Ask {
    tabs: Tabs,
    roles: Vec<Choice>,
    applications: Vec<Choice>,
    /// The value of the chosen role or application.
    chosen: String,
    reason: String,
    /// Sent with the form, so that a second click gets the answer of the first.
    request_id: String,
    errors: FormErrors,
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
        let (tabs, mut roles, pending, own) = tokio::try_join!(
            Tabs::read(gateway, person, id, "requests"),
            list_roles(gateway, person, of_roles),
            requests.list_own_access_requests(pending),
            async { Ok(own_membership(gateway, person, id).await) },
        )?;
        let pending = pending.into_inner().access_requests;
        roles.retain(|role| {
            let is_held = own.as_ref().is_some_and(|own| own.roles.contains(&role.key));
            // A role that adds no permission is useless. One without any is for something outside Usher.
            let adds_any = role.permissions.iter().any(|it| !covers(&tabs, it));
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
            tabs,
            roles: roles.into_iter().map(choice).collect(),
            applications,
            chosen: String::new(),
            reason: String::new(),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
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
    match Ask::read(&gateway, &person, &id).await {
        Err(problem)
            if problem.status == StatusCode::NOT_FOUND
                && own_membership(&gateway, &person, &id).await.is_some() =>
        {
            Ok(notice(StatusCode::OK, "access-ask-hidden", Some("/requests")))
        }
        Ok(content) if !content.tabs.is_active() => {
            Ok(notice(StatusCode::OK, "suspension", Some("/")))
        }
        content => Ok(page(StatusCode::OK, content?)),
    }
}

/// `POST /organisations/{id}/requests/new`: asks for a role or an application, and leads to the request
/// (303).
///
/// Errors: 422 with the form, the typed text and the reason.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let chosen = form.text("choice").to_owned();
    let reason = form.text("reason").to_owned();
    let ask = async {
        let (application_id, role) = match chosen.split(':').collect::<Vec<_>>()[..] {
            ["role", role] => (String::new(), role.to_owned()),
            ["application", application, role] => (application.to_owned(), role.to_owned()),
            _ => {
                return Err(FormRejection::Invalid(FormErrors::one(
                    "choice",
                    translate("access-ask-choose"),
                )));
            }
        };
        let request = CreateAccessRequestRequest {
            organisation_id: id.clone(),
            role,
            application_id,
            reason: reason.clone(),
            request_id: form.text("request_id").to_owned(),
            member_id: String::new(),
        };
        let answer = gateway.access_requests(person.clone()).create_access_request(request).await?;
        Ok(answer.into_inner().access_request.unwrap_or_default().id)
    };
    let errors = match form.submit(ask).await {
        Ok(id) => return Ok(Redirect::to(&format!("/access-requests/{id}")).into_response()),
        Err(rejection) => rejection.explain(form_messages::ACCESS_REQUEST)?,
    };
    let content = Ask::read(&gateway, &person, &id).await?;
    Ok(page(errors.status(), Ask { chosen, reason, errors, ..content }))
}
