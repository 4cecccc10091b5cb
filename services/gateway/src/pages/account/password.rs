use api::identity::v1::ChangePasswordRequest;
use axum::{extract::State, response::Response};

use super::{done, refuse_password, show_with};
use crate::{
    http::{clients::Gateway, problem::Problem},
    pages::password,
    say,
    web::{errors::Errors, form::Submitted},
};

/// `POST /account/password`: changes the password, ends all other sessions, and leads back to the page (303).
///
/// Errors: 422 with the page and all errors.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Submitted { person, form, is_kept }: Submitted,
) -> Result<Response, Problem> {
    let mut errors = Errors::default();
    if is_kept {
        return show_with(&gateway, &person, errors).await;
    }
    if form.text("current_password").is_empty() {
        errors.add("current_password", say("enter-password"));
    }
    password::check(&form, &mut errors);
    if errors.is_empty() {
        let request = ChangePasswordRequest {
            current_password: form.text("current_password").to_owned(),
            new_password: form.text("password").to_owned(),
        };
        let changed = gateway.users(person.clone()).change_password(request).await;
        let Err(status) = changed else { return Ok(done()) };
        let problem = Problem::from(status);
        password::refuse(&problem, "new_password", &mut errors);
        refuse_password(&problem, &mut errors, "current_password");
        if errors.is_empty() {
            return Err(problem);
        }
    }
    show_with(&gateway, &person, errors).await
}
