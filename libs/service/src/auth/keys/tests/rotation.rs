//! Services while the identity service's key changes. The identity service is a double behind the real middleware.

use std::{
    net::SocketAddr,
    sync::atomic::{AtomicUsize, Ordering::SeqCst},
};

use api::identity::v1::{
    CheckSessionRequest, CheckSessionResponse, CreateSessionRequest, CreateSessionResponse,
    GetKeySetResponse, IssueServiceTokenRequest, IssueServiceTokenResponse, VerificationKey,
    key_service_server::{KeyService, KeyServiceServer},
    service_account_service_server::{ServiceAccountService, ServiceAccountServiceServer},
    session_service_client::SessionServiceClient,
    session_service_server::{SessionService, SessionServiceServer},
};
use futures::FutureExt as _;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, service::Routes};

use super::*;
use crate::{
    Auth, Caller, Infra, Listeners, Management, Module, ProcessKind, RawSettings, Settings,
    TOKEN_REFUSED, server::grpc_middleware::unauthenticated,
};

type Answer<T> = Result<Response<T>, Status>;

struct Identity {
    address: SocketAddr,
    signer: RwLock<Signer>,
    keys: Keys,
    issued: AtomicUsize,
    fetched: AtomicUsize,
    /// The callers of `CheckSession`.
    callers: Mutex<Vec<Caller>>,
    /// `GetKeySet` hangs while this is locked.
    gate: Mutex<()>,
}

impl Identity {
    async fn start(secret: &str) -> Arc<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let signer = Signer::derive(secret.as_bytes());
        let this = Arc::new(Self {
            address: listener.local_addr().unwrap(),
            keys: Keys::fixed(&[signer.verifying_key().clone()]),
            signer: RwLock::new(signer),
            issued: AtomicUsize::default(),
            fetched: AtomicUsize::default(),
            callers: Mutex::default(),
            gate: Mutex::default(),
        });
        let routes = Routes::new(KeyServiceServer::from_arc(this.clone()))
            .add_service(ServiceAccountServiceServer::from_arc(this.clone()))
            .add_service(SessionServiceServer::from_arc(this.clone()));
        let public = &[
            "/usher.identity.v1.KeyService/GetKeySet",
            "/usher.identity.v1.ServiceAccountService/IssueServiceToken",
            "/usher.identity.v1.SessionService/CreateSession",
        ];
        let module = Module { grpc: Some(routes), public, ..Module::new("identity") };
        serve(module, &this.keys, listener).await;
        this
    }

    fn replace_key(&self, secret: &str) {
        let signer = Signer::derive(secret.as_bytes());
        self.keys.learn(&[signer.verifying_key().clone()]);
        *self.signer.write().unwrap() = signer;
    }

    fn token(&self) -> String {
        token_of(&self.signer.read().unwrap(), &Clock::System)
    }
}

impl KeyService for Identity {
    async fn get_key_set(&self, _: Request<GetKeySetRequest>) -> Answer<GetKeySetResponse> {
        self.fetched.fetch_add(1, SeqCst);
        let _open = self.gate.lock().await;
        let VerifyingKey { key_id, public_key } =
            self.signer.read().unwrap().verifying_key().clone();
        Ok(Response::new(GetKeySetResponse { keys: vec![VerificationKey { key_id, public_key }] }))
    }
}

impl ServiceAccountService for Identity {
    async fn issue_service_token(
        &self,
        _: Request<IssueServiceTokenRequest>,
    ) -> Answer<IssueServiceTokenResponse> {
        self.issued.fetch_add(1, SeqCst);
        let expires_in = Duration::from_secs(600).try_into().ok();
        Ok(Response::new(IssueServiceTokenResponse { access_token: self.token(), expires_in }))
    }
}

impl SessionService for Identity {
    async fn check_session(
        &self,
        call: Request<CheckSessionRequest>,
    ) -> Answer<CheckSessionResponse> {
        self.callers.lock().await.push(Caller::of(&call)?);
        Ok(Response::new(CheckSessionResponse::default()))
    }

