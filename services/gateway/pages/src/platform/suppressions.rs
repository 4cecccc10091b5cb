pub(super) mod create;

use api::{
    Reason,
    notification::v1::{
        DeleteSuppressionRequest, ListSuppressionsRequest, ListSuppressionsResponse, Suppression,
        SuppressionReason,
    },
};
use askama::Template;
use axum::{
    extract::State,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        timestamp::moment,
    },
    language, page, translate,
};
use kernel::EmailAddress;

use super::tabs;
use crate::tabs::Tabs;

#[derive(Template)]
#[template(path = "platform/suppressions.html")]
struct Suppressions {
    tabs: Tabs,
    /// The address that is looked up; may be empty.
    email: String,
    suppressions: Vec<Suppression>,
    next_page_token: String,
    errors: FormErrors,
}

fn reason_in_words(suppression: &Suppression) -> String {
    translate(match suppression.reason() {
        SuppressionReason::Bounced => "suppression-bounced",
        SuppressionReason::Complained => "suppression-complained",
        SuppressionReason::Unsubscribed => "suppression-unsubscribed",
        SuppressionReason::Manual | SuppressionReason::Unspecified => "suppression-manual",
    })
}

fn since(suppression: &Suppression) -> String {
    moment(suppression.created_at).map(|at| language::date(&at)).unwrap_or_default()
}

/// `GET /platform/suppressions?email=&page_token=`: lists the addresses that get no email.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who do not run the platform; 422
/// with the page if the address is not valid.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let email = parameters.text("email").trim().to_owned();
    let page_token = parameters.text("page_token");
    ensure_valid([parameters.fields])?;
    let mut errors = FormErrors::default();
    if !email.is_empty() && EmailAddress::parse(&email).is_err() {
        errors.add("email", translate("wrong-address"));
    }
    let request =
        ListSuppressionsRequest { email: email.clone(), page_token, ..Default::default() };
    let mut suppressions = gateway.suppressions(person.clone());
    let (tabs, found) = tokio::try_join!(tabs(&gateway, &person, "deliveries"), async {
        if !errors.is_empty() {
            return Ok(ListSuppressionsResponse::default());
        }
        Ok(suppressions.list_suppressions(request).await?.into_inner())
    })?;
    let suppressions = found.suppressions;
    let next_page_token = found.next_page_token;
    let content = Suppressions { tabs, email, suppressions, next_page_token, errors };
    Ok(page(content.errors.status(), content))
}

/// `POST /platform/suppressions`: takes an address off the list, and leads back to the list (303).
pub(super) async fn remove(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let request = DeleteSuppressionRequest { email: form.text("remove").to_owned() };
    // Somebody else may have taken the address off the list a moment ago.
    if let Err(rejection) =
        form.submit(gateway.suppressions(person).delete_suppression(request)).await
        && !rejection.is(Reason::SuppressionNotFound)
    {
        rejection.fail_unless_kept()?;
        return Ok(Redirect::to("/platform/suppressions").into_response());
    }
    Ok(Redirect::to("/platform/suppressions?saved=1").into_response())
}
