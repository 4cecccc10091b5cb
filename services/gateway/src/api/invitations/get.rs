use api::organisation::v1::GetInvitationRequest;
use axum::extract::State;

use super::{InvitationView, View, respond};
use crate::{
    api::{answer::Answer, openapi::Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Id, Query, ensure_valid},
        problem::Problem,
    },
};

/// `GET /api/organisation-invitations/{id}?view=` → 200: returns one invitation.
///
/// An invitation that the caller may not see gets the same response as one that does not exist.
pub(super) async fn get(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut query: Query,
) -> Result<Answer<InvitationView>, Problem> {
    let view = View::read(&mut query);
    ensure_valid([query.finish()])?;
    let mut invitations = gateway.invitations(bearer.into());
    let answer = invitations.get_invitation(GetInvitationRequest { id }).await?.into_inner();
    respond(answer.invitation, view)
}

pub(super) fn about() -> Operation {
    Operation::new("Read an invitation", 200)
        .query([View::field()])
        .answers::<InvitationView>()
        .with_etag()
        .refuses(404, &["INVITATION_NOT_FOUND"])
}
