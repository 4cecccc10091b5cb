//! Startup checks: the first login at the broker, the cache and the identity service.
//!
//! Until then, the process is not ready. So a new version with a wrong password replaces no process that works. Usher
//! works without the cache, so an unavailable one delays nothing. Neither does an unavailable broker at the address
//! that has worked last, if the service has an outbox: a restart during that outage must not end all calls.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use anyhow::bail;
use db::{Database, known_broker};
use futures::future::try_join_all;
use tokio_util::sync::CancellationToken;
use tonic::Code;

use crate::{Check, Infra, Peers, ProcessKind};

const BROKER: &str = "the broker";
const CACHE: &str = "the cache";
const IDENTITY: &str = "the identity service";

/// The servers for which the process waits, each with the last error.
#[derive(Clone)]
pub(crate) struct StartupChecks(Arc<Mutex<BTreeMap<&'static str, String>>>);

impl StartupChecks {
    pub(crate) fn new(process_kind: ProcessKind) -> Self {
        // The identity service does not wait for itself: others find it only when it is ready.
        let has_account = !matches!(process_kind, ProcessKind::Identity | ProcessKind::AllInOne);
        let servers = [BROKER, CACHE].into_iter().chain(has_account.then_some(IDENTITY));
        let missing = servers.map(|server| (server, "not connected yet".to_owned()));
        Self(Arc::new(Mutex::new(missing.collect())))
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<&'static str, String>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns a check that fails while a login is missing.
    pub(crate) fn check(&self) -> Check {
        let this = self.clone();
        Arc::new(move || {
            let missing = this.lock().iter().next().map(|(server, why)| format!("{server}: {why}"));
            Box::pin(async move { missing.map_or(Ok(()), Err) })
        })
    }

    /// Logs in at all servers, and then waits until `stop` is cancelled. An unavailable server is retried.
    ///
    /// Errors: a server refuses the login.
    pub(crate) async fn complete(
        self,
        infra: Infra,
        database: Option<Database>,
        stop: CancellationToken,
    ) -> anyhow::Result<()> {
        let servers: Vec<_> = self.lock().keys().copied().collect();
        let peers = infra.peers(infra.settings.process_kind.name())?;
        let logins = servers
            .into_iter()
            .map(|server| self.log_in(&infra, &peers, database.as_ref(), server));
        let all = try_join_all(logins);
        if let Some(outcome) = stop.run_until_cancelled(all).await {
            outcome?;
        }
        stop.cancelled().await;
        Ok(())
    }

    async fn log_in(
        &self,
        infra: &Infra,
        peers: &Peers,
        database: Option<&Database>,
        server: &'static str,
    ) -> anyhow::Result<()> {
        let broker = database.zip(infra.bus.fingerprint()).filter(|_| server == BROKER);
        while let Err((is_refused, error)) = attempt(infra, peers, server).await {
            if is_refused {
                bail!("{server} refuses the login: {error}");
            }
            let consequence = match broker {
                Some((database, it)) if known_broker::is_known(database, &it).await == Ok(true) => {
                    Some("events wait in the outbox")
                }
                _ => (server == CACHE).then_some("each process counts rate limits locally"),
            };
            if let Some(consequence) = consequence {
                if self.lock().remove(server).is_some() {
                    tracing::warn!(%error, "{server} is unavailable: {consequence}");
                }
            } else if let Some(last_error) = self.lock().get_mut(server) {
                *last_error = error;
            }
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
        if let Some((database, fingerprint)) = broker
            && let Err(error) = known_broker::remember(database, &fingerprint).await
        {
            tracing::warn!(%error, "the next start may wait for the broker");
        }
        self.lock().remove(server);
        Ok(())
    }
}

/// Logs in once. An error says whether the server has refused the login, which no retry can fix.
async fn attempt(infra: &Infra, peers: &Peers, server: &str) -> Result<(), (bool, String)> {
    match server {
        BROKER => {
            let logged_in = infra.bus.log_in().await;
            logged_in.map_err(|error| (error.is_refused(), error.to_string()))
        }
        CACHE => {
            let logged_in = infra.cache.log_in().await;
            let warning = logged_in.map_err(|error| (error.is_refused(), error.to_string()))?;
            if let Some(warning) = warning {
                tracing::warn!("{warning}");
            }
            Ok(())
        }
        _ => {
            let logged_in = peers.log_in().await;
            logged_in.map_err(|status| {
                (status.code() == Code::Unauthenticated, status.message().to_owned())
            })
        }
    }
}
