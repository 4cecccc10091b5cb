use api::{
    identity::v1::{
        CancelFactorResetRequest, FactorGoal, RemoveFactorRequest, RenewRecoveryCodesRequest,
    },
    organisation::v1::SignInFactor,
};
use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    Form, FormRejection, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
    second_factor::challenge_of,
};
use service::Auth;

use super::{done, show_with};
use crate::{
    form_messages,
    second_factor::{ReturnTo, begin, lead},
};

#[derive(Template)]
#[template(path = "account/recovery_codes.html")]
struct RecoveryCodes {
    codes: Vec<String>,
}

/// `POST /account/factors`: does what the pressed button says, and leads back to the page (303).
///
/// If the person must prove a factor first, the form is kept and comes back afterwards. So this handler runs a kept
/// form, too: it has no typed text to look at again.
///
/// Errors: 422 with the page and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let problem = match apply(&gateway, &person, &form).await {
        Ok(response) => return Ok(response),
        Err(problem) => problem,
    };
    if let Some(token) = challenge_of(&problem) {
        let return_to = ReturnTo::page("/account/factors")
            .with("action", form.text("action"))
            .with("id", form.text("id"));
        return lead(&gateway, &token, return_to).await;
    }
    show_with(&gateway, &person, FormRejection::from(problem).explain(form_messages::OWN_FACTORS)?)
        .await
}

async fn apply(gateway: &Gateway, person: &Auth, form: &Form) -> Result<Response, Problem> {
    let mut factors = gateway.factors(person.clone());
    let ask = |goal| {
        begin(gateway, person, goal, SignInFactor::Unspecified, ReturnTo::page("/account?saved=1"))
    };
    match form.text("action") {
        "add" => return ask(FactorGoal::AddFactor).await,
        "phone" => return ask(FactorGoal::ChangePhone).await,
        "codes" => {
            let codes = factors
                .renew_recovery_codes(RenewRecoveryCodesRequest {})
                .await?
                .into_inner()
                .recovery_codes;
            return Ok(page(StatusCode::OK, RecoveryCodes { codes }));
        }
        "remove" => drop(
            factors.remove_factor(RemoveFactorRequest { id: form.text("id").to_owned() }).await?,
        ),
        "keep" => drop(factors.cancel_factor_reset(CancelFactorResetRequest::default()).await?),
        // No button sends anything else.
        _ => {}
    }
    Ok(done())
}
