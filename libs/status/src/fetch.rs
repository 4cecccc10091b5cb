//! Discovers the processes, and scrapes their metrics.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::SocketAddr,
    time::Duration,
};

use futures::future::join_all;
use service::StatusTarget;
use tokio::{net::lookup_host, time::timeout};

use crate::Metrics;

/// Time that the status waits for a DNS lookup, or for the metrics of one process.
const FETCH_TIMEOUT: Duration = Duration::from_secs(3);
/// Internal: metrics of one process that the status reads. Usher's own are less than a third of this.
const MAX_METRICS_BYTES: usize = 32 << 20;

/// The result of scraping all targets once.
pub struct Scrape {
    /// `None` if no process responds.
    pub metrics: Option<Metrics>,
    /// The targets at which no process responds.
    pub unreachable: Vec<StatusTarget>,
}

/// Scrapes all processes at once.
///
/// Errors: the HTTP client cannot be built.
pub async fn scrape(targets: &[StatusTarget]) -> anyhow::Result<Scrape> {
    let client = service::http_client_builder("")?.redirect(reqwest::redirect::Policy::none());
    let client = client.timeout(FETCH_TIMEOUT).build()?;
    let groups = join_all(targets.iter().map(addresses)).await;
    let addresses: BTreeSet<_> = groups.iter().flatten().copied().collect();
    let requests = addresses.into_iter().map(|address| {
        let request = client.get(format!("http://{address}/metrics"));
        async move { Some((address, page(request).await?)) }
    });
    let pages: BTreeMap<_, _> = join_all(requests).await.into_iter().flatten().collect();
    let unreachable: Vec<_> = targets
        .iter()
        .zip(groups)
        .filter(|(_, group)| !group.iter().any(|address| pages.contains_key(address)))
        .map(|(target, _)| target.clone())
        .collect();
    let metrics = (!pages.is_empty())
        .then(|| Metrics::new(pages.into_values().collect()).expecting(&unreachable));
    Ok(Scrape { metrics, unreachable })
}

/// Returns no address for an unknown name: Kubernetes forgets the name of a service without pods.
async fn addresses(target: &StatusTarget) -> Vec<SocketAddr> {
    let hosts = timeout(FETCH_TIMEOUT, lookup_host((&*target.host, 0))).await;
    let ips = hosts.into_iter().flatten().flatten().map(|host| host.ip());
    ips.flat_map(|ip| target.ports.clone().map(move |port| (ip, port).into())).collect()
}

/// Returns Usher's samples without the buckets of histograms and the SCIM requests, which are most of a page.
async fn page(request: reqwest::RequestBuilder) -> Option<String> {
    let mut response = request.send().await.ok()?;
    let mut page = Vec::new();
    while let Some(chunk) = response.chunk().await.ok()? {
        page.extend_from_slice(&chunk);
        if page.len() > MAX_METRICS_BYTES {
            return None;
        }
    }
    let lines = str::from_utf8(&page).ok()?.split_inclusive('\n');
    let samples = lines.filter(|line| line.starts_with("usher_") && !line.contains("_bucket{"));
    let samples = samples.filter(|line| !line.starts_with("usher_scim_requests_total"));
    Some(samples.collect::<String>()).filter(|samples| !samples.is_empty())
}
