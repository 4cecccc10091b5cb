//! Chooses the organisation that an invitee has just joined, for their next sign-in to an application.
//!
//! The application begins that sign-in, and knows nothing of the invitation. So a cookie carries the choice, as
//! `USER.ORGANISATION`. It grants nothing: it stands for a click on the page that lists the person's organisations.

use api::organisation::v1::Invitation;
use axum::response::Response;
use kernel::Duration;

use crate::{
    http::{
        clients::Gateway,
        cookies::{self, JOINED_COOKIE_LIFETIME},
    },
    request_context::{joined_cookie, user},
};

/// Replaces the organisation in the cookie of a person who has joined more than one.
const SEVERAL: &str = "several";

/// Notes that the signed-in person has accepted these invitations. Those that wait for approval do not count.
pub fn remember(gateway: &Gateway, answer: &mut Response, accepted: &[Invitation]) {
    let joined = accepted.iter().filter(|it| it.access_request_id.is_empty());
    let mut joined = joined.map(|it| it.organisation_id.clone());
    let Some(first) = joined.next() else { return };
    let Some(user) = user() else { return };
    let is_only = joined.chain(read()).all(|other| other == first);
    let value = format!("{}.{}", user.id, if is_only { &first } else { SEVERAL });
    cookies::set(gateway, answer, cookies::joined_name(gateway), &value, JOINED_COOKIE_LIFETIME);
}

/// Returns the organisation that the signed-in person has just joined, if there is exactly one.
pub fn organisation() -> Option<String> {
    read().filter(|it| it != SEVERAL)
}

/// Lets the person choose for themselves at later sign-ins.
pub fn forget(gateway: &Gateway, mut answer: Response) -> Response {
    if read().is_some() {
        cookies::set(gateway, &mut answer, cookies::joined_name(gateway), "", Duration::zero());
    }
    answer
}

/// Returns the second part of the cookie, unless another person has left it in this browser.
fn read() -> Option<String> {
    let cookie = joined_cookie()?;
    let (person, joined) = cookie.split_once('.')?;
    (person == user()?.id).then(|| joined.to_owned())
}
