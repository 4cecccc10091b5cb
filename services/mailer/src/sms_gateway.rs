//! The SMS transport with its metrics.

use std::{
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use kernel::Uuid;
use mail::{Sms, SmsError};
use service::{Counter, Gauge, Timer};

const PROBE_INTERVAL: Duration = Duration::from_secs(30);

pub(crate) struct SmsGateway {
    sms: Sms,
    attempts: Counter,
    /// True if the gateway refused the account at the last SMS. A probe may not show that.
    refuses_account: AtomicBool,
}

impl SmsGateway {
    pub(crate) fn new(sms: Sms) -> Arc<Self> {
        let attempts = Counter::new("usher_sms_attempts", "Attempts to send an SMS, by outcome");
        for outcome in ["sent", "delayed", "refused"] {
            attempts.begin_at_zero(&[("outcome", outcome)]);
        }
        Arc::new(Self { sms, attempts, refuses_account: AtomicBool::new(false) })
    }

    pub(crate) async fn send(&self, id: Uuid, phone: &str, text: &str) -> Result<(), SmsError> {
        let sent = self.sms.send(id, phone, text).await;
        let outcome = match sent {
            Ok(()) => "sent",
            Err(SmsError::Delayed(..) | SmsError::AccountRefused(_)) => "delayed",
            Err(SmsError::Refused(_)) => "refused",
        };
        self.attempts.count(&[("outcome", outcome)]);
        self.refuses_account
            .store(matches!(sent, Err(SmsError::AccountRefused(_))), Ordering::Relaxed);
        sent
    }

    /// Returns the timer that measures `usher_sms_gateway_up`.
    pub(crate) fn timer(self: Arc<Self>) -> Timer {
        let up = Gauge::new(
            "usher_sms_gateway_up",
            "1 if the SMS gateway answers and accepts the account, otherwise 0",
        );
        let timer = Timer::new("mailer.sms-probe", move || {
            let gateway = self.clone();
            let up = up.clone();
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
        !self.refuses_account.load(Ordering::Relaxed)
    }
}

#[cfg(test)]
mod tests {
    use testkit::HttpSink;

    use super::*;

    #[tokio::test]
    async fn an_outage_or_a_refused_account_takes_the_gateway_down_but_one_number_does_not() {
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
            let gateway =
                SmsGateway::new(Sms::Gateway(url.parse().unwrap(), testkit::http::client()));
            let _ = gateway.send(Uuid::nil(), "+442079460000", "Hi").await;
            assert_eq!(gateway.is_up().await, is_up, "{to_sms}, {to_probe}");
        }
    }
}
