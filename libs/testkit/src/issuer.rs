mod apple;

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use aws_lc_rs::{
    rand::SystemRandom,
    signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair as _},
};
use axum::{
    Form, Json, Router,
    extract::{Query, State},
    http::{HeaderMap, StatusCode},
    response::{IntoResponse, Redirect, Response},
    routing::{get, post},
};
use base64::{
    Engine as _,
    engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD},
};
use kernel::{Clock, sha256};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use url::Url;

type Parameters = HashMap<String, String>;

/// The placeholder in the issuers of Microsoft's shared endpoint.
const ANY_TENANT: &str = "{tenantid}";

/// A small provider of OpenID Connect. It signs in anybody at once, with the claims that a test has chosen.
///
/// Its tokens can be hostile. As Entra ID, it has the issuer of a tenant, and names people by `oid`.
///
/// Like Entra ID, it checks a code before the client secret, so a made-up code proves nothing about the secret.
#[derive(Clone)]
pub struct Issuer {
    /// The issuer, as its tokens name it.
    pub url: String,
    clock: Clock,
    state: Arc<Mutex<IssuerState>>,
}

/// The way in which a token is signed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Signature {
    /// With the published key.
    #[default]
    Genuine,
    /// With `alg: none`, and no signature.
    None,
    /// With a key that is not published, under the name of the published one.
    OtherKey,
    /// With HS256 and the client secret.
    ClientSecret,
}

struct IssuerState {
    key: EcdsaKeyPair,
    /// The tenant for which the key may sign, at Microsoft's shared endpoint.
    key_tenant: &'static str,
    is_google: bool,
    is_apple: bool,
    /// The claims of the next tokens, beside or in place of the usual ones.
    claims: Value,
    signature: Signature,
    /// Members of the discovery document and of the token response, beside or in place of the usual ones.
    members: Value,
    is_away: bool,
    /// The answer of the userinfo endpoint. Without one, discovery names no such endpoint.
    user_info: Option<Value>,
    /// True if the client is registered for `client_secret_basic`, and not for `client_secret_post`.
    wants_basic: bool,
    client_refusals: usize,
    checks_secret_first: bool,
    is_secret_expired: bool,
    /// The codes that came with an expired secret. They are no longer valid.
    spent_codes: Vec<String>,
    /// The body of the 503 with which the token endpoint answers.
    token_outage: Option<&'static str>,
    /// The parameters of each request to sign in, and its ID token. Its index is its code.
    requests: Vec<(Parameters, String)>,
}

impl Issuer {
    /// The identifier of the only client.
    pub const CLIENT_ID: &str = "usher-client";
    /// Its secret.
    pub const CLIENT_SECRET: &str = "a client~secret";
    /// The path of the issuer that makes it a tenant of Entra ID.
    pub const ENTRA: &str = "/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0";
    /// The tenant of all personal Microsoft accounts.
    pub const PERSONAL_TENANT: &str = "9188040d-6c67-4c5b-b112-36a304b66dad";

    /// Starts a mock of Google. Its tokens name the issuer without a scheme, and have `auth_time` only on request.
    pub async fn google(clock: Clock) -> Self {
        let this = Self::start("", clock).await;
        this.lock().is_google = true;
        this
    }

    /// Starts a mock of Microsoft's shared endpoint. A token has the issuer of its `tid`, by default the personal tenant.
    pub async fn microsoft(clock: Clock) -> Self {
        Self::start("/common/v2.0", clock).await
    }

    /// Publishes the key as that of one tenant of the shared endpoint.
    pub fn limit_key_to(&self, tenant: &'static str) {
        self.lock().key_tenant = tenant;
    }

    /// Returns the issuer of a tenant, if this is the shared endpoint.
    pub fn of_tenant(&self, tenant: &str) -> Option<String> {
        self.url.strip_suffix("/common/v2.0").map(|origin| format!("{origin}/{tenant}/v2.0"))
    }

