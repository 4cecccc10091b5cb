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
    match gateway
        .invitations(Auth::Anonymous)
        .renew_invitation_link(request)
        .await
        .map_err(Problem::from)
    {
        Ok(_) => Ok(notice(StatusCode::OK, "renew-sent", None)),
        Err(problem) if problem.reason() == Reason::TooManyInvitations => {
            Ok(notice(problem.status, "renew-later", None))
        }
        Err(problem) if problem.reason() == Reason::AddressSuppressed => {
            Ok(notice_with_help(problem.status, "renew-suppressed"))
        }
        Err(problem)
            if matches!(
                problem.reason(),
                Reason::InvitationPending | Reason::InvitationSuperseded
            ) =>
        {
            Ok(notice(StatusCode::GONE, "renew-superseded", Some("/sign-in")))
        }
        Err(problem) => Err(problem.into()),
    }
}