    async fn create_session(
        &self,
        call: Request<CreateSessionRequest>,
    ) -> Answer<CreateSessionResponse> {
        if Caller::of(&call).is_err() {
            return Err(crate::refusal("", Code::PermissionDenied, "SCOPE_MISSING", "", &[], None));
        }
        if call.get_ref().password == "wrong" {
            return Err(unauthenticated());
        }
        Ok(Response::new(CreateSessionResponse::default()))
    }
}

async fn serve(module: Module, keys: &Keys, listener: TcpListener) {
    let mut raw = RawSettings::default();
    for (name, value) in [
        ("environment", "development"),
        ("database_url", "sqlite:unused"),
        ("bus_url", "memory:"),
        ("cache_url", "memory:"),
        ("secret_key", "a secret for tests of more than 32 characters"),
        ("service_secrets", "mailer=a secret for tests of more than 32 characters"),
    ] {
        raw.set(name, value);
    }
    let settings = Settings::parse(&raw, ProcessKind::Identity).unwrap();
    let infra =
        Infra { keys: keys.clone(), ..Infra::open(settings, Clock::System, "test").unwrap() };
    let management = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let management = Management::start(management, prometheus::Registry::new());
    let listeners = Listeners { modules: vec![(module.name, listener)], management };
    tokio::spawn(crate::run(infra, vec![module], listeners, CancellationToken::new()));
}

async fn check_session(peers: &Peers, auth: Auth) -> Result<(), Status> {
    let mut client = SessionServiceClient::new(peers.identity(auth));
    client.check_session(CheckSessionRequest {}).await.map(drop)
}

async fn sign_in(peers: &Peers, auth: Auth, password: &str) -> Code {
    let request = CreateSessionRequest { password: password.to_owned(), ..Default::default() };
    let answer = SessionServiceClient::new(peers.identity(auth)).create_session(request).await;
    answer.map_or_else(|status| status.code(), |_| Code::Ok)
}

async fn is_valid(keys: &Keys, token: &str) -> bool {
    keys.verify(token, &Clock::System).await.unwrap().is_some()
}

async fn skip(time: Duration) {
    tokio::time::pause();
    tokio::time::advance(time).await;
    tokio::time::resume();
}

#[tokio::test]
async fn refused_calls_share_one_renewal_and_are_handled_once() {
    let identity = Identity::start("old").await;
    let peers = Peers::at(vec![identity.address]);
    let own = peers.own().await.unwrap();
    identity.replace_key("new");
    for answer in join_all((0..20).map(|_| check_session(&peers, own.clone()))).await {
        answer.unwrap();
    }
    assert_eq!(identity.issued.load(SeqCst), 2);
    assert_eq!(identity.callers.lock().await.len(), 20);
}

#[tokio::test]
async fn the_first_sign_in_after_a_new_key_succeeds() {
    let identity = Identity::start("old").await;
    let peers = Peers::at(vec![identity.address]);
    let own = peers.own().await.unwrap();
    identity.replace_key("new");
    assert_eq!(sign_in(&peers, own, "right").await, Code::Ok);
    assert_eq!(sign_in(&peers, Auth::Anonymous, "right").await, Code::PermissionDenied);
}

#[tokio::test]
async fn the_bad_token_of_another_caller_causes_no_renewal() {
    let identity = Identity::start("old").await;
    let peers = Peers::at(vec![identity.address]);
    assert_eq!(sign_in(&peers, peers.own().await.unwrap(), "wrong").await, Code::Unauthenticated);
    let refused = check_session(&peers, Auth::Bearer("bad".into())).await.unwrap_err();
    assert_eq!(refused.code(), Code::Unauthenticated);
    assert!(!refused.metadata().contains_key(TOKEN_REFUSED), "a handler could pass the mark on");
    assert_eq!(identity.issued.load(SeqCst), 1);
}