    /// Starts the provider on a free port. `path` is the end of its issuer.
    pub async fn start(path: &str, clock: Clock) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let url = format!("http://{}{path}", listener.local_addr().expect("its address"));
        let state = IssuerState {
            key: new_key(),
            key_tenant: ANY_TENANT,
            is_google: false,
            is_apple: false,
            claims: json!({}),
            signature: Signature::Genuine,
            members: json!({}),
            is_away: false,
            user_info: None,
            wants_basic: false,
            client_refusals: 0,
            checks_secret_first: false,
            is_secret_expired: false,
            spent_codes: Vec::new(),
            token_outage: None,
            requests: Vec::new(),
        };
        let this = Self { url, clock, state: Arc::new(Mutex::new(state)) };
        let routes = Router::new()
            .route(&format!("{path}/.well-known/openid-configuration"), get(describe))
            .route(&format!("{path}/keys"), get(keys))
            .route(&format!("{path}/authorize"), get(authorise))
            .route(&format!("{path}/token"), post(token))
            .route(&format!("{path}/userinfo"), get(user_info))
            .with_state(this.clone());
        tokio::spawn(async move { axum::serve(listener, routes).await });
        this
    }

    /// Chooses the claims of the next tokens, and their signature. `null` leaves a usual claim out.
    pub fn answer_with(&self, claims: Value, signature: Signature) {
        let mut state = self.lock();
        state.claims = claims;
        state.signature = signature;
    }

    /// Chooses members of the discovery document and of the token response. `null` leaves a usual one out.
    pub fn set_members(&self, members: Value) {
        self.lock().members = members;
    }

    /// Chooses the answer of the userinfo endpoint. With `null`, it refuses the access token.
    pub fn set_user_info(&self, claims: Value) {
        self.lock().user_info = Some(claims);
    }

    /// Registers the client for `client_secret_basic`, or else for `client_secret_post`. Discovery names both.
    pub fn want_basic(&self, wants_basic: bool) {
        self.lock().wants_basic = wants_basic;
    }

    /// Lets the token endpoint check the client secret before the code, as Keycloak does.
    pub fn check_secret_first(&self) {
        self.lock().checks_secret_first = true;
    }

    /// Lets the client secret expire, or makes it valid again. A request with an expired secret uses up its code.
    pub fn set_secret_expired(&self, is_expired: bool) {
        self.lock().is_secret_expired = is_expired;
    }

    /// Returns how often the token endpoint has answered `invalid_client`.
    pub fn client_refusals(&self) -> usize {
        self.lock().client_refusals
    }

    /// Lets discovery and the token endpoint answer 503.
    pub fn go_away(&self) {
        self.lock().is_away = true;
    }

    /// Lets only the token endpoint answer 503, with this body. `None` ends that.
    pub fn set_token_outage(&self, body: Option<&'static str>) {
        self.lock().token_outage = body;
    }

    /// Replaces the key.
    pub fn rotate_key(&self) {
        self.lock().key = new_key();
    }

    /// Returns a parameter of the last request to sign in.
    pub fn parameter(&self, name: &str) -> Option<String> {
        self.lock().requests.last()?.0.get(name).cloned()
    }

    /// Does what a browser does with the URL of a request to sign in. Returns the code and the state.
    pub fn visit(&self, url: &str) -> (String, String) {
        let request: Parameters =
            Url::parse(url).expect("a URL").query_pairs().into_owned().collect();
        let state = request["state"].clone();
        (self.issue_code(request), state)
    }

    fn issue_code(&self, request: Parameters) -> String {
        let token = self.write_token(&request);
        let requests = &mut self.lock().requests;
        requests.push((request, token));
        (requests.len() - 1).to_string()
    }

    fn write_token(&self, request: &Parameters) -> String {
        let state = self.lock();
        let now = self.clock.now().timestamp();
        let mut claims = json!({"iss": self.url, "aud": Self::CLIENT_ID, "sub": "pairwise", "iat": now, "exp": now + 300, "auth_time": now, "nonce": request["nonce"]});
        let tenant = state.claims["tid"].as_str().unwrap_or(Self::PERSONAL_TENANT);
        if let Some(issuer) = self.of_tenant(tenant) {
            claims["iss"] = json!(issuer);
            claims["tid"] = json!(tenant);
            // An optional claim, which a new app registration lacks.
            claims["auth_time"] = Value::Null;
        }
        if state.is_google {
            let is_asked = request.get("claims").is_some_and(|it| it.contains("auth_time"));
            claims["iss"] = json!(self.url.strip_prefix("http://"));
            claims["auth_time"] = json!(is_asked.then_some(now));
        }
        let claims = merge(claims, &state.claims);
        let algorithm = match state.signature {
            Signature::None => "none",
            Signature::ClientSecret => "HS256",
            Signature::Genuine | Signature::OtherKey => "ES256",
        };
        let signed = [json!({"alg": algorithm, "kid": "key"}), claims]
            .map(|it| URL_SAFE_NO_PAD.encode(it.to_string()))
            .join(".");
        let sign = |key: &EcdsaKeyPair| {
            key.sign(&SystemRandom::new(), signed.as_bytes())
                .expect("a signature")
                .as_ref()
                .to_vec()
        };
        let signature = match state.signature {
            Signature::Genuine => sign(&state.key),
            Signature::OtherKey => sign(&new_key()),
            Signature::None => Vec::new(),
            Signature::ClientSecret => aws_lc_rs::hmac::sign(
                &aws_lc_rs::hmac::Key::new(
                    aws_lc_rs::hmac::HMAC_SHA256,
                    Self::CLIENT_SECRET.as_bytes(),
                ),
                signed.as_bytes(),
            )
            .as_ref()
            .to_vec(),
        };
        format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature))
    }

    fn lock(&self) -> MutexGuard<'_, IssuerState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn merge(mut usual: Value, chosen: &Value) -> Value {
    let all = usual.as_object_mut().expect("an object");
    all.extend(chosen.as_object().cloned().unwrap_or_default());
    all.retain(|_, value| !value.is_null());
    usual
}

