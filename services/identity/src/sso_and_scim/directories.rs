//! Directories: single sign-on (SSO) at an identity provider, and the LDAP search.
//!
//! | File | Content |
//! |---|---|
//! | `provider`, `claims` | OpenID Connect as a client, and the person in a verified token |
//! | `saml_provider` | SAML, which yields the same claims |
//! | `pending_authorisation` | a sign-in while the browser is at the identity provider |
//! | `sign_in_account` | which account an SSO user gets; [`crate::authentication::sign_in::sso::linking`] then links it |
//! | `removed_domains` | the clean-up after a removed domain or a deletion |
//! | `trial` | a trial sign-in, which changes no account |
//! | `ldap` | the search |
//! | `index` | the words by which the list finds a directory |
//! | `health` | periodic health checks |
//! | `secret_health` | a client secret that the provider refuses, or that expires |
//! | `settings`, `secrets`, `findings` | the fields of a directory, its encrypted ones, and its tests |

pub(crate) mod activate;
pub(crate) mod begin_sign_in;
pub(crate) mod check;
pub(crate) mod check_all;
pub(crate) mod claims;
pub(crate) mod complete_challenge;
pub(crate) mod create;
pub(crate) mod delete;
pub(crate) mod failure;
pub(crate) mod find;
pub(crate) mod findings;
pub(crate) mod finish_sign_in;
pub(crate) mod get;
pub(crate) mod health;
pub(crate) mod index;
pub(crate) mod ldap;
pub(crate) mod list;
pub(crate) mod pending_authorisation;
pub(crate) mod provider;
pub(crate) mod removed_domains;
pub(crate) mod saml_provider;
pub(crate) mod secret_health;
pub(crate) mod secrets;
pub(crate) mod settings;
mod sign_in_account;
mod trial;
pub(crate) mod update;

use std::sync::Arc;

use api::identity::v1::{Directory, DirectoryProtocol};
use db::{Connection, DbErr};
use kernel::{SealKey, Uuid};
use service::{HttpClient, Infra};
use tokio::sync::Semaphore;

use self::provider::{Client, metadata::Metadata, metrics};
use crate::{
    Identity,
    entity::directory,
    error::Error,
    foundation::directory_changes::publish_change,
    sso_and_scim::{domain_proofs, domain_proofs::dns::Dns},
};

/// Directories (SSO identity providers) of the platform.
const MAX_DIRECTORIES: u64 = 10_000;
/// Internal: SAML responses that one process verifies at the same time.
const MAX_SAML_VERIFICATIONS: usize = 2;

/// The keys and the client with which Usher talks to directories and social providers.
pub(crate) struct Connections {
    http: HttpClient,
    /// For the URLs that a root has chosen. It calls only public addresses.
    customers_http: HttpClient,
    pub dns: Dns,
    /// The endpoints and keys of each provider and issuer, for a minute.
    metadata: moka::future::Cache<(Uuid, String), Arc<Metadata>>,
    /// Encrypts client secrets, LDAP passwords and pending authorisations.
    secret_key: SealKey,
    /// Seals the `state` of sign-ins.
    state_key: SealKey,
    /// Derives their nonces and PKCE verifiers.
    nonce_key: SealKey,
    /// Encrypts the page tokens of a list that leaves out accounts.
    pub page_key: SealKey,
    sign_ins: metrics::SignInCounter,
    /// The invalid tokens in a row from each directory. A count expires, because another replica may see the fix.
    invalid_tokens: moka::future::Cache<Uuid, u8>,
    /// True for a directory whose client has turned out to need `client_secret_basic`.
    uses_basic_auth: moka::future::Cache<Uuid, bool>,
    /// The directories whose last LDAP search for a name has failed.
    failed_searches: moka::future::Cache<Uuid, ()>,
    /// Each SAML directory with the minutes in which an unknown signature has made this process read its metadata.
    saml_readings: moka::future::Cache<(Uuid, i64), ()>,
    saml_verifications: Arc<Semaphore>,
}

