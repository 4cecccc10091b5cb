//! The client ID and the secrets that the operator can choose for a new application.

use api::{
    identity::v1::{
        GetServiceAccountRequest, service_account_service_client::ServiceAccountServiceClient,
    },
    organisation::v1::CreateApplicationRequest,
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use kernel::{Fields, Malformed, Time, Uuid, parse_chosen_secret, parse_client_id};
use sea_orm::entity::prelude::*;
use tonic::Code;

use crate::{
    Organisations,
    call::Call,
    entity::{application, audit_fact, audit_record, organisation, person},
    error::Error,
    resource_keys::require_operator,
};

/// The rule for a client ID. The tokens and webhooks of a removed application must not pass for those of a new one.
pub(super) const NEVER_USED: Malformed =
    Malformed("a client ID that Usher has never used, not even for a removed application");

/// The chosen values. Each is `None` if Usher generates it.
pub(super) struct Chosen {
    /// The identifier that follows from the client ID.
    pub id: Option<Uuid>,
    /// The client ID, unless Usher writes the identifier in the same way. Clients compare `aud` as text.
    pub client_id: Option<String>,
    pub client_secret: Option<String>,
    pub callback_secret: Option<[u8; 32]>,
}

impl Chosen {
    pub(super) fn read(fields: &mut Fields, request: &CreateApplicationRequest) -> Self {
        let CreateApplicationRequest { client_id, client_secret, callback_secret, .. } = request;
        if request.public && !client_secret.is_empty() {
            fields.reject("client_secret", "a public application has no client secret");
        }
        let id = fields.read_optional("client_id", client_id, parse_client_id).flatten();
        Self {
            id,
            client_id: id.filter(|id| id.to_string() != *client_id).map(|_| client_id.clone()),
            client_secret: fields
                .read_optional("client_secret", client_secret, parse_chosen_secret)
                .flatten(),
            callback_secret: fields
                .read_optional("callback_secret", callback_secret, parse_callback_secret)
                .flatten(),
        }
    }

    /// Returns true if a service account has the client ID as its name. Only the operator learns that.
    ///
    /// This is a remote call. A concurrent creation can escape it, but opens nothing: each grant type accepts only
    /// accounts or only applications, and tokens name an account by its UUID.
    pub(super) async fn names_service_account(
        &self,
        service: &Organisations,
        call: &Call,
    ) -> Result<bool, Error> {
        let Some(name) = self.client_id.clone() else { return Ok(false) };
        match require_operator(service.database.read(), call, service.clock.now()).await {
            Err(Error::ScopeMissing(_)) => return Ok(false),
            other => other?,
        }
        let auth = service.peers.own().await.map_err(|status| Error::Peer(Box::new(status)))?;
        let mut accounts = ServiceAccountServiceClient::new(service.peers.identity(auth));
        match accounts.get_service_account(GetServiceAccountRequest { id: name }).await {
            Ok(_) => Ok(true),
            Err(status) if matches!(status.code(), Code::NotFound | Code::InvalidArgument) => {
                Ok(false)
            }
            Err(status) => Err(Error::Peer(Box::new(status))),
        }
    }

    /// Requires the operator if anything is chosen. Returns false if the client ID has been used.
    pub(super) async fn is_available(
        &self,
        connection: &db::Connection,
        call: &Call,
        now: Time,
    ) -> Result<bool, Error> {
        let has_secret = self.client_secret.is_some() || self.callback_secret.is_some();
        if self.id.is_some() || has_secret {
            require_operator(connection, call, now).await?;
        }
        let Some(id) = self.id else { return Ok(true) };
        // The audit log also knows what earlier releases have removed.
        let records = audit_record::Entity::find().filter(audit_record::Column::TargetId.eq(id));
        Ok(!kernel::is_reserved_id(id)
            && records.one(connection).await?.is_none()
            && audit_fact::about([id]).one(connection).await?.is_none()
            && application::Entity::find_by_id(id).one(connection).await?.is_none()
            && organisation::Entity::find_by_id(id).one(connection).await?.is_none()
            && person::Entity::find_by_id(id).one(connection).await?.is_none())
    }
}

pub(super) fn parse_callback_secret(text: &str) -> Result<[u8; 32], Malformed> {
    let bytes = text.strip_prefix("whsec_").and_then(|it| STANDARD.decode(it).ok());
    let expected = Malformed("whsec_ and 32 bytes in base64, as from `openssl rand -base64 32`");
    bytes.and_then(|it| it.try_into().ok()).ok_or(expected)
}
