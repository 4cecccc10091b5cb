//! The client ID and the secrets that the operator can choose for a new application.

use api::{
    identity::v1::{
        ReserveClientIdRequest, service_account_service_client::ServiceAccountServiceClient,
    },
    organisation::v1::CreateApplicationRequest,
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use kernel::{Fields, Malformed, Time, Uuid, parse_chosen_secret, parse_client_id, parse_id};
use sea_orm::entity::prelude::*;
use tonic::Code;

use crate::{
    Organisations,
    entity::{
        access_request, application, directory, group, group_mapping, invitation,
        invitation_import, organisation, person, role,
    },
    error::Error,
    foundation::{call::Call, facts, resource_keys::require_operator},
};

/// The rule for a client ID. The tokens and webhooks of a removed application must not pass for those of a new one.
pub(super) const NEVER_USED: Malformed =
    Malformed("a client ID that Usher has never used, not even for a removed application");

/// The chosen values. Each is `None` if Usher generates it.
pub(super) struct Chosen {
    /// The identifier that follows from the client ID.
    pub id: Option<Uuid>,
    /// The client ID, unless it is a UUID.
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
            client_id: id.filter(|_| parse_id(client_id).is_err()).map(|_| client_id.clone()),
            client_secret: fields
                .read_optional("client_secret", client_secret, parse_chosen_secret)
                .flatten(),
            callback_secret: fields
                .read_optional("callback_secret", callback_secret, parse_callback_secret)
                .flatten(),
        }
    }

    /// Reserves the client ID at the identity service, or rejects the field if a service account has that name.
    ///
    /// If other fields are invalid, it only validates. It does nothing unless the caller is the operator. This is a
    /// remote call, so no transaction may be open.
    pub(super) async fn reserve_client_id(
        &self,
        service: &Organisations,
        call: &Call,
        fields: &mut Fields,
    ) -> Result<(), Error> {
        let Some(client_id) = self.client_id.clone() else { return Ok(()) };
        match require_operator(service.database.read(), call, service.clock.now()).await {
            Err(Error::ScopeMissing(_)) => return Ok(()),
            other => other?,
        }
        let auth = service.peers.own().await.map_err(|status| Error::Peer(Box::new(status)))?;
        let mut accounts = ServiceAccountServiceClient::new(service.peers.identity(auth));
        let validate_only = !fields.violations().is_empty();
        let request = ReserveClientIdRequest { client_id, validate_only };
        let Err(status) = accounts.reserve_client_id(request).await else { return Ok(()) };
        match status.code() {
            Code::AlreadyExists => fields.reject("client_id", "a service account has this name"),
            _ => return Err(Error::Peer(Box::new(status))),
        }
        Ok(())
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
        Ok(!kernel::is_reserved_id(id)
            && !facts::is_used(connection, id).await?
            && !has_row(connection, id).await?)
    }
}

/// Returns true if a resource has this identifier. The copies of people and directories outlive their originals.
async fn has_row(connection: &db::Connection, id: Uuid) -> Result<bool, DbErr> {
    Ok(application::Entity::find_by_id(id).one(connection).await?.is_some()
        || organisation::Entity::find_by_id(id).one(connection).await?.is_some()
        || person::Entity::find_by_id(id).one(connection).await?.is_some()
        || directory::Entity::find_by_id(id).one(connection).await?.is_some()
        || role::Entity::find_by_id(id).one(connection).await?.is_some()
        || group::Entity::find_by_id(id).one(connection).await?.is_some()
        || group_mapping::Entity::find_by_id(id).one(connection).await?.is_some()
        || invitation::Entity::find_by_id(id).one(connection).await?.is_some()
        || invitation_import::Entity::find_by_id(id).one(connection).await?.is_some()
        || access_request::Entity::find_by_id(id).one(connection).await?.is_some())
}

pub(super) fn parse_callback_secret(text: &str) -> Result<[u8; 32], Malformed> {
    let bytes = text.strip_prefix("whsec_").and_then(|it| STANDARD.decode(it).ok());
    let expected = Malformed("whsec_ and 32 bytes in base64, as from `openssl rand -base64 32`");
    bytes.and_then(|it| it.try_into().ok()).ok_or(expected)
}
