use api::identity::v1::User;
use axum::{extract::State, response::Response};
use gateway_web::{
    FormRejection, Submitted,
    http::{clients::Gateway, problem::Problem},
};

use super::{Account, done};
use crate::{
    form_messages,
    person_name::{self, TypedName},
};

/// `POST /account`: changes the name, the language and the time zone, and leads back to the page (303).
///
/// Errors: 422 with the page, the typed text and all errors.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let typed = User {
        locale: form.text("locale").to_owned(),
        time_zone: form.text("time_zone").to_owned(),
        ..Default::default()
    };
    let paths = ["locale", "time_zone"];
    let save = async {
        let errors = TypedName::read(&form).errors();
        if !errors.is_empty() {
            return Err(FormRejection::Invalid(errors));
        }
        Ok(person_name::save(&gateway, &person, &form, typed.clone(), &paths).await?)
    };
    let Err(rejection) = form.submit(save).await else {
        return Ok(done());
    };
    let errors = rejection.explain(form_messages::OWN_NAME)?;
    let mut account = Account::read(&gateway, &person, errors).await?;
    let User { locale, time_zone, .. } = typed;
    account.user = User { locale, time_zone, ..account.user };
    account.name = TypedName::read(&form);
    Ok(account.page())
}
