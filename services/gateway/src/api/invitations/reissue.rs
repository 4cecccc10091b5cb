use api::organisation::v1::ReissueInvitationRequest;
use axum::extract::State;

use super::{InvitationView, View, respond};
use crate::{
    api::{answer::Answer, openapi::Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Query, ensure_valid},
        problem::Problem,
    },
};

/// `POST /api/organisation-invitations/{id}/reissue` → 200: sends a new mail with a new link.
///
/// The earlier link stops working. The request has no body.
pub(super) async fn reissue(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut query: Query,
) -> Result<Answer<InvitationView>, Problem> {
    headers.reject_if_match();
    let view = View::read(&mut query);
    ensure_valid([headers.fields, query.finish()])?;
    let request = ReissueInvitationRequest { id, request_id: headers.request_id };
    let answer = gateway.invitations(bearer.into()).reissue_invitation(request).await?;
    respond(answer.into_inner().invitation, view)
}

pub(super) fn about() -> Operation {
    Operation::new("Issue a new link and send a new mail", 200)
        .repeatable()
        .query([View::field()])
        .answers::<InvitationView>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED", "ROLE_NOT_INVITABLE"])
        .refuses(404, &["INVITATION_NOT_FOUND", "ROLE_NOT_FOUND"])
        .refuses(409, &["INVITATION_ACCEPTED", "INVITATION_REVOKED", "INVITATION_DECLINED"])
        .refuses(409, &["INVITATION_PENDING", "ORGANISATION_ARCHIVED", "DOMAIN_NOT_ALLOWED"])
        .refuses(409, &["MEMBERSHIP_SUSPENDED", "INVITER_LOST_RIGHT"])
        .refuses(429, &["TOO_MANY_INVITATIONS"])
}
