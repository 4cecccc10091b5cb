use std::{future::ready, sync::Arc, time::Duration};

use service::{Check, Gauge, Timer};
use tokio::sync::watch;

use crate::{NAME, Service, reconcile::Reconciler};

const PROBE_INTERVAL: Duration = Duration::from_secs(10);

/// Returns the timer that runs [`check`], and the readiness check that reports the result.
///
/// The readiness check calls nothing, because it runs every second.
pub(crate) fn probe(service: Arc<Service>) -> (Timer, Check) {
    let (sender, last) = watch::channel(Err("waiting for Keycloak".to_owned()));
    let state = (service, sender, Gauge::connected());
    let timer = Timer::polling("keycloak.probe", state, |(service, sender, connected)| {
        Box::pin(async move {
            let outcome = check(service).await;
            connected.set(&[("service", NAME), ("to", "keycloak")], f64::from(outcome.is_ok()));
            sender.send_modify(|last| *last = outcome.map_err(|error| format!("{error:#}")));
            Ok(false)
        })
    });
    (timer.every(PROBE_INTERVAL), Arc::new(move || Box::pin(ready(last.borrow().clone()))))
}

/// Reads from the realm and from Usher, as each sync does.
async fn check(service: &Service) -> anyhow::Result<()> {
    Reconciler::prepare(&service.realm).await?;
    service.usher.check().await
}
