//! Looks up TXT records.

use std::{net::SocketAddr, time::Duration};

use hickory_resolver::{
    Resolver, TokioResolver,
    config::{NameServerConfig, ResolverConfig},
    net::{NetError, runtime::TokioRuntimeProvider},
    proto::rr::RData,
};
use service::Counter;
use tokio::time::timeout;

/// Time for the lookup of a domain's TXT record.
const DNS_TIMEOUT: Duration = Duration::from_secs(4);

/// Asks the name server of the setting `dns_server`, or else those of this machine.
pub(crate) struct Dns {
    server: Option<SocketAddr>,
    lookups: Counter,
}

impl Dns {
    pub(crate) fn new(server: Option<SocketAddr>) -> Self {
        let lookups = Counter::new(
            "usher_dns_lookups",
            "Lookups of the TXT records that prove domains, by outcome",
        );
        for outcome in ["answered", "failed"] {
            lookups.begin_at_zero(&[("outcome", outcome)]);
        }
        Self { server, lookups }
    }

    /// Returns true if one of a name's TXT records has this value. `None` if the name server has failed.
    pub(crate) async fn has_record(&self, name: &str, value: &str) -> Option<bool> {
        // The final dot keeps Kubernetes' search domains out. A new resolver remembers no missing record.
        let lookup = async { resolver(self.server)?.txt_lookup(format!("{name}.")).await };
        let answer = timeout(DNS_TIMEOUT, lookup).await.unwrap_or(Err(NetError::Timeout));
        let has_record = match answer {
            Ok(found) => Some(found.answers().iter().any(|record| {
                matches!(&record.data, RData::TXT(text) if text.txt_data.concat() == value.as_bytes())
            })),
            Err(error) if error.is_no_records_found() => Some(false),
            Err(error) => {
                tracing::info!(name, %error, "a name server has not answered");
                None
            }
        };
        self.lookups.count(&[("outcome", has_record.map_or("failed", |_| "answered"))]);
        has_record
    }
}

fn resolver(server: Option<SocketAddr>) -> Result<TokioResolver, NetError> {
    let Some(server) = server else { return Resolver::builder_tokio()?.build() };
    let mut config = NameServerConfig::udp_and_tcp(server.ip());
    config.connections.iter_mut().for_each(|connection| connection.port = server.port());
    let config = ResolverConfig::from_name_servers(vec![config]);
    Resolver::builder_with_config(config, TokioRuntimeProvider::default()).build()
}
