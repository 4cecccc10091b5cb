use api::{Reason, identity::v1::begin_directory_sign_in_request::Person};
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    Submitted,
    http::{clients::Gateway, problem::Problem, visitor::Visitor},
    personal_data, request_context,
    second_factor::challenge_of,
    sign_in_form::SignInForm,
};

use crate::{
    directory,
    second_factor::{ReturnTo, lead},
};

/// The account page, which asks the person to press the button again.
const AGAIN: &str = "/account?data=1";

/// `POST /account/data`: returns the person's data as a JSON file.
///
/// Without a recent sign-in, the person is led to their second factor, their identity provider or the sign-in form.
pub(super) async fn download(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    Submitted { person, form: _ }: Submitted,
) -> Result<Response, Problem> {
    let problem = match personal_data::download(&gateway, &person).await {
        Ok(file) => return Ok(file),
        Err(problem) => problem,
    };
    let return_to = ReturnTo::page(AGAIN);
    if let Some(token) = challenge_of(&problem) {
        return lead(&gateway, &token, return_to).await;
    }
    if problem.reason() != Reason::RecentSignInRequired {
        return Err(problem);
    }
    let user = request_context::user().unwrap_or_default();
    if user.has_password == Some(false)
        && let Ok(redirect) =
            directory::lead(&gateway, person, &visitor, Person::Connect(true), &return_to).await
    {
        return Ok(redirect);
    }
    let form = SignInForm {
        email: user.email,
        next: return_to.next,
        is_needed: true,
        has_passkeys: gateway.has_passkeys,
        is_at_ip_address: !gateway.has_passkeys,
        ..Default::default()
    };
    Ok(form.show(StatusCode::OK))
}
