use api::{
    Reason,
    notification::v1::{
        AllowMailsRequest, AttemptOutcome, Delivery, DeliveryAttempt, DeliveryState,
        GetDeliveryRequest, ResendDeliveryRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem, timestamp::moment},
    language::{self, find_message},
    page, translate,
};
use service::Auth;

use super::{
    deliveries::{state_in_words, subject_in_words},
    tabs,
};
use crate::{form_messages, organisation::has_bounced, tabs::Tabs};

#[derive(Template)]
#[template(path = "platform/delivery.html")]
struct OneDelivery {
    tabs: Tabs,
    delivery: Delivery,
    attempts: Vec<DeliveryAttempt>,
    errors: FormErrors,
}

impl OneDelivery {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        errors: FormErrors,
    ) -> Result<Self, Problem> {
        let mut deliveries = gateway.deliveries(person.clone());
        let (tabs, found) = tokio::try_join!(tabs(gateway, person, "deliveries"), async {
            let request = GetDeliveryRequest { id: id.to_owned() };
            Ok(deliveries.get_delivery(request).await?.into_inner())
        })?;
        let delivery = found.delivery.ok_or_else(Problem::internal)?;
        Ok(Self { tabs, delivery, attempts: found.attempts, errors })
    }

    /// Returns true if the email can be resent. An email that was sent goes out a second time.
    fn can_be_sent(&self) -> bool {
        !matches!(self.delivery.state(), DeliveryState::Queued | DeliveryState::Sending)
    }

    /// Says why a resend would be refused. After a bounce, the button lifts the suppression first.
    fn obstacle(&self) -> Option<String> {
        let message = match Reason::named(&self.delivery.resend_obstacle) {
            Reason::AddressSuppressed if !has_bounced(&self.delivery.reason) => {
                "delivery-suppressed"
            }
            Reason::DeliverySuperseded => "delivery-outdated",
            Reason::DeliveryResentTooOften => "delivery-exhausted",
            _ => return None,
        };
        Some(translate(message))
    }

    fn was_sent(&self) -> bool {
        self.delivery.state() == DeliveryState::Sent
    }
}

/// Says why an email is in its state, or why an attempt did not succeed.
fn reason_in_words(reason: &str) -> String {
    find_message(&format!("mail-reason-{reason}")).unwrap_or_else(|| reason.to_owned())
}

fn outcome_in_words(attempt: &DeliveryAttempt) -> String {
    translate(match attempt.outcome() {
        AttemptOutcome::Unspecified => "attempt-running",
        AttemptOutcome::Sent => "mail-sent",
        AttemptOutcome::Delayed => "attempt-delayed",
        AttemptOutcome::Failed => "mail-failed",
        AttemptOutcome::Lost => "attempt-lost",
    })
}

fn begun(attempt: &DeliveryAttempt) -> String {
    moment(attempt.begun_at).map(|at| language::date_and_time(&at)).unwrap_or_default()
}

/// `GET /platform/deliveries/{id}`: shows an email with its attempts, and what the mail server said.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who do not run the platform.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let content = OneDelivery::read(&gateway, &person, &id, FormErrors::default()).await?;
    Ok(page(StatusCode::OK, content))
}

/// `POST /platform/deliveries/{id}`: resends an email, or allows emails to a mailbox that was repaired. It leads back
/// to its page (303).
///
/// Errors: 422 with the page and the reason.
pub(super) async fn resend(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let request = ResendDeliveryRequest {
        id: id.clone(),
        force: form.text("action") == "send-twice",
        ..Default::default()
    };
    let mut deliveries = gateway.deliveries(person.clone());
    let send = async {
        if form.text("action") == "allow" {
            let request = AllowMailsRequest { delivery_id: id.clone() };
            let allowed = gateway.suppressions(person.clone()).allow_mails(request).await;
            return allowed.map(|_| "emails-allowed");
        }
        deliveries.resend_delivery(request).await.map(|_| "email-resent")
    };
    let rejection = match form.submit(send).await {
        Ok(saved) => {
            let next = format!("/platform/deliveries/{id}?saved={saved}");
            return Ok(Redirect::to(&next).into_response());
        }
        Err(rejection) => rejection,
    };
    let errors = rejection.explain(&form_messages::beside(
        "actions",
        &[form_messages::DELIVERY, form_messages::ALLOW_MAILS],
    ))?;
    Ok(page(errors.status(), OneDelivery::read(&gateway, &person, &id, errors).await?))
}
