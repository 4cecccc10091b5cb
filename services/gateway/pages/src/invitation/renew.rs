use api::{Reason, organisation::v1::RenewInvitationLinkRequest};
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    Form,
    http::{clients::Gateway, problem::Problem},
    notice::{notice, notice_with_help},
};
use service::Auth;

use super::{error::LinkError, link::LinkToken};

/// `POST /invitations/{token}/renew`: emails a new link to the invited address. The page never shows that link.
///
/// Errors: 429 if too many invitations were sent; the pages of [`super::open`].
pub(super) async fn renew(
    State(gateway): State<Gateway>,
    LinkToken(link_token): LinkToken,
    _: Form,
) -> Result<Response, LinkError> {
    let request = RenewInvitationLinkRequest { link_token };
    let Err(status) = gateway.invitations(Auth::Anonymous).renew_invitation_link(request).await
    else {
        return Ok(notice(StatusCode::OK, "renew-sent", None));
    };
    let problem = Problem::from(status);
    Ok(match problem.reason() {
        Reason::TooManyInvitations => notice(problem.status, "renew-later", None),
        Reason::AddressSuppressed => notice_with_help(problem.status, "renew-suppressed"),
        Reason::InvitationPending | Reason::InvitationSuperseded => {
            notice(StatusCode::GONE, "renew-superseded", Some("/sign-in"))
        }
        Reason::JoinLinkEnded => notice_with_help(StatusCode::GONE, "join-link-ended"),
        Reason::JoinLinksDisabled => notice_with_help(StatusCode::FORBIDDEN, "join-link-paused"),
        _ => return Err(problem.into()),
    })
}
