//! The numbers of the dashboard, and what they mean. A number is `None` if its service does not answer.

use std::collections::BTreeMap;

use kernel::Time;
use serde::Serialize;
use service::MAIL_QUEUES;

use super::metrics::Metrics;

const SERVICES: [&str; 5] = ["identity", "organisation", "notification", "mailer", "gateway"];

// The first panel of the dashboard has the same limits.
const LATE_SECONDS: u64 = 30;
const STUCK_SECONDS: u64 = 300;
/// Consecutive failed emails that `usher status` tolerates.
const MAX_FAILURES_IN_A_ROW: u64 = 5;
/// Older numbers mean that several measurements in a row have failed.
const STALE_SECONDS: u64 = 40;
/// A refused write counts as a problem for this time.
const REFUSAL_SECONDS: u64 = 60;

/// The answer to "Do invitations go out?".
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Verdict {
    Yes,
    Late,
    No,
}

#[derive(Serialize)]
pub(super) struct Report {
    pub verdict: Verdict,
    pub problems: Vec<Problem>,
    /// The number of processes that answer, by service.
    pub processes: BTreeMap<&'static str, usize>,
    pub totals: Totals,
    pub backlogs: Vec<Backlog>,
}

#[derive(Serialize)]
pub(super) struct Problem {
    /// The best verdict that is possible with this problem.
    #[serde(skip)]
    verdict: Verdict,
    pub message: String,
    pub hint: String,
}

/// The steps of an invitation. Each process counts from its start.
#[derive(Serialize)]
pub(super) struct Totals {
    pub invited: Option<u64>,
    #[serde(rename = "taken")]
    pub attempts: Option<u64>,
    pub sent: Option<u64>,
    pub failed: Option<u64>,
    #[serde(rename = "came_back")]
    pub bounced: Option<u64>,
    pub accepted: Option<u64>,
}

/// Unfinished work in one place.
#[derive(Serialize)]
pub(super) struct Backlog {
    /// The name in JSON. It is released, so it never changes.
    pub name: String,
    /// The name on the screen, as on the dashboard.
    #[serde(skip)]
    pub label: String,
    pub count: Option<u64>,
    pub oldest_seconds: Option<u64>,
}

impl Report {
    pub(super) fn new(metrics: &Metrics, now: Time) -> Self {
        let problems = problems(metrics, now);
        Self {
            verdict: problems.iter().map(|problem| problem.verdict).max().unwrap_or(Verdict::Yes),
            problems,
            processes: SERVICES.map(|service| (service, processes(metrics, service))).into(),
            totals: totals(metrics),
            backlogs: backlogs(metrics),
        }
    }
}

/// Counts the processes of a service. Each has one row about the cache.
fn processes(metrics: &Metrics, service: &str) -> usize {
    metrics.values("usher_connected", &[("service", service), ("to", "cache")]).count()
}

fn totals(metrics: &Metrics) -> Totals {
    let of = |service, count| (processes(metrics, service) > 0).then_some(count);
    let events = |event| metrics.sum("usher_events_total", &[("event", event)]);
    let issues = events("organisation.invitation.created.v1")
        + events("organisation.invitation.reissued.v1");
    let attempts = ["handled", "retried", "rejected"].map(|outcome| {
        let labels = [("queue", "mailer.invitations"), ("outcome", outcome)];
        metrics.sum("usher_messages_consumed_total", &labels)
    });
    let accept = [("method", "organisation.v1.InvitationService/AcceptInvitation"), ("code", "Ok")];
    Totals {
        invited: of("organisation", issues),
        attempts: of("mailer", attempts.iter().sum()),
        sent: of("notification", metrics.sum("usher_invitation_to_smtp_seconds_count", &[])),
        failed: of("notification", events("notification.delivery.failed.v1")),
        bounced: of("notification", events("notification.delivery.bounced.v1")),
        accepted: of(
            "organisation",
            metrics.sum("usher_rpc_server_duration_seconds_count", &accept),
        ),
    }
}

