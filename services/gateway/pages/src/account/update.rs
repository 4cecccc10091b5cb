use api::identity::v1::{UpdateUserRequest, User};
use axum::{extract::State, response::Response};
use gateway_web::{
    Submitted,
    http::{clients::Gateway, problem::Problem},
};
use prost_types::FieldMask;

use super::{Account, done};
use crate::form_messages;

/// `POST /account`: changes the name, the language and the time zone, and leads back to the page (303).
///
/// Errors: 422 with the page, the typed text and all errors.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let typed = User {
        display_name: form.text("display_name").trim().to_owned(),
        locale: form.text("locale").to_owned(),
        time_zone: form.text("time_zone").to_owned(),
        ..Default::default()
    };
    let mut paths = vec!["display_name".to_owned(), "locale".to_owned()];
    // The forms of earlier versions do not have this field.
    paths.extend(form.texts("time_zone").map(|_| "time_zone".to_owned()).take(1));
    let request = UpdateUserRequest {
        user: Some(typed.clone()),
        update_mask: Some(FieldMask { paths }),
        ..Default::default()
    };
    let Err(rejection) = form.submit(gateway.users(person.clone()).update_user(request)).await
    else {
        return Ok(done());
    };
    let errors = rejection.explain(form_messages::OWN_NAME)?;
    let mut account = Account::read(&gateway, &person, errors).await?;
    let User { display_name, locale, time_zone, .. } = typed;
    account.user = User { display_name, locale, time_zone, ..account.user };
    Ok(account.page())
}
