mod api_list;
mod for_organisations_below;
mod landing_url;
mod ways_to_sign_in;

use std::collections::HashMap;

use api::organisation::v1 as proto;
use base64::{Engine as _, engine::general_purpose::STANDARD};
use db::Words;
use kernel::{SealKey, Sealed, Time, Uuid};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::LockType};

use crate::entity::{organisation, role};

pub(crate) use api_list::ApiList;
pub(crate) use for_organisations_below::{
    UsableApplication, find_at_or_above, find_usable, find_usable_at_each, is_shared_with, usable,
    usable_at, with_organisation,
};
pub(crate) use ways_to_sign_in::used_through_clients;

/// An application that people sign in to. It belongs to an organisation, or to the platform.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "applications")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// The client ID, unless it is `id`. [`kernel::parse_client_id`] derives `id` from it.
    pub chosen_client_id: Option<String>,
    pub organisation_id: Uuid,
    pub display_name: String,
    /// Absolute URLs, one on each line.
    pub redirect_urls: String,
    /// The hosts that callbacks may go to, one on each line.
    pub callback_hosts: String,
    pub default_role_id: Uuid,
    pub assign_on_invite: bool,
    /// The number of the current callback secret, from 1. The secret is derived from it and never stored.
    pub secret_generation: i32,
    /// The first callback secret, if the operator has chosen it. The derived one is its one-time pad.
    pub chosen_callback_secret: Option<Vec<u8>>,
    /// True if the application cannot keep a secret. Then it has no client secret.
    pub is_public: bool,
    /// True if everybody with an account can sign in.
    pub is_open: bool,
    /// True if people sign in on behalf of one organisation.
    pub is_organisation_needed: bool,
    /// The URLs that people may be sent to after they have signed out, one on each line.
    pub logout_urls: String,
    /// The URL at which the application starts a sign-in. It may be empty.
    pub initiate_login_url: String,
    /// The URL that learns when the session of a person has ended. It may be empty.
    pub backchannel_logout_url: String,
    /// The URL that learns when the access of people has changed. It may be empty.
    pub access_url: String,
    /// The URL that learns when the change feed of the organisation has advanced. It may be empty.
    pub changes_url: String,
    pub id_token_algorithm: IdTokenAlgorithm,
    /// What the application may ask people for, one on each line. See [`crate::domain::client_scope`].
    pub scopes: String,
    /// SHA-256. The secret has 256 random bits, so no slower hash is needed. `None` for a public application.
    pub client_secret_hash: Option<Vec<u8>>,
    /// The hash of the earlier client secret, which is valid until `earlier_client_secret_expires_at`, too.
    pub earlier_client_secret_hash: Option<Vec<u8>>,
    pub earlier_client_secret_expires_at: Option<DateTimeUtc>,
    /// True if the organisations below can see and use the application.
    pub for_organisations_below: bool,
    /// True if they also need a [booking](crate::entity::booking). Only the platform has such applications.
    pub is_limited: bool,
    /// True if ID tokens also have the claims of their scopes.
    pub has_id_token_claims: bool,
    /// True if access tokens are JWTs.
    pub has_jwt_access_tokens: bool,
    pub has_organisations_claim: bool,
    /// The application that JWT access tokens are for. `None` means this one.
    pub api_application_id: Option<Uuid>,
    /// The APIs that it can get tokens for. See [`ApiList`].
    pub apis: String,
    /// True if access to one of those is enough for a sign-in that names it.
    pub has_access_from_api: bool,
    pub has_device_grant: bool,
    /// The source whose [former subjects](crate::entity::former_subject) the application gets as `sub`, or empty.
    pub subject_source: String,
    /// The keys of the attributes that it gets, separated by spaces.
    pub attribute_keys: String,
    /// True if everybody can create an account on its sign-in page. Only an open application allows that.
    pub has_registration: bool,
    /// True if people of a directory can create an account. It is false while everybody can.
    pub has_directory_registration: bool,
    /// The last time at which the registration was closed, or limited to people of a directory.
    pub registration_closed_at: Option<DateTimeUtc>,
    pub version: i32,
    pub created_at: DateTimeUtc,
    pub updated_at: DateTimeUtc,
}

