use axum::{extract::State, response::Response};
use gateway_web::{
    Form,
    http::{clients::Gateway, visitor::Visitor},
    session::Session,
};

use super::{
    error::{DeadEnd, LinkError},
    join::{join, join_after_sign_in},
    link::{Link, LinkToken},
    sign_in::sign_in,
};

/// `POST /invitations/{token}/accept`: makes the invitee a member. Unless they are signed in at this browser,
/// the form has their password, and signs them in.
///
/// Only the invitee can accept. A form that is submitted twice shows the same page twice.
///
/// Errors: 422 with the form for a wrong password; 429 with the form and the waiting time; 409 with the
/// enrolment form if the person has no password yet; the pages of [`super::open`].
pub(super) async fn accept(
    State(gateway): State<Gateway>,
    token: LinkToken,
    visitor: Visitor,
    earlier: Session,
    form: Form,
) -> Result<Response, LinkError> {
    let link = Link::submitted(&gateway, token).await?;
    if let Some(invitee) = earlier.0.as_ref().filter(|_| link.is_signed_in()) {
        return join(&gateway, &link, invitee).await;
    }
    let invitee = match sign_in(&gateway, &visitor, &link, &form).await {
        Err(_) if link.is_accepted => return Err(DeadEnd::used(link.redirect_url.clone())),
        invitee => invitee?,
    };
    join_after_sign_in(&gateway, &link, invitee, earlier).await
}
