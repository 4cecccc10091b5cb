use api::notification::v1::{
    Delivery, DeliveryState, ListDeliveriesRequest, ListDeliveriesResponse,
};
use askama::Template;
use axum::{extract::State, response::Response};
use kernel::EmailAddress;

use super::tabs;
use crate::{
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    pages::tabs::Tabs,
    translate,
    web::{FormErrors, SignedIn, language::find_message, page},
};

/// The choices of the list: the value of `state`, the words for people, and what is listed.
const CHOICES: [(&str, &str, DeliveryState); 6] = [
    ("", "deliveries-all", DeliveryState::Unspecified),
    ("queued", "mail-queued", DeliveryState::Queued),
    ("sent", "mail-sent", DeliveryState::Sent),
    ("failed", "mail-failed", DeliveryState::Failed),
    ("bounced", "mail-bounced", DeliveryState::Bounced),
    ("suppressed", "mail-suppressed", DeliveryState::Suppressed),
];

#[derive(Template)]
#[template(path = "platform/deliveries.html")]
struct Deliveries {
    tabs: Tabs,
    recipient: String,
    /// The chosen value of [`CHOICES`].
    state: &'static str,
    deliveries: Vec<Delivery>,
    next_page_token: String,
    errors: FormErrors,
}

impl Deliveries {
    /// Returns the choices with their words for people.
    fn choices(&self) -> [(&'static str, String); 6] {
        CHOICES.map(|(word, message, _)| (word, translate(message)))
    }
}

/// Says what became of an email.
pub(super) fn state_in_words(delivery: &Delivery) -> String {
    let found = CHOICES.iter().find(|(.., state)| *state == delivery.state());
    translate(found.map_or("mail-queued", |(_, message, _)| message))
}

/// Says what an email is about, by its template.
pub(super) fn subject_in_words(delivery: &Delivery) -> String {
    let template = &delivery.template;
    find_message(&format!("mail-template-{template}")).unwrap_or_else(|| template.clone())
}

/// `GET /platform/deliveries?recipient=&state=&page_token=`: lists the emails, the newest first.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who do not run the platform; 422
/// with the page if the address is not valid.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let recipient = parameters.text("recipient").trim().to_owned();
    let wanted = parameters.text("state");
    let chosen = CHOICES.iter().find(|(word, ..)| *word == wanted);
    let (state, _, listed) = *chosen.unwrap_or(&CHOICES[0]);
    let request = ListDeliveriesRequest {
        recipient: recipient.clone(),
        state: listed.into(),
        order_by: "created_at desc".to_owned(),
        page_token: parameters.text("page_token"),
        ..Default::default()
    };
    ensure_valid([parameters.fields])?;
    let mut errors = FormErrors::default();
    if !recipient.is_empty() && EmailAddress::parse(&recipient).is_err() {
        errors.add("recipient", translate("wrong-address"));
    }
    let mut deliveries = gateway.deliveries(person.clone());
    let (tabs, found) = tokio::try_join!(tabs(&gateway, &person, "deliveries"), async {
        if !errors.is_empty() {
            return Ok(ListDeliveriesResponse::default());
        }
        Ok(deliveries.list_deliveries(request).await?.into_inner())
    })?;
    let deliveries = found.deliveries;
    let next_page_token = found.next_page_token;
    let content = Deliveries { tabs, recipient, state, deliveries, next_page_token, errors };
    Ok(page(content.errors.status(), content))
}
