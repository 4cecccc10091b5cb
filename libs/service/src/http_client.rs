//! An HTTP client for webhooks and directories. It sends one request to the IP address that it has checked.

mod public_ip;

use std::{
    io,
    net::{IpAddr, SocketAddr},
    time::Duration,
};

use http::{HeaderValue, Method, Request, Response, StatusCode, header};
use http_body_util::{BodyExt as _, Full, Limited};
use hyper::{
    body::{Bytes, Incoming},
    client::conn::http1,
};
use hyper_util::rt::TokioIo;
use kernel::{Clock, Time};
use public_ip::is_public;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    net::TcpStream,
    time::timeout,
};
use tokio_rustls::{TlsConnector, rustls::pki_types::ServerName};
use url::{Host, Url};

use crate::{Environment, Settings, tls::tls_client};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Standard Webhooks recommends 15 to 30 seconds.
const TOTAL_TIMEOUT: Duration = Duration::from_secs(30);

/// The size limit of an answer that is read.
const MAX_BODY: usize = 1024 * 1024;

/// Sends requests to other systems. It follows no redirects, and uses no proxy.
pub struct HttpClient {
    /// True if private and local addresses are allowed.
    private_networks: bool,
    /// True if the addresses of this machine are allowed.
    this_machine: bool,
    /// True if this machine can be called without TLS.
    allows_local_http: bool,
}

const NOT_PUBLIC: &str = "the address is not on the public internet; the setting \
                          USHER_CALLBACK_PRIVATE_NETWORKS allows others";

/// The answer of another system.
#[derive(Debug)]
pub struct WebhookResponse {
    /// The HTTP status.
    pub status: StatusCode,
    /// The pause that the header `Retry-After` asks for.
    pub retry_after: Option<Duration>,
}

/// The reason why there is no answer.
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
}

impl From<io::Error> for HttpError {
    fn from(error: io::Error) -> Self {
        Self::of(error)
    }
}

impl HttpClient {
    /// Creates a client for URLs that other people have chosen.
    ///
    /// If people try Usher out on this machine, their applications are on this machine, too.
    pub fn new(settings: &Settings) -> Self {
        let is_development = settings.environment == Environment::Development;
        let public_url = Url::parse(&settings.public_url).ok();
        let host = public_url.as_ref().and_then(Url::host);
        Self {
            private_networks: settings.callback_private_networks,
            this_machine: is_development && host.is_some_and(|host| is_this_machine(&host)),
            allows_local_http: is_development,
        }
    }

    /// Creates a client for the URLs of directories, which the platform owner chooses. They may be in private networks.
    pub fn for_directories(settings: &Settings) -> Self {
        Self { private_networks: true, ..Self::new(settings) }
    }

    /// Creates a client for a URL that the operator has chosen.
    pub fn trusted() -> Self {
        Self { private_networks: true, this_machine: true, allows_local_http: true }
    }

