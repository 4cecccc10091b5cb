use api::identity::v1::{CancelEmailChangeRequest, ResendEmailChangeRequest};

use axum::{extract::State, response::Response};

use super::{Account, show_with};
use crate::{
    http::{clients::Gateway, problem::Problem},
    pages::refusals,
    web::{errors::Errors, form::Submitted, language::say},
};

/// `POST /account/waiting-address`: mails the link for a new address again, or cancels the change.
///
/// Errors: 422 with the page if too many mails were sent.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let purpose = form.text("purpose").parse().unwrap_or_default();
    let mut challenges = gateway.challenges(person.clone());
    let change = async {
        if form.text("action") == "again" {
            challenges.resend_email_change(ResendEmailChangeRequest { purpose }).await?;
            return Ok(say("address-sent-again"));
        }
        challenges
            .cancel_email_change(CancelEmailChangeRequest { user_id: String::new(), purpose })
            .await?;
        Ok::<_, Problem>(say("address-cancelled"))
    };
    match form.submit(change).await {
        Ok(notice) => {
            let account = Account::read(&gateway, &person, Errors::default()).await?;
            Ok(Account { notice: Some(notice), ..account }.page())
        }
        Err(refusal) => {
            show_with(&gateway, &person, refusal.explain(refusals::WAITING_ADDRESS)?).await
        }
    }
}
