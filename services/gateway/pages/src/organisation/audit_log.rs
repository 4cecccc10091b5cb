//! The audit log: who did what and when, in words.

mod export;
mod filter;
mod message;
mod names;
mod note;
mod part;
mod rights;
mod sentence;

use std::collections::HashSet;

use api::organisation::v1::{
    AuditPerson, AuditRecord, ListAuditRecordsRequest, ListAuditRecordsResponse,
};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        routing::get,
        timestamp::moment,
    },
    language, page,
};
use kernel::Permission;
use prost_types::Timestamp;

use self::{filter::Choice, names::Names, part::Part};
use crate::{
    rights::denied_at,
    tabs::{Tabs, name_or_address},
};

pub(super) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/organisations/{id}/history", get(list))
        .route("/organisations/{id}/history.csv", get(export::export))
}

#[derive(Template)]
#[template(path = "organisation/audit_log.html")]
struct AuditLog {
    tabs: Tabs,
    choice: Choice,
    /// The people whom the typed name fits, if there are several.
    people: Vec<AuditPerson>,
    days: Vec<Day>,
    next_page_token: String,
    errors: FormErrors,
}

/// The records of one day, the newest first.
struct Day {
    date: String,
    entries: Vec<Entry>,
}

struct Entry {
    time: String,
    sentence: Vec<Part>,
    /// The organisation, if it is one below.
    place: Option<Part>,
}

/// `GET /organisations/{id}/history?person=&actor=&who=&kind=&from=&until=&outcome=&page_token=`: lists what happened
/// in an organisation and below it, the newest first.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not see it; 422 for a
/// filter that cannot be applied.
async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let mut choice = Choice::read(&mut parameters);
    let page_token = parameters.text("page_token");
    ensure_valid([parameters.fields])?;
    let tabs = Tabs::read(&gateway, &person, &id, "history").await?;
    let mut errors = FormErrors::default();
    let people = choice.find_person(&gateway, &person, &tabs).await?;
    let filter = choice.filter(&id, &mut errors);
    let (days, next_page_token) = Default::default();
    let mut content = AuditLog { tabs, choice, people, days, next_page_token, errors };
    if !content.errors.is_empty() {
        return Ok(page(StatusCode::UNPROCESSABLE_ENTITY, content));
    }
    if content.choice.who.is_empty() {
        let request =
            ListAuditRecordsRequest { filter: Some(filter), page_token, ..Default::default() };
        let listed = gateway.audit(person.clone()).list_audit_records(request).await?.into_inner();
        let names = Names { names: listed.names, members: listed.members };
        if let Some(name) = names.names.get(content.choice.chosen()) {
            content.choice.name = name.clone();
        }
        let below = listed
            .records
            .iter()
            .map(|it| &*it.organisation_id)
            .filter(|it| !it.is_empty() && *it != id)
            .collect();
        let hidden = denied_at(&gateway, &person, Permission::OrganisationsRead, below).await?;
        content.days = by_day(&names, &id, &listed.records, &hidden);
        content.next_page_token = listed.next_page_token;
    }
    Ok(page(StatusCode::OK, content))
}

/// A record as a sentence without links.
pub(crate) struct Activity {
    pub sentence: String,
    /// The name of the organisation, if it is one below.
    pub place: Option<String>,
    pub at: Option<Timestamp>,
}

/// Writes the records of an organisation, and of those below it, without links.
pub(crate) fn in_words(organisation: &str, listed: ListAuditRecordsResponse) -> Vec<Activity> {
    let names = Names { names: listed.names, members: listed.members };
    let activity = listed.records.iter().map(|record| Activity {
        sentence: names.sentence(record).into_iter().map(|part| part.text).collect(),
        place: names.place(organisation, record).map(|part| part.text),
        at: record.at,
    });
    activity.collect()
}

/// Groups records by day. No link leads into a `hidden` organisation, such as an archived one for the help desk.
fn by_day(
    names: &Names,
    organisation: &str,
    records: &[AuditRecord],
    hidden: &HashSet<String>,
) -> Vec<Day> {
    let mut days = Vec::<Day>::new();
    for record in records {
        let Some(at) = moment(record.at) else { continue };
        let mut entry = Entry {
            time: language::time(&at),
            sentence: names.sentence(record),
            place: names.place(organisation, record),
        };
        for part in entry.sentence.iter_mut().chain(&mut entry.place) {
            part.link.take_if(|link| link.split('/').any(|id| hidden.contains(id)));
        }
        let date = language::date(&at);
        match days.last_mut() {
            Some(day) if day.date == date => day.entries.push(entry),
            _ => days.push(Day { date, entries: vec![entry] }),
        }
    }
    days
}
