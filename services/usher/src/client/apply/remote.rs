//! The platform as `usher apply` sees it: calls by descriptor, and the resources behind the keys.

use std::collections::{BTreeMap, BTreeSet};

use api::{
    descriptors::{self, reflect},
    identity::v1::{GetDirectoryRequest, GetServiceAccountRequest, GetSocialProviderRequest},
    operations::v1::{
        AdoptResourceRequest, ListResourceKeysRequest,
        resource_key_service_client::ResourceKeyServiceClient,
    },
    organisation::v1::{
        GetApplicationRequest, GetGroupMappingRequest, GetInvitationRequest, GetMembershipRequest,
        GetOrganisationRequest, ListApplicationAccessRequest, ListBookingsRequest,
        ListRolesRequest,
    },
};
use kernel::Uuid;
use prost::Name;
use prost_reflect::{DynamicMessage, ReflectMessage as _, Value};
use tonic::{Code, Status};
use usher_client::Reason;

use super::{
    file::Entry,
    kind::{Kind, PLATFORM},
    message::{put, resources, text},
};
use crate::client::{connection::Connection, refusal::to_error, session::Session};

/// A session, and the identifiers behind the keys. A refused call is an error that holds its [`Status`].
pub(super) struct Remote {
    pub session: Session,
    /// The identifiers by `ResourceKey.kind` and key.
    pub ids: BTreeMap<(String, String), String>,
    /// The accounts of the people whose access was read, by key.
    pub users: BTreeMap<String, String>,
    /// The identifiers of the protected resources.
    pub protected: BTreeSet<String>,
    /// The identifiers of service accounts by `name`, and of directories by `issuer`. A plan lists each kind once.
    pub taken: BTreeMap<&'static str, BTreeMap<String, String>>,
}

/// Returns true if a service has refused a call with one of these codes.
pub(super) fn has_code(error: &anyhow::Error, codes: &[Code]) -> bool {
    error.downcast_ref::<Status>().is_some_and(|it| codes.contains(&it.code()))
}

/// Returns true if a service has refused a call for one of these reasons.
pub(super) fn has_reason(error: &anyhow::Error, reasons: &[Reason]) -> bool {
    error.downcast_ref::<Status>().and_then(Reason::of).is_some_and(|it| reasons.contains(&it))
}

/// Describes a refused call for the operator. Other errors stay as they are.
pub(super) fn describe(error: anyhow::Error) -> anyhow::Error {
    match error.downcast_ref::<Status>() {
        Some(status) => to_error(status),
        None => error,
    }
}

impl Remote {
    pub fn new(session: Session) -> Self {
        Self {
            session,
            ids: BTreeMap::new(),
            users: BTreeMap::new(),
            protected: BTreeSet::new(),
            taken: BTreeMap::new(),
        }
    }

    /// Calls the RPC that takes this request.
    pub async fn call(&mut self, request: &DynamicMessage) -> anyhow::Result<DynamicMessage> {
        let connection = match request.descriptor().package_name() {
            "usher.identity.v1" => self.session.identity().await?,
            "usher.notification.v1" => self.session.notification().await?,
            _ => self.session.organisation().await?,
        };
        Ok(descriptors::call(connection, request).await?)
    }

    /// Calls the RPC that takes this generated request.
    pub async fn send(&mut self, request: impl Name) -> anyhow::Result<DynamicMessage> {
        self.call(&reflect(&request)).await
    }

    /// Reads all pages of a list.
    pub async fn list(&mut self, request: impl Name) -> anyhow::Result<Vec<DynamicMessage>> {
        let mut request = reflect(&request);
        let mut all = Vec::new();
        loop {
            let page = self.call(&request).await?;
            all.extend(resources(&page));
            match text(&page, "next_page_token") {
                token if token.is_empty() => return Ok(all),
                token => put(&mut request, "page_token", Value::String(token)),
            }
        }
    }

    /// Reads the keys of both services.
    pub async fn read_keys(&mut self) -> anyhow::Result<()> {
        self.ids.clear();
        self.protected.clear();
        self.taken.clear();
        for kind in [Kind::Organisation, Kind::ServiceAccount] {
            let mut page_token = String::new();
            loop {
                let request = ListResourceKeysRequest { page_size: 100, page_token };
                let page = self.keys(kind).await?.list_resource_keys(request).await?.into_inner();
                let protected = page.resource_keys.iter().filter(|it| it.protected);
                self.protected.extend(protected.map(|it| it.resource_id.clone()));
                let keys = page.resource_keys.into_iter();
                self.ids.extend(keys.map(|it| ((it.kind, it.key), it.resource_id)));
                page_token = page.next_page_token;
                if page_token.is_empty() {
                    break;
                }
            }
        }
        self.bind(Kind::Organisation, PLATFORM, Uuid::nil().to_string());
        Ok(())
    }

