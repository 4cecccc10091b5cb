use api::{
    Reason,
    identity::v1::{EraseUserRequest, begin_directory_sign_in_request::Person},
};
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    Submitted,
    http::{clients::Gateway, problem::Problem, visitor::Visitor},
    notice::notice,
    second_factor::challenge_behind,
    session::{forget_session, set_user},
};

use super::show_with;
use crate::{
    directory, form_messages,
    second_factor::{ReturnTo, lead},
};

/// `POST /account/erase`: erases the own account, and says goodbye.
///
/// A person without a password may have to sign in at their identity provider first (303).
///
/// Errors: 422 with the page for a wrong password, or if somebody else must first become the owner of an
/// organisation.
pub(super) async fn erase(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let request =
        EraseUserRequest { id: String::new(), password: form.text("erase_password").to_owned() };
    let Err(rejection) = form.submit(gateway.users(person.clone()).erase_user(request)).await
    else {
        set_user(None);
        return Ok(forget_session(&gateway, notice(StatusCode::OK, "erased", None)));
    };
    if let Some(token) = challenge_behind(&rejection) {
        return lead(&gateway, &token, ReturnTo::page("/account?erase=1")).await;
    }
    if rejection.is(Reason::RecentSignInRequired)
        && let Ok(redirect) = directory::lead(
            &gateway,
            person.clone(),
            &visitor,
            Person::Connect(true),
            &ReturnTo::page("/account?erase=1"),
        )
        .await
    {
        return Ok(redirect);
    }
    let rows = [form_messages::ERASE_ACCOUNT, &form_messages::password("erase_password")].concat();
    show_with(&gateway, &person, rejection.explain(&rows)?).await
}
