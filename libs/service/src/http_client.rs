//! The HTTP client for webhooks and identity providers, with its guards against SSRF.

mod proxy;
mod public_ip;

use std::{
    collections::HashMap,
    net::{IpAddr, SocketAddr},
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use http::{Request, Response, StatusCode, header};
use http_body_util::{BodyExt as _, Limited};
use kernel::{Clock, is_loopback, parse_retry_after};
pub use proxy::Proxy;
use public_ip::is_public;
use reqwest::{
    Client, ClientBuilder,
    dns::{Addrs, Name, Resolve, Resolving},
    redirect,
};
use url::{Host, Url};

use crate::{Environment, Settings, tls::tls_client};

/// Time to connect to a webhook, an identity provider or an SMS gateway, with the TLS handshake.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Time for a whole request to a webhook or an SMS gateway. Standard Webhooks recommends 15 to 30 seconds.
const TOTAL_TIMEOUT: Duration = Duration::from_secs(30);
/// Node.js and Apache close an idle connection after five seconds. A request must not cross that.
const KEEP_ALIVE: Duration = Duration::from_secs(4);
/// Size of a response from an identity provider or Keycloak.
const MAX_RESPONSE_BYTES: usize = 1024 * 1024;
/// The number of sets of CAs for which connections are kept.
const POOL_CAPACITY: usize = 100;

const USER_AGENT: &str = "Usher";

const NOT_PUBLIC: &str = "the address is not on the public internet; the setting \
                          USHER_CALLBACK_PRIVATE_NETWORKS allows others";

/// Sends requests to other systems. It follows no redirects.
///
/// Each client has its own connections, so a tenant's webhook never reuses one of a more trusted client.
pub struct HttpClient {
    trust: Trust,
    route: Route,
    /// One connection pool for each set of additional CAs.
    pools: Mutex<HashMap<String, Client>>,
}

enum Route {
    Direct,
    /// Through a proxy that looks up the name.
    ByName(Proxy),
    /// Through a proxy that gets only addresses which have passed the SSRF guard.
    ByAddress(Proxy),
}

/// The addresses that a client may call. As a resolver, it hides all others.
#[derive(Clone, Copy)]
struct Trust {
    /// True if private and local addresses are allowed.
    private_networks: bool,
    /// True if the addresses of this machine are allowed.
    this_machine: bool,
    /// True if this machine can be called without TLS.
    allows_local_http: bool,
}

/// The response to a webhook.
#[derive(Debug)]
pub struct WebhookResponse {
    /// The HTTP status.
    pub status: StatusCode,
    /// The delay that the header `Retry-After` asks for.
    pub retry_after: Option<Duration>,
}

/// The reason why there is no response. It never contains the URL, which may have a secret.
#[derive(Debug, thiserror::Error)]
pub enum HttpError {
    /// The URL or its address is not allowed. Nothing was sent.
    #[error("{0}")]
    Forbidden(&'static str),
    /// The server did not answer. A later attempt may succeed.
    #[error("{0}")]
    Unreachable(String),
}

impl HttpError {
    fn of(error: impl ToString) -> Self {
        Self::Unreachable(error.to_string())
    }

    fn timeout(limit: Duration) -> Self {
        Self::of(format!("the server did not answer within {} s", limit.as_secs()))
    }
}

impl From<reqwest::Error> for HttpError {
    fn from(error: reqwest::Error) -> Self {
        if error.is_timeout() {
            let limit = if error.is_connect() { CONNECT_TIMEOUT } else { TOTAL_TIMEOUT };
            return Self::timeout(limit);
        }
        let error = anyhow::Error::from(error.without_url());
        match error.root_cause().downcast_ref() {
            Some(Self::Forbidden(why)) => Self::Forbidden(why),
            _ => Self::of(error.root_cause()),
        }
    }
}

/// Starts a client without a proxy, which trusts the machine's CAs and those of a PEM text. The text may be empty.
///
/// It has no guards. For URLs that other people have chosen, use [`HttpClient`].
pub fn http_client_builder(authorities: &str) -> anyhow::Result<ClientBuilder> {
    let tls = Arc::unwrap_or_clone(tls_client(authorities)?);
    Ok(ClientBuilder::new().tls_backend_preconfigured(tls).no_proxy().user_agent(USER_AGENT))
}

impl HttpClient {
    /// Creates a client for URLs that tenants have chosen.
    ///
    /// If people try Usher out on this machine, their applications are on this machine, too.
    pub fn new(settings: &Settings) -> Self {
        let trust = Trust {
            private_networks: settings.callback_private_networks,
            this_machine: settings.is_local_development(),
            allows_local_http: settings.environment == Environment::Development,
        };
        let route = settings.callback_proxy_url.clone().map_or(Route::Direct, Route::ByAddress);
        Self { route, ..Self::with(trust) }
    }

    /// Creates a client for identity providers, which the platform owner chooses. They may be in private networks.
    pub fn for_directories(settings: &Settings) -> Self {
        let trust = Trust { private_networks: true, ..Self::new(settings).trust };
        Self { trust, ..Self::for_operator(settings) }
    }

    /// Creates a client for URLs that the operator has chosen.
    pub fn for_operator(settings: &Settings) -> Self {
        let route = settings.use_https_proxy.clone().map_or(Route::Direct, Route::ByName);
        Self { route, ..Self::trusted() }
    }

    pub(crate) fn trusted() -> Self {
        Self::with(Trust { private_networks: true, this_machine: true, allows_local_http: true })
    }

    fn with(trust: Trust) -> Self {
        Self { trust, route: Route::Direct, pools: Mutex::default() }
    }

    /// Checks a URL without calling it. Returns the reason if a call would be refused.
    ///
    /// It looks up no name, because a name can get another address later. Each call checks the address again.
    pub fn check(&self, url: &Url) -> Result<(), &'static str> {
        let trust = self.trust;
        let host = url.host().ok_or("the URL has no host")?;
        let is_local = is_loopback(&host);
        if url.scheme() != "https"
            && !(url.scheme() == "http" && trust.allows_local_http && is_local)
        {
            return Err("the URL must use https");
        }
        let is_allowed = match host {
            Host::Ipv4(address) => trust.allows(address.into()),
            Host::Ipv6(address) => trust.allows(address.into()),
            Host::Domain(_) => !is_local || trust.private_networks || trust.this_machine,
        };
        if is_allowed { Ok(()) } else { Err(NOT_PUBLIC) }
    }

    /// Sends JSON. The body of the response is not read.
    pub async fn post(
        &self,
        url: &Url,
        headers: &[(&'static str, String)],
        body: String,
    ) -> Result<WebhookResponse, HttpError> {
        self.post_as("application/json", url, headers, body).await
    }

    /// Sends a form, which must be encoded. The body of the response is not read.
    pub async fn post_form(&self, url: &Url, body: String) -> Result<WebhookResponse, HttpError> {
        self.post_as("application/x-www-form-urlencoded", url, &[], body).await
    }

    async fn post_as(
        &self,
        media_type: &'static str,
        url: &Url,
        headers: &[(&'static str, String)],
        body: String,
    ) -> Result<WebhookResponse, HttpError> {
        let mut request = Request::post(url.as_str()).header(header::CONTENT_TYPE, media_type);
        for (name, value) in headers {
            request = request.header(*name, value);
        }
        let request = request.body(body.into_bytes()).map_err(HttpError::of)?;
        let response = self.send(request, "").await?;
        let header = response.headers().get(header::RETRY_AFTER).and_then(|it| it.to_str().ok());
        // A date comes from the clock of the other system, which tests cannot move.
        let retry_after = header.and_then(|text| parse_retry_after(text, Clock::System.now()));
        Ok(WebhookResponse { status: response.status(), retry_after })
    }

    /// Sends a request, and reads a response of at most 1 MiB.
    ///
    /// `authorities` are CAs that are trusted in addition to the machine's. They are in PEM, and may be empty.
    pub async fn fetch(
        &self,
        request: Request<Vec<u8>>,
        authorities: &str,
    ) -> Result<Response<Vec<u8>>, HttpError> {
        let (head, body) = Response::from(self.send(request, authorities).await?).into_parts();
        let body = Limited::new(body, MAX_RESPONSE_BYTES).collect().await.map_err(HttpError::of)?;
        Ok(Response::from_parts(head, body.to_bytes().into()))
    }

    /// Sends a request, and returns the response as soon as its head has arrived.
    async fn send(
        &self,
        request: Request<Vec<u8>>,
        authorities: &str,
    ) -> Result<reqwest::Response, HttpError> {
        let request = reqwest::Request::try_from(request)?;
        // A literal address never reaches the resolver.
        self.check(request.url()).map_err(HttpError::Forbidden)?;
        self.execute(request, authorities).await
    }

    async fn execute(
        &self,
        request: reqwest::Request,
        authorities: &str,
    ) -> Result<reqwest::Response, HttpError> {
        if let Route::ByAddress(proxy) = &self.route
            && let Some(proxy) =
                proxy.intercept(&request.url().as_str().parse().map_err(HttpError::of)?)
        {
            let send = Box::pin(async {
                let port = request.url().port().unwrap_or(443);
                let mut addresses = self.trust.look_up(bare_host(request.url()), port).await?;
                // Many proxies have no IPv6.
                addresses.sort_by_key(SocketAddr::is_ipv6);
                addresses.truncate(4);
                let sent = proxy::send_by_address(&proxy, &addresses, request, authorities).await;
                sent.map_err(|error| HttpError::of(format!("{error:#}")))
            });
            let sent = tokio::time::timeout(TOTAL_TIMEOUT, send).await;
            return sent.map_err(|_| HttpError::timeout(TOTAL_TIMEOUT))?;
        }
        Ok(self.pool(authorities).map_err(HttpError::of)?.execute(request).await?)
    }

    pub(crate) fn pool(&self, authorities: &str) -> anyhow::Result<Client> {
        let mut pools = self.pools.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(pool) = pools.get(authorities) {
            return Ok(pool.clone());
        }
        let mut builder = http_client_builder(authorities)?;
        if let Route::ByName(proxy) = &self.route {
            builder = builder.proxy(proxy.by_name()?);
        }
        let pool = builder
            .dns_resolver(self.trust)
            .redirect(redirect::Policy::none())
            .connect_timeout(CONNECT_TIMEOUT)
            .timeout(TOTAL_TIMEOUT)
            .pool_idle_timeout(KEEP_ALIVE)
            .build()?;
        if pools.len() >= POOL_CAPACITY {
            pools.clear();
        }
        pools.insert(authorities.to_owned(), pool.clone());
        Ok(pool)
    }
}

impl Trust {
    fn allows(self, address: IpAddr) -> bool {
        self.private_networks || self.this_machine && address.is_loopback() || is_public(address)
    }

    /// Returns the allowed addresses of a host, at least one.
    async fn look_up(self, host: &str, port: u16) -> Result<Vec<SocketAddr>, HttpError> {
        let found = tokio::net::lookup_host((host, port)).await.map_err(HttpError::of)?;
        let allowed: Vec<_> = found.filter(|address| self.allows(address.ip())).collect();
        if allowed.is_empty() { Err(HttpError::Forbidden(NOT_PUBLIC)) } else { Ok(allowed) }
    }
}

/// The connection goes to an address that was checked here, so DNS rebinding gains nothing.
impl Resolve for Trust {
    fn resolve(&self, name: Name) -> Resolving {
        let trust = *self;
        Box::pin(async move {
            let allowed = trust.look_up(name.as_str(), 0).await?;
            Ok(Box::new(allowed.into_iter()) as Addrs)
        })
    }
}

/// Returns the host of a URL without the brackets of IPv6.
fn bare_host(url: &Url) -> &str {
    url.host_str().unwrap_or_default().trim_matches(['[', ']'])
}

#[cfg(test)]
mod tests;
