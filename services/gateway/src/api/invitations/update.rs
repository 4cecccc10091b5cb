use api::organisation::v1::{
    AcceptInvitationRequest, DeclineInvitationRequest, Invitation as ProtoInvitation,
    RevokeInvitationRequest, UpdateInvitationRequest,
};
use axum::extract::State;
use prost_types::FieldMask;
use serde_json::json;
use service::Auth;

use super::{InvitationView, View, offer, respond};
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, Query, ensure_valid},
        problem::Problem,
    },
};

#[derive(Clone, Copy)]
enum Outcome {
    Accept,
    Decline,
    Revoke,
}

const OUTCOMES: [(&str, Option<Outcome>); 3] = [
    ("accepted", Some(Outcome::Accept)),
    ("declined", Some(Outcome::Decline)),
    ("revoked", Some(Outcome::Revoke)),
];

/// `PATCH /api/organisation-invitations/{id}` → 200: accepts, declines, revokes or changes an invitation.
///
/// `{"status": "accepted" | "declined"}` is for the invitee, `{"status": "revoked"}` for everybody who may
/// revoke invitations there. `status` cannot be combined with other fields.
///
/// All other fields change a pending invitation; `null` removes a value. With an `etag` the change happens
/// only if nobody has changed the invitation since.
///
/// Source: `sources/002`, "User Accepts Invitation".
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut query: Query,
    mut body: Object,
) -> Result<Answer<InvitationView>, Problem> {
    let view = View::read(&mut query);
    if !body.present(&["status"]).is_empty() {
        return settle(&gateway, bearer.into(), id, headers, (view, query, body)).await;
    }
    let offered = offer::fields();
    let names = offered.iter().map(|field| field.name);
    let names: Vec<_> = ["status", "expires_at"].into_iter().chain(names).collect();
    let mut paths = body.changes(&names);
    let names_role = paths.iter().any(|path| path == "role");
    for path in &mut paths {
        if path == "role" {
            "roles".clone_into(path);
        }
    }
    let changed = ProtoInvitation {
        id,
        expires_at: body.time("expires_at"),
        etag: headers.etag(body.text("etag")),
        ..offer::read(&mut body)
    };
    ensure_valid([std::mem::take(&mut headers.fields), query.finish(), body.finish()])?;
    let request = UpdateInvitationRequest {
        invitation: Some(changed),
        update_mask: Some(FieldMask { paths }),
        request_id: headers.request_id.clone(),
    };
    let answer = gateway.invitations(bearer.into()).update_invitation(request).await;
    let answer = answer.map_err(|status| {
        let problem = headers.to_problem(status).renaming("invitation.", "");
        if names_role { problem.renaming("roles", "role") } else { problem }
    })?;
    respond(answer.into_inner().invitation, view)
}

async fn settle(
    gateway: &Gateway,
    auth: Auth,
    id: String,
    mut headers: ChangeHeaders,
    (view, query, mut body): (View, Query, Object),
) -> Result<Answer<InvitationView>, Problem> {
    headers.reject_if_match();
    body.require_alone("status");
    let outcome = body.one_of("status", &OUTCOMES);
    ensure_valid([headers.fields, query.finish(), body.finish()])?;
    let request_id = headers.request_id;
    let mut invitations = gateway.invitations(auth);
    let invitation = match outcome.ok_or_else(Problem::internal)? {
        Outcome::Accept => {
            let request = AcceptInvitationRequest { id, request_id };
            invitations.accept_invitation(request).await?.into_inner().invitation
        }
        Outcome::Decline => {
            let request = DeclineInvitationRequest { id, request_id };
            invitations.decline_invitation(request).await?.into_inner().invitation
        }
        Outcome::Revoke => {
            let request = RevokeInvitationRequest { id, request_id };
            invitations.revoke_invitation(request).await?.into_inner().invitation
        }
    };
    respond(invitation, view)
}

pub(super) fn about() -> Operation {
    Operation::new("Accept, decline, revoke or change an invitation", 200)
        .repeatable()
        .conditional()
        .query([View::field()])
        .body([
            Field::one_of("status", &OUTCOMES, "The new status; send no other field with it."),
            Field::time("expires_at", "When the link stops working."),
            Field::text("etag", "The version to change, as in `If-Match`."),
        ])
        .body(offer::fields())
        .body_example(json!({"status": "accepted"}))
        .answers::<InvitationView>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "INVITEE_REQUIRED", "GRANT_CEILING_EXCEEDED"])
        .refuses(403, &["ROLE_NOT_INVITABLE", "CALLBACK_NOT_REGISTERED"])
        .refuses(404, &["INVITATION_NOT_FOUND", "APPLICATION_NOT_FOUND"])
        .refuses(409, &["INVITATION_ACCEPTED", "INVITATION_REVOKED", "INVITATION_EXPIRED"])
        .refuses(409, &["INVITATION_DECLINED", "INVITER_LOST_RIGHT", "ORGANISATION_ARCHIVED"])
        .refuses(
            409,
            &["DOMAIN_NOT_ALLOWED", "APPLICATION_WITHOUT_REDIRECT", "MEMBERSHIP_SUSPENDED"],
        )
}
