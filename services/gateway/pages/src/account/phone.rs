use api::{
    Reason,
    identity::v1::{FactorGoal, UpdateUserRequest, User},
    organisation::v1::SignInFactor,
};
use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem, security_headers::allow_redirects},
    page,
};
use prost_types::FieldMask;

use super::{Account, done};
use crate::{
    form_messages,
    second_factor::{ReturnTo, begin},
};

#[derive(Template)]
#[template(path = "account/phone.html")]
struct PhonePage {
    account: Account,
}

/// `GET /account/phone`: shows the phone number alone. An organisation's request to update it leads here.
///
/// Errors: 303 to the sign-in page without a session.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
) -> Result<Response, Problem> {
    let account = Account::read(&gateway, &person, FormErrors::default()).await?;
    // The proof of an SSO account leads to its identity provider.
    Ok(allow_redirects(page(StatusCode::OK, PhonePage { account })))
}

/// `POST /account/phone`: changes or removes the phone number, and leads back to the page (303).
///
/// Errors: 422 with the page, the typed number and all errors.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let phone = form.text("phone").trim().to_owned();
    let request = UpdateUserRequest {
        user: Some(User { phone: phone.clone(), ..Default::default() }),
        update_mask: Some(FieldMask { paths: vec!["phone".to_owned()] }),
        password: form.text("phone_password").to_owned(),
        etag: String::new(),
    };
    let Err(rejection) = form.submit(gateway.users(person.clone()).update_user(request)).await
    else {
        return Ok(done());
    };
    // A policy may have changed since the page was shown.
    if rejection.is(Reason::SecondFactorRequired) {
        return begin(
            &gateway,
            &person,
            FactorGoal::ChangePhone,
            SignInFactor::Unspecified,
            ReturnTo::page("/account?saved=1"),
        )
        .await;
    }
    let errors = rejection
        .explain(&[form_messages::PHONE, &form_messages::password("phone_password")].concat())?;
    let account = Account::read(&gateway, &person, errors).await?;
    Ok(Account { phone, ..account }.page())
}
