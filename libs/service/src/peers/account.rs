//! The account with which a service calls the others, and the renewal of its token.

use std::{
    fmt,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use api::identity::v1::{
    IssueServiceTokenRequest, service_account_service_client::ServiceAccountServiceClient,
};
use http::HeaderValue;
use kernel::{Clock, Time};
use secrecy::{ExposeSecret as _, SecretString};
use tokio::{
    sync::{Mutex as AsyncMutex, OwnedMutexGuard},
    time::Instant,
};
use tonic::{Code, Status};

use super::{Auth, BACKGROUND_CALL_TIMEOUT, RetryingChannel, peer};
use crate::deadline;

/// The shortest time between two replacements, so that a peer that refuses every token causes little traffic.
const REPLACEMENT_INTERVAL: Duration = Duration::from_secs(1);

/// The service account of this service.
pub struct Account {
    name: &'static str,
    secret: SecretString,
    clock: Clock,
    identity: RetryingChannel,
    token: Mutex<Option<Token>>,
    /// The lock that allows one renewal at a time. It holds the end of the last attempt to replace a refused token.
    renewing: Arc<AsyncMutex<Option<Instant>>>,
}

#[derive(Clone)]
struct Token {
    header: HeaderValue,
    /// The time from which the token is renewed: four fifths of its lifetime.
    renew_at: Time,
    /// The time from which the token is no longer used: shortly before it expires, because a call takes a moment.
    usable_until: Time,
}

impl Account {
    pub(super) fn new(
        name: &'static str,
        secret: SecretString,
        clock: Clock,
        identity: RetryingChannel,
    ) -> Arc<Self> {
        let token = Mutex::default();
        Arc::new(Self { name, secret, clock, identity, token, renewing: Arc::default() })
    }

    /// Returns the newest token as the value of an `authorization` header.
    pub(super) fn header(&self) -> Option<HeaderValue> {
        self.token().map(|token| token.header)
    }

    /// Waits for a new token if there is no usable one. A token that expires soon is renewed in the background.
    pub(super) async fn ensure_token(self: &Arc<Self>) -> Result<(), Status> {
        let now = self.clock.now();
        match self.token() {
            Some(token) if now < token.renew_at => Ok(()),
            Some(token) if now < token.usable_until => {
                if let Ok(guard) = self.renewing.clone().try_lock_owned() {
                    let renewal = self.clone().renew(guard, None);
                    tokio::spawn(async move {
                        if let Err(status) = renewal.await {
                            let why = status.message();
                            tracing::warn!(why, "the service token was not renewed");
                        }
                    });
                }
                Ok(())
            }
            _ => self.wait_for_renewal(None).await,
        }
    }

    /// Renews the token if it is due, or if it is the one that a peer has `refused`.
    ///
    /// After a failure the old token stays, because other peers may still accept it.
    pub(super) async fn wait_for_renewal(
        self: &Arc<Self>,
        refused: Option<HeaderValue>,
    ) -> Result<(), Status> {
        let renewing = async {
            let guard = self.renewing.clone().lock_owned().await;
            // The renewal continues if the caller is cancelled, so that the next caller finds the token.
            tokio::spawn(self.clone().renew(guard, refused)).await
        };
        // The deadline includes the wait for the lock. So if the identity service hangs, callers do not wait for
        // each other in turn.
        match deadline::within(BACKGROUND_CALL_TIMEOUT, renewing).await.and_then(Result::ok) {
            // Otherwise a person who signs in would be told that their own password is wrong.
            Some(Err(status)) if status.code() == Code::Unauthenticated => {
                let why = "the identity service refuses the secret of this service";
                tracing::error!("{why}: correct it, and restart");
                Err(Status::unavailable(why))
            }
            Some(outcome) => outcome,
            None => Err(Status::unavailable(
                "the identity service has not issued a token for this service yet",
            )),
        }
    }

    /// Gets a new token, unless an earlier holder of the lock has already done it.
    async fn renew(
        self: Arc<Self>,
        mut replaced_at: OwnedMutexGuard<Option<Instant>>,
        refused: Option<HeaderValue>,
    ) -> Result<(), Status> {
        let Some(token) = self.token() else { return self.fetch_token().await };
        let may_replace = replaced_at.is_none_or(|at| at.elapsed() >= REPLACEMENT_INTERVAL);
        match refused {
            None if self.clock.now() >= token.renew_at => self.fetch_token().await,
            Some(refused) if refused == token.header && may_replace => {
                tracing::warn!("the service token was refused, and is being replaced");
                let outcome = self.fetch_token().await;
                *replaced_at = Some(Instant::now());
                outcome
            }
            _ => Ok(()),
        }
    }

    pub(super) async fn fetch_token(&self) -> Result<(), Status> {
        let now = self.clock.now();
        let mut client = ServiceAccountServiceClient::new(peer(&self.identity, Auth::Anonymous));
        let request = IssueServiceTokenRequest {
            name: self.name.to_owned(),
            secret: self.secret.expose_secret().to_owned(),
        };
        let answer = client.issue_service_token(request).await?.into_inner();
        let lifetime =
            kernel::Duration::seconds(answer.expires_in.map_or(0, |lifetime| lifetime.seconds));
        let bearer = format!("Bearer {}", answer.access_token);
        let mut header = HeaderValue::try_from(bearer).map_err(crate::internal)?;
        header.set_sensitive(true);
        let renew_at = now + lifetime * 4 / 5;
        let usable_until = now + lifetime * 19 / 20;
        let token = Token { header, renew_at, usable_until };
        *self.token.lock().unwrap_or_else(PoisonError::into_inner) = Some(token);
        Ok(())
    }

    fn token(&self) -> Option<Token> {
        self.token.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl fmt::Debug for Account {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

#[cfg(test)]
mod tests {
    use tokio::net::TcpListener;

    use super::*;
    use crate::Peers;

    /// Returns peers whose identity service accepts connections but never answers.
    async fn silent() -> (Peers, TcpListener) {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        (peers_at(&listener), listener)
    }

    fn peers_at(listener: &TcpListener) -> Peers {
        Peers::at(vec![listener.local_addr().expect("its address")])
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
        let header = HeaderValue::from_static("old");
        let begun = Instant::now();
        let token = Token { header, renew_at: now - minute, usable_until: now + minute };
        *peers.account.token.lock().unwrap() = Some(token);
        for _ in 0..9 {
            peers.own().await.unwrap();
            assert_eq!(peers.account.header().unwrap(), "old");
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
}
