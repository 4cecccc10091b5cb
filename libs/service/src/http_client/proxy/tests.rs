use std::sync::Mutex;

use testkit::certificates::FIRST;
use tokio::{
    io::{AsyncRead, AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpListener,
};
use tokio_rustls::{
    TlsAcceptor,
    rustls::{
        ServerConfig,
        crypto::aws_lc_rs,
        pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject as _},
    },
};

use super::*;
use crate::{
    ProcessKind, RawSettings, Settings,
    http_client::{HttpClient, HttpError, NOT_PUBLIC, Route, Trust},
};

/// A proxy that also plays the HTTPS server behind it.
struct TestProxy {
    address: SocketAddr,
    /// All that it has read, in lower case.
    log: Arc<Mutex<String>>,
    /// A port of this test that refuses connections.
    closed: tokio::net::TcpSocket,
}

async fn read_until(stream: &mut (impl AsyncRead + Unpin), end: &str, log: &Mutex<String>) {
    let mut text = String::new();
    while !text.ends_with(end) {
        text.push(stream.read_u8().await.unwrap().into());
    }
    log.lock().unwrap().push_str(&text.to_lowercase());
}

impl TestProxy {
    async fn start() -> Self {
        let chain = vec![CertificateDer::from_pem_slice(FIRST.certificate.as_bytes()).unwrap()];
        let tls = ServerConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth()
            .with_single_cert(chain, PrivateKeyDer::from_pem_slice(FIRST.key.as_bytes()).unwrap());
        let tls = TlsAcceptor::from(Arc::new(tls.unwrap()));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let closed = tokio::net::TcpSocket::new_v4().unwrap();
        closed.bind(([127, 0, 0, 1], 0).into()).unwrap();
        let this = Self { address: listener.local_addr().unwrap(), log: Arc::default(), closed };
        let log = this.log.clone();
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                read_until(&mut stream, "\r\n\r\n", &log).await;
                stream.write_all(b"HTTP/1.1 200 Connected\r\n\r\n").await.unwrap();
                let Ok(mut stream) = tls.accept(stream).await else { continue };
                read_until(&mut stream, "ping", &log).await;
                stream
                    .write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 4\r\n\r\npong")
                    .await
                    .unwrap();
                let _ = stream.shutdown().await;
            }
        });
        this
    }

    fn client(&self, route: fn(Proxy) -> Route, no_proxy: &str) -> HttpClient {
        let url = format!("usher:p%40ss@{}", self.address);
        let proxy = Proxy::new(&url, no_proxy.to_owned()).unwrap();
        assert_eq!(format!("{proxy:?}"), self.address.to_string());
        HttpClient { route: route(proxy), ..HttpClient::trusted() }
    }

    fn url(&self, host: &str) -> String {
        format!("https://{host}:{}/hook?a=1", self.closed.local_addr().unwrap().port())
    }

    async fn post(&self, client: &HttpClient, host: &str) -> Result<Vec<u8>, HttpError> {
        let request = Request::post(self.url(host)).header("webhook-id", "7");
        Ok(client.fetch(request.body(b"ping".into()).unwrap(), FIRST.authority).await?.into_body())
    }

    fn take_log(&self) -> String {
        std::mem::take(&mut self.log.lock().unwrap())
    }
}

#[tokio::test]
async fn requests_use_the_proxy_unless_no_proxy_names_their_host() {
    let proxy = TestProxy::start().await;
    for route in [Route::ByName, Route::ByAddress] {
        let client = proxy.client(route, ".internal");
        assert_eq!(proxy.post(&client, "127.0.0.1").await.unwrap(), b"pong");
        let log = proxy.take_log();
        let (tunnel, request) = log.split_once("\r\n\r\n").unwrap();
        assert!(tunnel.contains("proxy-authorization: basic dxnozxi6cebzcw=="), "{tunnel}");
        for line in ["post /hook?a=1 ", "host: 127.0.0.1:", "webhook-id: 7", "content-length: 4"] {
            assert!(request.contains(line) && !request.contains("proxy-"), "{request}");
        }

        proxy.post(&proxy.client(route, ".internal, 127.0.0.0/8"), "127.0.0.1").await.unwrap_err();
        assert_eq!(proxy.take_log(), "");
    }
}

#[tokio::test]
async fn a_webhook_proxy_gets_only_checked_addresses_and_no_name() {
    let proxy = TestProxy::start().await;
    let client = proxy.client(Route::ByAddress, "");
    // The certificate has the address, but it must have the name.
    let error = proxy.post(&client, "localhost").await.unwrap_err().to_string();
    assert!(error.contains("not valid for name"), "{error}");
    assert!(proxy.take_log().starts_with("connect 127.0.0.1:"));

    // The check of the URL is left out, as for a name that only its lookup shows to be private.
    let trust = Trust { private_networks: false, this_machine: false, allows_local_http: false };
    let request =
        reqwest::Request::new(http::Method::POST, proxy.url("localhost").parse().unwrap());
    let sent = HttpClient { trust, ..client }.execute(request, "").await;
    assert!(matches!(sent, Err(HttpError::Forbidden(NOT_PUBLIC))));
    assert_eq!(proxy.take_log(), "");
}

#[test]
fn callback_proxy_url_applies_to_webhooks_only() {
    let mut raw = RawSettings::default();
    for (name, value) in [
        ("callback_proxy_url", "http://proxy.example:3128"),
        ("database_url", "sqlite:data"),
        ("bus_url", "memory:"),
        ("cache_url", "memory:"),
        ("smtp_url", "mailbox:data"),
        ("environment", "development"),
        ("trusted_proxies", "none"),
        ("secret_key", &"k".repeat(48)),
        ("service_secrets", &format!("mailer={}", "m".repeat(48))),
    ] {
        raw.set(name, value);
    }
    let settings = Settings::parse(&raw, ProcessKind::AllInOne).unwrap();
    assert!(matches!(HttpClient::new(&settings).route, Route::ByAddress(_)));
    assert!(matches!(HttpClient::for_directories(&settings).route, Route::Direct));
}