/// The algorithm that signs the ID tokens of an application (RFC 7518, section 3.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(8))")]
pub(crate) enum IdTokenAlgorithm {
    #[sea_orm(string_value = "RS256")]
    #[default]
    Rs256,
    #[sea_orm(string_value = "ES256")]
    Es256,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {
    #[sea_orm(
        belongs_to = "crate::entity::role::Entity",
        from = "Column::DefaultRoleId",
        to = "crate::entity::role::Column::Id"
    )]
    DefaultRole,
    #[sea_orm(
        belongs_to = "crate::entity::organisation::Entity",
        from = "Column::OrganisationId",
        to = "crate::entity::organisation::Column::Id"
    )]
    Organisation,
}

impl Related<role::Entity> for Entity {
    fn to() -> RelationDef {
        Relation::DefaultRole.def()
    }
}

impl Related<organisation::Entity> for Entity {
    fn to() -> RelationDef {
        Relation::Organisation.def()
    }
}

impl ActiveModelBehavior for ActiveModel {}

/// The words of the name in the column `indexed_name`, and of `chosen_client_id`.
pub(crate) const WORDS: Words = Words { table: "application_words", owner: "application_id" };

impl Model {
    pub(crate) fn is_of_platform(&self) -> bool {
        self.organisation_id == organisation::PLATFORM
    }

    /// Returns true if the settings differ from those before in who has access, or under which subject.
    pub(crate) fn changes_access(&self, before: &Self) -> bool {
        self.for_organisations_below != before.for_organisations_below
            || self.is_limited != before.is_limited
            || self.subject_source != before.subject_source
    }

    /// Returns the people who can create an account.
    pub(crate) fn registration(&self) -> proto::ApplicationRegistration {
        // An organisation service before 0.2.0 may have closed an application without ending its registration.
        if self.is_open && self.has_registration {
            proto::ApplicationRegistration::Everybody
        } else if self.is_open && self.has_directory_registration {
            proto::ApplicationRegistration::Directory
        } else {
            proto::ApplicationRegistration::Nobody
        }
    }

    /// Returns true if the registration has been open from this time until now.
    pub(crate) fn has_registration_since(&self, time: Time) -> bool {
        self.registration() != proto::ApplicationRegistration::Nobody
            && self.registration_closed_at.is_none_or(|closed_at| closed_at < time)
    }

    /// Derives the key that a new callback secret contains. `key` is the service's callback key.
    pub(crate) fn callback_key(&self, key: &SealKey) -> [u8; 32] {
        let seed = self.callback_seed();
        let chosen = self.chosen_callback_secret.as_deref().filter(|_| seed.generation == 1);
        crate::entity::callback_rotation::xor(key.secret(seed), chosen.unwrap_or_default())
    }

    /// Returns the value from which the callback secret is derived.
    pub(crate) fn callback_seed(&self) -> Sealed {
        Sealed { id: self.id, generation: self.secret_generation }
    }

    /// Returns true if the application has registered this callback host. The host includes the port, unless
    /// it is the scheme's default.
    pub(crate) fn takes_callbacks_at(&self, host: &str) -> bool {
        self.callback_hosts.lines().any(|registered| registered == host)
    }

    /// Returns a new signing key in the format of Standard Webhooks: `whsec_` and Base64.
    pub(crate) fn callback_secret(&self, key: &SealKey) -> String {
        format!("whsec_{}", STANDARD.encode(self.callback_key(key)))
    }

    /// Returns the application as a reader sees it. The URLs that only Usher calls may have a secret in their query.
    /// Tenants see nothing of the back end of the platform's application.
    pub(crate) fn for_reader(mut self, is_manager: bool) -> Self {
        if !is_manager && self.is_of_platform() {
            self.access_url.clear();
            self.changes_url.clear();
            self.backchannel_logout_url.clear();
            self.callback_hosts.clear();
            self.subject_source.clear();
            self.earlier_client_secret_expires_at = None;
        } else if !is_manager {
            for url in
                [&mut self.access_url, &mut self.changes_url, &mut self.backchannel_logout_url]
            {
                url.truncate(url.find('?').unwrap_or(url.len()));
            }
        }
        self
    }

