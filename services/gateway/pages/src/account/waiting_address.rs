use api::identity::v1::{CancelEmailChangeRequest, ResendEmailChangeRequest};
use axum::{extract::State, response::Response};
use gateway_web::{
    FormErrors, Submitted,
    http::{clients::Gateway, problem::Problem},
    language::translate,
};

use super::{Account, show_with};
use crate::form_messages;

/// `POST /account/waiting-address`: emails the link for a new address again, or cancels the change.
///
/// Errors: 422 with the page if too many emails were sent.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let purpose = form.text("purpose").parse().unwrap_or_default();
    let mut challenges = gateway.challenges(person.clone());
    let change = async {
        if form.text("action") == "again" {
            challenges.resend_email_change(ResendEmailChangeRequest { purpose }).await?;
            return Ok(translate("address-sent-again"));
        }
        challenges
            .cancel_email_change(CancelEmailChangeRequest { user_id: String::new(), purpose })
            .await?;
        Ok::<_, Problem>(translate("address-cancelled"))
    };
    match form.submit(change).await {
        Ok(notice) => {
            let account = Account::read(&gateway, &person, FormErrors::default()).await?;
            Ok(Account { notice: Some(notice), ..account }.page())
        }
        Err(rejection) => {
            show_with(&gateway, &person, rejection.explain(form_messages::WAITING_ADDRESS)?).await
        }
    }
}
