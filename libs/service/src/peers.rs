//! gRPC clients for the other services, and the token of this service's own account.

mod account;
mod instances;
mod retrying_channel;

use std::{sync::Arc, time::Duration};

use api::organisation::v1::{
    CheckPermissionRequest, permission_service_client::PermissionServiceClient,
};
use kernel::{Clock, Uuid};
use secrecy::SecretString;
use tonic::{
    Request, Status,
    metadata::MetadataValue,
    service::{Interceptor, interceptor::InterceptedService},
    transport::Channel,
};

use crate::{Caller, Settings, TlsFiles, deadline};
use account::Account;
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

/// The authorisation of a call.
#[derive(Clone, Debug)]
pub enum Auth {
    /// No authorisation.
    Anonymous,
    /// The access token of a user or service account, in whose name the call is made.
    Bearer(Arc<str>),
    /// The account of this service, from [`Peers::own`]. If its token is refused, the call is repeated with a new one.
    Own(Arc<Account>),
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
        let files = TlsFiles {
            certificate: settings.tls_certificate_file.clone(),
            key: settings.tls_key_file.clone(),
            authorities: settings.tls_authority_file.clone(),
        };
        let channel = |url: &str| channel(url, &files);
        let identity = channel(&settings.identity_url)?;
        let account = Account::new(name, secret, clock, identity.clone());
        Ok(Self {
            identity,
            organisation: channel(&settings.organisation_url)?,
            notification: channel(&settings.notification_url)?,
            account,
        })
    }

    /// Returns a connection to the identity service.
    pub fn identity(&self, auth: Auth) -> Peer {
        peer(&self.identity, auth)
    }

    /// Returns a plain connection to each instance of the identity service.
    pub(crate) async fn identity_instances(&self) -> Vec<Channel> {
        self.identity.0.channels().await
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
        self.account.ensure_token().await?;
        Ok(Auth::Own(self.account.clone()))
    }

    /// Gets a token. If the identity service refuses the secret of this service, the code is `UNAUTHENTICATED`.
    pub(crate) async fn log_in(&self) -> Result<(), Status> {
        self.account.fetch_token().await
    }
}

fn peer(channel: &RetryingChannel, auth: Auth) -> Peer {
    InterceptedService::new(channel.clone(), CallContext(auth))
}

#[cfg(test)]
impl Peers {
    /// Returns peers whose services all have an instance at each of these addresses.
    pub(crate) fn at(addresses: Vec<std::net::SocketAddr>) -> Self {
        let endpoint = crate::tls::peer("http://usher", &TlsFiles::default()).expect("a URL");
        let lookup = move || futures::FutureExt::boxed(std::future::ready(Ok(addresses.clone())));
        let identity = RetryingChannel(Arc::new(Instances::with(endpoint, Box::new(lookup))));
        let account = Account::new("test", "secret".into(), Clock::System, identity.clone());
        Self { organisation: identity.clone(), notification: identity.clone(), identity, account }
    }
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
        match &self.0 {
            Auth::Anonymous => {}
            Auth::Bearer(token) => {
                if let Ok(mut value) = MetadataValue::try_from(format!("Bearer {token}")) {
                    value.set_sensitive(true);
                    request.metadata_mut().insert("authorization", value);
                }
            }
            // The channel adds the token, because it may have to replace it.
            Auth::Own(account) => {
                request.extensions_mut().insert(account.clone());
            }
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
    };
    use tonic::Code;

    /// The frame SETTINGS, and the frame HEADERS of an answer to the first call: `:status: 200` and a literal
    /// `content-type: application/grpc` (RFC 9113, section 6; RFC 7541).
    const BEGUN: &[u8] = b"\0\0\0\x04\0\0\0\0\0\
        \0\0\x14\x01\x04\0\0\0\x01\x88\x0f\x10\x10application/grpc";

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
