use api::identity::v1::EraseUserRequest;
use axum::{extract::State, http::StatusCode, response::Response};

use super::{refuse_password, show_with};
use crate::{
    http::{clients::Gateway, problem::Problem},
    say, say_with,
    web::{
        errors::Errors, form::Submitted, notice::notice, session::forget_session, top::set_user,
    },
};

/// `POST /account/erase`: erases the own account, and says goodbye.
///
/// Errors: 422 with the page for a wrong password, or if somebody else must first become the owner of an
/// organisation.
pub(super) async fn erase(
    State(gateway): State<Gateway>,
    Submitted { person, form, is_kept }: Submitted,
) -> Result<Response, Problem> {
    let mut errors = Errors::default();
    if is_kept {
        return show_with(&gateway, &person, errors).await;
    }
    let request =
        EraseUserRequest { id: String::new(), password: form.text("erase_password").to_owned() };
    let Err(status) = gateway.users(person.clone()).erase_user(request).await else {
        set_user(None);
        return Ok(forget_session(&gateway, notice(StatusCode::OK, "erased", None)));
    };
    let problem = Problem::from(status);
    match &*problem.reason {
        "LAST_OWNER" => {
            let organisation = problem.metadata.get("organisation").map_or("", String::as_str);
            let sentence = say_with("erase-last-owner", "organisation", organisation);
            errors.add("erase_password", sentence);
        }
        "PLATFORM_OWNER" => errors.add("erase_password", say("erase-platform-owner")),
        _ => refuse_password(&problem, &mut errors, "erase_password"),
    }
    if errors.is_empty() { Err(problem) } else { show_with(&gateway, &person, errors).await }
}
