use api::organisation::v1::{AuditRecord, ExportAuditRecordsRequest, ExportAuditRecordsResponse};
use axum::{
    body::Body,
    extract::{Path, State},
    http::header::{CONTENT_DISPOSITION, CONTENT_TYPE},
    response::{IntoResponse as _, Redirect, Response},
};
use futures::{StreamExt as _, stream};
use gateway_web::{
    FormErrors, SignedIn, csv,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        timestamp::moment,
    },
    language::Reader,
    translate,
};

use super::{Choice, Names};
use crate::tabs::Tabs;

/// `GET /organisations/{id}/history.csv` with the filter of the page: returns all matching records as a CSV
/// file, the oldest first.
///
/// The file is written while it is sent, so its length does not matter. If reading fails on the way, the
/// browser reports a broken download.
///
/// Errors: 303 to the sign-in page without a session, and to the page of the audit log if the filter is wrong;
/// 403 or 404 if the person may not see the audit log.
pub(super) async fn export(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let choice = Choice::read(&mut parameters);
    let mut errors = FormErrors::default();
    ensure_valid([parameters.fields])?;
    // The days of the filter are in the time zone of the organisation.
    Tabs::read(&gateway, &person, &id, "history").await?;
    let filter = Some(choice.filter(&id, &mut errors));
    if !errors.is_empty() {
        // Without the wrong part of the filter, the file would have records that nobody asked for.
        let page = format!("/organisations/{id}/history{}", choice.query(choice.chosen()));
        return Ok(Redirect::to(&page).into_response());
    }
    let request = ExportAuditRecordsRequest { filter };
    let records = gateway.audit(person).export_audit_records(request).await?.into_inner();
    // The handler has returned when the file is written.
    let reader = Reader::current();
    let columns = ["time", "who", "what", "where", "outcome"];
    let titles = columns.map(|column| translate(&format!("history-column-{column}")));
    let beginning = format!("{}{}", csv::BEGINNING, csv::row(titles));
    let rows = stream::try_unfold(records, move |mut records| async move {
        let Some(message) = records.message().await? else { return Ok(None) };
        Ok::<_, tonic::Status>(Some((reader.scope(|| write(message)), records)))
    });
    let body = stream::once(async { Ok(beginning) }).chain(rows);
    let headers = [
        (CONTENT_TYPE, "text/csv; charset=utf-8"),
        (CONTENT_DISPOSITION, "attachment; filename=\"history.csv\""),
    ];
    Ok((headers, Body::from_stream(body)).into_response())
}

/// Writes the rows of one message.
fn write(message: ExportAuditRecordsResponse) -> String {
    let names = Names { names: message.names, ..Names::default() };
    let row = |record: &AuditRecord| {
        let time = moment(record.at).map(|at| at.format("%Y-%m-%d %H:%M:%S").to_string());
        let sentence: String = names.sentence(record).into_iter().map(|part| part.text).collect();
        let place = names.names.get(&record.organisation_id).cloned().unwrap_or_default();
        let is_done = record.refusal.is_empty();
        let outcome = translate(if is_done { "history-done" } else { "history-not-done" });
        csv::row([time.unwrap_or_default(), names.actor(record).text, sentence, place, outcome])
    };
    message.records.iter().map(row).collect()
}
