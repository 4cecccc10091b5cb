//! Looks up TXT records.

use std::{net::SocketAddr, time::Duration};

use hickory_resolver::{
    Resolver, TokioResolver,
    config::{NameServerConfig, ResolverConfig},
    net::{NetError, runtime::TokioRuntimeProvider},
    proto::rr::RData,
};

use crate::Identity;

/// Time for the lookup of a domain's TXT record.
const DNS_TIMEOUT: Duration = Duration::from_secs(4);

/// Returns true if one of a name's TXT records has this value. `None` if the name server has failed.
pub(crate) async fn has_record(identity: &Identity, name: &str, value: &str) -> Option<bool> {
    // The final dot keeps Kubernetes' search domains out. A new resolver remembers no missing record.
    let lookup = async { resolver(identity.dns_server)?.txt_lookup(format!("{name}.")).await };
    match tokio::time::timeout(DNS_TIMEOUT, lookup).await.ok()? {
        Ok(found) => Some(found.answers().iter().any(|record| {
            matches!(&record.data, RData::TXT(text) if text.txt_data.concat() == value.as_bytes())
        })),
        Err(error) if error.is_no_records_found() => Some(false),
        Err(error) => {
            tracing::info!(name, %error, "a name server has not answered");
            None
        }
    }
}

fn resolver(server: Option<SocketAddr>) -> Result<TokioResolver, NetError> {
    let Some(server) = server else { return Resolver::builder_tokio()?.build() };
    let mut config = NameServerConfig::udp_and_tcp(server.ip());
    config.connections.iter_mut().for_each(|connection| connection.port = server.port());
    let config = ResolverConfig::from_name_servers(vec![config]);
    Resolver::builder_with_config(config, TokioRuntimeProvider::default()).build()
}