fn backlogs(metrics: &Metrics) -> Vec<Backlog> {
    let invitations = Backlog {
        name: "invitations without a mail".to_owned(),
        label: "unsent invitations".to_owned(),
        count: metrics.max("usher_invitations_waiting", &[]),
        oldest_seconds: metrics.max("usher_invitations_oldest_seconds", &[]),
    };
    let outboxes = ["identity", "organisation", "notification"].map(|service| Backlog {
        name: format!("events to publish, {service}"),
        label: format!("{service} outbox"),
        count: metrics.max("usher_outbox_waiting", &[("service", service)]),
        oldest_seconds: metrics.max("usher_outbox_oldest_seconds", &[("service", service)]),
    });
    let queues = MAIL_QUEUES.iter().map(|queue| Backlog {
        name: format!("mails in {queue}"),
        label: format!("queue {queue}"),
        count: metrics.max("usher_queue_messages", &[("queue", queue)]),
        oldest_seconds: None,
    });
    // Only RabbitMQ has queues.
    let queues = queues.filter(|queue| queue.count.is_some());
    [invitations].into_iter().chain(outboxes).chain(queues).collect()
}

/// Returns the problems, causes before their symptoms.
fn problems(metrics: &Metrics, now: Time) -> Vec<Problem> {
    let mut problems = Vec::new();
    let mut add = |verdict, message: &str, hint: &str| {
        problems.push(Problem { verdict, message: message.to_owned(), hint: hint.to_owned() });
    };
    let gauge = |name| metrics.max(name, &[]).unwrap_or_default();
    for service in SERVICES.into_iter().filter(|service| processes(metrics, service) == 0) {
        let message = format!("the {service} service is not responding");
        add(Verdict::No, &message, "start it, or pass its management address");
    }
    if gauge("usher_mail_paused") > 0 {
        let hint = "`usher deliveries list --state queued` and `show ID` show its reply";
        add(Verdict::Late, "sending is paused, because the mail server refuses the login", hint);
    }
    for (server, verdict) in [
        ("database", Verdict::No),
        ("broker", Verdict::Late),
        ("mail-server", Verdict::Late),
        ("sms-gateway", Verdict::Yes),
        ("cache", Verdict::Yes),
    ] {
        let is_cut_off = |service: &&str| {
            let labels = [("service", *service), ("to", server)];
            metrics.values("usher_connected", &labels).any(|answers| answers == 0.0)
        };
        let services: Vec<_> = SERVICES.into_iter().filter(is_cut_off).collect();
        if !services.is_empty() {
            let server = server.replace('-', " ");
            let message = format!("{} cannot use the {server}", services.join(", "));
            add(verdict, &message, "run `usher doctor`, or check the log");
        }
    }
    let last_refusal = gauge("usher_database_write_refused_timestamp_seconds");
    if last_refusal.abs_diff(now.timestamp().unsigned_abs()) <= REFUSAL_SECONDS {
        add(
            Verdict::No,
            "the database refuses writes",
            "add disk space, or connect to the primary",
        );
    }
    let last_count = metrics.max("usher_invitations_counted_timestamp_seconds", &[]);
    if last_count
        .is_some_and(|at| now.timestamp().unsigned_abs().saturating_sub(at) > STALE_SECONDS)
    {
        add(
            Verdict::No,
            "invitations cannot be read",
            "look for locks and slow queries in the database",
        );
    }
    if gauge("usher_outbox_oldest_seconds") >= LATE_SECONDS || gauge("usher_outbox_dead") > 0 {
        add(Verdict::Yes, "events are stuck in an outbox", "run `usher outbox status`");
    }
    let failures = gauge("usher_deliveries_failed_in_a_row");
    if failures > MAX_FAILURES_IN_A_ROW {
        let message = format!("the last {failures} emails failed");
        add(Verdict::No, &message, "run `usher deliveries list --state failed`");
    }
    let wait = gauge("usher_invitations_oldest_seconds");
    if wait >= LATE_SECONDS {
        // The server of one recipient may delay an email for long, while all others go out.
        let last_sent = gauge("usher_delivery_sent_timestamp_seconds");
        let flows = last_sent + STUCK_SECONDS > now.timestamp().unsigned_abs();
        let verdict = if wait >= STUCK_SECONDS && !flows { Verdict::No } else { Verdict::Late };
        let hint = "`usher deliveries list --state queued` shows delayed emails, and `usher deliveries retry` \
                    retries them now. Usher republishes lost events after three minutes";
        add(verdict, "invitation emails are delayed", hint);
    }
    if gauge("usher_dead_letters_waiting") > 0 {
        add(Verdict::Yes, "messages were dead-lettered", "run `usher dead-letters list`");
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_fault_has_its_verdict_and_a_next_step() {
        let row = |service| format!("usher_connected{{service=\"{service}\",to=\"cache\"}} 1");
        for (fault, verdict, hint) in [
            ("usher_invitations_oldest_seconds 29.9", Verdict::Yes, None),
            ("usher_invitations_oldest_seconds 30", Verdict::Late, Some("deliveries retry")),
            ("usher_invitations_oldest_seconds 300", Verdict::No, Some("deliveries retry")),
            (
                "usher_invitations_oldest_seconds 360\nusher_delivery_sent_timestamp_seconds 701",
                Verdict::Late,
                Some("deliveries retry"),
            ),
            (
                "usher_invitations_oldest_seconds 360\nusher_delivery_sent_timestamp_seconds 700",
                Verdict::No,
                Some("deliveries retry"),
            ),
            ("usher_deliveries_failed_in_a_row 5", Verdict::Yes, None),
            ("usher_deliveries_failed_in_a_row 6", Verdict::No, Some("--state failed")),
            ("usher_database_write_refused_timestamp_seconds 939", Verdict::Yes, None),
            ("usher_database_write_refused_timestamp_seconds 940", Verdict::No, Some("disk")),
            (r#"usher_connected{service="identity",to="database"} 0"#, Verdict::No, Some("doctor")),
            (r#"usher_connected{service="mailer",to="broker"} 0"#, Verdict::Late, Some("doctor")),
            (r#"usher_connected{service="mailer",to="cache"} 0"#, Verdict::Yes, Some("doctor")),
            ("usher_outbox_oldest_seconds 30", Verdict::Yes, Some("outbox status")),
            ("usher_mail_paused 1", Verdict::Late, Some("--state queued")),
            ("usher_invitations_counted_timestamp_seconds 960", Verdict::Yes, None),
            ("usher_invitations_counted_timestamp_seconds 959", Verdict::No, Some("locks")),
            ("usher_outbox_dead 1", Verdict::Yes, Some("outbox status")),
            ("usher_dead_letters_waiting 1", Verdict::Yes, Some("dead-letters list")),
        ] {
            let metrics = Metrics::new(vec![SERVICES.map(row).join("\n"), fault.to_owned()]);
            let report = Report::new(&metrics, Time::from_timestamp(1_000, 0).unwrap());
            assert_eq!(report.verdict, verdict, "{fault}");
            assert_eq!(report.problems.len(), hint.iter().len(), "{fault}");
            assert!(hint.is_none_or(|hint| report.problems[0].hint.contains(hint)), "{fault}");
        }
    }

    #[test]
    fn the_json_keeps_its_released_names() {
        let report = Report::new(&Metrics::new(Vec::new()), Time::from_timestamp(0, 0).unwrap());
        let json = serde_json::to_value(report).unwrap();
        let totals = serde_json::json!({
            "invited": null, "taken": null, "sent": null,
            "failed": null, "came_back": null, "accepted": null,
        });
        assert_eq!(json["totals"], totals);
        let backlog = serde_json::json!({
            "name": "invitations without a mail", "count": null, "oldest_seconds": null,
        });
        assert_eq!(json["backlogs"][0], backlog);
    }

    #[test]
    fn the_dashboard_has_the_same_limits() {
        let dashboard = include_str!("../../../../deploy/dashboards/invitations.json");
        for limit in [
            format!(
                r#""from": {LATE_SECONDS}, "to": {STUCK_SECONDS}, "result": {{ "text": "Late""#
            ),
            format!("usher_invitations_counted_timestamp_seconds) < time() - {STALE_SECONDS} "),
            format!("usher_delivery_sent_timestamp_seconds) > time() - {STUCK_SECONDS})"),
            format!("usher_deliveries_failed_in_a_row > {MAX_FAILURES_IN_A_ROW} "),
            format!("usher_database_write_refused_timestamp_seconds > time() - {REFUSAL_SECONDS} "),
        ] {
            assert!(dashboard.contains(&limit), "{limit}");
        }
    }
}
