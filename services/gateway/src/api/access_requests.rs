//! Access requests: a member asks for a role or an application, and somebody else decides.

mod create;
mod get;
mod list;
mod list_own;
mod update;

use api::organisation::v1::AccessRequestState;
use axum::Json;
use serde::Serialize;
use utoipa::ToSchema;

use super::openapi::{Routes, words};
use crate::http::{
    clients::Gateway,
    input::word_of,
    problem::Problem,
    timestamp::{Stamp, stamp_of},
};

pub(crate) fn routes() -> Routes<Gateway> {
    Routes::new()
        .post("/api/access-requests", create::create, create::about())
        .get("/api/access-requests", list::list, list::about())
        .get("/api/access-requests/{id}", get::get, get::about())
        .patch("/api/access-requests/{id}", update::update, update::about())
        .get("/api/me/access-requests", list_own::list_own, list_own::about())
        .tagged("access requests")
}

/// The name of each state in the API.
const STATES: [(&str, AccessRequestState); 5] = [
    ("pending", AccessRequestState::Pending),
    ("approved", AccessRequestState::Approved),
    ("rejected", AccessRequestState::Rejected),
    ("withdrawn", AccessRequestState::Withdrawn),
    ("expired", AccessRequestState::Expired),
];

fn states() -> utoipa::openapi::Object {
    words(&STATES)
}

/// A request for a role or for access to an application.
#[derive(Serialize, ToSchema)]
struct AccessRequest {
    id: String,
    organisation_id: String,
    organisation_display_name: String,
    requester_id: String,
    requester_email: String,
    requester_display_name: String,
    /// The administrator who proposed the role for the requester.
    proposed_by_id: Option<String>,
    proposed_by_display_name: Option<String>,
    /// The requested roles. With `application_id` they are roles of the application, otherwise of the
    /// organisation.
    roles: Vec<String>,
    /// The names of the roles, in the same order.
    role_display_names: Vec<String>,
    application_id: Option<String>,
    application_display_name: Option<String>,
    /// The name of an application, if the invitation also gives access to one. Answers to a change do not say it.
    offered_application_display_name: Option<String>,
    /// The keys of the roles in that application.
    offered_application_roles: Vec<String>,
    /// The invitation whose acceptance waits for this approval.
    invitation_id: Option<String>,
    /// The reason that the requester gave.
    reason: String,
    #[schema(schema_with = states)]
    status: &'static str,
    /// True if nobody decided the request by `due_at`.
    overdue: bool,
    /// True if nobody at the organisation or above it could decide. The request then went to the platform's
    /// support.
    no_approvers: bool,
    decided_by_id: Option<String>,
    decided_by_display_name: Option<String>,
    /// The reason that was given with the decision.
    decision_reason: Option<String>,
    created_at: Option<Stamp>,
    due_at: Option<Stamp>,
    expires_at: Option<Stamp>,
    decided_at: Option<Stamp>,
    /// The error that the caller would get if they decided now, such as `OWN_REQUEST`. It is null if they may
    /// decide, and in answers to a change.
    obstacle: Option<String>,
}

impl From<api::organisation::v1::AccessRequest> for AccessRequest {
    fn from(request: api::organisation::v1::AccessRequest) -> Self {
        let given = |text: String| Some(text).filter(|text| !text.is_empty());
        Self {
            status: word_of(request.state(), &STATES),
            id: request.id,
            organisation_id: request.organisation_id,
            organisation_display_name: request.organisation_display_name,
            requester_id: request.requester_id,
            requester_email: request.requester_email,
            requester_display_name: request.requester_display_name,
            proposed_by_id: given(request.proposed_by_id),
            proposed_by_display_name: given(request.proposed_by_display_name),
            roles: request.roles,
            role_display_names: request.role_display_names,
            application_id: given(request.application_id),
            application_display_name: given(request.application_display_name),
            offered_application_display_name: given(request.offered_application_display_name),
            offered_application_roles: request.offered_application_roles,
            invitation_id: given(request.invitation_id),
            reason: request.reason,
            overdue: request.overdue,
            no_approvers: request.no_approvers,
            decided_by_id: given(request.decided_by_id),
            decided_by_display_name: given(request.decided_by_display_name),
            decision_reason: given(request.decision_reason),
            created_at: stamp_of(request.created_at),
            due_at: stamp_of(request.due_at),
            expires_at: stamp_of(request.expires_at),
            decided_at: stamp_of(request.decided_at),
            obstacle: given(request.obstacle),
        }
    }
}

/// A page of access requests.
#[derive(Serialize, ToSchema)]
struct AccessRequests {
    access_requests: Vec<AccessRequest>,
    /// Empty on the last page.
    next_page_token: String,
    /// The number of matches on all pages, counted up to 1000, or up to 100 with `decidable`. 0 without
    /// `show_total`.
    total_size: i32,
}

impl AccessRequests {
    fn of(
        requests: Vec<api::organisation::v1::AccessRequest>,
        next_page_token: String,
        total_size: i32,
    ) -> Json<Self> {
        let access_requests = requests.into_iter().map(AccessRequest::from).collect();
        Json(Self { access_requests, next_page_token, total_size })
    }
}

/// Builds the response of every endpoint that returns one access request.
fn respond(
    request: Option<api::organisation::v1::AccessRequest>,
) -> Result<Json<AccessRequest>, Problem> {
    Ok(Json(request.ok_or_else(Problem::internal)?.into()))
}
