use api::organisation::v1::{ReissueInvitationRequest, RevokeInvitationRequest};
use service::Auth;
use tonic::Status;

use crate::{
    http::{clients::Gateway, problem::Problem},
    pages::refusals,
    web::{errors::Errors, refusal::Refusal},
};

/// Sends an invitation again. With the action `revoke`, takes it back instead.
pub(in crate::pages::organisation) async fn apply(
    gateway: &Gateway,
    person: &Auth,
    action: &str,
    id: String,
    request_id: String,
) -> Result<(), Status> {
    let mut invitations = gateway.invitations(person.clone());
    if action == "revoke" {
        invitations.revoke_invitation(RevokeInvitationRequest { id, request_id }).await.map(drop)
    } else {
        invitations.reissue_invitation(ReissueInvitationRequest { id, request_id }).await.map(drop)
    }
}

/// Says beside this field why [`apply`] was refused.
pub(in crate::pages::organisation) fn explain(
    refusal: Refusal,
    field: &'static str,
) -> Result<Errors, Problem> {
    let rows = [refusals::INVITED_ADDRESS, refusals::OFFER, refusals::EXISTING_INVITATION];
    refusal.explain(&refusals::beside(field, &rows))
}
