use api::identity::v1::{
    DirectoryFailure, FinishDirectorySignInResponse, begin_directory_sign_in_request::Person,
};
use axum::{extract::State, response::Response};
use gateway_web::{
    Form,
    http::{clients::Gateway, visitor::Visitor},
};

use super::{
    error::LinkError,
    link::{Link, LinkToken},
};
use crate::directory;

/// `POST /invitations/{token}/directory`: leads the invitee to their identity provider (303). They accept when they come back.
///
/// Errors: 503 with a page if the directory is unavailable; the pages of [`super::open`].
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
            FinishDirectorySignInResponse {
                failure: DirectoryFailure::Unavailable.into(),
                directory_display_name: link.directory,
                ..Default::default()
            },
            &return_to.next,
            false,
        )),
        led => Ok(led?),
    }
}
