//! The identity service: users and how they sign in, and service accounts.
//!
//! Each module uses only those before it:
//!
//! - `domain`: rules without I/O, such as the next MFA step.
//! - `error`: the table of refusals.
//! - `entity`: the tables.
//! - `migration`: data of earlier formats.
//! - `keys`: the keys of access tokens, and the encryption of stored secrets.
//! - `device`: the device and network of a call.
//! - `rate_limits`: all rate limits, and their backoff.
//! - `permissions`: who may manage accounts.
//! - `idempotency`: recognises retries by their `request_id`.
//! - `events`: events about users, and requests for emails.
//! - `email_addresses`: stores addresses, and keeps them unique.
//! - `links`: emailed links and one-time codes.
//! - `sessions`: tokens and sign-out.
//! - `sign_in_history`: the record of sign-ins and failures.
//! - `passwords`: hashing and the login lockout.
//! - `authenticators`: TOTP, passkeys and recovery codes.
//! - `sign_in`: sign-in, refresh, the MFA challenge and step-up.
//! - `factors`: a person lists and removes their factors; MFA reset.
//! - `users`: accounts, from the invitation to their erasure.
//! - `email_changes`: changes of address, and disputes about them.
//! - `password_resets`: password reset and account recovery.
//! - `verifications`: codes and links for people without an account.
//! - `service_accounts`: callers that are not people.
//! - `device_logins`: `usher login`, approved in a browser.
//! - `openid`: the OpenID Connect provider.
//! - `sign_up`: self-registration.
//! - `directories`: SSO and the LDAP search.
//! - `scim_provisioning`: the users and groups that directories send with SCIM.
//! - `resource_keys`: the keys of `usher apply`.
//! - `user_transfer`: `usher users import` and `export`.
//! - `owner`: the platform owner, created at the first start.
//! - `consumers`: handlers of events.
//! - `timers`: the list of all periodic work.
//! - `grpc`: the RPCs.

mod appearance;
mod authenticators;
mod consumers;
mod device;
mod device_logins;
mod directories;
mod domain;
mod email_addresses;
mod email_changes;
mod entity;
mod error;
mod events;
mod factors;
mod grpc;
mod idempotency;
mod keys;
mod links;
mod migration;
mod openid;
mod owner;
mod password_resets;
mod passwords;
mod permissions;
mod rate_limits;
mod resource_keys;
mod scim_provisioning;
mod service_accounts;
mod sessions;
mod sign_in;
mod sign_in_history;
mod sign_up;
mod timers;
mod user_transfer;
mod users;
mod verifications;

#[cfg(test)]
mod testing;

pub use directories::check_all::check_all_directories;
pub use factors::check::{MfaHealth, check_mfa};
pub use factors::reset_at_once::reset_factors_at_once;
pub use owner::create::Owner;
pub use password_resets::recover::recover;
pub use user_transfer::{exporter::Exporter, importer::Importer};

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, PoisonError},
};

use db::{
    Database,
    migration::{Format0, Migration, Step, Tables},
};
use ipnet::IpNet;
use kernel::{Clock, Duration, SealKey, Time, Uuid};
use service::{Auth, Claims, Gauge, HttpClient, Infra, Module, Peers, Signer, VerifyingKey};

use crate::{error::Error, passwords::hashing::Hashing};

const NAME: &str = "identity";

/// The tables, in all their formats.
pub const TABLES: Tables = Tables {
    steps: &[
        Step {
            format: 2,
            oldest_reader: 1,
            sql: include_str!("migration/format_2.sql"),
            postgres: "",
            sqlite: "",
        },
        Step {
            format: 3,
            oldest_reader: 1,
            sql: include_str!("migration/format_3.sql"),
            postgres: "",
            sqlite: "",
        },
    ],
    format_0: Some(Format0 { migrations: 4, fill: migration::from_format_0::fill }),
    ..Tables::new("identity", include_str!("migration/tables.sql"))
};

/// The parts that every use case works with, such as the database and the keys.
#[derive(Clone)]
struct Identity {
    database: Database,
    cache: cache::Cache,
    clock: Clock,
    signer: Signer,
    /// The public half of `signer`, and those of the signers before it.
    verifying_keys: Vec<VerifyingKey>,
    refresh_key: SealKey,
    /// Seals the tokens of the browsers in which users have signed in.
    browser_key: SealKey,
    /// Seals the tokens of the clients with which users have signed in.
    program_key: SealKey,
    /// Seals the codes by which clients get their tokens.
    device_code_key: SealKey,
    /// Derives the codes that people enter for clients, and their hashes.
    user_code_key: SealKey,
    /// Seals emailed links.
    link_key: SealKey,
    /// Derives the codes sent by email or SMS.
    code_key: SealKey,
    /// Seals the tokens of MFA challenges.
    challenge_key: SealKey,
    /// Seals the tokens of remembered browsers.
    remembered_key: SealKey,
    /// Derives the secrets of new authenticator apps.
    new_totp_key: SealKey,
    /// Derives new recovery codes.
    recovery_key: SealKey,
    /// Encrypts the secrets of authenticator apps.
    totp_key: SealKey,
    /// Derives the fingerprints of requests that have an idempotency key.
    fingerprint_key: SealKey,
    /// Verifies passkeys. `None` if the public URL has no host name.
    webauthn: Option<Arc<webauthn_rs::Webauthn>>,
    openid: Arc<openid::Provider>,
    directories: Arc<directories::Connections>,
    hashing: Arc<Hashing>,
    /// The sign-ins that are not in the database yet.
    sign_ins: Arc<sign_in_history::buffer::Buffer>,
    sign_in_retention: Duration,
    mfa_answers: sign_in::metrics::AnswerCounter,
    scim_requests: scim_provisioning::metrics::RequestCounter,
    peers: Peers,
    /// The tokens for calls to other services by their scope, each with the time of its signature.
    own_tokens: Arc<Mutex<HashMap<&'static str, (Time, Auth)>>>,
    provisioning: Option<service_accounts::provisioning::Account>,
    /// The URL of the gateway, with which links begin.
    public_url: String,
    /// How long a browser's session lasts without use, and at most.
    session_idle: Duration,
    session_life: Duration,
    /// The networks whose wrong passwords count only for each account.
    unlimited_networks: Arc<[IpNet]>,
    /// True if SMS can be sent to phones.
    can_send_sms: bool,
    /// The countries that may get SMS. `None` allows all.
    sms_countries: Option<Vec<kernel::Country>>,
}

