use api::notification::v1::{AllowMailsRequest, ListSuppressionsRequest, SuppressionReason};
use axum::{extract::State, response::Response};
use gateway_web::{
    Submitted,
    http::{
        clients::{Gateway, OPTIONAL_CALL_TIMEOUT},
        problem::Problem,
    },
    language::translate,
};
use service::{Auth, deadline};

use super::{done, show_with};
use crate::form_messages;

/// Says which emails the person's address does not get. `None` if it gets all, or if only an operator can help.
pub(super) async fn suppression(gateway: &Gateway, person: &Auth, email: &str) -> Option<String> {
    let request = ListSuppressionsRequest { email: email.to_owned(), ..Default::default() };
    let mut suppressions = gateway.suppressions(person.clone());
    let listed = deadline::within(OPTIONAL_CALL_TIMEOUT, suppressions.list_suppressions(request))
        .await?
        .ok()?;
    match listed.into_inner().suppressions.first()?.reason() {
        SuppressionReason::Bounced | SuppressionReason::Complained => Some(translate("allow-own")),
        SuppressionReason::Unsubscribed => Some(translate("allow-own-reminders")),
        SuppressionReason::Manual | SuppressionReason::Unspecified => None,
    }
}

/// `POST /account/mails`: lets emails go to the person's own address again, and leads back to the page (303).
///
/// Errors: 422 with the page and the reason.
pub(super) async fn allow(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut suppressions = gateway.suppressions(person.clone());
    match form.submit(suppressions.allow_mails(AllowMailsRequest::default())).await {
        Ok(_) => Ok(done()),
        Err(rejection) => {
            show_with(&gateway, &person, rejection.explain(form_messages::ALLOW_MAILS)?).await
        }
    }
}
