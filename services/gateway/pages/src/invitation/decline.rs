use api::organisation::v1::{DeclineInvitationLinkRequest, InspectInvitationLinkRequest};
use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{Form, http::clients::Gateway, page};
use service::Auth;

use super::{error::LinkError, link::LinkToken};

#[derive(Template)]
#[template(path = "invitation/declined.html")]
struct Declined {
    /// Empty if the invitation was declined before: then its link no longer tells the name.
    organisation: String,
}

/// `POST /invitations/{token}/decline`: declines the invitation. The link is enough: people can decline
/// without an account, with one that is suspended, and twice.
///
/// Errors: the pages of [`super::open`].
pub(super) async fn decline(
    State(gateway): State<Gateway>,
    LinkToken(link_token): LinkToken,
    _: Form,
) -> Result<Response, LinkError> {
    let mut invitations = gateway.invitations(Auth::Anonymous);
    let request = InspectInvitationLinkRequest { link_token: link_token.clone() };
    let link = invitations.inspect_invitation_link(request).await?.into_inner();
    invitations.decline_invitation_link(DeclineInvitationLinkRequest { link_token }).await?;
    Ok(page(StatusCode::OK, Declined { organisation: link.organisation_display_name }))
}
