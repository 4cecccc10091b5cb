//! Service discovery and round-robin load balancing: the instances of a service share a DNS name.

use std::{
    io,
    net::SocketAddr,
    sync::{
        Arc, Mutex, MutexGuard, Once, PoisonError, Weak,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use anyhow::Context as _;
use futures::future::BoxFuture;
use hyper_util::rt::TokioIo;
use tokio::{net::TcpStream, sync::Mutex as AsyncMutex, time::Instant};
use tonic::{
    ConnectError,
    transport::{Channel, Endpoint, Uri},
};
use tower::service_fn;

use crate::tls::{self, FromFiles, TlsFiles};

/// How long the addresses of a name are used before the name is looked up again.
const DNS_TTL: Duration = Duration::from_secs(20);
/// The shortest time between two lookups.
const LOOKUP_INTERVAL: Duration = Duration::from_secs(1);
/// Internal: time for a DNS lookup. A resolver may wait five seconds for each server and search domain.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(60);
/// How long an unreachable instance is tried last.
const BACKOFF: Duration = Duration::from_secs(5);
/// Internal: time to connect to an instance of another service, before the next one is tried.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);

/// Returns the present addresses of a name.
type Lookup = Box<dyn Fn() -> BoxFuture<'static, io::Result<Vec<SocketAddr>>> + Send + Sync>;

pub(super) struct Instances {
    endpoint: FromFiles<Endpoint>,
    lookup: Lookup,
    known: Mutex<Vec<Arc<Instance>>>,
    /// The end of the last lookup. This is locked while one is in progress.
    looked_up: AsyncMutex<Option<Instant>>,
    /// Starts [`Self::refresh`] at the first call, when there is a runtime.
    refreshing: Once,
    /// The number of calls so far, for round robin.
    turn: AtomicUsize,
}

/// One process, with a connection that is opened on first use.
pub(super) struct Instance {
    address: SocketAddr,
    /// With new certificates, the process gets a new connection.
    endpoint: Arc<Endpoint>,
    pub channel: Channel,
    backoff_until: Mutex<Option<Instant>>,
}

impl Instance {
    fn new(address: SocketAddr, endpoint: Arc<Endpoint>) -> Self {
        let connect = service_fn(move |_: Uri| async move {
            let connecting = tokio::time::timeout(CONNECT_TIMEOUT, TcpStream::connect(address));
            let connected =
                connecting.await.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()));
            let stream = connected.map_err(|error| ConnectError(error.into()))?;
            let _ = stream.set_nodelay(true);
            Ok::<_, ConnectError>(TokioIo::new(stream))
        });
        let channel = Endpoint::clone(&endpoint)
            .http2_keep_alive_interval(Duration::from_secs(20))
            .keep_alive_timeout(Duration::from_secs(5))
            .connect_with_connector_lazy(connect);
        Self { address, endpoint, channel, backoff_until: Mutex::default() }
    }

    fn is_backed_off(&self) -> bool {
        let end = *self.backoff_until.lock().unwrap_or_else(PoisonError::into_inner);
        end.is_some_and(|end| end > Instant::now())
    }

    /// Notes that the instance is unreachable. Others are tried first for a while.
    pub fn back_off(&self, error: &ConnectError) {
        if !self.is_backed_off() {
            tracing::warn!(address = %self.address, %error, "an instance is unreachable");
        }
        let end = Instant::now() + BACKOFF;
        *self.backoff_until.lock().unwrap_or_else(PoisonError::into_inner) = Some(end);
    }
}

impl Instances {
    pub fn new(url: &str, files: &TlsFiles) -> anyhow::Result<Self> {
        let endpoint = tls::peer(url, files)?;
        let uri: Uri = url.parse()?;
        let host = uri.host().context("the URL has no host")?.trim_matches(['[', ']']).to_owned();
        let is_encrypted = uri.scheme_str() == Some("https");
        let port = uri.port_u16().unwrap_or(if is_encrypted { 443 } else { 80 });
        Ok(Self::with(
            endpoint,
            Box::new(move || {
                let host = host.clone();
                Box::pin(async move { Ok(tokio::net::lookup_host((host, port)).await?.collect()) })
            }),
        ))
    }

