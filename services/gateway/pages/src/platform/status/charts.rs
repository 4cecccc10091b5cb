//! The charts of the last 24 hours.

use api::{identity::v1::CountSignInsRequest, notification::v1::CountDeliveriesRequest};
use askama::Template;
use gateway_web::{
    http::{clients::Gateway, timestamp::moment},
    language,
};
use prost_types::Timestamp;
use service::Auth;

/// The height of the highest bar, in the units of the picture.
const HEIGHT: i64 = 100;

/// A stacked bar for each hour. The numbers are also in a table.
#[derive(Template)]
#[template(path = "platform/status/chart.html")]
pub(super) struct HourlyChart {
    /// The message and the colour of each series, from the bottom of a bar to its top.
    series: &'static [(&'static str, &'static str)],
    hours: Vec<Hour>,
}

struct Hour {
    label: String,
    /// One number for each series.
    counts: Vec<i64>,
}

/// The part of a bar that belongs to one series.
struct Segment {
    tone: &'static str,
    top: i64,
    height: i64,
}

pub(super) async fn emails(gateway: &Gateway, person: &Auth) -> Option<HourlyChart> {
    let counted =
        gateway.deliveries(person.clone()).count_deliveries(CountDeliveriesRequest {}).await;
    let hours = counted.ok()?.into_inner().hours.into_iter().map(|it| {
        Hour::new(it.start, vec![it.sent, it.pending, it.failed + it.bounced, it.suppressed])
    });
    let series = &[
        ("status-emails.sent", "done"),
        ("status-emails.pending", "wait"),
        ("status-emails.failed", "back"),
        ("status-emails.suppressed", "rest"),
    ];
    Some(HourlyChart { series, hours: hours.collect() })
}

pub(super) async fn sign_ins(gateway: &Gateway, person: &Auth) -> Option<HourlyChart> {
    let counted = gateway.sessions(person.clone()).count_sign_ins(CountSignInsRequest {}).await;
    let hours = counted.ok()?.into_inner().hours.into_iter();
    let hours = hours.map(|it| Hour::new(it.start, vec![it.succeeded, it.failed, it.locked_out]));
    let series = &[
        ("status-sign-ins.succeeded", "done"),
        ("status-sign-ins.failed", "wait"),
        ("status-sign-ins.locked", "back"),
    ];
    Some(HourlyChart { series, hours: hours.collect() })
}

impl Hour {
    fn new(start: Option<Timestamp>, counts: Vec<i64>) -> Self {
        Self { label: moment(start).map(|at| language::time(&at)).unwrap_or_default(), counts }
    }
}

impl HourlyChart {
    fn totals(&self) -> Vec<i64> {
        let total = |series: usize| self.hours.iter().map(|hour| hour.counts[series]).sum();
        (0..self.series.len()).map(total).collect()
    }

    /// Returns the total of the busiest hour.
    fn peak(&self) -> i64 {
        self.hours.iter().map(|hour| hour.counts.iter().sum()).max().unwrap_or_default()
    }

    /// Returns the parts of an hour's bar. Each count above zero stays visible.
    fn segments(&self, hour: &Hour) -> Vec<Segment> {
        let mut top = HEIGHT;
        let shown = self.series.iter().zip(&hour.counts).filter(|(_, count)| **count > 0);
        let segments = shown.map(|((_, tone), count)| {
            let height = (count * HEIGHT / self.peak()).max(2);
            top -= height;
            Segment { tone, top, height }
        });
        segments.collect()
    }
}
