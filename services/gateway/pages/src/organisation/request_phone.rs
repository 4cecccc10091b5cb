//! The button with which an administrator asks a member to update their phone number.

use api::{Reason, organisation::v1::RequestMemberPhoneUpdateRequest};
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Submitted,
    form::request_id_for,
    http::{clients::Gateway, problem::Problem},
    notice::notice,
};
use kernel::parse_id;

/// `POST /organisations/{id}/members/{user_id}/phone`: sends the request. The answer is the same for every member.
///
/// Errors: 429 after too many requests; 409 during an upgrade.
pub(super) async fn request(
    State(gateway): State<Gateway>,
    Path((organisation_id, user_id)): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    parse_id(&organisation_id).and(parse_id(&user_id)).map_err(|_| Problem::path_unknown())?;
    let member = format!("/organisations/{organisation_id}/members/{user_id}");
    let request_id = request_id_for(form.text("request_id"), "phone");
    let request = RequestMemberPhoneUpdateRequest { organisation_id, user_id, request_id };
    let mut memberships = gateway.memberships(person);
    let (status, message) = match form
        .submit(memberships.request_member_phone_update(request))
        .await
    {
        Ok(_) => (StatusCode::OK, "phone-requested"),
        Err(it) if it.is(Reason::TooManyPhoneRequests) => {
            (StatusCode::TOO_MANY_REQUESTS, "phone-request-too-many")
        }
        Err(it) if it.is(Reason::UpgradeInProgress) => {
            (StatusCode::CONFLICT, "phone-request-upgrade")
        }
        Err(it) => return it.fail_unless_kept().map(|()| Redirect::to(&member).into_response()),
    };
    Ok(notice(status, message, Some(&member)))
}