impl Identity {
    fn open(infra: &Infra, database: Database) -> anyhow::Result<Self> {
        Ok(Self {
            database,
            cache: infra.cache.clone(),
            clock: infra.clock.clone(),
            signer: infra.signer(),
            verifying_keys: infra.verifying_keys(),
            refresh_key: infra.seal_key("refresh-token"),
            browser_key: infra.seal_key("browser"),
            program_key: infra.seal_key("program"),
            device_code_key: infra.seal_key("device-code"),
            user_code_key: infra.seal_key("user-code"),
            link_key: infra.seal_key("challenge"),
            code_key: infra.seal_key("verification-code"),
            challenge_key: infra.seal_key("factor-challenge"),
            remembered_key: infra.seal_key("remembered-browser"),
            new_totp_key: infra.seal_key("new-authenticator-app"),
            totp_key: infra.seal_key("authenticator-app"),
            recovery_key: infra.seal_key("recovery-codes"),
            fingerprint_key: infra.seal_key("request-fingerprint"),
            webauthn: authenticators::passkey::relying_party(&infra.settings.public_url)
                .map(Arc::new),
            openid: Arc::new(openid::Provider::open(infra)),
            directories: Arc::new(directories::Connections::open(infra)),
            hashing: Arc::new(Hashing::new(infra.settings.hashing_permits)),
            sign_ins: Arc::default(),
            sign_in_retention: infra.settings.sign_in_retention,
            mfa_answers: sign_in::metrics::AnswerCounter::new(),
            scim_requests: scim_provisioning::metrics::RequestCounter::new(),
            peers: infra.peers(NAME)?,
            own_tokens: Arc::default(),
            provisioning: service_accounts::provisioning::Account::of(&infra.settings),
            public_url: infra.settings.public_url.clone(),
            session_idle: infra.settings.session_idle,
            session_life: infra.settings.session_life,
            unlimited_networks: infra.settings.unlimited_networks.as_slice().into(),
            can_send_sms: infra.settings.sms_url.is_some(),
            sms_countries: infra.settings.sms_countries.clone(),
        })
    }

    /// Returns the authorisation for a call to another service in the name of this service.
    ///
    /// A token serves for a minute, so that the other service verifies its signature only once.
    pub(crate) fn own_auth(&self, scope: &'static str) -> Result<Auth, Error> {
        let now = self.clock.now();
        let mut tokens = self.own_tokens.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((signed_at, auth)) = tokens.get(scope)
            && (*signed_at..*signed_at + Duration::minutes(1)).contains(&now)
        {
            return Ok(auth.clone());
        }
        let name = "identity".to_owned();
        let id = self.clock.new_id();
        let claims = Claims::service(Uuid::nil(), name, scope.to_owned(), None, id);
        let token = self.signer.sign(claims, now);
        let auth = Auth::Bearer(token.map_err(|error| Error::Internal(error.to_string()))?.into());
        tokens.insert(scope, (now, auth.clone()));
        Ok(auth)
    }
}

/// Creates the service's tables, or brings them to the newest format.
pub async fn migrate(infra: &Infra) -> anyhow::Result<Migration> {
    Ok(infra.migrate(&TABLES).await?)
}

/// Builds the service.
///
/// The first start creates the platform owner. Every start creates or updates the accounts of the other
/// services, as the settings say.
pub async fn build(infra: &Infra) -> anyhow::Result<(Module, Owner)> {
    let database = infra.tables(&TABLES).await?;
    let identity = Identity::open(infra, database.clone())?;
    service_accounts::seed::seed(&identity, &infra.settings.service_secrets).await?;
    let owner = owner::create::create(&identity, &infra.settings).await?;
    user_transfer::key::prepare(infra, &database).await?;
    identity.scim_requests.begin_all(database.read()).await?;
    let hashing = identity.hashing.clone();
    Gauge::read(
        "usher_passwords_waiting",
        "Passwords that are being hashed or wait for it",
        move || hashing.waiting() as f64,
    );
    let mut module = Module::new(NAME);
    module.timers = timers::all(&identity);
    module.consumers = vec![
        consumers::consumer(identity.clone()),
        consumers::lost_access::consumer(identity.clone()),
        consumers::application_logout::consumer(identity.clone(), HttpClient::new(&infra.settings)),
    ];
    module.has_ended = Some(sessions::ended::check(database.clone()));
    module.grpc = Some(grpc::routes(identity, infra.settings.message_bytes));
    module.public = grpc::PUBLIC;
    module.database = Some(database);
    Ok((module, owner))
}