    /// Checks a URL without calling it. Returns the reason if a call would be refused.
    ///
    /// It looks up no name, because a name can get another address later. Each call checks the address again.
    pub fn check(&self, url: &Url) -> Result<(), &'static str> {
        let host = url.host().ok_or("the URL has no host")?;
        let is_local = is_this_machine(&host);
        if url.scheme() != "https"
            && !(url.scheme() == "http" && self.allows_local_http && is_local)
        {
            return Err("the URL must use https");
        }
        let is_allowed = match host {
            Host::Ipv4(address) => self.allows(address.into()),
            Host::Ipv6(address) => self.allows(address.into()),
            Host::Domain(_) => !is_local || self.private_networks || self.this_machine,
        };
        if is_allowed { Ok(()) } else { Err(NOT_PUBLIC) }
    }

    fn allows(&self, address: IpAddr) -> bool {
        self.private_networks || self.this_machine && address.is_loopback() || is_public(address)
    }

    /// Sends JSON and returns the answer. Connecting may take 5 s, and the whole call 30 s.
    pub async fn post(
        &self,
        url: &Url,
        headers: &[(&'static str, String)],
        body: String,
    ) -> Result<WebhookResponse, HttpError> {
        self.post_as("application/json", url, headers, body).await
    }

    /// Sends a form, which must be encoded, as [`HttpClient::post`] sends JSON.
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
        let late =
            || Err(HttpError::Unreachable("the application did not answer within 30 s".to_owned()));
        let mut request =
            Request::builder().method(Method::POST).header(header::CONTENT_TYPE, media_type);
        for (name, value) in headers {
            request = request.header(*name, value);
        }
        let request = request.body(body.into_bytes()).map_err(HttpError::of)?;
        let response = timeout(TOTAL_TIMEOUT, self.exchange(url, request, ""))
            .await
            .unwrap_or_else(|_| late())?;
        let header = response.headers().get(header::RETRY_AFTER);
        // A date comes from the clock of the other system, which tests cannot move.
        let retry_after = header.and_then(|value| pause(value.to_str().ok()?, Clock::System.now()));
        Ok(WebhookResponse { status: response.status(), retry_after })
    }

    /// Sends a request, and reads an answer of at most 1 MiB. The caller must limit the time.
    ///
    /// `authorities` are trusted beside those of the machine. They are in PEM, and may be empty.
    pub async fn fetch(
        &self,
        request: Request<Vec<u8>>,
        authorities: &str,
    ) -> Result<Response<Vec<u8>>, HttpError> {
        let url = Url::parse(&request.uri().to_string()).map_err(HttpError::of)?;
        let (head, body) = self.exchange(&url, request, authorities).await?.into_parts();
        let body = Limited::new(body, MAX_BODY).collect().await.map_err(HttpError::of)?;
        Ok(Response::from_parts(head, body.to_bytes().into()))
    }

    /// Sends a request to a URL, and returns the answer as soon as its head has arrived.
    async fn exchange(
        &self,
        url: &Url,
        request: Request<Vec<u8>>,
        authorities: &str,
    ) -> Result<Response<Incoming>, HttpError> {
        let (Some(host), Some(port)) = (url.host(), url.port_or_known_default()) else {
            return Err(HttpError::Forbidden("the URL has no host"));
        };
        self.check(url).map_err(HttpError::Forbidden)?;
        let authority = &url[url::Position::BeforeHost..url::Position::AfterPort];
        let target = &url[url::Position::BeforePath..url::Position::AfterQuery];
        let mut request = request.map(Full::from);
        *request.uri_mut() = target.parse().map_err(HttpError::of)?;
        request.headers_mut().insert(header::HOST, authority.parse().map_err(HttpError::of)?);
        request.headers_mut().insert(header::USER_AGENT, HeaderValue::from_static("Usher"));

        let late = || Err(HttpError::Unreachable("connecting took longer than 5 s".to_owned()));
        let connecting = self.connect(&host, port);
        let stream = timeout(CONNECT_TIMEOUT, connecting).await.unwrap_or_else(|_| late())?;
        if url.scheme() == "http" {
            return send(stream, request).await;
        }
        let name = host.to_string().trim_matches(['[', ']']).to_owned();
        let name = ServerName::try_from(name);
        let name =
            name.map_err(|_| HttpError::Forbidden("the host name is not valid in a certificate"))?;
        let tls = TlsConnector::from(tls_client(authorities).map_err(HttpError::of)?);
        send(tls.connect(name, stream).await?, request).await
    }

    /// Connects to the host, if its address is allowed.
    ///
    /// The name is resolved only once. Otherwise it could point to another address after the check.
    async fn connect(&self, host: &Host<&str>, port: u16) -> Result<TcpStream, HttpError> {
        let mut addresses: Vec<SocketAddr> = match host {
            Host::Ipv4(address) => vec![(*address, port).into()],
            Host::Ipv6(address) => vec![(*address, port).into()],
            Host::Domain(name) => tokio::net::lookup_host((*name, port)).await?.collect(),
        };
        addresses.retain(|address| self.allows(address.ip()));
        if addresses.is_empty() {
            return Err(HttpError::Forbidden(NOT_PUBLIC));
        }
        Ok(TcpStream::connect(addresses.as_slice()).await?)
    }
}