    /// Gives an existing resource the key of an entry.
    pub async fn adopt(&mut self, entry: &Entry) -> anyhow::Result<()> {
        let request = AdoptResourceRequest {
            kind: entry.kind.key_kind().unwrap_or_default().to_owned(),
            key: entry.key().to_owned(),
            resource_id: entry.given_id().map(|id| id.to_string()).unwrap_or_default(),
        };
        self.keys(entry.kind).await?.adopt_resource(request).await?;
        Ok(())
    }

    /// Returns the service that has the keys of this kind.
    pub async fn keys(
        &mut self,
        kind: Kind,
    ) -> anyhow::Result<ResourceKeyServiceClient<Connection>> {
        Ok(ResourceKeyServiceClient::new(match kind {
            Kind::ServiceAccount | Kind::Directory | Kind::SocialProvider => {
                self.session.identity().await?
            }
            _ => self.session.organisation().await?,
        }))
    }

    /// Returns the identifier of the resource with this key, if it exists.
    pub fn id(&self, kind: Kind, key: &str) -> Option<String> {
        self.ids.get(&(kind.key_kind()?.to_owned(), key.to_owned())).cloned()
    }

    /// Returns the identifier by which requests name a resource. For a person, that is not their invitation's.
    pub fn referred_id(&self, kind: Kind, key: &str) -> Option<String> {
        if kind == Kind::Person { self.users.get(key).cloned() } else { self.id(kind, key) }
    }

    /// Returns the key of the resource with this identifier, if it has one.
    pub fn key_of(&self, id: &str) -> Option<&str> {
        self.ids.iter().find(|(_, it)| *it == id).map(|((_, key), _)| key.as_str())
    }

    pub fn bind(&mut self, kind: Kind, key: &str, id: String) {
        self.ids.extend(kind.key_kind().map(|kind| ((kind.to_owned(), key.to_owned()), id)));
    }

    /// Returns the resource of an entry, if it exists.
    pub async fn read(&mut self, entry: &Entry) -> anyhow::Result<Option<DynamicMessage>> {
        if entry.kind.key_kind().is_some() {
            let Some(id) = self.id(entry.kind, entry.key()) else { return Ok(None) };
            return self.get(entry.kind, id).await;
        }
        if entry.kind == Kind::PersonAccess {
            return self.read_person_access(entry).await;
        }
        let place = entry.kind.place().iter().zip(&entry.keys);
        let ids = place.filter_map(|((_, kind), key)| Some(self.id((*kind)?, key)));
        let Some(ids) = ids.collect::<Option<Vec<_>>>() else { return Ok(None) };
        let id = |at: usize| ids.get(at).cloned().unwrap_or_default();
        match entry.kind {
            Kind::Booking => {
                let request = ListBookingsRequest {
                    organisation_id: id(0),
                    application_id: id(1),
                    ..Default::default()
                };
                self.find(reflect(&request)).await
            }
            Kind::Membership => {
                let request = GetMembershipRequest {
                    user_id: id(0),
                    organisation_id: id(1),
                    ..Default::default()
                };
                self.find(reflect(&request)).await
            }
            Kind::Access => {
                let request = ListApplicationAccessRequest {
                    user_id: id(0),
                    organisation_id: id(1),
                    application_id: id(2),
                    ..Default::default()
                };
                self.find(reflect(&request)).await
            }
            kind => {
                let is_it = |role: &DynamicMessage| {
                    let is_built_in = role.has_field_by_name("built_in");
                    !is_built_in && text(role, "key").eq_ignore_ascii_case(entry.key())
                };
                Ok(self.roles(kind, id(0)).await?.into_iter().find(is_it))
            }
        }
    }

    /// Returns the roles that an organisation can grant, or those of an application.
    pub async fn roles(&mut self, kind: Kind, id: String) -> anyhow::Result<Vec<DynamicMessage>> {
        let request = match kind {
            Kind::Role => ListRolesRequest { organisation_id: id, ..Default::default() },
            _ => ListRolesRequest { application_id: id, ..Default::default() },
        };
        self.list(request).await
    }

    /// Returns the resource with this identifier, if it exists.
    pub async fn get(&mut self, kind: Kind, id: String) -> anyhow::Result<Option<DynamicMessage>> {
        let request = match kind {
            Kind::Organisation => reflect(&GetOrganisationRequest { id }),
            Kind::Application => reflect(&GetApplicationRequest { id }),
            Kind::ServiceAccount => reflect(&GetServiceAccountRequest { id }),
            Kind::Directory => reflect(&GetDirectoryRequest { id }),
            Kind::SocialProvider => reflect(&GetSocialProviderRequest { id }),
            Kind::GroupMapping => reflect(&GetGroupMappingRequest { id }),
            _ => reflect(&GetInvitationRequest { id }),
        };
        self.find(request).await
    }

    pub async fn find(
        &mut self,
        request: DynamicMessage,
    ) -> anyhow::Result<Option<DynamicMessage>> {
        match self.call(&request).await {
            Ok(response) => Ok(resources(&response).pop()),
            Err(error) if has_code(&error, &[Code::NotFound]) => Ok(None),
            Err(error) => Err(error),
        }
    }
}
