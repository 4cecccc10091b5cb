//! The status page: the verdict of `usher status`, the last 24 hours, and the dead letters.

mod charts;
pub(super) mod dead_letters;
mod labels;

use std::time::Duration;

use askama::Template;
use axum::{
    extract::{FromRequestParts as _, State},
    http::{StatusCode, request::Parts},
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    notice::notice,
    page, translate_count,
};
use kernel::{Permission, Time};
use service::{Auth, StatusTarget, deadline};
use status::{Report, Scrape, Server, Verdict};

use super::tabs;
use crate::tabs::Tabs;
use charts::HourlyChart;
use dead_letters::DeadLetters;

const PATH: &str = "/platform/status";
/// Time that the status page waits for the permission check, or for one of its parts.
const PART_TIMEOUT: Duration = Duration::from_secs(3);
/// The columns of the table of services. SMS is among the integrations.
const SERVERS: [Server; 4] = [Server::Database, Server::Broker, Server::Cache, Server::Mail];

/// A part is `None` if its source does not answer.
#[derive(Template)]
#[template(path = "platform/status.html")]
struct StatusPage {
    now: Time,
    /// The outcome of the form that has led here.
    notices: Vec<String>,
    report: Option<Report>,
    unreachable: Vec<StatusTarget>,
    charts: [(&'static str, Option<HourlyChart>); 2],
    dead_letters: Option<DeadLetters>,
}

impl StatusPage {
    /// Returns the message, the colour and the icon of the verdict.
    fn verdict(&self) -> (&'static str, &'static str, &'static str) {
        match self.report.as_ref().map(|it| it.verdict) {
            Some(Verdict::Yes) => ("status-yes", "done", "ok"),
            Some(Verdict::Late) => ("status-late", "wait", "clock"),
            Some(Verdict::No) => ("status-no", "back", "alert"),
            None => ("status-unknown", "wait", "alert"),
        }
    }

    fn last_sent_at(&self) -> Option<prost_types::Timestamp> {
        self.report.as_ref()?.last_sent_at.map(api::timestamp)
    }
}

/// `GET /platform/status?page_token=`: shows every part that answers.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 without `operations.manage`; 503 if that
/// permission cannot be checked.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    mut parts: Parts,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let (person, tabs) = match deadline::within(PART_TIMEOUT, authorise(&gateway, &mut parts)).await
    {
        Some(Ok(operator)) => operator,
        Some(Err(refusal)) if !refusal.status().is_server_error() => return Ok(refusal),
        _ => return Ok(notice(StatusCode::SERVICE_UNAVAILABLE, "status-unchecked", Some(PATH))),
    };
    let page_token = parameters.text("page_token");
    let outcomes = [
        ("replayed", "dead-letters-replayed"),
        ("discarded", "dead-letters-discarded"),
        ("skipped", "dead-letters-skipped"),
    ];
    let notices = outcomes.into_iter().filter_map(|(name, message)| {
        let count = usize::try_from(parameters.number(name)).ok()?;
        (count > 0).then(|| translate_count(message, count))
    });
    let notices = notices.collect();
    ensure_valid([parameters.fields])?;

    let (scrape, emails, sign_ins, dead_letters) = tokio::join!(
        status::scrape(&gateway.status_targets),
        deadline::within(PART_TIMEOUT, charts::emails(&gateway, &person)),
        deadline::within(PART_TIMEOUT, charts::sign_ins(&gateway, &person)),
        dead_letters::read(&gateway, &person, &tabs, page_token),
    );
    let Scrape { metrics, unreachable } = scrape.map_err(|error| {
        tracing::error!(%error, "metrics cannot be scraped");
        Problem::internal()
    })?;
    let now = gateway.clock.now();
    let content = StatusPage {
        now,
        notices,
        report: metrics.map(|metrics| Report::new(&metrics, now)),
        unreachable,
        charts: [("status-emails", emails.flatten()), ("status-sign-ins", sign_ins.flatten())],
        dead_letters: dead_letters?,
    };
    Ok(page(StatusCode::OK, content))
}

/// Requires `operations.manage`. No service can do that for the metrics, because the management ports need no token.
async fn authorise(gateway: &Gateway, parts: &mut Parts) -> Result<(Auth, Tabs), Response> {
    let SignedIn(person) = SignedIn::from_request_parts(parts, gateway).await?;
    let tabs = tabs(gateway, &person, "status").await.map_err(Problem::into_response)?;
    tabs.require(Permission::OperationsManage).map_err(Problem::into_response)?;
    Ok((person, tabs))
}