#[tokio::test]
async fn a_peer_that_refuses_every_token_causes_one_renewal_a_second() {
    let identity = Identity::start("old").await;
    identity.keys.learn(&[]);
    let peers = Peers::at(vec![identity.address]);
    let begun = Instant::now();
    for _ in 0..20 {
        assert_eq!(sign_in(&peers, peers.own().await.unwrap(), "right").await, Code::Unavailable);
    }
    assert!(identity.issued.load(SeqCst) as u64 <= 2 + begun.elapsed().as_secs());
    identity.replace_key("new");
    skip(Duration::from_secs(1)).await;
    assert_eq!(sign_in(&peers, peers.own().await.unwrap(), "right").await, Code::Ok);
}

#[tokio::test]
async fn both_keys_work_until_the_last_replica_has_restarted() {
    let replicas = [Identity::start("old").await, Identity::start("new").await];
    let [old, new] = replicas.each_ref().map(|it| it.token());
    let peers = Peers::at(replicas.iter().map(|it| it.address).collect());
    let keys = Keys::published(peers.clone());
    for _ in 0..4 {
        keys.fetch().await.unwrap();
        assert!(keys.has_key_of(&old) && keys.has_key_of(&new));
        assert_eq!(sign_in(&peers, peers.own().await.unwrap(), "right").await, Code::Ok);
    }
    replicas[0].replace_key("new");
    keys.fetch().await.unwrap();
    assert!(!is_valid(&keys, &old).await && is_valid(&keys, &new).await);
}

#[tokio::test]
async fn an_idle_service_drops_a_removed_key_and_its_cached_tokens() {
    let identity = Identity::start("old").await;
    let token = identity.token();
    let keys = Keys::published(Peers::at(vec![identity.address]));
    let module = Module { grpc: Some(Routes::default()), ..Module::new("organisation") };
    serve(module, &keys, TcpListener::bind("127.0.0.1:0").await.unwrap()).await;
    testkit::eventually("the key is known", async || keys.has_key_of(&token).then_some(())).await;
    assert!(is_valid(&keys, &token).await);

    identity.replace_key("new");
    let begun = Instant::now();
    skip(REFRESH_INTERVAL).await;
    testkit::eventually("it is dropped", async || (!keys.has_key_of(&token)).then_some(())).await;
    assert!(begun.elapsed() < Duration::from_secs(30));
    assert!(!is_valid(&keys, &token).await);
}

#[tokio::test]
async fn known_keys_verify_at_once_while_the_identity_service_hangs() {
    let identity = Identity::start("old").await;
    let keys = Keys::published(Peers::at(vec![identity.address]));
    keys.fetch().await.unwrap();
    let _closed = identity.gate.lock().await;
    let unknown = token_of(&Signer::derive(b"unknown"), &Clock::System);
    let strangers = join_all((0..5).map(|_| is_valid(&keys, &unknown)));
    let known = async {
        let is_asked = async || (identity.fetched.load(SeqCst) == 2).then_some(());
        testkit::eventually("a fetch hangs", is_asked).await;
        assert_eq!(is_valid(&keys, &identity.token()).now_or_never(), Some(true));
        skip(KEY_FETCH_TIMEOUT).await;
    };
    assert_eq!(tokio::join!(strangers, known).0, [false; 5]);
    assert_eq!(identity.fetched.load(SeqCst), 2);
    assert!(is_valid(&keys, &identity.token()).await, "the failed fetch has removed no key");
}

#[tokio::test]
async fn a_long_call_ends_with_the_key_of_its_token() {
    let identity = Identity::start("old").await;
    let peers = Peers::at(vec![identity.address]);
    check_session(&peers, Auth::Bearer(identity.token().into())).await.unwrap();
    let caller = identity.callers.lock().await.remove(0);
    caller.require_token(Clock::System.now()).unwrap();
    identity.replace_key("new");
    caller.require_token(Clock::System.now()).unwrap_err();
}
