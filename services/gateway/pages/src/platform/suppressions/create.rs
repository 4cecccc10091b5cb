use api::notification::v1::CreateSuppressionRequest;
use askama::Template;
use axum::{
    extract::State,
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use kernel::Permission;

use crate::{form_messages, platform::tabs, tabs::Tabs};

#[derive(Template)]
#[template(path = "platform/suppression_new.html")]
struct NewSuppression {
    tabs: Tabs,
    /// The typed address.
    email: String,
    /// The typed note.
    note: String,
    errors: FormErrors,
}

/// `GET /platform/suppressions/new`: shows the form to block an address.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who do not run the platform.
pub(in crate::platform) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
) -> Result<Response, Problem> {
    let tabs = tabs(&gateway, &person, "deliveries").await?;
    tabs.require(Permission::OperationsManage)?;
    let (email, note, errors) = Default::default();
    Ok(page(StatusCode::OK, NewSuppression { tabs, email, note, errors }))
}

/// `POST /platform/suppressions/new`: blocks an address, and leads to the list (303).
///
/// Errors: 422 with the form and the typed text.
pub(in crate::platform) async fn create(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let email = form.text("email").trim().to_owned();
    let note = form.text("note").trim().to_owned();
    let request =
        CreateSuppressionRequest { email: email.clone(), note: note.clone(), ..Default::default() };
    let mut suppressions = gateway.suppressions(person.clone());
    let Err(rejection) = form.submit(suppressions.create_suppression(request)).await else {
        return Ok(Redirect::to("/platform/suppressions?saved=1").into_response());
    };
    let errors = rejection.explain(form_messages::SUPPRESSION)?;
    let tabs = tabs(&gateway, &person, "deliveries").await?;
    Ok(page(errors.status(), NewSuppression { tabs, email, note, errors }))
}
