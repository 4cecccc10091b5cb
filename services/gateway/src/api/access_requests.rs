//! Access requests: a member asks for a role or an application, and somebody else decides.

use api::{
    Reason::*,
    organisation::v1::{access_request_service_client::AccessRequestServiceClient, *},
};
use serde_json::json;
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        // `organisation_id` may be in the query, in the body, or in both with the same value.
        Operation::post("/api/access-requests", 201)
            .named("createAccessRequest", "Request a role or access to an application")
            .idempotent()
            .query(Field::some::<CreateAccessRequestRequest>(&["organisation_id"]))
            .body(Field::all::<CreateAccessRequestRequest>(&[]))
            // Nobody can ask for an application in the name of another member.
            .body_example(json!({
                "organisation_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715",
                "role": "approver",
                "reason": "I plan the timetable."
            }))
            .answers::<AccessRequest>()
            .with_location("/api/access-requests/{id}")
            .refuses(&[PermissionMissing, GrantCeilingExceeded, ConfirmationRequired])
            .refuses(&[OrganisationNotFound, ApplicationNotFound, MembershipNotFound])
            .refuses(&[AccessRequestPending, AlreadyGranted, MemberRequired, OrganisationArchived])
            .refuses(&[OrganisationSuspended, DomainNotAllowed, PasswordAccountsRefused])
            .refuses(&[SecondFactorRequired])
            .forward::<CreateAccessRequestRequest>(),
        Operation::get("/api/access-requests", 200)
            .named("listAccessRequests", "List access requests")
            .query(Field::all::<ListAccessRequestsRequest>(&[]))
            .answers::<ListAccessRequestsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound, SecondFactorRequired])
            .forward::<ListAccessRequestsRequest>(),
        Operation::get("/api/access-requests/{id}", 200)
            .named("getAccessRequest", "Read an access request")
            .answers::<AccessRequest>()
            .refuses(&[AccessRequestNotFound])
            .forward::<GetAccessRequestRequest>(),
        Operation::patch("/api/access-requests/{id}", 200)
            .named("updateAccessRequest", "Approve, reject or withdraw an access request")
            .idempotent()
            .body([
                Field::one_of("status", &DECISIONS, "The new status."),
                Field::text("reason", "The reason, at most 1000 characters; required to reject."),
            ])
            .required(&["status"])
            .answers::<AccessRequest>()
            .refuses(&[PermissionMissing, OwnRequest, GrantCeilingExceeded, RequesterRequired])
            .refuses(&[RoleNotInvitable, ConfirmationRequired, AccessRequestNotFound])
            .refuses(&[OrganisationNotFound, AccessRequestSettled, MemberRequired])
            .refuses(&[InvitationSuperseded])
            .refuses(&[OrganisationArchived, OrganisationSuspended, RoleFromGroup, LastOwner])
            .refuses(&[DomainNotAllowed, PasswordAccountsRefused, AccountUnusable])
            .refuses(&[MembershipOutlastsOffer])
            .handle(update),
        Operation::get("/api/me/access-requests", 200)
            .named("listOwnAccessRequests", "List the caller's own access requests")
            .query(Field::all::<ListOwnAccessRequestsRequest>(&[]))
            .answers::<ListAccessRequestsResponse>()
            .handle(list_own),
    ]
}

#[derive(Clone, Copy)]
enum Decision {
    Approve,
    Reject,
    Withdraw,
}

const DECISIONS: [(&str, Decision); 3] = [
    ("approved", Decision::Approve),
    ("rejected", Decision::Reject),
    ("withdrawn", Decision::Withdraw),
];

/// Approves, rejects or withdraws an access request.
///
/// Only the requester, or the person who proposed it, can withdraw it, without a reason.
async fn update(mut call: Call) -> Reply {
    let reason = call.body.text("reason");
    match call.choice("status", &DECISIONS)? {
        Decision::Approve => {
            let request = call.request()?.map(|it| ApproveAccessRequestRequest { reason, ..it });
            call.answer(service(&call).approve_access_request(request).await)
        }
        Decision::Reject => {
            let request = call.request()?.map(|it| RejectAccessRequestRequest { reason, ..it });
            call.answer(service(&call).reject_access_request(request).await)
        }
        Decision::Withdraw => {
            if !reason.is_empty() {
                call.body
                    .fields
                    .reject("reason", "expected to be left out: a withdrawal has no reason");
            }
            call.forward::<WithdrawAccessRequestRequest>().await
        }
    }
}

/// Lists the caller's own access requests.
async fn list_own(mut call: Call) -> Reply {
    let response = service(&call).list_own_access_requests(call.request()?).await;
    let page = call.response(response)?;
    call.answer(Ok(ListAccessRequestsResponse {
        access_requests: page.access_requests,
        next_page_token: page.next_page_token,
        total_size: 0,
    }
    .into()))
}

fn service(call: &Call) -> AccessRequestServiceClient<Peer> {
    call.gateway.access_requests(call.auth.clone())
}
