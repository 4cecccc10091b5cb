//! Discovers the processes, and scrapes their metrics.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::SocketAddr,
    ops::RangeInclusive,
    time::Duration,
};

use anyhow::ensure;
use axum::http::uri::Authority;
use tokio::{net::lookup_host, task::JoinSet, time::timeout};

use super::metrics::Metrics;

/// The default management ports of the five services. `usher up` has the first.
const PORTS: RangeInclusive<u16> = 9464..=9468;
/// Time that `usher status` waits for a DNS lookup, or for the metrics of one process.
const FETCH_TIMEOUT: Duration = Duration::from_secs(3);
/// Metrics of one process that `usher status` reads. Usher's own are less than a tenth of this.
const MAX_METRICS_BYTES: usize = 32 << 20;

/// A host, and the ports at which to look for processes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Target {
    host: String,
    ports: RangeInclusive<u16>,
}

impl Target {
    /// Reads `HOST[:PORT]`, or a URL at a management port.
    pub(super) fn parse(text: &str) -> Result<Self, &'static str> {
        const EXPECTED: &str = "expected HOST or HOST:PORT, such as 127.0.0.1:9464";
        let text = text.trim_start_matches("http://");
        let text = text.trim_end_matches("/metrics").trim_end_matches("/readyz");
        let authority: Authority = text.trim_end_matches('/').parse().map_err(|_| EXPECTED)?;
        let ports = match authority.port_u16() {
            Some(port) => port..=port,
            None if authority == authority.host() => PORTS,
            None => return Err(EXPECTED),
        };
        Ok(Self { host: authority.host().trim_matches(['[', ']']).to_owned(), ports })
    }

    /// Returns no address for an unknown name: Kubernetes forgets the name of a service without pods.
    async fn addresses(&self) -> Vec<SocketAddr> {
        let hosts = timeout(FETCH_TIMEOUT, lookup_host((&*self.host, 0))).await;
        let ips = hosts.into_iter().flatten().flatten().map(|host| host.ip());
        ips.flat_map(|ip| self.ports.clone().map(move |port| (ip, port).into())).collect()
    }
}

/// Returns the metrics of all processes that answer, and names each target without one.
///
/// Errors: none answers.
pub(super) async fn metrics(targets: &[Target]) -> anyhow::Result<Metrics> {
    let client = service::http_client_builder("")?.timeout(FETCH_TIMEOUT).build()?;
    let mut groups = Vec::new();
    for target in targets {
        groups.push(target.addresses().await);
    }
    let addresses: BTreeSet<_> = groups.iter().flatten().copied().collect();
    let requests = addresses.into_iter().map(|address| {
        let request = client.get(format!("http://{address}/metrics"));
        async move { Some((address, page(request).await?)) }
    });
    let pages = requests.collect::<JoinSet<_>>().join_all().await;
    let pages: BTreeMap<_, _> = pages.into_iter().flatten().collect();
    ensure!(
        !pages.is_empty(),
        "no Usher process responds. Pass their management addresses, as in \
         `usher status 127.0.0.1:9464`. If those are correct, run `usher doctor`"
    );
    for (Target { host, ports }, group) in targets.iter().zip(groups) {
        if !group.iter().any(|address| pages.contains_key(address)) {
            eprintln!("usher: no process responds at {host}:{}", ports.start());
        }
    }
    Ok(Metrics::new(pages.into_values().collect()))
}

async fn page(request: reqwest::RequestBuilder) -> Option<String> {
    let mut response = request.send().await.ok()?;
    let mut page = Vec::new();
    while let Some(chunk) = response.chunk().await.ok()? {
        page.extend_from_slice(&chunk);
        if page.len() > MAX_METRICS_BYTES {
            return None;
        }
    }
    String::from_utf8(page).ok().filter(|page| page.contains("\nusher_"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_host_without_a_port_stands_for_all_five_services() {
        for (text, host, ports) in [
            ("usher-management", "usher-management", 9464..=9468),
            ("[::1]:80", "::1", 80..=80),
            ("http://127.0.0.1:9470/metrics", "127.0.0.1", 9470..=9470),
        ] {
            assert_eq!(Target::parse(text), Ok(Target { host: host.to_owned(), ports }));
        }
        for wrong in ["", "usher:94640", "usher:port", "https://usher", "a b"] {
            assert!(Target::parse(wrong).is_err(), "{wrong}");
        }
    }
}
