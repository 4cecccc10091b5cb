use api::identity::v1::begin_directory_sign_in_request::Person;
use axum::{extract::State, response::Response};
use gateway_web::{
    FormRejection, Submitted,
    http::{clients::Gateway, problem::Problem, visitor::Visitor},
    second_factor::challenge_of,
};

use super::show_with;
use crate::{
    directory, form_messages,
    second_factor::{ReturnTo, lead},
};

/// `POST /account/directory`: leads to the directory (303), which the account is joined to afterwards.
///
/// Errors: 422 with the page if the person must sign in again first, or if the directory is unavailable.
pub(super) async fn connect(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let return_to = ReturnTo::page("/account?saved=1");
    match form
        .submit(directory::lead(
            &gateway,
            person.clone(),
            &visitor,
            Person::Connect(true),
            &return_to,
        ))
        .await
    {
        Ok(redirect) => Ok(redirect),
        Err(FormRejection::Service(ref problem)) if let Some(token) = challenge_of(problem) => {
            lead(&gateway, &token, ReturnTo::page("/account")).await
        }
        Err(rejection) => {
            show_with(&gateway, &person, rejection.explain(form_messages::CONNECT_DIRECTORY)?).await
        }
    }
}
