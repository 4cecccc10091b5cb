use api::organisation::v1::{
    ApproveAccessRequestRequest, RejectAccessRequestRequest, WithdrawAccessRequestRequest,
};
use axum::{Json, extract::State};

use super::{AccessRequest, respond};
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, ensure_valid},
        problem::Problem,
    },
};

#[derive(Clone, Copy)]
enum Decision {
    Approve,
    Reject,
    Withdraw,
}

const DECISIONS: [(&str, Option<Decision>); 3] = [
    ("approved", Some(Decision::Approve)),
    ("rejected", Some(Decision::Reject)),
    ("withdrawn", Some(Decision::Withdraw)),
];

/// `PATCH /api/access-requests/{id} {"status": "approved" | "rejected" | "withdrawn", "reason"?}` → 200:
/// approves, rejects or withdraws an access request.
///
/// Only the requester, or the person who proposed it, can withdraw it, without a reason.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Json<AccessRequest>, Problem> {
    headers.reject_if_match();
    let reason = body.text("reason");
    body.require_alone("status");
    let decision = body.one_of("status", &DECISIONS);
    if matches!(decision, Some(Decision::Withdraw)) && !reason.is_empty() {
        body.fields.reject("reason", "expected to be left out: a withdrawal has no reason");
    }
    ensure_valid([headers.fields, body.finish()])?;
    let request_id = headers.request_id;
    let mut requests = gateway.access_requests(bearer.into());
    respond(match decision.ok_or_else(Problem::internal)? {
        Decision::Approve => {
            let request = ApproveAccessRequestRequest { id, reason, request_id };
            requests.approve_access_request(request).await?.into_inner().access_request
        }
        Decision::Reject => {
            let request = RejectAccessRequestRequest { id, reason, request_id };
            requests.reject_access_request(request).await?.into_inner().access_request
        }
        Decision::Withdraw => {
            let request = WithdrawAccessRequestRequest { id, request_id };
            requests.withdraw_access_request(request).await?.into_inner().access_request
        }
    })
}

pub(super) fn about() -> Operation {
    Operation::new("Approve, reject or withdraw an access request", 200)
        .repeatable()
        .body([
            Field::one_of("status", &DECISIONS, "The new status.").required(),
            Field::text("reason", "The reason, at most 1000 characters; required to reject."),
        ])
        .answers::<AccessRequest>()
        .refuses(403, &["PERMISSION_MISSING", "OWN_REQUEST", "GRANT_CEILING_EXCEEDED"])
        .refuses(403, &["REQUESTER_REQUIRED", "ROLE_NOT_INVITABLE"])
        .refuses(404, &["ACCESS_REQUEST_NOT_FOUND", "ORGANISATION_NOT_FOUND"])
        .refuses(409, &["ACCESS_REQUEST_SETTLED", "MEMBER_REQUIRED", "ORGANISATION_ARCHIVED"])
        .refuses(409, &["DOMAIN_NOT_ALLOWED"])
}