impl Connections {
    pub(crate) fn open(infra: &Infra) -> Self {
        Self {
            http: HttpClient::for_directories(&infra.settings),
            customers_http: HttpClient::new(&infra.settings),
            dns: Dns::new(infra.settings.dns_server),
            metadata: moka::future::Cache::builder()
                .max_capacity(MAX_DIRECTORIES)
                .time_to_live(std::time::Duration::from_secs(60))
                .build(),
            secret_key: infra.seal_key("directory-secret"),
            state_key: infra.seal_key("directory-state"),
            nonce_key: infra.seal_key("directory-nonce"),
            page_key: infra.seal_key("directory-page"),
            sign_ins: metrics::SignInCounter::new(),
            failed_searches: moka::future::Cache::new(MAX_DIRECTORIES),
            saml_readings: moka::future::Cache::builder()
                .time_to_live(std::time::Duration::from_secs(60))
                .build(),
            saml_verifications: Arc::new(Semaphore::new(MAX_SAML_VERIFICATIONS)),
            uses_basic_auth: moka::future::Cache::new(MAX_DIRECTORIES),
            invalid_tokens: moka::future::Cache::builder()
                .time_to_live(std::time::Duration::from_mins(15))
                .build(),
        }
    }

    /// Returns the client for a directory of this root, or of the platform.
    fn http_of(&self, root: Option<Uuid>) -> &HttpClient {
        if root.is_some() { &self.customers_http } else { &self.http }
    }
}

async fn find_by_id(identity: &Identity, id: Uuid) -> Result<directory::Model, Error> {
    directory::by_id(id).one(identity.database.read()).await?.ok_or(Error::DirectoryNotFound)
}

/// Converts a stored directory for the API, with its domains and their proofs.
pub(crate) async fn show(
    identity: &Identity,
    connection: &Connection,
    row: directory::Model,
) -> Result<Directory, DbErr> {
    let domains = row.domains(connection).await?;
    let mut directory = describe(identity, row, domains);
    domain_proofs::show(connection, std::slice::from_mut(&mut directory)).await?;
    Ok(directory)
}

/// Converts a directory for the API, without its secrets.
fn describe(identity: &Identity, row: directory::Model, domains: Vec<String>) -> Directory {
    let service = row.is_saml.then(|| saml_provider::service(identity, row.id));
    let protocol =
        if row.is_saml { DirectoryProtocol::Saml } else { DirectoryProtocol::OpenidConnect };
    Directory {
        is_draft: row.is_draft(),
        has_passed_trial: row.is_draft() && row.has_passed_trial,
        has_conflicts: None,
        requires_equal_ids: Some(row.requires_equal_ids()),
        protocol: protocol.into(),
        redirect_url: match &service {
            Some(service) => service.reply_url.clone(),
            None => Client::from(&row).redirect_url(identity),
        },
        saml_audience: service.map(|service| service.entity_id).unwrap_or_default(),
        saml_certificate_expires_on: saml_provider::last_day(&row),
        is_secret_expiring: secret_health::is_expiring(Client::from(&row), identity.clock.now()),
        is_secret_refused: row.is_secret_refused,
        id: row.id.to_string(),
        issuer: row.issuer().to_owned(),
        root_id: api::optional_id(row.root_id),
        domain_proofs: Vec::new(),
        is_off: row.is_off,
        display_name: row.display_name,
        client_id: row.client_id,
        client_secret: String::new(),
        client_secret_expires_on: if row.is_saml {
            String::new()
        } else {
            row.client_secret_expires_on
        },
        saml_metadata_url: row.saml_metadata_url,
        saml_metadata: row.saml_metadata,
        saml_subject_attribute: row.saml_subject_attribute,
        saml_metadata_failure: row.saml_metadata_failure,
        scope: row.scope,
        form_post: row.uses_form_post,
        domains,
        trusts_mfa: row.trusts_mfa,
        ldap_url: row.ldap_url,
        ldap_bind_name: row.ldap_bind_name,
        ldap_password: String::new(),
        ldap_base: row.ldap_base,
        ldap_filter: row.ldap_filter,
        authorities: row.authorities,
        search_organisation_ids: row
            .search_organisations
            .split_whitespace()
            .map(str::to_owned)
            .collect(),
        etag: db::etag(row.version),
        last_failure: row.last_failure,
        last_failure_at: row.last_failure_at.map(api::timestamp),
        created_at: Some(api::timestamp(row.created_at)),
    }
}

#[cfg(test)]
mod tests;
