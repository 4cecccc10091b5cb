use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    FormErrors,
    http::{clients::Gateway, input::Query, visitor::Visitor},
    session::Session,
};

use super::{
    error::LinkError,
    forms,
    link::{Link, LinkToken},
};

/// `GET /invitations/{token}`: shows what the invitation offers.
///
/// An invitee who is signed in at this browser can accept with one click. If somebody else is signed in, the page asks
/// which of the two people wants to continue.
///
/// Errors: a link that cannot be used gets a page with the reason. The status is 404 if the link is unknown or was
/// replaced, 403 if the account or the membership is suspended, and 410 in all other cases.
pub(super) async fn open(
    State(gateway): State<Gateway>,
    token: LinkToken,
    visitor: Visitor,
    _: Session,
) -> Result<Response, LinkError> {
    let mut link = Link::read(&gateway, token).await?;
    // To enrol, an invitee may first have to complete a challenge, such as setting up a second factor. This call sets
    // `link.is_proved` if this browser has completed it.
    link.follow_challenge(&gateway, visitor).await;
    Ok(match link.other_person() {
        Some(person) => forms::other_person(&link, person),
        None => form(&link, false),
    })
}

/// `GET /invitations/{token}/accept` and `/enrol`: shows the form, even if somebody else is signed in.
///
/// Browsers request these paths when people reload the page or go back. `?way=password` asks for the password form
/// instead of the button for the invitee's directory (identity provider).
///
/// Errors: as for [`open`].
pub(super) async fn show_form(
    State(gateway): State<Gateway>,
    token: LinkToken,
    visitor: Visitor,
    _: Session,
    mut query: Query,
) -> Result<Response, LinkError> {
    let mut link = Link::read(&gateway, token).await?;
    link.follow_challenge(&gateway, visitor).await;
    Ok(form(&link, query.text("way") == "password"))
}

/// Chooses the form: the accept button for a signed-in invitee, the button for their identity provider, the sign-in
/// form, or the enrolment form.
fn form(link: &Link, wants_password: bool) -> Response {
    // An invitee who has completed the challenge is halfway through enrolling, so do not send them to their directory.
    let has_completed_challenge = link.is_proved;
    let uses_password = link.offers_password && (wants_password || has_completed_challenge);
    if link.is_signed_in() && !link.must_join_directory {
        forms::acceptance(link)
    } else if !link.directory.is_empty() && !uses_password {
        forms::directory(link)
    } else if link.is_enrolled {
        forms::sign_in(StatusCode::OK, link, FormErrors::default())
    } else {
        forms::enrolment(StatusCode::OK, link, FormErrors::default())
    }
}
