//! The state that all use cases share. It alone may name types of later layers.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, PoisonError},
};

use db::Database;
use ipnet::IpNet;
use kernel::{Clock, Duration, SealKey, Time, Uuid};
use service::{Auth, Claims, Infra, Peers, Signer, VerifyingKey};

use crate::{
    authentication::{
        authenticators, device_logins,
        passwords::{hashing::Hashing, refusal_time::RefusalTime},
        sign_in, sign_in_history,
    },
    clients::{openid, service_accounts},
    error::Error,
    sso_and_scim::{directories, scim_provisioning},
};

pub(crate) const NAME: &str = "identity";

/// The parts that every use case works with, such as the database and the keys.
#[derive(Clone)]
pub(crate) struct Identity {
    pub database: Database,
    pub cache: cache::Cache,
    pub clock: Clock,
    pub signer: Signer,
    /// The public half of `signer`, and those of the signers before it.
    pub verifying_keys: Vec<VerifyingKey>,
    pub refresh_key: SealKey,
    /// Seals the tokens of the browsers in which users have signed in.
    pub browser_key: SealKey,
    /// Seals the tokens of the clients with which users have signed in.
    pub program_key: SealKey,
    /// The keys of the codes with which clients sign in to Usher itself.
    pub login_keys: device_logins::CodeKeys,
    /// Those of the device grant. Neither kind of code passes for the other, also in earlier releases.
    pub device_grant_keys: device_logins::CodeKeys,
    pub wrong_keys: service::WrongKeys,
    /// Seals emailed links.
    pub link_key: SealKey,
    /// Derives the codes sent by email or SMS.
    pub code_key: SealKey,
    /// Seals the tokens of MFA challenges.
    pub challenge_key: SealKey,
    /// Encrypts the invitation's link in the challenge of an enrolment.
    pub enrolment_key: SealKey,
    /// Seals the tokens of remembered browsers.
    pub remembered_key: SealKey,
    /// Derives the secrets of new authenticator apps.
    pub new_totp_key: SealKey,
    /// Derives new recovery codes.
    pub recovery_key: SealKey,
    /// Encrypts the secrets of authenticator apps.
    pub totp_key: SealKey,
    /// Derives the fingerprints of requests that have an idempotency key.
    pub fingerprint_key: SealKey,
    /// Verifies passkeys. `None` if the public URL has no host name.
    pub webauthn: Option<Arc<webauthn_rs::Webauthn>>,
    pub openid: Arc<openid::Provider>,
    pub directories: Arc<directories::Connections>,
    pub hashing: Arc<Hashing>,
    pub refusal_time: Arc<RefusalTime>,
    /// The sign-ins that are not in the database yet.
    pub sign_ins: Arc<sign_in_history::buffer::Buffer>,
    pub sign_in_retention: Duration,
    pub security_log: Option<service::SecurityLog>,
    pub mfa_answers: sign_in::metrics::AnswerCounter,
    pub scim_requests: scim_provisioning::metrics::RequestCounter,
    pub peers: Peers,
    /// The tokens for calls to other services by their scope, each with the time of its signature.
    pub own_tokens: Arc<Mutex<HashMap<&'static str, (Time, Auth)>>>,
    pub provisioning: Option<service_accounts::provisioning::Account>,
    pub workload_issuers: Arc<[Arc<service_accounts::issuers::WorkloadIssuer>]>,
    /// The URL of the gateway, with which links begin.
    pub public_url: String,
    /// How long a browser's session lasts without use, and at most.
    pub session_idle: Duration,
    pub session_life: Duration,
    /// The networks whose wrong passwords count only for each account.
    pub unlimited_networks: Arc<[IpNet]>,
    /// The time between two emails at `mail_rate`. Zero without that setting.
    pub mail_interval: std::time::Duration,
    /// True if SMS can be sent to phones.
    pub can_send_sms: bool,
    /// The countries that may get SMS. `None` allows all.
    pub sms_countries: Option<Vec<kernel::Country>>,
}

impl Identity {
    pub(crate) fn open(infra: &Infra, database: Database) -> anyhow::Result<Self> {
        Ok(Self {
            database,
            cache: infra.cache.clone(),
            clock: infra.clock.clone(),
            signer: infra.signer(),
            verifying_keys: infra.verifying_keys(),
            refresh_key: infra.seal_key("refresh-token"),
            browser_key: infra.seal_key("browser"),
            program_key: infra.seal_key("program"),
            login_keys: device_logins::CodeKeys {
                device: infra.seal_key("device-code"),
                user: infra.seal_key("user-code"),
            },
            device_grant_keys: device_logins::CodeKeys {
                device: infra.seal_key("client-device-code"),
                user: infra.seal_key("client-user-code"),
            },
            wrong_keys: infra.wrong_keys.clone(),
            link_key: infra.seal_key("challenge"),
            code_key: infra.seal_key("verification-code"),
            challenge_key: infra.seal_key("factor-challenge"),
            enrolment_key: infra.seal_key("enrolment-link"),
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
            refusal_time: Arc::new(RefusalTime::new(infra.settings.rpc_timeout)),
            sign_ins: Arc::default(),
            sign_in_retention: infra.settings.sign_in_retention,
            security_log: infra.settings.security_log.clone(),
            mfa_answers: sign_in::metrics::AnswerCounter::new(),
            scim_requests: scim_provisioning::metrics::RequestCounter::new(),
            peers: infra.peers(NAME)?,
            own_tokens: Arc::default(),
            provisioning: service_accounts::provisioning::Account::of(&infra.settings),
            workload_issuers: service_accounts::issuers::WorkloadIssuer::all(&infra.settings),
            public_url: infra.settings.public_url.clone(),
            session_idle: infra.settings.session_idle,
            session_life: infra.settings.session_life,
            unlimited_networks: infra.settings.unlimited_networks.as_slice().into(),
            mail_interval: infra.settings.mail_rate.map(|it| it.interval).unwrap_or_default(),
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