    /// Converts the application to its protobuf form.
    pub(crate) fn into_proto(self, default_role: String, now: Time) -> proto::Application {
        let earlier_ends_at = self.earlier_client_secret_expires_at.filter(|end| *end > now);
        let registration = self.registration();
        proto::Application {
            id: self.id.to_string(),
            client_id: self.chosen_client_id.unwrap_or_else(|| self.id.to_string()),
            organisation_id: self.organisation_id.to_string(),
            display_name: self.display_name,
            redirect_urls: self.redirect_urls.lines().map(str::to_owned).collect(),
            callback_hosts: self.callback_hosts.lines().map(str::to_owned).collect(),
            default_role,
            assign_on_invite: self.assign_on_invite,
            created_at: Some(api::timestamp(self.created_at)),
            updated_at: Some(api::timestamp(self.updated_at)),
            etag: db::etag(self.version),
            removal_reserved: false,
            public: self.is_public,
            open: self.is_open,
            organisation_needed: self.is_organisation_needed,
            logout_urls: self.logout_urls.lines().map(str::to_owned).collect(),
            initiate_login_url: self.initiate_login_url,
            backchannel_logout_url: self.backchannel_logout_url,
            access_url: self.access_url,
            changes_url: self.changes_url,
            subject_source: self.subject_source,
            attribute_keys: self.attribute_keys.split_whitespace().map(str::to_owned).collect(),
            id_token_algorithm: self.id_token_algorithm.to_value(),
            scopes: self.scopes.lines().map(str::to_owned).collect(),
            earlier_client_secret_expires_at: earlier_ends_at.map(api::timestamp),
            for_organisations_below: Some(self.for_organisations_below),
            limited: self.is_limited,
            id_token_claims: self.has_id_token_claims,
            registration: registration.into(),
            jwt_access_tokens: self.has_jwt_access_tokens,
            organisations_claim: self.has_organisations_claim,
            access_from_api: self.has_access_from_api,
            device_grant: self.has_device_grant,
            is_used_through_clients: false,
            apis: ApiList::parse(&self.apis).into_proto(),
            api_application_id: self
                .api_application_id
                .map(|id| id.to_string())
                .unwrap_or_default(),
        }
    }
}

/// Returns true if an invitation for an application lets its invitee in. `usable` is `None` if the organisation can no
/// longer use the application.
///
/// Access that the invitee already has is left out on purpose: inviters get this answer for any address.
pub(crate) fn admits_invitee(usable: Option<&Model>, gives_role: bool) -> bool {
    usable.is_some_and(|application| gives_role || application.is_open)
}

/// The hash of a client secret, which is stored in its place.
pub(crate) fn hash_client_secret(secret: &str) -> Vec<u8> {
    kernel::sha256(secret.as_bytes()).to_vec()
}

/// Returns the names of applications.
pub(crate) async fn names(
    connection: &db::Connection,
    ids: &[Uuid],
) -> Result<HashMap<Uuid, String>, DbErr> {
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    let found = Entity::find().filter(Column::Id.is_in(ids.iter().copied())).all(connection);
    Ok(found.await?.into_iter().map(|it| (it.id, it.display_name)).collect())
}

/// Locks an application's row so that nobody removes it before the transaction ends. Returns false if it does
/// not exist.
pub(crate) async fn lock_against_removal(tx: &db::Transaction, id: Uuid) -> Result<bool, DbErr> {
    Ok(Entity::find_by_id(id).lock(LockType::KeyShare).one(&**tx).await?.is_some())
}

/// Locks an application's row to remove it. Waits for transactions that called [`lock_against_removal`].
/// Returns false if it does not exist.
pub(crate) async fn lock_for_removal(tx: &db::Transaction, id: Uuid) -> Result<bool, DbErr> {
    Ok(Entity::find_by_id(id).lock(LockType::Update).one(&**tx).await?.is_some())
}
