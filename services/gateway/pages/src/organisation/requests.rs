mod ask;

use api::organisation::v1::{
    AccessRequest, AccessRequestState, CountAccessRequestsRequest, ListAccessRequestsRequest,
    ListOwnAccessRequestsRequest,
};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    SignedIn,
    chart::{Bar, Chart},
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        routing::{get, get_post},
    },
    language::translate_count,
    page, translate,
};
use kernel::Permission;
use service::Auth;

use crate::{requests::DecisionButtons, tabs::Tabs};

pub(super) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/organisations/{id}/requests", get(list))
        .route("/organisations/{id}/requests/new", get_post(ask::show, ask::create))
}

/// The choices of the list: the value of `state`, and the words for people.
const CHOICES: [(&str, &str, AccessRequestState); 5] = {
    use AccessRequestState::{Approved, Expired, Pending, Rejected, Withdrawn};
    [
        ("waiting", "requests-state-waiting", Pending),
        ("approved", "requests-state-approved", Approved),
        ("rejected", "requests-state-rejected", Rejected),
        ("withdrawn", "requests-state-withdrawn", Withdrawn),
        ("expired", "requests-state-expired", Expired),
    ]
};

#[derive(Template)]
#[template(path = "organisation/requests.html")]
struct Requests {
    tabs: Tabs,
    /// The chosen value of [`CHOICES`].
    state: &'static str,
    /// The requests at the organisation and below it. Empty without the permission to see them.
    requests: Vec<AccessRequest>,
    next_page_token: String,
    /// The newest of the person's own requests here.
    own: Vec<AccessRequest>,
    decision_buttons: DecisionButtons,
    /// The waiting requests by their age, if there are any.
    chart: Option<Chart>,
}

impl Requests {
    /// Returns the choices with their words for people.
    fn choices(&self) -> [(&'static str, String); 5] {
        CHOICES.map(|(word, message, _)| (word, translate(message)))
    }
}

/// `GET /organisations/{id}/requests?state=&page_token=`: lists the requests at the organisation and below
/// it, and the person's own.
///
/// Waiting requests come in the order in which people asked, and others in the reverse order. Without the
/// permission `requests.read`, the page shows only the own requests.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation that the person may not see.
async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let wanted = parameters.text("state");
    let page_token = parameters.text("page_token");
    let decided = parameters.text("decided");
    ensure_valid([parameters.fields])?;
    let chosen = CHOICES.iter().find(|(word, ..)| *word == wanted);
    let (state, _, in_state) = *chosen.unwrap_or(&CHOICES[0]);
    let newest = "created_at desc".to_owned();
    let of_oneself = ListOwnAccessRequestsRequest {
        organisation_id: id.clone(),
        order_by: newest.clone(),
        page_size: 20,
        ..Default::default()
    };
    let mut service = gateway.access_requests(person.clone());
    let (tabs, own) = tokio::try_join!(
        Tabs::read(&gateway, &person, &id, "requests"),
        service.list_own_access_requests(of_oneself),
    )?;
    let own = own.into_inner().access_requests;
    let (mut requests, mut next_page_token) = Default::default();
    let mut chart = None;
    if tabs.may(Permission::RequestsRead) {
        chart = read_chart(&gateway, &person, &id).await;
        let is_waiting = in_state == AccessRequestState::Pending;
        let request = ListAccessRequestsRequest {
            organisation_id: id.clone(),
            state: in_state.into(),
            exclude_archived: is_waiting,
            order_by: if is_waiting { String::new() } else { newest },
            page_token,
            ..Default::default()
        };
        let listed = service.list_access_requests(request).await?.into_inner();
        (requests, next_page_token) = (listed.access_requests, listed.next_page_token);
    }
    let decision_buttons =
        DecisionButtons::read(&gateway, &person, format!("/organisations/{id}/requests"), decided)
            .await;
    Ok(page(
        StatusCode::OK,
        Requests { tabs, state, requests, next_page_token, own, decision_buttons, chart },
    ))
}

async fn read_chart(gateway: &Gateway, person: &Auth, organisation: &str) -> Option<Chart> {
    let request = CountAccessRequestsRequest { organisation_id: organisation.to_owned() };
    let counted = gateway.access_requests(person.clone()).count_access_requests(request).await;
    let by_days = counted.ok()?.into_inner().by_days;
    let all: i32 = by_days.iter().sum();
    let bar =
        |(days, count)| Bar { label: translate_count("chart-days", days), numbers: vec![count] };
    (all > 0).then(|| Chart {
        title: translate("chart-waiting"),
        figure: all.to_string(),
        tone: "wait",
        headings: ["chart-age", "requests"].map(translate).into(),
        bars: by_days.into_iter().enumerate().map(bar).collect(),
    })
}