    pub fn with(endpoint: FromFiles<Endpoint>, lookup: Lookup) -> Self {
        let known = Mutex::default();
        let looked_up = AsyncMutex::default();
        Self {
            endpoint,
            lookup,
            known,
            looked_up,
            refreshing: Once::new(),
            turn: AtomicUsize::default(),
        }
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Arc<Instance>>> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns all instances in the order in which a call tries them (round robin).
    pub async fn round_robin(self: &Arc<Self>) -> Vec<Arc<Instance>> {
        self.refreshing.call_once(|| drop(tokio::spawn(Self::refresh(Arc::downgrade(self)))));
        let mut instances = self.lock().clone();
        if instances.is_empty() {
            self.look_up().await;
            instances = self.lock().clone();
        }
        let turn = self.turn.fetch_add(1, Ordering::Relaxed).checked_rem(instances.len());
        instances.rotate_left(turn.unwrap_or_default());
        instances.sort_by_key(|instance| instance.is_backed_off());
        instances
    }

    /// Returns the processes to try after all known ones have failed. Others may have replaced them.
    pub async fn others(&self) -> Vec<Arc<Instance>> {
        self.look_up().await;
        self.lock().iter().filter(|instance| !instance.is_backed_off()).cloned().collect()
    }

    /// Returns the connections to all instances, including those that have just started, unless DNS is slow.
    pub async fn channels(self: &Arc<Self>) -> Vec<Channel> {
        let this = self.clone();
        let lookup = tokio::spawn(async move { this.look_up().await });
        let _ = tokio::time::timeout(LOOKUP_INTERVAL, lookup).await;
        self.lock().iter().map(|instance| instance.channel.clone()).collect()
    }

    /// Resolves the name regularly. Otherwise an idle caller would know only ended pods after a rolling update.
    async fn refresh(this: Weak<Self>) {
        loop {
            tokio::time::sleep(DNS_TTL).await;
            let Some(this) = this.upgrade() else { return };
            this.look_up().await;
        }
    }

    /// Resolves the name, at most once a second. If it has no address for a moment, the known ones stay.
    async fn look_up(&self) {
        let mut looked_up = self.looked_up.lock().await;
        if looked_up.is_some_and(|at| at + LOOKUP_INTERVAL > Instant::now()) {
            return;
        }
        let found = tokio::time::timeout(LOOKUP_TIMEOUT, (self.lookup)()).await;
        let found = found.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()));
        *looked_up = Some(Instant::now());
        let endpoint = self.endpoint.get();
        let mut addresses = found.unwrap_or_else(|error| {
            tracing::warn!(url = %endpoint.uri(), %error, "the DNS lookup failed");
            Vec::new()
        });
        if addresses.is_empty() {
            return;
        }
        addresses.sort_unstable();
        addresses.dedup();
        let mut known = self.lock();
        let instance = |address| {
            let is_same = |instance: &&Arc<Instance>| {
                instance.address == address && Arc::ptr_eq(&instance.endpoint, &endpoint)
            };
            let same = known.iter().find(is_same).cloned();
            same.unwrap_or_else(|| Arc::new(Instance::new(address, endpoint.clone())))
        };
        *known = addresses.into_iter().map(instance).collect();
    }
}

#[cfg(test)]
mod tests {
    use futures::future::join_all;
    use testkit::{
        certificates::{FIRST, SECOND},
        eventually,
    };

    use super::*;

    fn address(port: u16) -> SocketAddr {
        ([127, 0, 0, 1], port).into()
    }

    /// Returns the instances of a name whose addresses a test can change.
    fn instances(ports: &Arc<Mutex<Vec<u16>>>) -> Arc<Instances> {
        let ports = ports.clone();
        let lookup: Lookup = Box::new(move || {
            let found = ports.lock().unwrap().iter().map(|port| address(*port)).collect();
            Box::pin(async { Ok(found) })
        });
        let endpoint = tls::peer("http://usher", &TlsFiles::default()).unwrap();
        Arc::new(Instances::with(endpoint, lookup))
    }

