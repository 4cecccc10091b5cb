use std::collections::BTreeMap;

use api::organisation::v1::{CountInvitationsRequest, InvitationWeek};
use gateway_web::{
    chart::{Bar, Chart},
    http::{clients::Gateway, timestamp::moment},
    language::{self, translate, translate_with_all},
    request_context::time_zone,
};
use service::Auth;

/// Returns those charts of the last twelve weeks that have data. There are none without an answer: the overview is
/// useful without them.
pub(super) async fn read(gateway: &Gateway, person: &Auth, organisation: &str) -> Vec<Chart> {
    let request = CountInvitationsRequest {
        organisation_id: organisation.to_owned(),
        time_zone: time_zone().name().to_owned(),
        recursive: true,
    };
    let counted = gateway.invitations(person.clone()).count_invitations(request).await;
    let weeks = counted.map(|it| it.into_inner().weeks).unwrap_or_default();
    let sum =
        |number: fn(&InvitationWeek) -> i32| weeks.iter().map(number).sum::<i32>().to_string();
    let bars = |numbers: fn(&InvitationWeek) -> Vec<i32>| {
        let label = |week: &InvitationWeek| {
            moment(week.start).map(|at| language::date(&at)).unwrap_or_default()
        };
        weeks.iter().map(|week| Bar { label: label(week), numbers: numbers(week) }).collect()
    };
    let share = BTreeMap::from([
        ("part".to_owned(), sum(|it| it.accepted)),
        ("all".to_owned(), sum(|it| it.created)),
    ]);
    let charts = [
        Chart {
            title: translate("chart-invitations"),
            figure: translate_with_all("chart-share", &share),
            tone: "done",
            headings: ["chart-week", "chart-created", "chart-accepted"].map(translate).into(),
            bars: bars(|it| vec![it.created, it.accepted]),
        },
        Chart {
            title: translate("chart-undelivered"),
            figure: sum(|it| it.undelivered),
            tone: "back",
            headings: ["chart-week", "chart-undelivered"].map(translate).into(),
            bars: bars(|it| vec![it.undelivered]),
        },
    ];
    charts.into_iter().filter(|chart| chart.bars.iter().any(|bar| bar.numbers[0] > 0)).collect()
}
