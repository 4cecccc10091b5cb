use api::organisation::v1::{ReissueInvitationRequest, RevokeInvitationRequest};
use service::Auth;

use crate::{
    http::{clients::Gateway, problem::Problem},
    pages::{organisation::invite::results::refusal_of_address, rights::role_name},
    say, say_with,
};

/// Sends an invitation again. With the action `revoke`, takes it back instead.
///
/// The inner error is a sentence for the page. The outer one is a problem that people cannot correct.
pub(in crate::pages::organisation) async fn apply(
    gateway: &Gateway,
    person: &Auth,
    action: &str,
    (id, request_id): (String, String),
) -> Result<Result<(), String>, Problem> {
    let mut invitations = gateway.invitations(person.clone());
    let done = if action == "revoke" {
        let request = RevokeInvitationRequest { id, request_id };
        invitations.revoke_invitation(request).await.map(|_| ())
    } else {
        let request = ReissueInvitationRequest { id, request_id };
        invitations.reissue_invitation(request).await.map(|_| ())
    };
    let Err(status) = done else { return Ok(Ok(())) };
    let problem = Problem::from(status);
    if let Some(sentence) = refusal_of_address(&problem) {
        return Ok(Err(sentence));
    }
    let role = problem.metadata.get("role").map_or("", String::as_str);
    Ok(Err(match &*problem.reason {
        "GRANT_CEILING_EXCEEDED" => say_with("invite-above-ceiling", "role", &role_name(role)),
        "INVITATION_ACCEPTED"
        | "INVITATION_DECLINED"
        | "INVITATION_REVOKED"
        | "INVITATION_EXPIRED" => say("invitation-settled"),
        "PERMISSION_MISSING" => say("problem-forbidden"),
        _ => return Err(problem),
    }))
}
