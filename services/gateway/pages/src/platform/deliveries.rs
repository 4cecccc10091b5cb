use api::notification::v1::{
    Delivery, DeliveryState, GetDeliveryRequest, ListDeliveriesRequest, ListDeliveriesResponse,
    ResendDeliveryRequest,
};
use askama::Template;
use axum::{extract::State, response::Response};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, input::Query, problem::Problem, timestamp::moment},
    language::find_message,
    page, translate,
};
use kernel::{EmailAddress, Permission};
use service::Auth;

use super::tabs;
use crate::{
    answers::{Answer, FormResults, for_each_ticked},
    form_messages,
    lists::{self, BY_DATE, Choices, List},
    tabs::Tabs,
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
    list: List,
    deliveries: Vec<Delivery>,
    answers: Vec<Answer>,
    errors: FormErrors,
}

impl Deliveries {
    fn choices(&self) -> Choices {
        lists::choices(&CHOICES)
    }

    /// Returns true if the list offers to resend an email. One that has arrived is resent on its page, after a
    /// warning.
    fn may_resend(&self, delivery: &Delivery) -> bool {
        use DeliveryState::{Bounced, Failed, Suppressed};
        matches!(delivery.state(), Failed | Bounced | Suppressed)
            && delivery.resend_obstacle.is_empty()
            && self.tabs.may(Permission::DeliveriesResend)
    }

    fn has_ticks(&self) -> bool {
        self.deliveries.iter().any(|it| self.may_resend(it))
    }
}

/// Says what became of an email.
pub(crate) fn state_in_words(delivery: &Delivery) -> String {
    let found = CHOICES.iter().find(|(.., state)| *state == delivery.state());
    translate(found.map_or("mail-queued", |(_, message, _)| message))
}

/// Says what an email is about, by its template.
pub(crate) fn subject_in_words(delivery: &Delivery) -> String {
    let template = &delivery.template;
    find_message(&format!("mail-template-{template}")).unwrap_or_else(|| template.clone())
}

fn read(parameters: Query) -> Result<List, Problem> {
    List::read("/platform/deliveries".to_owned(), parameters, &["recipient", "state"], BY_DATE)
}

fn request(list: &List) -> ListDeliveriesRequest {
    ListDeliveriesRequest {
        recipient: list.get("recipient").to_owned(),
        state: lists::chosen(&CHOICES, list.get("state")).into(),
        order_by: list.order().to_owned(),
        page_token: list.page_token.clone(),
        ..Default::default()
    }
}

/// `GET /platform/deliveries?recipient=&state=&order=&page_token=`: lists the emails, by default the newest first.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who do not run the platform; 422
/// with the page if the address is not valid.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    parameters: Query,
) -> Result<Response, Problem> {
    show(&gateway, &person, read(parameters)?, FormResults::default()).await
}

async fn show(
    gateway: &Gateway,
    person: &Auth,
    list: List,
    FormResults { answers, mut errors, .. }: FormResults,
) -> Result<Response, Problem> {
    let request = ListDeliveriesRequest { show_total: true, ..request(&list) };
    let is_wrong =
        !request.recipient.is_empty() && EmailAddress::parse(&request.recipient).is_err();
    if is_wrong {
        errors.add("recipient", translate("wrong-address"));
    }
    let mut deliveries = gateway.deliveries(person.clone());
    let (tabs, found) = tokio::try_join!(tabs(gateway, person, "deliveries"), async {
        if is_wrong {
            return Ok(ListDeliveriesResponse::default());
        }
        Ok(deliveries.list_deliveries(request).await?.into_inner())
    })?;
    let list = list.found(found.total_size, found.next_page_token);
    let deliveries = found.deliveries;
    Ok(page(errors.status(), Deliveries { tabs, list, deliveries, answers, errors }))
}

/// `POST /platform/deliveries` with the filter of the list: resends the ticked emails, and shows the list with an
/// answer for each.
///
/// Errors: 422 with the list if none is ticked.
pub(super) async fn resend(
    State(gateway): State<Gateway>,
    parameters: Query,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let list = read(parameters)?;
    let each = for_each_ticked(&form, |id| answer(&gateway, &person, id));
    let done = FormResults::of(form.submit(each).await)?;
    show(&gateway, &person, list, done).await
}

async fn answer(gateway: &Gateway, person: &Auth, id: String) -> Answer {
    let mut deliveries = gateway.deliveries(person.clone());
    let mut name = String::new();
    let outcome = async {
        let found = deliveries.get_delivery(GetDeliveryRequest { id: id.clone() }).await?;
        name = found.into_inner().delivery.unwrap_or_default().recipient;
        deliveries
            .resend_delivery(ResendDeliveryRequest {
                id: id.clone(),
                force: false,
                ..Default::default()
            })
            .await?;
        Ok(translate("answer-sent-again"))
    };
    let outcome = outcome.await;
    Answer::of(if name.is_empty() { &id } else { &name }, &name, outcome, form_messages::DELIVERY)
}

/// `GET /platform/deliveries.csv` with the filter of the list: returns all matching emails as a CSV file.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who do not run the platform.
pub(super) async fn export(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    parameters: Query,
) -> Result<Response, Problem> {
    let request = request(&read(parameters)?);
    tabs(&gateway, &person, "deliveries").await?;
    let page = move |page_token| {
        let request = ListDeliveriesRequest { page_size: 100, page_token, ..request.clone() };
        let mut service = gateway.deliveries(person.clone());
        async move {
            let found = service.list_deliveries(request).await?.into_inner();
            Ok((found.deliveries, found.next_page_token))
        }
    };
    let cells = |it: Delivery, _| {
        let time = moment(it.created_at).map(|at| api::stamp(&at)).unwrap_or_default();
        [it.recipient.clone(), subject_in_words(&it), state_in_words(&it), time]
    };
    let titles = ["address", "column-subject", "state", "delivery-asked"];
    lists::export("emails", titles, page, cells).await
}
