//! The SMS transport with its metrics.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use kernel::{Clock, Time, Uuid};
use mail::{Sms, SmsError};
use service::{Counter, Gauge, Timer};
use tokio::sync::Mutex;

const PROBE_INTERVAL: Duration = Duration::from_secs(30);
/// Different phone numbers that may fail in a row before the SMS gateway counts as down.
const MAX_FAILED_NUMBERS: usize = 4;
/// Failures are forgotten after this quiet time, because another mailer may be the one that sees the fix.
const FAILURE_WINDOW: kernel::Duration = kernel::Duration::minutes(15);

pub(crate) struct SmsGateway {
    sms: Sms,
    attempts: Counter,
    clock: Clock,
    failures: Mutex<Failures>,
}

/// The failures since the last SMS was sent. A probe may not show their cause.
#[derive(Default)]
struct Failures {
    expires_at: Time,
    refuses_account: bool,
    numbers: BTreeSet<String>,
}

impl SmsGateway {
    pub(crate) fn new(sms: Sms, clock: Clock) -> Arc<Self> {
        let attempts = Counter::new("usher_sms_attempts", "Attempts to send an SMS, by outcome");
        for outcome in ["sent", "delayed", "refused"] {
            attempts.begin_at_zero(&[("outcome", outcome)]);
        }
        Arc::new(Self { sms, attempts, clock, failures: Mutex::default() })
    }

    pub(crate) async fn send(&self, id: Uuid, phone: &str, text: &str) -> Result<(), SmsError> {
        let sent = self.sms.send(id, phone, text).await;
        let outcome = match sent {
            Ok(()) => "sent",
            Err(SmsError::Delayed(..) | SmsError::AccountRefused(_)) => "delayed",
            Err(SmsError::Refused(_)) => "refused",
        };
        self.attempts.count(&[("outcome", outcome)]);
        let now = self.clock.now();
        let mut failures = self.failures.lock().await;
        if sent.is_ok() || failures.expires_at <= now {
            *failures = Failures::default();
        }
        if let Err(error) = &sent {
            failures.expires_at = now + FAILURE_WINDOW;
            failures.refuses_account = matches!(error, SmsError::AccountRefused(_));
            if failures.numbers.len() <= MAX_FAILED_NUMBERS {
                failures.numbers.insert(phone.to_owned());
            }
        }
        sent
    }

    /// Returns the timer that measures `usher_sms_gateway_up`.
    pub(crate) fn timer(self: Arc<Self>) -> Timer {
        let up = Gauge::new(
            "usher_sms_gateway_up",
            "1 if the SMS gateway answers and accepts the account, otherwise 0",
        );
        let timer = Timer::polling("mailer.sms-probe", (self, up), |(gateway, up)| {
            Box::pin(async move {
                up.set(&[], f64::from(gateway.is_up().await));
                Ok(false)
            })
        });
        timer.every(PROBE_INTERVAL)
    }

    /// Users choose the numbers, so a failure that one number can cause does not count.
    async fn is_up(&self) -> bool {
        if let Err(error) = self.sms.probe().await {
            tracing::warn!(%error, "the SMS gateway failed its health check");
            return false;
        }
        let failures = self.failures.lock().await;
        let is_general = failures.refuses_account || failures.numbers.len() > MAX_FAILED_NUMBERS;
        !is_general || failures.expires_at <= self.clock.now()
    }
}

#[cfg(test)]
mod tests {
    use testkit::HttpSink;

    use super::*;

    #[tokio::test]
    async fn only_an_outage_or_a_refused_account_takes_the_gateway_down() {
        for (to_sms, to_probe, is_up) in [
            (202, 405, true),
            (202, 501, true),
            (403, 403, true),
            (429, 405, true),
            (500, 500, true),
            (402, 405, false),
            (202, 401, false),
            (202, 503, false),
        ] {
            let answers = [to_sms, to_probe].map(|it| format!("{it} X\r\nconnection: close"));
            let (_, url) = HttpSink::start(&[&answers[0], &answers[1]]).await;
            let gateway = SmsGateway::new(
                Sms::Gateway(url.parse().unwrap(), testkit::http::client()),
                Clock::System,
            );
            let _ = gateway.send(Uuid::nil(), "+442079460000", "Hi").await;
            assert_eq!(gateway.is_up().await, is_up, "{to_sms}, {to_probe}");
        }
    }

    #[tokio::test]
    async fn five_failed_numbers_take_the_gateway_down_for_a_while() {
        let (_, url) = HttpSink::start(&["404 X\r\nconnection: close"; 20]).await;
        let clock = kernel::ManualClock::at(Clock::System.now());
        let sms = Sms::Gateway(url.parse().unwrap(), testkit::http::client());
        let gateway = SmsGateway::new(sms, Clock::Manual(clock.clone()));
        for digit in [1, 1, 2, 3, 4, 5] {
            gateway.send(Uuid::nil(), &format!("+44207946000{digit}"), "Hi").await.unwrap_err();
            assert_eq!(gateway.is_up().await, digit < 5, "{digit}");
        }
        clock.advance(FAILURE_WINDOW);
        assert!(gateway.is_up().await);
    }
}
