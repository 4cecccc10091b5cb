//! The page with the audit log of an organisation.

use api::organisation::v1::*;
use kernel::Uuid;
use prost_types::Timestamp;

use super::{double::Double, invite::browse_signed_in, *};

const PATH: &str = "/organisations/o1/history";

async fn with_history() -> Double {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "members.read", "audit.read"]);
    let record = |day: i64, id: &str, refusal: &str| AuditRecord {
        at: Some(Timestamp { seconds: 1_779_984_720 - day * 86_400, nanos: 0 }),
        actor_id: id.to_owned(),
        actor_kind: ActorKind::Person.into(),
        action: "invitations.create".to_owned(),
        refusal: refusal.to_owned(),
        organisation_id: "o1".to_owned(),
        target_kind: "invitation".to_owned(),
        target_id: "i1".to_owned(),
        details: vec!["roles=teacher".to_owned()],
        ..Default::default()
    };
    double.history_is(ListAuditRecordsResponse {
        records: vec![record(0, "u1", ""), record(0, "u2", ""), record(1, "u1", "LIMITED")],
        next_page_token: "next".to_owned(),
        names: [("u1", "=Ada"), ("i1", "Eve <b>")].map(|(a, b)| (a.into(), b.into())).into(),
        members: [("u1".to_owned(), "o1".to_owned())].into(),
    });
    double
}

#[tokio::test]
async fn the_history_tells_who_did_what_and_when() {
    let double = with_history().await;
    let page = browse_signed_in(&double.gateway, PATH).await;
    page.is_page(StatusCode::OK);
    page.says("<h2>28 May 2026</h2>");
    page.says("<h2>27 May 2026</h2>");
    page.says("16:12 UTC");
    page.says(
        "<a href=\"/organisations/o1/members/u1\">=Ada</a> invited \
         <a href=\"/organisations/o1/invitations/i1\">Eve &#60;b&#62;</a> as teacher.",
    );
    page.says("tried to invite somebody, but was refused.");
    page.does_not_say(">u2<");
    page.says("/history?page_token=next");
    double.permissions_are(&["organisations.read", "members.read"]);
    browse_signed_in(&double.gateway, "/organisations/o1").await.does_not_say("/history");
}

#[tokio::test]
async fn the_history_is_filtered_and_keeps_its_filter() {
    let double = with_history().await;
    let actor = Uuid::from_u128(7).to_string();
    let filter = format!(
        "actor={actor}&kind=invitations&from=2026%2D05%2D01&until=2026%2D05%2D28&outcome=refused&"
    );
    let page = browse_signed_in(&double.gateway, &format!("{PATH}?{filter}")).await;
    page.is_page(StatusCode::OK);
    page.says("/history?actor=");
    page.says("page_token=next");
    let day = |seconds| Some(Timestamp { seconds, nanos: 0 });
    let expected = AuditFilter {
        organisation_id: "o1".to_owned(),
        actor_id: actor,
        action: "invitations.".to_owned(),
        other_actions: vec!["join_links.".to_owned(), "invitation_imports.".to_owned()],
        from: day(1_777_593_600),
        // The last day is included.
        until: day(1_780_012_800),
        refused: true,
        ..Default::default()
    };
    assert_eq!(double.history_filter(), expected);
    for (wrong, said) in [
        ("from=soon", "Enter a date such as"),
        ("from=2026-05-02&until=2026-05-01", "The last day cannot be before the first day."),
    ] {
        let page = browse_signed_in(&double.gateway, &format!("{PATH}?{wrong}")).await;
        page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
        page.says(said);
    }
    // Rubbish that no form sends is ignored.
    let page = browse_signed_in(&double.gateway, &format!("{PATH}?actor=x&kind=y&outcome=z")).await;
    page.is_page(StatusCode::OK);
}

#[tokio::test]
async fn the_history_is_saved_as_a_file_for_spreadsheets() {
    let double = with_history().await;
    let file = browse_signed_in(&double.gateway, &format!("{PATH}.csv")).await;
    assert_eq!(file.status, StatusCode::OK, "{}", file.text);
    assert_eq!(file.header("content-type"), "text/csv; charset=utf-8");
    let lines: Vec<_> = file.text.lines().collect();
    assert_eq!(lines[0], "\u{feff}Time (UTC),Who,What happened,Organisation,Outcome");
    assert_eq!(
        lines[1], "2026-05-28 16:12:00,'=Ada,'=Ada invited Eve <b> as teacher.,,done",
        "no cell is a formula"
    );
    assert_eq!(lines.len(), 1 + 2 * 3, "all messages of the stream");

    // The page says what is wrong with a filter. A file would have all records instead.
    let answer = browse_signed_in(&double.gateway, &format!("{PATH}.csv?from=soon")).await;
    assert_eq!(answer.header("location"), format!("{PATH}?from=soon&"));
}