    async fn ports_in_turn(instances: &Arc<Instances>) -> Vec<u16> {
        let found = instances.round_robin().await;
        found.iter().map(|instance| instance.address.port()).collect()
    }

    #[tokio::test(start_paused = true)]
    async fn calls_go_to_all_processes_in_turn() {
        let ports = Arc::new(Mutex::new(vec![3, 1, 2, 1]));
        let instances = instances(&ports);
        assert_eq!(ports_in_turn(&instances).await, [1, 2, 3]);
        assert_eq!(ports_in_turn(&instances).await, [2, 3, 1]);
        let third = instances.round_robin().await.remove(0);
        third.back_off(&ConnectError("refused".into()));
        assert_eq!(ports_in_turn(&instances).await, [1, 2, 3]);
        assert_eq!(ports_in_turn(&instances).await, [2, 1, 3]);
        tokio::time::advance(BACKOFF).await;
        assert_eq!(ports_in_turn(&instances).await, [3, 1, 2]);
    }

    #[tokio::test(start_paused = true)]
    async fn an_idle_caller_follows_the_name_and_keeps_the_last_addresses() {
        let ports = Arc::new(Mutex::new(Vec::new()));
        let instances = instances(&ports);
        assert!(instances.round_robin().await.is_empty());
        tokio::task::yield_now().await;
        for (present, expected) in
            [(vec![1], vec![1]), (vec![2, 3], vec![2, 3]), (vec![], vec![2, 3])]
        {
            *ports.lock().unwrap() = present;
            tokio::time::advance(DNS_TTL).await;
            tokio::task::yield_now().await;
            let mut found = ports_in_turn(&instances).await;
            found.sort_unstable();
            assert_eq!(found, expected);
        }
        assert_eq!(Arc::strong_count(&instances), 1, "the lookups must end with the client");
    }

    #[tokio::test(start_paused = true)]
    async fn processes_that_replaced_all_others_are_found_at_once() {
        let ports = Arc::new(Mutex::new(vec![1]));
        let instances = instances(&ports);
        let old = instances.round_robin().await.remove(0);
        old.back_off(&ConnectError("refused".into()));
        tokio::time::advance(LOOKUP_INTERVAL).await;
        assert!(instances.others().await.is_empty());
        *ports.lock().unwrap() = vec![2];
        tokio::time::advance(LOOKUP_INTERVAL).await;
        // Several calls fail at the same time.
        for found in join_all([instances.others(), instances.others()]).await {
            assert_eq!(found.iter().map(|it| it.address.port()).collect::<Vec<_>>(), [2]);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_lookup_that_hangs_ends_and_keeps_the_last_addresses() {
        let lookups = AtomicUsize::new(1);
        let lookup: Lookup = Box::new(move || {
            let number = lookups.fetch_add(1, Ordering::Relaxed) as u16;
            Box::pin(async move {
                if number == 2 {
                    std::future::pending::<()>().await;
                }
                Ok(vec![address(number)])
            })
        });
        let endpoint = tls::peer("http://usher", &TlsFiles::default()).unwrap();
        let instances = Instances::with(endpoint, lookup);
        for port in [1, 1, 3] {
            let found = tokio::time::timeout(LOOKUP_TIMEOUT * 2, instances.others()).await.unwrap();
            assert_eq!(found[0].address, address(port));
            tokio::time::advance(LOOKUP_INTERVAL).await;
        }
    }

    #[tokio::test]
    async fn new_certificates_lead_to_new_connections() {
        let folder = tempfile::tempdir().unwrap();
        let files = FIRST.write(folder.path());
        let instances = Instances::new("https://127.0.0.1:1", &TlsFiles::from(files)).unwrap();
        let instances = Arc::new(instances);
        let first = instances.round_robin().await.remove(0);
        instances.look_up().await;
        assert!(Arc::ptr_eq(&first, &instances.round_robin().await[0]));
        SECOND.write(folder.path());
        eventually("a new connection", async || {
            instances.look_up().await;
            (!Arc::ptr_eq(&first, &instances.round_robin().await[0])).then_some(())
        })
        .await;
    }
}
