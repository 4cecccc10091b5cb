use api::identity::v1::{DirectoryFailure, begin_directory_sign_in_request::Person};
use axum::{
    extract::State,
    response::{IntoResponse, Redirect, Response},
};

use super::{Link, LinkError, LinkToken, join::join_after_sign_in};
use crate::{
    http::{clients::Gateway, visitor::Visitor},
    pages::directory,
    web::{
        form::Form,
        session::{NewSession, Session},
    },
};

/// `POST /invitations/{token}/directory`: leads the invitee to their directory (303). They accept when they come back.
///
/// Errors: 503 with a page if the directory is away; the pages of [`super::open`].
pub(super) async fn lead(
    State(gateway): State<Gateway>,
    token: LinkToken,
    visitor: Visitor,
    _: Form,
) -> Result<Response, LinkError> {
    let link = Link::read(&gateway, token).await?;
    let return_to = link.acceptance();
    let person = Person::LinkToken(link.token);
    match directory::lead(&gateway, gateway.peers.own().await?, &visitor, person, &return_to).await
    {
        Err(problem) if problem.reason.starts_with("DIRECTORY_") => Ok(directory::failed(
            DirectoryFailure::Unavailable,
            &link.directory,
            &return_to.next,
            false,
        )),
        led => Ok(led?),
    }
}

/// Returns the token of a link, if the page `next` accepts its invitation.
pub(in crate::pages) fn token_in(next: &str) -> Option<LinkToken> {
    Some(LinkToken(next.strip_prefix("/invitations/")?.strip_suffix("/accept")?.to_owned()))
}

/// Accepts the invitation for an invitee who has come back from their directory.
pub(in crate::pages) async fn join_from_directory(
    gateway: &Gateway,
    token: LinkToken,
    session: NewSession,
    earlier: Session,
) -> Result<Response, LinkError> {
    match Link::submitted(gateway, token).await {
        Ok(link) if link.is_signed_in() => {
            join_after_sign_in(gateway, &link, session, earlier).await
        }
        // The invitation has ended, or is on its way to the person's account. The start page shows those that wait.
        _ => Ok(session.keep(gateway, earlier, Redirect::to("/").into_response()).await),
    }
}
