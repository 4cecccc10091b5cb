use std::{
    fs, io,
    net::SocketAddr,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use aws_lc_rs::{
    rand::SystemRandom,
    rsa::PublicKeyComponents,
    signature::{EcdsaKeyPair, KeyPair as _, RSA_PKCS1_SHA256, RsaKeyPair},
};
use axum::{
    Router,
    extract::State,
    http::{HeaderMap, StatusCode, Uri},
    response::{IntoResponse as _, Response},
    serve::Listener,
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::Clock;
use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::{
    TlsAcceptor,
    rustls::{
        ServerConfig, crypto,
        pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject as _},
    },
    server::TlsStream,
};

use crate::{certificates::FIRST, issuer::new_key};

/// The issuer of a Kubernetes cluster's service account tokens.
///
/// Its API server has a private CA, and needs a bearer token. As in managed clusters, the issuer's URL is that of a
/// public copy of the discovery document and the keys.
pub struct Kubernetes {
    /// The URL of the API server.
    pub url: String,
    /// The `iss` of its tokens.
    pub issuer: String,
    /// The files `ca.crt` and `token` of a pod.
    pub credentials: TempDir,
    clock: Clock,
    first_key: RsaKeyPair,
    state: Mutex<ClusterState>,
}

#[derive(Default)]
struct ClusterState {
    later_key: Option<EcdsaKeyPair>,
    bearer: String,
    is_down: bool,
    requests: usize,
}

impl Kubernetes {
    /// The `sub` of its tokens.
    pub const SUBJECT: &str = "system:serviceaccount:shop:billing";

    /// Starts the API server and the public copy on free ports.
    pub async fn start(clock: Clock) -> Arc<Self> {
        let private = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let public = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let key = RsaKeyPair::from_pkcs8(include_bytes!("../certificates/rsa.pk8"));
        let this = Arc::new(Self {
            url: format!("https://{}", private.local_addr().expect("its address")),
            issuer: format!("http://{}", public.local_addr().expect("its address")),
            credentials: tempfile::tempdir().expect("a folder"),
            clock,
            first_key: key.expect("a key"),
            state: Mutex::default(),
        });
        fs::write(this.credentials.path().join("ca.crt"), FIRST.authority).expect("a file");
        this.renew_bearer();
        let chain = CertificateDer::from_pem_slice(FIRST.certificate.as_bytes()).expect("PEM");
        let key = PrivateKeyDer::from_pem_slice(FIRST.key.as_bytes()).expect("PEM");
        let config =
            ServerConfig::builder_with_provider(Arc::new(crypto::aws_lc_rs::default_provider()))
                .with_safe_default_protocol_versions()
                .expect("TLS versions")
                .with_no_client_auth()
                .with_single_cert(vec![chain], key);
        let private = TlsListener(private, Arc::new(config.expect("a certificate")).into());
        let routes: Router = Router::new().fallback(answer).with_state((this.clone(), true));
        tokio::spawn(async move { axum::serve(private, routes).await });
        let routes: Router = Router::new().fallback(answer).with_state((this.clone(), false));
        tokio::spawn(async move { axum::serve(public, routes).await });
        this
    }

    /// Returns a pod's projected token. `changes` replace claims, and `null` leaves one out.
    pub fn token(&self, audience: &str, changes: &Value) -> String {
        let now = self.clock.now().timestamp();
        let mut claims = json!({
            "iss": self.issuer, "sub": Self::SUBJECT, "aud": [audience],
            "iat": now, "nbf": now, "exp": now + 3600, "jti": self.clock.new_id().to_string(),
            "kubernetes.io": {"namespace": "shop", "serviceaccount": {"name": "billing"}},
        });
        let all = claims.as_object_mut().expect("an object");
        all.extend(changes.as_object().cloned().unwrap_or_default());
        all.retain(|_, value| !value.is_null());
        let key = self.public_key();
        let parts = [json!({"alg": key["alg"], "kid": key["kid"]}), claims];
        let signed = parts.map(|it| URL_SAFE_NO_PAD.encode(it.to_string())).join(".");
        let random = SystemRandom::new();
        let signature = match &self.lock().later_key {
            Some(key) => key.sign(&random, signed.as_bytes()).map(|it| it.as_ref().to_vec()),
            None => {
                let key = &self.first_key;
                let mut bytes = vec![0; key.public_modulus_len()];
                key.sign(&RSA_PKCS1_SHA256, &random, signed.as_bytes(), &mut bytes).map(|()| bytes)
            }
        };
        format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature.expect("a signature")))
    }

    /// Replaces the signing key. The first is for RS256, and later ones are for ES256.
    pub fn rotate_key(&self) {
        self.lock().later_key = Some(new_key());
    }

    /// Replaces the file `token`, as the kubelet does. The API server accepts only the new one.
    pub fn renew_bearer(&self) {
        let token = self.clock.new_id().to_string();
        fs::write(self.credentials.path().join("token"), &token).expect("a file");
        self.lock().bearer = format!("Bearer {token}");
    }

    /// Begins or ends an outage.
    pub fn set_down(&self, is_down: bool) {
        self.lock().is_down = is_down;
    }

    /// Returns the number of requests so far.
    pub fn requests(&self) -> usize {
        self.lock().requests
    }

    fn public_key(&self) -> Value {
        let text = |bytes: &[u8]| URL_SAFE_NO_PAD.encode(bytes);
        if let Some(key) = &self.lock().later_key {
            let (x, y) = key.public_key().as_ref()[1..].split_at(32);
            return json!({"use": "sig", "kty": "EC", "kid": text(x), "crv": "P-256", "alg": "ES256", "x": text(x), "y": text(y)});
        }
        let key = PublicKeyComponents::<Vec<u8>>::from(self.first_key.public_key());
        json!({"use": "sig", "kty": "RSA", "kid": "first", "alg": "RS256", "n": text(&key.n), "e": text(&key.e)})
    }

    fn lock(&self) -> MutexGuard<'_, ClusterState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn answer(
    State((cluster, is_api_server)): State<(Arc<Kubernetes>, bool)>,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    let key = cluster.public_key();
    let (media_type, body) = match uri.path() {
        "/.well-known/openid-configuration" => {
            let document = json!({
                "issuer": cluster.issuer,
                "jwks_uri": format!("{}/openid/v1/jwks", cluster.issuer),
                "response_types_supported": ["id_token"],
                "subject_types_supported": ["public"],
                "id_token_signing_alg_values_supported": [key["alg"]],
            });
            ("application/json", document)
        }
        "/openid/v1/jwks" => ("application/jwk-set+json", json!({"keys": [key]})),
        _ => return StatusCode::NOT_FOUND.into_response(),
    };
    let mut state = cluster.lock();
    state.requests += 1;
    let header = |name: &'static str| headers.get(name).and_then(|it| it.to_str().ok());
    if state.is_down {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    }
    // The public copy must never get the token.
    if header("authorization") != is_api_server.then_some(state.bearer.as_str()) {
        return StatusCode::UNAUTHORIZED.into_response();
    }
    if header("accept").is_some_and(|it| !it.contains(media_type) && !it.contains("*/*")) {
        return StatusCode::NOT_ACCEPTABLE.into_response();
    }
    ([("content-type", media_type)], body.to_string()).into_response()
}

struct TlsListener(TcpListener, TlsAcceptor);

impl Listener for TlsListener {
    type Io = TlsStream<TcpStream>;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, Self::Addr) {
        loop {
            let (stream, address) = Listener::accept(&mut self.0).await;
            if let Ok(stream) = self.1.accept(stream).await {
                return (stream, address);
            }
        }
    }

    fn local_addr(&self) -> io::Result<Self::Addr> {
        self.0.local_addr()
    }
}
