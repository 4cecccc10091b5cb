//! The metrics about invitations whose email has not been sent. They show it also while no mailer runs.

use std::sync::Arc;

use service::{Gauge, PeriodicJob};

use crate::{Organisations, entity::invitation};

/// Returns the measurement of `usher_invitations_waiting` and `usher_invitations_oldest_seconds`.
pub(crate) fn measurement(service: Organisations) -> PeriodicJob {
    let waiting = Gauge::new(
        "usher_invitations_waiting",
        "Pending invitations whose email has not been sent",
    );
    let oldest = Gauge::new(
        "usher_invitations_oldest_seconds",
        "How long the first invitation has waited for its email to be sent",
    );
    let last_count = Gauge::new(
        "usher_invitations_counted_timestamp_seconds",
        "When the waiting invitations could last be counted, in seconds since 1970",
    );
    last_count.set(&[], service.clock.now().timestamp() as f64);
    Arc::new(move || {
        let service = service.clone();
        let waiting = waiting.clone();
        let oldest = oldest.clone();
        let last_count = last_count.clone();
        Box::pin(async move {
            let (count, since) = invitation::unsent(service.database.read()).await?;
            let age = since.map_or(0.0, |since| (service.clock.now() - since).as_seconds_f64());
            waiting.set(&[], count as f64);
            oldest.set(&[], age.max(0.0));
            last_count.set(&[], service.clock.now().timestamp() as f64);
            Ok(())
        })
    })
}