pub(crate) fn new_key() -> EcdsaKeyPair {
    EcdsaKeyPair::generate(&ECDSA_P256_SHA256_FIXED_SIGNING).expect("a key")
}

async fn describe(State(issuer): State<Issuer>) -> Response {
    if issuer.lock().is_away {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    }
    let url = &issuer.url;
    let mut description = json!({
        "issuer": issuer.of_tenant(ANY_TENANT).unwrap_or_else(|| url.clone()),
        "authorization_endpoint": format!("{url}/authorize"),
        "token_endpoint": format!("{url}/token"),
        "jwks_uri": format!("{url}/keys"),
        "response_types_supported": ["code"],
        "subject_types_supported": ["pairwise"],
        "token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
        "id_token_signing_alg_values_supported": ["ES256", "HS256", "none"],
    });
    if issuer.lock().user_info.is_some() {
        description["userinfo_endpoint"] = json!(format!("{url}/userinfo"));
    }
    Json(merge(description, &issuer.lock().members)).into_response()
}

async fn user_info(
    State(issuer): State<Issuer>,
    headers: HeaderMap,
) -> Result<Json<Value>, StatusCode> {
    let has_token = headers.get("authorization").is_some_and(|it| it == "Bearer access");
    let claims = issuer.lock().user_info.clone().filter(|it| has_token && !it.is_null());
    claims.map(Json).ok_or(StatusCode::UNAUTHORIZED)
}

/// Returns the client's identifier and secret from the header. Both are form-encoded (RFC 6749, section 2.3.1).
fn basic_credentials(headers: &HeaderMap) -> Option<(String, String)> {
    let encoded = headers.get("authorization")?.to_str().ok()?.strip_prefix("Basic ")?;
    let pair = String::from_utf8(STANDARD.decode(encoded).ok()?).ok()?.replacen(':', "=", 1);
    url::form_urlencoded::parse(pair.as_bytes()).into_owned().next()
}

async fn keys(State(issuer): State<Issuer>) -> Json<Value> {
    let state = issuer.lock();
    let (x, y) = state.key.public_key().as_ref()[1..].split_at(32);
    let key = json!({"kty": "EC", "crv": "P-256", "kid": "key", "use": "sig", "x": URL_SAFE_NO_PAD.encode(x), "y": URL_SAFE_NO_PAD.encode(y)});
    let key = merge(key, &json!({"issuer": issuer.of_tenant(state.key_tenant)}));
    Json(json!({"keys": [key]}))
}

async fn authorise(State(issuer): State<Issuer>, Query(request): Query<Parameters>) -> Response {
    if issuer.lock().is_apple {
        return apple::authorise(&issuer, request);
    }
    let mut back = Url::parse(&request["redirect_uri"]).expect("a redirect URL");
    back.query_pairs_mut()
        .append_pair("state", &request["state"])
        .append_pair("code", &issuer.issue_code(request.clone()));
    Redirect::to(back.as_str()).into_response()
}

async fn token(
    State(issuer): State<Issuer>,
    headers: HeaderMap,
    Form(form): Form<Parameters>,
) -> Response {
    let refuse =
        |error: &str| (StatusCode::BAD_REQUEST, Json(json!({"error": error}))).into_response();
    if issuer.lock().is_away {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    }
    if let Some(body) = issuer.lock().token_outage {
        return (StatusCode::SERVICE_UNAVAILABLE, body).into_response();
    }
    let credentials = match issuer.lock().wants_basic {
        true => basic_credentials(&headers),
        false => form.get("client_id").cloned().zip(form.get("client_secret").cloned()),
    };
    if credentials.as_ref().is_some_and(|(id, _)| id != Issuer::CLIENT_ID) {
        // This is Okta's answer to an unknown client.
        let error = json!({"errorCode": "invalid_client", "errorSummary": "Invalid value for 'client_id' parameter."});
        return (StatusCode::BAD_REQUEST, Json(error)).into_response();
    }
    let mut state = issuer.lock();
    let code = &form["code"];
    let challenge = URL_SAFE_NO_PAD.encode(sha256(form["code_verifier"].as_bytes()));
    let request = code.parse().ok().and_then(|index: usize| state.requests.get(index).cloned());
    let request = request.filter(|(it, _)| {
        it["code_challenge"] == challenge
            && it["redirect_uri"] == form["redirect_uri"]
            && !state.spent_codes.contains(code)
    });
    if state.is_secret_expired && request.is_some() {
        state.spent_codes.push(code.clone());
    }
    let has_valid_secret = !state.is_secret_expired
        && credentials.is_some_and(|(_, secret)| secret == Issuer::CLIENT_SECRET);
    if !has_valid_secret && (request.is_some() || state.checks_secret_first) {
        state.client_refusals += 1;
        return (StatusCode::UNAUTHORIZED, refuse("invalid_client")).into_response();
    }
    let Some((_, token)) = request else { return refuse("invalid_grant") };
    let tokens = json!({"token_type": "Bearer", "access_token": "access", "id_token": token});
    Json(merge(tokens, &state.members)).into_response()
}
