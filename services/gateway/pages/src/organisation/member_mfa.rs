//! The buttons with which an administrator asks for a member's new phone number, or for their MFA reset.

use api::{
    Reason,
    organisation::v1::{RequestMemberFactorResetRequest, RequestMemberPhoneUpdateRequest},
};
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormRejection, Submitted,
    form::request_id_for,
    http::{clients::Gateway, problem::Problem},
    notice::notice,
};
use kernel::parse_id;

/// `POST /organisations/{id}/members/{user_id}/phone`: sends the request. The answer is the same for every member.
///
/// Errors: 429 after too many requests.
pub(super) async fn request_phone(
    State(gateway): State<Gateway>,
    Path((organisation_id, user_id)): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let member = member_path(&organisation_id, &user_id)?;
    let request_id = request_id_for(form.text("request_id"), "phone");
    let request = RequestMemberPhoneUpdateRequest { organisation_id, user_id, request_id };
    match form.submit(gateway.memberships(person).request_member_phone_update(request)).await {
        Ok(_) => Ok(notice(StatusCode::OK, "phone-requested", Some(&member))),
        Err(rejection) => refused(rejection, &member),
    }
}

/// `POST /organisations/{id}/members/{user_id}/factor-reset`: asks the platform for the member's MFA reset. The answer
/// is the same for every member.
///
/// Errors: 429 after too many requests.
pub(super) async fn request_reset(
    State(gateway): State<Gateway>,
    Path((organisation_id, user_id)): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let member = member_path(&organisation_id, &user_id)?;
    let request_id = request_id_for(form.text("request_id"), "factor-reset");
    let request = RequestMemberFactorResetRequest { organisation_id, user_id, request_id };
    match form.submit(gateway.memberships(person).request_member_factor_reset(request)).await {
        Ok(_) => Ok(notice(StatusCode::OK, "reset-requested", Some(&member))),
        Err(rejection) => refused(rejection, &member),
    }
}

fn member_path(organisation_id: &str, user_id: &str) -> Result<String, Problem> {
    parse_id(organisation_id).and(parse_id(user_id)).map_err(|_| Problem::path_unknown())?;
    Ok(format!("/organisations/{organisation_id}/members/{user_id}"))
}

fn refused(rejection: FormRejection, member: &str) -> Result<Response, Problem> {
    if rejection.is(Reason::TooManyPhoneRequests) || rejection.is(Reason::TooManyResetRequests) {
        Ok(notice(StatusCode::TOO_MANY_REQUESTS, "mfa-request-too-many", Some(member)))
    } else {
        rejection.fail_unless_kept().map(|()| Redirect::to(member).into_response())
    }
}
