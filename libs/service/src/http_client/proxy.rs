//! Outbound proxies.

use std::{fmt, net::SocketAddr, sync::Arc};

use anyhow::Context as _;
use http::{Request, Uri, header};
use hyper_util::{
    client::{
        legacy::connect::{HttpConnector, proxy::Tunnel},
        proxy::matcher::{Intercept, Matcher},
    },
    rt::TokioIo,
};
use reqwest::{Body, NoProxy};
use tokio::{net::TcpStream, time::timeout};
use tokio_rustls::{TlsConnector, rustls::pki_types::ServerName};
use tower::ServiceExt as _;
use url::{Position, Url};

use super::{CONNECT_TIMEOUT, TOTAL_TIMEOUT, USER_AGENT, bare_host};
use crate::tls::tls_client;

/// A forward proxy for HTTPS, with the hosts that bypass it.
#[derive(Clone)]
pub struct Proxy {
    url: Url,
    no_proxy: String,
    matcher: Arc<Matcher>,
}

impl Proxy {
    /// Reads `HTTPS_PROXY`, if the setting is `true`.
    pub(crate) fn of_environment(setting: &str) -> Result<Option<Self>, ()> {
        let is_on: bool = setting.parse().map_err(drop)?;
        is_on.then(|| Self::new(&variable("HTTPS_PROXY"), variable("NO_PROXY"))).transpose()
    }

    /// Parses the URL of the proxy for webhooks.
    pub(crate) fn for_callbacks(url: &str) -> Result<Self, ()> {
        Self::new(url, variable("NO_PROXY")).ok().filter(|it| it.url.scheme() == "http").ok_or(())
    }

    pub(super) fn new(url: &str, no_proxy: String) -> Result<Self, ()> {
        let scheme = if url.contains("://") { "" } else { "http://" };
        let url = Url::parse(&format!("{scheme}{url}")).map_err(drop)?;
        if !matches!(url.scheme(), "http" | "https") || url.as_str().parse::<Uri>().is_err() {
            return Err(());
        }
        let matcher = Matcher::builder().https(url.as_str()).no(no_proxy.as_str());
        let matcher = Arc::new(matcher.build_strict().map_err(drop)?);
        Ok(Self { url, no_proxy, matcher })
    }

    /// Tests that the proxy accepts connections.
    pub async fn probe(&self) -> std::io::Result<()> {
        let port = self.url.port_or_known_default().unwrap_or_default();
        timeout(CONNECT_TIMEOUT, TcpStream::connect((bare_host(&self.url), port))).await?.map(drop)
    }

    /// Returns the proxy for a client that lets it look up names.
    pub(super) fn by_name(&self) -> reqwest::Result<reqwest::Proxy> {
        Ok(reqwest::Proxy::https(self.url.clone())?.no_proxy(NoProxy::from_string(&self.no_proxy)))
    }

    /// Returns `None` if the URL bypasses the proxy.
    pub(super) fn intercept(&self, uri: &Uri) -> Option<Intercept> {
        self.matcher.intercept(uri)
    }
}

/// The URL can have a password.
impl fmt::Debug for Proxy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.url[Position::BeforeHost..Position::AfterPort])
    }
}

fn variable(name: &str) -> String {
    let read = |name: &str| std::env::var(name).ok().filter(|it| !it.is_empty());
    read(name).or_else(|| read(&name.to_lowercase())).unwrap_or_default()
}

/// Sends a request through a tunnel to one of these checked addresses.
///
/// reqwest would give the proxy the host's name, whose second lookup could lead to a private address.
pub(super) async fn send_by_address(
    proxy: &Intercept,
    addresses: &[SocketAddr],
    mut request: reqwest::Request,
    authorities: &str,
) -> anyhow::Result<reqwest::Response> {
    let body = request.body_mut().take().unwrap_or_default();
    let url = request.url();
    let mut outgoing = Request::builder()
        .method(request.method())
        .uri(&url[Position::BeforePath..Position::AfterQuery])
        .header(header::HOST, &url[Position::BeforeHost..Position::AfterPort])
        .header(header::USER_AGENT, USER_AGENT)
        .body(body)?;
    outgoing.headers_mut().extend(request.headers().clone());

    let name = ServerName::try_from(bare_host(url).to_owned())?;
    let tunnel = open_tunnel(proxy, addresses).await.context("the outbound proxy")?;
    let stream = TlsConnector::from(tls_client(authorities)?).connect(name, tunnel).await?;
    let (mut sender, connection) =
        hyper::client::conn::http1::handshake(TokioIo::new(stream)).await?;
    tokio::spawn(timeout(TOTAL_TIMEOUT, connection));
    Ok(sender.send_request(outgoing).await?.map(Body::wrap).into())
}

async fn open_tunnel(proxy: &Intercept, addresses: &[SocketAddr]) -> anyhow::Result<TcpStream> {
    let mut failure = anyhow::anyhow!("the host has no address");
    for address in addresses {
        let mut tunnel = Tunnel::new(proxy.uri().clone(), HttpConnector::new());
        if let Some(credentials) = proxy.basic_auth() {
            tunnel = tunnel.with_auth(credentials.clone());
        }
        let opened = tunnel.oneshot(format!("https://{address}").parse()?);
        failure = match timeout(CONNECT_TIMEOUT, opened).await {
            Ok(Ok(stream)) => return Ok(stream.into_inner()),
            Ok(Err(error)) => error.into(),
            Err(late) => late.into(),
        };
    }
    Err(failure)
}

#[cfg(test)]
mod tests;
