use api::organisation::v1::{
    Membership, ResumeMembershipRequest, SuspendMembershipRequest, UpdateMembershipRequest,
};
use axum::extract::State;
use prost_types::FieldMask;
use serde_json::json;
use service::Auth;

use super::{Member, resolve_me, respond};
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Ids, Object, ensure_valid},
        problem::Problem,
    },
};

/// The statuses that can be set, each with true if it suspends the membership.
const STATUSES: [(&str, bool); 2] = [("active", false), ("suspended", true)];

/// `PATCH /api/organisations/{id}/members/{user_id}` → 200: changes, suspends or resumes a membership.
///
/// `{"roles"?, "valid_from"?, "expires_at"?}` changes the fields that are in the body; `null` removes a time
/// limit. With an `etag` the change happens only if nobody has changed the membership since.
///
/// `{"status": "suspended" | "active"}` suspends or resumes the membership, and cannot be combined with other
/// fields.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Ids((organisation_id, user_id)): Ids<(String, String)>,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Member>, Problem> {
    let user_id = resolve_me(user_id);
    if !body.present(&["status"]).is_empty() {
        return suspend(&gateway, bearer.into(), (organisation_id, user_id), headers, body).await;
    }
    let paths = body.changes(&["roles", "valid_from", "expires_at"]);
    let membership = Membership {
        organisation_id,
        user_id,
        roles: body.texts("roles"),
        valid_from: body.time("valid_from"),
        expires_at: body.time("expires_at"),
        etag: headers.etag(body.text("etag")),
        ..Membership::default()
    };
    ensure_valid([std::mem::take(&mut headers.fields), body.finish()])?;
    let request = UpdateMembershipRequest {
        membership: Some(membership),
        update_mask: Some(FieldMask { paths }),
        request_id: headers.request_id.clone(),
    };
    let answer = gateway.memberships(bearer.into()).update_membership(request).await;
    let answer = answer.map_err(|status| {
        headers.to_problem(status).renaming("membership.", "").renaming("organisation_id", "id")
    })?;
    respond(answer.into_inner().membership)
}

async fn suspend(
    gateway: &Gateway,
    auth: Auth,
    (organisation_id, user_id): (String, String),
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Member>, Problem> {
    headers.reject_if_match();
    body.require_alone("status");
    let suspended = body.one_of("status", &STATUSES);
    ensure_valid([headers.fields, body.finish()])?;
    let request_id = headers.request_id;
    let mut memberships = gateway.memberships(auth);
    let answer = if suspended {
        let request = SuspendMembershipRequest { organisation_id, user_id, request_id };
        memberships.suspend_membership(request).await.map(|answer| answer.into_inner().membership)
    } else {
        let request = ResumeMembershipRequest { organisation_id, user_id, request_id };
        memberships.resume_membership(request).await.map(|answer| answer.into_inner().membership)
    };
    respond(answer.map_err(|status| Problem::from(status).renaming("organisation_id", "id"))?)
}

pub(super) fn about() -> Operation {
    Operation::new("Change a member's roles or time, suspend them, or resume them", 200)
        .repeatable()
        .conditional()
        .body([
            Field::texts(
                "roles",
                "The keys of all roles of the member. They replace the current roles.",
            ),
            Field::time("valid_from", "When the membership begins.").nullable(),
            Field::time("expires_at", "When the membership ends.").nullable(),
            Field::text("etag", "The version to change, as in `If-Match`."),
            Field::one_of(
                "status",
                &STATUSES,
                "Suspends or resumes the membership; send no other field with it.",
            ),
        ])
        .body_example(json!({"roles": ["approver", "user"], "expires_at": null}))
        .answers::<Member>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED", "ROLE_NOT_INVITABLE"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "MEMBERSHIP_NOT_FOUND"])
        .refuses(409, &["LAST_OWNER", "ORGANISATION_ARCHIVED", "APPROVAL_REQUIRED"])
}
