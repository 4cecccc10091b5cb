//! The problems that keep invitations from going out, and the verdict that follows from them.

use std::collections::BTreeSet;

use kernel::Time;
use serde::Serialize;
use service::MAX_TIMER_SKEW;

use crate::{Form, Metrics, Server, Service, pace};

// The first panel of the dashboard has the same limits.
const LATE_SECONDS: u64 = 30;
const STUCK_SECONDS: u64 = 300;
/// Consecutive failed emails that `usher status` tolerates.
const MAX_FAILURES_IN_A_ROW: u64 = 5;
/// Older numbers mean that several measurements in a row have failed.
const STALE_SECONDS: u64 = 40;
/// A refused write counts as a problem for this time. Its process retries sooner, which renews or ends it.
const REFUSAL_SECONDS: u64 = 60;
/// The servers whose outage makes timers fail. The status and the alerts then report only the outage.
const TIMER_SERVERS: [&str; 4] = ["database", "broker", "mail-server", "keycloak"];

/// The answer to "Do invitations go out?".
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    Yes,
    Late,
    No,
}

/// A fault that the metrics show.
pub enum Problem {
    /// No process of this service responds.
    ServiceDown(&'static str),
    MailPaused,
    /// The mail server has refused this many emails since it last accepted one.
    EmailsRefused(u64),
    /// The mail server repeatedly refuses or defers the emails of a sender.
    MailRefused,
    /// The mail server has throttled every email for longer than a rate limit explains.
    MailThrottled,
    /// These services cannot use the server.
    Disconnected(Vec<&'static str>, Server),
    /// RabbitMQ has reached this limit: `queue` or `connection`.
    BrokerLimitReached(String),
    /// RabbitMQ refuses requests of these services, because their user lacks these permissions.
    BrokerPermissionMissing {
        services: Vec<String>,
        permissions: Vec<String>,
    },
    WritesRefused,
    /// A process of these services has paused its timers, because its clock is far from the database's.
    ClockSkewed {
        services: Vec<String>,
        /// True if no process of the organisation service is left to run the mail queue.
        delays_emails: bool,
    },
    /// Two processes share the database, but not the cache or the kind of bus.
    SecondProcess,
    /// A process of these services has another secret key than their data.
    SecretKeyWrong(Vec<String>),
    InvitationsUnreadable,
    OutboxStuck,
    /// This many emails have failed in a row.
    EmailsFailed(u64),
    /// An invitation has waited long for its email. It is stuck if no other email goes out either.
    EmailsDelayed {
        is_stuck: bool,
    },
    /// This many emails wait for the operator's decision after a restore.
    EmailsHeld(u64),
    /// The last export of traces has failed in at least one process.
    TracesLost,
    /// A line of the security log is stuck in at least one process, or one was dropped in the last minute.
    SecurityLogFailing,
    /// The consumers of these queues are behind the event log of another service.
    CopiesLag(Vec<String>),
    /// The client secrets or SAML certificates of this many directories expire soon, or have expired.
    SsoSecretsExpiring(u64),
    DeadLetters,
    /// These timers keep failing in at least one process.
    TimersFailing(Vec<String>),
    /// Nearly all sign-ins at a gateway come through a proxy that is not in `trusted_proxies`.
    ProxyUntrusted,
}

impl Problem {
    /// Returns the best verdict that is possible with this problem.
    pub(crate) fn verdict(&self) -> Verdict {
        match self {
            Self::Disconnected(_, Server::Cache | Server::Sms | Server::WorkloadIssuer)
            | Self::ProxyUntrusted
            | Self::ClockSkewed { delays_emails: false, .. }
            | Self::SecondProcess
            | Self::OutboxStuck
            | Self::TracesLost
            | Self::SecurityLogFailing
            | Self::EmailsHeld(_)
            | Self::CopiesLag(_)
            | Self::SsoSecretsExpiring(_)
            | Self::DeadLetters
            | Self::TimersFailing(_) => Verdict::Yes,
            Self::MailPaused
            | Self::MailRefused
            | Self::MailThrottled
            | Self::Disconnected(_, Server::Broker | Server::Mail)
            | Self::BrokerLimitReached(_)
            | Self::BrokerPermissionMissing { .. }
            | Self::ClockSkewed { delays_emails: true, .. }
            | Self::EmailsDelayed { is_stuck: false } => Verdict::Late,
            Self::ServiceDown(_)
            | Self::Disconnected(_, Server::Database)
            | Self::WritesRefused
            | Self::SecretKeyWrong(_)
            | Self::InvitationsUnreadable
            | Self::EmailsRefused(_)
            | Self::EmailsFailed(_)
            | Self::EmailsDelayed { is_stuck: true } => Verdict::No,
        }
    }

    /// Returns true for a mere risk, and for a problem that one tenant, user or import can cause.
    pub fn is_warning(&self, has_broker: bool) -> bool {
        match self {
            // Without a broker, a tenant's webhook waits for its turn in the outbox.
            Self::OutboxStuck => !has_broker,
            Self::Disconnected(_, Server::Sms)
            | Self::EmailsHeld(_)
            | Self::CopiesLag(_)
            | Self::ProxyUntrusted
            | Self::SsoSecretsExpiring(_)
            | Self::DeadLetters
            | Self::TimersFailing(_) => true,
            _ => false,
        }
    }

    /// Describes the problem for the command line.
    pub fn message(&self) -> String {
        match self {
            Self::ServiceDown(service) => format!("the {service} service is not responding"),
            Self::MailPaused => {
                "sending is paused, because the mail server refuses the account (login, quota or block)".into()
            }
            Self::EmailsRefused(count) => format!("the mail server has refused the last {count} emails, so they wait"),
            Self::MailRefused => "the mail server keeps refusing emails, so they wait".into(),
            Self::MailThrottled => "the mail server throttles every email".into(),
            Self::Disconnected(services, server) => {
                let server = server.label().replace('-', " ");
                format!("{} cannot use the {server}", services.join(", "))
            }
            Self::BrokerLimitReached(limit) => format!("RabbitMQ's {limit} limit is reached"),
            Self::BrokerPermissionMissing { services, permissions } => {
                let services = services.join(", ");
                format!("the user of {services} lacks a RabbitMQ permission ({})", permissions.join(", "))
            }
            Self::WritesRefused => "the database refuses writes".into(),
            Self::ClockSkewed { services, .. } => format!(
                "the clock of {} is over {} minutes from the database's, so its timers are paused",
                services.join(", "),
                MAX_TIMER_SKEW.as_secs() / 60
            ),
            Self::SecondProcess => {
                "a second process uses this database, but is no replica of the first".into()
            }
            Self::SecretKeyWrong(services) => format!(
                "the secret key of {} is not that of the stored data, so earlier links and secrets fail, and emails with links wait",
                services.join(", ")
            ),
            Self::InvitationsUnreadable => "invitations cannot be read".into(),
            Self::OutboxStuck => "events are stuck in an outbox".into(),
            Self::EmailsFailed(failures) => format!("the last {failures} emails failed"),
            Self::EmailsDelayed { .. } => "invitation emails are delayed".into(),
            Self::TracesLost => "the collector does not accept traces".into(),
            Self::SecurityLogFailing => "the security log is blocked or loses lines".into(),
            Self::EmailsHeld(count) => format!("emails are held after a restore ({count})"),
            Self::CopiesLag(queues) => format!("copies lag, so leavers may keep access ({})", queues.join(", ")),
            Self::SsoSecretsExpiring(count) => format!("SSO client secrets or SAML certificates expire soon, or have expired ({count})"),
            Self::DeadLetters => "messages were dead-lettered".into(),
            Self::TimersFailing(timers) => format!("background work keeps failing ({})", timers.join(", ")),
            Self::ProxyUntrusted => {
                "nearly all sign-ins come from a proxy that is not trusted, so users share one rate limit".into()
            }
        }
    }

    /// Returns the next step on the command line.
    pub fn hint(&self, form: Form) -> String {
        let doctor = |service| format!("`usher doctor {}`", form.arguments(service));
        let hint: &str = match self {
            Self::ServiceDown(_) => "start it, or pass its management address",
            Self::EmailsRefused(_) => {
                "`usher deliveries list --state failed` and `show ID` show its reply. If the addresses are wrong, \
                 the next accepted email ends this"
            }
            Self::MailPaused | Self::MailRefused | Self::MailThrottled => {
                "`usher deliveries list --state queued` and `show ID` show its reply"
            }
            Self::Disconnected(services, _) => {
                &format!("run {}, or check the log", doctor(services[0]))
            }
            Self::BrokerLimitReached(_) => {
                "raise it; docs/setup/server-permissions.md says what Usher needs, and how to need fewer queues"
            }
            Self::BrokerPermissionMissing { .. } => {
                "grant configure, write and read: `rabbitmqctl set_permissions --vhost VHOST USER '.*' '.*' '.*'`"
            }
            Self::WritesRefused => "add disk space, repair the disk, or connect to the primary",
            Self::ClockSkewed { .. } => "sync both machines with the same NTP server",
            Self::SecondProcess => {
                "unless a deploy is running, set cache_url to Redis for replicas of `usher up`, or stop `usher up` \
                 beside five services"
            }
            Self::SecretKeyWrong(services) => &format!(
                "restore the key, or keep the new one with `usher confirm-key {}`; see docs/operate/secrets.md",
                form.arguments(&services[0])
            ),
            Self::InvitationsUnreadable => "look for locks and slow queries in the database",
            Self::OutboxStuck => {
                "`usher outbox status` shows why the broker or a consumer does not take them"
            }
            Self::EmailsFailed(_) => "run `usher deliveries list --state failed`",
            Self::EmailsDelayed { .. } => {
                "`usher deliveries list --state queued` shows delayed emails, and `usher deliveries retry` \
                 retries them now. Usher republishes lost events after three minutes"
            }
            Self::TracesLost => "search the log for `cannot export traces`",
            Self::SecurityLogFailing => {
                "check the reader of the standard output, or search the log for `cannot write a log`"
            }
            Self::EmailsHeld(_) => {
                &format!("run `{} --emails release`, or `--emails drop`", form.after_restore())
            }
            Self::CopiesLag(_) => {
                "unless an import is running, run `usher missed-events list`, or check the consuming service's log"
            }
            Self::SsoSecretsExpiring(_) => {
                &format!("renew those that {} names", doctor("identity"))
            }
            Self::DeadLetters => "run `usher dead-letters list`",
            Self::TimersFailing(_) => "search the service's log for the timer's name",
            Self::ProxyUntrusted => {
                "the gateway's log has its IP address. If that is yours, add it to `trusted_proxies`"
            }
        };
        hint.to_owned()
    }
}

/// Returns the problems, causes before their symptoms.
pub(crate) fn problems(metrics: &Metrics, services: &[Service], now: Time) -> Vec<Problem> {
    let is_paced = pace::is_paced(metrics, now);
    let now = now.timestamp().unsigned_abs();
    let gauge = |name| metrics.max(name, &[]).unwrap_or_default();
    let down = services.iter().filter(|it| it.processes == 0);
    let mut problems: Vec<_> = down.map(|it| Problem::ServiceDown(it.name)).collect();
    if gauge("usher_mail_paused") > 0 {
        problems.push(Problem::MailPaused);
    } else if gauge("usher_mail_refused_senders") > 0 {
        problems.push(Problem::MailRefused);
    }
    let refusals = gauge("usher_mail_streak_emails");
    if refusals > 0 {
        problems.push(Problem::EmailsRefused(refusals));
    }
    let longest_gap = pace::longest_gap(metrics);
    if gauge("usher_mail_blocked_seconds") >= longest_gap {
        problems.push(Problem::MailThrottled);
    }
    let [refused, permissions] = ["service", "permission"].map(|label| {
        let rows = metrics.samples("usher_broker_permission_missing");
        let values = BTreeSet::from_iter(rows.filter_map(|it| it.label(label)));
        Vec::from_iter(values.into_iter().map(str::to_owned))
    });
    if !refused.is_empty() {
        problems.push(Problem::BrokerPermissionMissing { services: refused.clone(), permissions });
    }
    let [limited, limits] = ["service", "limit"].map(|label| {
        let rows = metrics.samples("usher_broker_limit_reached");
        BTreeSet::from_iter(rows.filter_map(|it| it.label(label)))
    });
    problems.extend(limits.into_iter().map(|it| Problem::BrokerLimitReached(it.to_owned())));
    let is_explained = |name: &str| limited.contains(name) || refused.iter().any(|it| it == name);
    for server in Server::ALL {
        let is_cut_off = |it: &&Service| it.connection(server).is_some_and(|it| !it.is_up);
        let mut names: Vec<_> = services.iter().filter(is_cut_off).map(|it| it.name).collect();
        names.retain(|name| server != Server::Broker || !is_explained(name));
        if !names.is_empty() {
            problems.push(Problem::Disconnected(names, server));
        }
    }
    let refuses_writes =
        gauge("usher_database_write_refused_timestamp_seconds").abs_diff(now) <= REFUSAL_SECONDS;
    if refuses_writes {
        problems.push(Problem::WritesRefused);
    }
    let skews = metrics.samples("usher_clock_skew_seconds");
    let is_skewed = |seconds: f64| seconds.abs() > MAX_TIMER_SKEW.as_secs_f64();
    let skewed = skews.filter(|it| is_skewed(it.value));
    let skewed = BTreeSet::from_iter(skewed.filter_map(|it| it.label("service")));
    if !skewed.is_empty() {
        let delays_emails = skewed.contains("organisation")
            && metrics
                .values("usher_clock_skew_seconds", &[("service", "organisation")])
                .all(is_skewed);
        let services = skewed.iter().copied().map(str::to_owned).collect();
        problems.push(Problem::ClockSkewed { services, delays_emails });
    }
    if gauge("usher_second_process") > 0 {
        problems.push(Problem::SecondProcess);
    }
    let wrong = metrics.samples("usher_secret_key_wrong").filter(|sample| sample.value > 0.0);
    let wrong = BTreeSet::from_iter(wrong.filter_map(|sample| sample.label("service")));
    if !wrong.is_empty() {
        problems.push(Problem::SecretKeyWrong(wrong.into_iter().map(str::to_owned).collect()));
    }
    let last_count = metrics.max("usher_invitations_counted_timestamp_seconds", &[]);
    let is_stale = last_count.is_some_and(|at| now.saturating_sub(at) > STALE_SECONDS);
    // A clock that is behind makes a fresh count look old.
    if is_stale && !skewed.contains("organisation") {
        problems.push(Problem::InvitationsUnreadable);
    }
    let idle = now.saturating_sub(gauge("usher_delivery_sent_timestamp_seconds"));
    let is_due_to_rate = |wait: u64| is_paced && wait.min(idle) < longest_gap;
    let lag = gauge("usher_outbox_oldest_seconds");
    let is_lag_normal = lag < LATE_SECONDS || (is_due_to_rate(lag) && !pace::has_broker(metrics));
    if !is_lag_normal || gauge("usher_outbox_dead") > 0 {
        problems.push(Problem::OutboxStuck);
    }
    let failures = gauge("usher_deliveries_failed_in_a_row");
    if failures > MAX_FAILURES_IN_A_ROW {
        problems.push(Problem::EmailsFailed(failures));
    }
    let wait = gauge("usher_invitations_oldest_seconds");
    if wait >= LATE_SECONDS && !is_due_to_rate(wait) {
        // The server of one recipient may delay an email for long, while all others go out.
        problems.push(Problem::EmailsDelayed { is_stuck: wait.min(idle) >= STUCK_SECONDS });
    }
    if gauge("usher_trace_export_failing") > 0 {
        problems.push(Problem::TracesLost);
    }
    if gauge("usher_security_log_failing") > 0 {
        problems.push(Problem::SecurityLogFailing);
    }
    let held = gauge("usher_emails_held_after_restore");
    if held > 0 {
        problems.push(Problem::EmailsHeld(held));
    }
    let late =
        metrics.samples("usher_copy_lag_seconds").filter(|it| it.value as u64 >= LATE_SECONDS);
    let queues = BTreeSet::from_iter(late.filter_map(|it| it.label("queue")));
    if !queues.is_empty() {
        problems.push(Problem::CopiesLag(queues.into_iter().map(str::to_owned).collect()));
    }
    let expiring = gauge("usher_directory_secrets_expiring");
    if expiring > 0 {
        problems.push(Problem::SsoSecretsExpiring(expiring));
    }
    if gauge("usher_dead_letters_waiting") > 0 {
        problems.push(Problem::DeadLetters);
    }
    let timers = failing_timers(metrics);
    if !timers.is_empty() && !refuses_writes {
        problems.push(Problem::TimersFailing(timers));
    }
    if gauge("usher_proxy_untrusted") > 0 {
        problems.push(Problem::ProxyUntrusted);
    }
    problems
}

/// Returns the timers that keep failing, except those of a service that has lost one of the [`TIMER_SERVERS`].
fn failing_timers(metrics: &Metrics) -> Vec<String> {
    let is_cut_off = |service| {
        let is_down = |to| {
            metrics
                .values("usher_connected", &[("service", service), ("to", to)])
                .any(|it| it == 0.0)
        };
        TIMER_SERVERS.into_iter().any(is_down)
    };
    let timers: BTreeSet<_> = metrics
        .samples("usher_timer_failing")
        .filter(|it| it.value > 0.0 && !it.label("service").is_some_and(is_cut_off))
        .filter_map(|it| it.label("timer"))
        .collect();
    timers.into_iter().map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Report, services::SERVICES};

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
            (
                r#"usher_connected{service="mailer",to="broker"} 0
usher_broker_permission_missing{permission="read",service="mailer"} 1"#,
                Verdict::Late,
                Some("set_permissions"),
            ),
            (
                r#"usher_connected{service="mailer",to="broker"} 0
usher_broker_limit_reached{limit="queue",service="mailer"} 1"#,
                Verdict::Late,
                Some("raise it"),
            ),
            (
                r#"usher_connected{service="identity",to="workload-issuer"} 0"#,
                Verdict::Yes,
                Some("doctor"),
            ),
            (r#"usher_clock_skew_seconds{service="identity"} 300"#, Verdict::Yes, None),
            (r#"usher_clock_skew_seconds{service="identity"} 301"#, Verdict::Yes, Some("NTP")),
            (r#"usher_clock_skew_seconds{service="identity"} -301"#, Verdict::Yes, Some("NTP")),
            (
                r#"usher_clock_skew_seconds{service="organisation"} -600
usher_invitations_counted_timestamp_seconds 400"#,
                Verdict::Late,
                Some("NTP"),
            ),
            (
                r#"usher_clock_skew_seconds{service="organisation"} 600
usher_clock_skew_seconds{service="organisation"} 0"#,
                Verdict::Yes,
                Some("NTP"),
            ),
            ("usher_outbox_oldest_seconds 30", Verdict::Yes, Some("outbox status")),
            ("usher_mail_blocked_seconds 119", Verdict::Yes, None),
            ("usher_mail_blocked_seconds 120", Verdict::Late, Some("--state queued")),
            ("usher_mail_refused_senders 1", Verdict::Late, Some("--state queued")),
            ("usher_mail_paused 1", Verdict::Late, Some("--state queued")),
            ("usher_invitations_counted_timestamp_seconds 960", Verdict::Yes, None),
            ("usher_invitations_counted_timestamp_seconds 959", Verdict::No, Some("locks")),
            (r#"usher_copy_lag_seconds{queue="a"} 29.9"#, Verdict::Yes, None),
            (r#"usher_copy_lag_seconds{queue="a"} 30"#, Verdict::Yes, Some("consuming service")),
            ("usher_emails_held_after_restore 1", Verdict::Yes, Some("after-restore")),
            ("usher_second_process 1", Verdict::Yes, Some("cache_url")),
            ("usher_mail_streak_emails 5", Verdict::No, Some("--state failed")),
            (r#"usher_secret_key_wrong{service="identity"} 0"#, Verdict::Yes, None),
            (r#"usher_secret_key_wrong{service="identity"} 1"#, Verdict::No, Some("confirm-key")),
            ("usher_proxy_untrusted 0", Verdict::Yes, None),
            ("usher_proxy_untrusted 1", Verdict::Yes, Some("trusted_proxies")),
            ("usher_directory_secrets_expiring 1", Verdict::Yes, Some("renew")),
            ("usher_trace_export_failing 1", Verdict::Yes, Some("export traces")),
            ("usher_security_log_failing 1", Verdict::Yes, Some("cannot write a log")),
            ("usher_outbox_dead 1", Verdict::Yes, Some("outbox status")),
            ("usher_dead_letters_waiting 1", Verdict::Yes, Some("dead-letters list")),
        ] {
            let metrics = Metrics::new(vec![SERVICES.map(row).join("\n"), fault.to_owned()]);
            let report = Report::new(&metrics, Time::from_timestamp(1_000, 0).unwrap());
            assert_eq!(report.verdict, verdict, "{fault}");
            assert_eq!(report.problems.len(), hint.iter().len(), "{fault}");
            let has_hint = |hint| report.problems[0].hint(report.form).contains(hint);
            assert!(hint.is_none_or(has_hint), "{fault}");
        }
    }

    #[test]
    fn the_advice_names_commands_for_the_form_that_runs() {
        let rows =
            SERVICES.map(|name| format!(r#"usher_connected{{service="{name}",to="cache"}} 0"#));
        let held = "usher_emails_held_after_restore 1".to_owned();
        for (mut pages, commands) in [
            (rows.to_vec(), ["`usher doctor identity`", "`usher after-restore --emails"]),
            (
                vec![rows.join("\n")],
                [
                    "`usher doctor --data-dir FOLDER`",
                    "`usher after-restore --data-dir FOLDER --emails",
                ],
            ),
        ] {
            pages.push(held.clone());
            let report = Report::new(&Metrics::new(pages), Time::UNIX_EPOCH);
            let json = serde_json::to_string(&report).unwrap();
            assert!(commands.iter().all(|command| json.contains(command)), "{json}");
        }
    }

    #[test]
    fn failing_timers_share_one_line_unless_an_outage_explains_them() {
        let row = |service| format!("usher_connected{{service=\"{service}\",to=\"cache\"}} 1");
        let timers = r#"
usher_timer_failing{service="organisation",timer="organisation.a"} 0
usher_timer_failing{service="organisation",timer="organisation.a"} 1
usher_timer_failing{service="organisation",timer="organisation.b"} 0
usher_timer_failing{service="identity",timer="identity.c"} 1
usher_timer_failing{service="identity",timer="identity.c"} 1"#;
        let both = "background work keeps failing (identity.c, organisation.a)";
        for (fault, verdict, expected) in [
            ("", Verdict::Yes, &[both][..]),
            (
                r#"usher_connected{service="identity",to="cache"} 0"#,
                Verdict::Yes,
                &["identity cannot use the cache", both],
            ),
            (
                r#"usher_connected{service="identity",to="database"} 0"#,
                Verdict::No,
                &[
                    "identity cannot use the database",
                    "background work keeps failing (organisation.a)",
                ],
            ),
            (
                "usher_database_write_refused_timestamp_seconds 999",
                Verdict::No,
                &["the database refuses writes"],
            ),
        ] {
            let pages = vec![SERVICES.map(row).join("\n"), timers.to_owned(), fault.to_owned()];
            let report = Report::new(&Metrics::new(pages), Time::from_timestamp(1_000, 0).unwrap());
            assert_eq!(Vec::from_iter(report.problems.iter().map(Problem::message)), expected);
            assert_eq!(report.verdict, verdict, "{fault}");
        }
        let rules = include_str!("../../../deploy/alerts/usher.yaml");
        assert!(rules.contains(&format!(r#"to=~"{}""#, TIMER_SERVERS.join("|"))));
    }

    #[test]
    fn the_dashboard_has_the_same_limits() {
        let dashboard = include_str!("../../../deploy/dashboards/invitations.json");
        let dashboard = dashboard.replace(r#"{installation=~\"$installation\"}"#, "");
        for limit in [
            format!(
                r#""from": {LATE_SECONDS}, "to": {STUCK_SECONDS}, "result": {{ "text": "Late""#
            ),
            format!("usher_invitations_counted_timestamp_seconds) < time() - {STALE_SECONDS} "),
            format!("usher_delivery_sent_timestamp_seconds) > time() - {STUCK_SECONDS})"),
            format!("usher_mail_paced_timestamp_seconds < {})", pace::PACED_SECONDS),
            format!("< {} + 7200 / max(usher_mail_rate_per_hour > 0)", pace::BLOCK_SECONDS),
            format!("usher_deliveries_failed_in_a_row > {MAX_FAILURES_IN_A_ROW} "),
            format!("usher_database_write_refused_timestamp_seconds > time() - {REFUSAL_SECONDS} "),
        ] {
            assert!(dashboard.contains(&limit), "{limit}");
        }
    }
}