/// Returns true for `localhost` and loopback addresses.
pub(crate) fn is_this_machine(host: &Host<&str>) -> bool {
    match host {
        Host::Domain(name) => *name == "localhost",
        Host::Ipv4(address) => address.is_loopback(),
        Host::Ipv6(address) => address.is_loopback(),
    }
}

async fn send<S>(stream: S, request: Request<Full<Bytes>>) -> Result<Response<Incoming>, HttpError>
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let mut connection = http1::Builder::new();
    connection.max_buf_size(16 * 1024);
    let (mut sender, connection) =
        connection.handshake(TokioIo::new(stream)).await.map_err(HttpError::of)?;
    // This task ends when the sender and the answer are dropped.
    tokio::spawn(connection);
    sender.send_request(request).await.map_err(HttpError::of)
}

/// Reads `Retry-After`: seconds or a date (RFC 9110, section 10.2.3).
fn pause(text: &str, now: Time) -> Option<Duration> {
    let until = || (chrono::DateTime::parse_from_rfc2822(text).ok()?.to_utc() - now).to_std().ok();
    text.parse().ok().map(Duration::from_secs).or_else(until)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns what a check says about each of these URLs: nothing, or a word of the reason.
    fn check(webhooks: &HttpClient, urls: [&str; 6]) -> [&'static str; 6] {
        urls.map(|url| match webhooks.check(&Url::parse(url).unwrap()) {
            Ok(()) => "",
            Err(why) if why.contains("https") => "https",
            Err(why) if why.contains("USHER_CALLBACK_PRIVATE_NETWORKS") => "setting",
            Err(why) => why,
        })
    }

    #[test]
    fn a_url_is_checked_without_a_call() {
        let urls = [
            "https://hooks.example.com/a",
            "http://hooks.example.com/a",
            "https://10.0.0.7/a",
            "https://[::ffff:10.0.0.7]/a",
            "https://localhost/a",
            "http://127.0.0.1:8080/a",
        ];
        let with = |private_networks, this_machine, allows_local_http| HttpClient {
            private_networks,
            this_machine,
            allows_local_http,
        };
        for (webhooks, expected) in [
            (with(false, false, false), ["", "https", "setting", "setting", "setting", "https"]),
            (with(false, false, true), ["", "https", "setting", "setting", "setting", "setting"]),
            (with(false, true, true), ["", "https", "setting", "setting", "", ""]),
            (with(true, false, false), ["", "https", "", "", "", "https"]),
        ] {
            assert_eq!(check(&webhooks, urls), expected);
        }
    }

    #[tokio::test]
    async fn an_answer_may_take_20_seconds() {
        use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap()).parse().unwrap();
        let webhooks = HttpClient::trusted();
        let (answer, _stream) = tokio::join!(webhooks.post(&url, &[], String::new()), async {
            let (mut stream, _) = listener.accept().await.unwrap();
            stream.read_u8().await.unwrap();
            tokio::time::pause();
            tokio::time::advance(Duration::from_secs(20)).await;
            tokio::time::resume();
            stream.write_all(b"HTTP/1.1 204 Done\r\n\r\n").await.unwrap();
            stream
        });
        assert_eq!(answer.unwrap().status, 204);
    }

    #[test]
    fn retry_after_is_seconds_or_a_date() {
        let now = "2026-06-01T12:00:00Z".parse().unwrap();
        for (text, seconds) in [
            ("120", Some(120)),
            ("Mon, 01 Jun 2026 12:05:00 GMT", Some(300)),
            ("Mon, 01 Jun 2026 11:00:00 GMT", None),
            ("-1", None),
            ("soon", None),
        ] {
            assert_eq!(pause(text, now), seconds.map(Duration::from_secs), "{text}");
        }
    }
}
