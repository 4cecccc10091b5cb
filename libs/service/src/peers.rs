//! gRPC clients for the other services, and the token of this service's own account.

mod instances;
mod retrying_channel;

use std::{
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use api::{
    identity::v1::{
        IssueServiceTokenRequest, service_account_service_client::ServiceAccountServiceClient,
    },
    organisation::v1::{
        CheckPermissionRequest, permission_service_client::PermissionServiceClient,
    },
};
use kernel::{Clock, Time, Uuid};
use secrecy::{ExposeSecret as _, SecretString};
use tokio::sync::{Mutex as AsyncMutex, OwnedMutexGuard};
use tonic::{
    Code, Request, Status,
    metadata::MetadataValue,
    service::{Interceptor, interceptor::InterceptedService},
};

use crate::{Caller, Settings, TlsFiles, deadline};
use instances::Instances;
pub use retrying_channel::RetryingChannel;

/// A connection to another service, both in production and in one process.
///
/// Each call carries the trace, the deadline and the authorisation.
pub type Peer = InterceptedService<RetryingChannel, CallContext>;

/// The other services, and the account with which this service calls them.
#[derive(Clone)]
pub struct Peers {
    identity: RetryingChannel,
    organisation: RetryingChannel,
    notification: RetryingChannel,
    account: Arc<Account>,
}

struct Account {
    name: &'static str,
    secret: SecretString,
    clock: Clock,
    token: Mutex<Option<Token>>,
    /// The lock that allows one renewal of the token at a time.
    renewing: Arc<AsyncMutex<()>>,
}

#[derive(Clone)]
struct Token {
    auth: Auth,
    /// The time from which the token is renewed: four fifths of its lifetime.
    renew_at: Time,
    /// The time from which the token is no longer used: shortly before it expires, because a call takes a moment.
    usable_until: Time,
}

impl Account {
    fn token(&self) -> Option<Token> {
        self.token.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

/// The authorisation of a call.
#[derive(Clone, Debug)]
pub enum Auth {
    /// No authorisation.
    Anonymous,
    /// The access token of a user or service account, in whose name the call is made.
    Bearer(Arc<str>),
}

impl Peers {
    /// Creates connections to the configured URLs, which are opened on first use. `name` and `secret` belong
    /// to the account of this service.
    pub(crate) fn new(
        settings: &Settings,
        clock: Clock,
        name: &'static str,
        secret: SecretString,
    ) -> anyhow::Result<Self> {
        let token = Mutex::default();
        let renewing = Arc::default();
        let files = TlsFiles {
            certificate: settings.tls_certificate_file.clone(),
            key: settings.tls_key_file.clone(),
            authorities: settings.tls_authority_file.clone(),
        };
        let channel = |url: &str| channel(url, &files);
        let account = Arc::new(Account { name, secret, clock, token, renewing });
        Ok(Self {
            identity: channel(&settings.identity_url)?,
            organisation: channel(&settings.organisation_url)?,
            notification: channel(&settings.notification_url)?,
            account,
        })
    }

    /// Returns a connection to the identity service.
    pub fn identity(&self, auth: Auth) -> Peer {
        peer(&self.identity, auth)
    }

    /// Returns a connection to the organisation service.
    pub fn organisation(&self, auth: Auth) -> Peer {
        peer(&self.organisation, auth)
    }

    /// Returns a connection to the notification service.
    pub fn notification(&self, auth: Auth) -> Peer {
        peer(&self.notification, auth)
    }

    /// Returns true if a caller has a permission at an organisation, or at the platform (the nil UUID).
    ///
    /// A service account has it through the scope of the same name. For other callers, this asks the
    /// organisation service in the name of the caller. That is a remote call, so no database transaction may
    /// be open.
    pub async fn allow(
        &self,
        caller: &Caller,
        organisation: Uuid,
        right: &str,
    ) -> Result<bool, Status> {
        if caller.has_scope(right) {
            return Ok(true);
        }
        let request = CheckPermissionRequest {
            subject_id: String::new(),
            organisation_id: organisation.to_string(),
            permission: right.to_owned(),
        };
        let mut client = PermissionServiceClient::new(self.organisation(caller.auth()));
        Ok(client.check_permission(request).await?.into_inner().allowed)
    }

    /// Returns the authorisation to make calls in the name of this service.
    ///
    /// The token is reused for most of its lifetime, and renewed in the background while it is still valid.
    /// Without a valid token, this takes at most 10 s.
    pub async fn own(&self) -> Result<Auth, Status> {
        let account = &self.account;
        let now = account.clock.now();
        match account.token() {
            Some(token) if now < token.renew_at => Ok(token.auth),
            Some(token) if now < token.usable_until => {
                if let Ok(guard) = account.renewing.clone().try_lock_owned() {
                    let peers = self.clone();
                    tokio::spawn(async move {
                        if let Err(status) = peers.renew(guard).await {
                            let why = status.message();
                            tracing::warn!(why, "the service token was not renewed");
                        }
                    });
                }
                Ok(token.auth)
            }
            _ => {
                let renewing = async {
                    let peers = self.clone();
                    let guard = account.renewing.clone().lock_owned().await;
                    // The renewal continues if the caller is cancelled, so that the next caller finds the
                    // token.
                    tokio::spawn(async move { peers.renew(guard).await }).await
                };
                // The deadline includes the wait for the lock. So if the identity service hangs, callers do
                // not wait for each other in turn.
                let late = || {
                    Err(Status::unavailable(
                        "the identity service has not issued a token for this service yet",
                    ))
                };
                let renewed =
                    deadline::within(BACKGROUND_CALL_TIMEOUT, renewing).await.and_then(Result::ok);
                renewed.unwrap_or_else(late).map_err(|status| {
                    if status.code() != Code::Unauthenticated {
                        return status;
                    }
                    // Otherwise a person who signs in would be told that their own password is wrong.
                    let why = "the identity service refuses the secret of this service";
                    tracing::error!("{why}: correct it, and restart");
                    Status::unavailable(why)
                })
            }
        }
    }

    /// Gets a token. If the identity service refuses the secret of this service, the code is `UNAUTHENTICATED`.
    pub(crate) async fn log_in(&self) -> Result<(), Status> {
        let guard = self.account.renewing.clone().lock_owned().await;
        self.renew(guard).await.map(drop)
    }

    /// Gets a new token, unless the previous holder of the lock has already done it.
    async fn renew(&self, _guard: OwnedMutexGuard<()>) -> Result<Auth, Status> {
        let account = &self.account;
        let now = account.clock.now();
        if let Some(token) = account.token()
            && now < token.renew_at
        {
            return Ok(token.auth);
        }
        let mut client = ServiceAccountServiceClient::new(self.identity(Auth::Anonymous));
        let request = IssueServiceTokenRequest {
            name: account.name.to_owned(),
            secret: account.secret.expose_secret().to_owned(),
        };
        let answer = client.issue_service_token(request).await?.into_inner();
        let lifetime =
            kernel::Duration::seconds(answer.expires_in.map_or(0, |lifetime| lifetime.seconds));
        let auth = Auth::Bearer(answer.access_token.into());
        let renew_at = now + lifetime * 4 / 5;
        let usable_until = now + lifetime * 19 / 20;
        let token = Token { auth: auth.clone(), renew_at, usable_until };
        *account.token.lock().unwrap_or_else(PoisonError::into_inner) = Some(token);
        Ok(auth)
    }
}

fn peer(channel: &RetryingChannel, auth: Auth) -> Peer {
    InterceptedService::new(channel.clone(), CallContext(auth))
}

/// Returns a separate connection to a service.
#[cfg(test)]
pub(crate) fn connect(url: &str, files: &TlsFiles, auth: Auth) -> anyhow::Result<Peer> {
    Ok(peer(&channel(url, files)?, auth))
}

fn channel(url: &str, files: &TlsFiles) -> anyhow::Result<RetryingChannel> {
    Ok(RetryingChannel(Arc::new(Instances::new(url, files)?)))
}

/// Adds the deadline and the authorisation to each call.
#[derive(Clone)]
pub struct CallContext(Auth);

/// Time for a call between services that is not part of another call.
const BACKGROUND_CALL_TIMEOUT: Duration = Duration::from_secs(10);
/// The longest deadline of a call. It equals the maximum of the setting `rpc_timeout`.
const DEADLINE_CAP: Duration = Duration::from_secs(60);

impl Interceptor for CallContext {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        let left =
            deadline::remaining().map_or(BACKGROUND_CALL_TIMEOUT, |left| left.min(DEADLINE_CAP));
        if left.is_zero() {
            return Err(Status::deadline_exceeded("no time is left for this call"));
        }
        request.set_timeout(left);
        let metadata = request.metadata_mut();
        if let Auth::Bearer(token) = &self.0
            && let Ok(mut value) = MetadataValue::try_from(format!("Bearer {token}"))
        {
            value.set_sensitive(true);
            metadata.insert("authorization", value);
        }
        Ok(request)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::{
        io::{AsyncReadExt as _, AsyncWriteExt as _},
        net::TcpListener,
        time::Instant,
    };

    /// The frame SETTINGS, and the frame HEADERS of an answer to the first call: `:status: 200` and a literal
    /// `content-type: application/grpc` (RFC 9113, section 6; RFC 7541).
    const BEGUN: &[u8] = b"\0\0\0\x04\0\0\0\0\0\
        \0\0\x14\x01\x04\0\0\0\x01\x88\x0f\x10\x10application/grpc";

    /// Returns peers whose identity service accepts connections but never answers.
    async fn silent() -> (Peers, TcpListener) {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        (peers_at(&listener), listener)
    }

    fn peers_at(listener: &TcpListener) -> Peers {
        let url = format!("http://{}", listener.local_addr().expect("its address"));
        let account = Account {
            name: "test",
            secret: "secret".into(),
            clock: Clock::System,
            token: Mutex::default(),
            renewing: Arc::default(),
        };
        let silent = channel(&url, &TlsFiles::default()).expect("an address");
        let organisation = silent.clone();
        let notification = silent.clone();
        let account = Arc::new(account);
        Peers { identity: silent, organisation, notification, account }
    }

    #[tokio::test]
    async fn a_refused_service_is_unavailable_to_its_callers() {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let peers = peers_at(&listener);
        let refusal = [("content-type", "application/grpc"), ("grpc-status", "16")];
        let routes = axum::Router::new().fallback(async move || refusal);
        tokio::spawn(async { axum::serve(listener, routes).await });
        assert_eq!(peers.own().await.unwrap_err().code(), Code::Unavailable);
        assert_eq!(peers.log_in().await.unwrap_err().code(), Code::Unauthenticated);
    }

    #[tokio::test(start_paused = true)]
    async fn callers_do_not_wait_for_a_renewal_while_the_token_is_valid() {
        let (peers, _listener) = silent().await;
        let now = Clock::System.now();
        let minute = kernel::Duration::minutes(1);
        let auth = Auth::Bearer("old".into());
        let begun = Instant::now();
        let token = Token { auth, renew_at: now - minute, usable_until: now + minute };
        *peers.account.token.lock().unwrap() = Some(token);
        for _ in 0..9 {
            let Ok(Auth::Bearer(token)) = peers.own().await else { panic!("the token is valid") };
            assert_eq!(&*token, "old");
        }
        assert_eq!(begun.elapsed(), Duration::ZERO);
        assert!(peers.account.renewing.try_lock().is_err(), "the token is being renewed");
    }

    #[tokio::test(start_paused = true)]
    async fn callers_do_not_wait_in_turn_when_the_identity_service_hangs() {
        let (peers, _listener) = silent().await;
        let begun = Instant::now();
        let answers = futures::future::join_all((0..20).map(|_| peers.own())).await;
        assert!(answers.iter().all(Result::is_err));
        assert!(begun.elapsed() < BACKGROUND_CALL_TIMEOUT * 2, "{:?}", begun.elapsed());
    }

    #[tokio::test(start_paused = true)]
    async fn a_renewal_continues_after_its_caller_has_timed_out() {
        let (peers, _listener) = silent().await;
        let answer = deadline::within(BACKGROUND_CALL_TIMEOUT / 2, peers.own()).await;
        assert!(!matches!(answer, Some(Ok(_))), "{answer:?}");
        assert!(peers.account.renewing.try_lock().is_err(), "the renewal continues");
    }

    #[tokio::test]
    async fn a_peer_that_disappears_during_a_call_is_unavailable() {
        for answer in [&[][..], BEGUN] {
            let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
            let address = listener.local_addr().expect("its address");
            tokio::spawn(async move {
                while let Ok((mut stream, _)) = listener.accept().await {
                    // The peer reads the preface and the first frames, and then its process is killed.
                    let _ = stream.read(&mut [0; 1_024]).await;
                    let _ = stream.write_all(answer).await;
                    let _ = stream.shutdown().await;
                }
            });
            let channel = channel(&format!("http://{address}"), &TlsFiles::default());
            let channel = channel.expect("an address");
            let mut client = PermissionServiceClient::new(peer(&channel, Auth::Anonymous));
            let answer = client.check_permission(CheckPermissionRequest::default()).await;
            assert_eq!(answer.expect_err("the connection broke").code(), Code::Unavailable);
        }
    }
}
