//! The page of one access request. Every mail about an access request links to it.

use api::organisation::v1::{
    AccessRequest, AccessRequestState, ApproveAccessRequestRequest, GetAccessRequestRequest,
    ListRolesRequest, RejectAccessRequestRequest, WithdrawAccessRequestRequest,
};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
    routing::get,
};
use service::Auth;

use super::{
    requests::date,
    rights::{list_roles, role_in_words, role_name},
};
use crate::{
    http::{clients::Gateway, problem::Problem},
    pages::refusals,
    say, say_with,
    web::{
        errors::Errors,
        form::{Form, Submitted},
        layout::page,
        refusal::Refusal,
        session::SignedIn,
        top::user,
    },
};

pub(super) fn routes() -> Router<Gateway> {
    Router::new().route("/access-requests/{id}", get(show).post(decide))
}

#[derive(Template)]
#[template(path = "access_request.html")]
struct Page {
    request: AccessRequest,
    /// The name of each requested role, and a sentence about it.
    roles: Vec<(String, String)>,
    is_own: bool,
    /// True if the person proposed the role for somebody else.
    is_proposer: bool,
    /// True if the person decides on the requests of others there.
    decides_on_others: bool,
    /// The reason that the person has typed into the form.
    reason: String,
    /// Sent with the form, so that a second click gets the answer of the first.
    request_id: String,
    errors: Errors,
}

impl Page {
    /// Reads the access request, and what the signed-in person may do with it.
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let request = GetAccessRequestRequest { id: id.to_owned() };
        let answer = gateway.access_requests(person.clone()).get_access_request(request).await?;
        let request = answer.into_inner().access_request.ok_or_else(Problem::internal)?;
        let user_id = user().unwrap_or_default().id;
        let is_own = user_id == request.requester_id;
        let decides_on_others = is_own
            && gateway.allows(person.clone(), &request.organisation_id, "requests.decide").await?;
        Ok(Self {
            is_own,
            decides_on_others,
            is_proposer: user_id == request.proposed_by_id,
            roles: about_roles(gateway, person, &request).await,
            request,
            reason: String::new(),
            request_id: gateway.clock.new_id().to_string(),
            errors: Errors::default(),
        })
    }

    fn is_pending(&self) -> bool {
        self.request.state() == AccessRequestState::Pending
    }

    /// Says who wrote the reason.
    fn writer(&self) -> String {
        let proposer = &self.request.proposed_by_display_name;
        match (self.is_proposer, self.is_own) {
            (true, _) => say("you-wrote"),
            (_, true) if proposer.is_empty() => say("you-wrote"),
            _ if proposer.is_empty() => {
                say_with("person-writes", "person", &self.request.requester_display_name)
            }
            _ => say_with("person-writes", "person", proposer),
        }
    }

    fn due_on(&self) -> String {
        date(self.request.due_at)
    }

    fn decided_on(&self) -> String {
        date(self.request.decided_at)
    }

    /// Returns the state of the request as a sentence.
    fn outcome(&self) -> String {
        match self.request.state() {
            AccessRequestState::Pending if self.request.overdue => say("request-overdue"),
            AccessRequestState::Pending | AccessRequestState::Unspecified => say("request-pending"),
            AccessRequestState::Approved => say("request-approved"),
            AccessRequestState::Rejected => say("request-rejected"),
            AccessRequestState::Withdrawn => say("request-withdrawn"),
            AccessRequestState::Expired => say("request-expired"),
        }
    }

    /// Says why the person cannot decide on the request. Empty if they can, and for people who do not expect
    /// to decide.
    fn obstacle(&self) -> String {
        match &*self.request.obstacle {
            "" => String::new(),
            "OWN_REQUEST" if self.decides_on_others => say("request-obstacle-own"),
            "OWN_REQUEST" if self.is_own => String::new(),
            "OWN_REQUEST" => say("request-obstacle-involved"),
            "GRANT_CEILING_EXCEEDED" => say("request-above-ceiling"),
            "ORGANISATION_ARCHIVED" => say("request-obstacle-archived"),
            _ => say("request-obstacle-permission"),
        }
    }
}

/// Returns the name of each requested role, and a sentence about it. The sentence is empty for a role that the
/// person cannot read.
async fn about_roles(
    gateway: &Gateway,
    person: &Auth,
    request: &AccessRequest,
) -> Vec<(String, String)> {
    let application_id = request.application_id.clone();
    let organisation_id = match application_id.is_empty() {
        true => request.organisation_id.clone(),
        false => String::new(),
    };
    let of_place = ListRolesRequest { organisation_id, application_id, ..Default::default() };
    let listed = list_roles(gateway, person, of_place).await.unwrap_or_default();
    let about = |key: &String| match listed.iter().find(|role| role.key == *key) {
        None => String::new(),
        Some(role) if role.application_id.is_empty() => role_in_words(role),
        Some(_) => say("access-ask-about-application"),
    };
    let names = request.role_display_names.iter().map(|it| role_name(it));
    names.zip(request.roles.iter().map(about)).collect()
}

/// `GET /access-requests/{id}`: shows an access request and its state.
///
/// People who may decide it get a form to approve or reject. The requester gets a form to withdraw it.
///
/// Errors: 303 to the sign-in page without a session; 404 for a request that the person may not see.
async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, Page::read(&gateway, &person, &id).await?))
}

/// `POST /access-requests/{id}`: approves, rejects or withdraws the access request, and leads back to its
/// page (303).
///
/// Errors: 422 with the page and a message, if a rejection has no reason or the request cannot be decided
/// like this.
async fn decide(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let reason = form.text("reason").trim().replace("\r\n", "\n");
    let decide = async {
        if form.text("decision") == "reject" && reason.is_empty() {
            return Err(Refusal::Typed(Errors::one("reason", say("enter-reason"))));
        }
        Ok(settle(&gateway, &person, &id, &form, &reason).await?)
    };
    let Err(refusal) = form.submit(decide).await else {
        return Ok(Redirect::to(&format!("/access-requests/{id}")).into_response());
    };
    let errors = refusal.explain(refusals::DECISION)?;
    let content = Page::read(&gateway, &person, &id).await?;
    Ok(page(errors.status(), Page { reason, errors, ..content }))
}

async fn settle(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    form: &Form,
    reason: &str,
) -> Result<(), Problem> {
    let request_id = form.text("request_id").to_owned();
    let id = id.to_owned();
    let reason = reason.to_owned();
    let mut requests = gateway.access_requests(person.clone());
    match form.text("decision") {
        "approve" => {
            let request = ApproveAccessRequestRequest { id, reason, request_id };
            requests.approve_access_request(request).await?;
        }
        "reject" => {
            let request = RejectAccessRequestRequest { id, reason, request_id };
            requests.reject_access_request(request).await?;
        }
        "withdraw" => {
            let request = WithdrawAccessRequestRequest { id, request_id };
            requests.withdraw_access_request(request).await?;
        }
        _ => {
            return Err(Problem::malformed(
                "The form has no decision. Open the page again and use one of its buttons.",
            ));
        }
    }
    Ok(())
}
