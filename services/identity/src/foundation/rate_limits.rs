//! The rate limits of this service.
//!
//! Wrong MFA codes are not counted here but in the user's row, so that their lockout holds without Redis.

pub(crate) mod lockout_duration;

use cache::{
    Outage::{CountLocally, Refuse},
    RateLimit,
};

// The login lockout. These four share a name, because their subjects differ.
/// Wrong passwords for one account, on a device that has signed in to it before.
pub(crate) const PASSWORDS_PER_DEVICE: RateLimit =
    RateLimit::new("attempts", 10, RateLimit::DAY, CountLocally);
/// Wrong passwords for one account, from one network.
pub(crate) const PASSWORDS_PER_ACCOUNT_AND_NETWORK: RateLimit =
    RateLimit::new("attempts", 10, RateLimit::DAY, CountLocally);
/// Wrong passwords for one account, from all networks together.
pub(crate) const PASSWORDS_PER_ACCOUNT: RateLimit =
    RateLimit::new("attempts", 100, RateLimit::DAY, CountLocally);
/// Accounts with a wrong password from one network, except in `unlimited_networks`.
pub(crate) const ACCOUNTS_PER_NETWORK: RateLimit =
    RateLimit::new("attempts", 30, RateLimit::HOUR, CountLocally);
/// Times that staff lift the lockouts of one account.
pub(crate) const UNLOCKS_PER_ACCOUNT: RateLimit =
    RateLimit::new("unlocks", 3, RateLimit::DAY, CountLocally);

/// Links or codes for one purpose to one address.
pub(crate) const MESSAGES_PER_ADDRESS: RateLimit =
    RateLimit::new("attempts", 3, RateLimit::DAY, CountLocally);
/// Links that one network or person asks for.
pub(crate) const MESSAGES_PER_REQUESTER: RateLimit =
    RateLimit::new("messages", 30, RateLimit::HOUR, CountLocally);
/// Links that one address in `unlimited_networks` asks for.
pub(crate) const MESSAGES_PER_SHARED_NETWORK: RateLimit =
    RateLimit::new("messages", 1_000, RateLimit::HOUR, CountLocally);
/// Names that all organisations together propose to one person. Further ones are dropped without an error.
pub(crate) const NAME_PROPOSALS_PER_PERSON: RateLimit =
    RateLimit::new("names:person", 5, RateLimit::DAY, CountLocally);
/// Requests to update one person's phone number, from all organisations. Further ones are dropped without an error.
pub(crate) const PHONE_REQUESTS_PER_PERSON: RateLimit =
    RateLimit::new("phone-requests:person", 5, RateLimit::DAY, CountLocally);
/// SMS codes to one unconfirmed phone number, over all accounts.
pub(crate) const CODES_PER_NEW_NUMBER: RateLimit =
    RateLimit::new("codes", 5, RateLimit::DAY, CountLocally);

/// Passkey sign-ins that one network begins, except in `unlimited_networks`.
pub(crate) const PASSKEY_SIGN_INS: RateLimit =
    RateLimit::new("passkeys", 2_000, RateLimit::HOUR, CountLocally);
/// SSO sign-ins that one network begins, except in `unlimited_networks`.
pub(crate) const SSO_SIGN_INS: RateLimit =
    RateLimit::new("sso", 2_000, RateLimit::HOUR, CountLocally);
/// SAML sign-ins that one browser begins from a provider's portal. It ends the loop with a provider that answers no request.
pub(crate) const PORTAL_SIGN_INS: RateLimit =
    RateLimit::new("sso:portal", 3, RateLimit::MINUTE, CountLocally);
/// Device logins (`usher login`) that one network begins.
pub(crate) const DEVICE_LOGINS: RateLimit =
    RateLimit::new("device-logins", 100, RateLimit::HOUR, CountLocally);
/// Wrong device login codes of one person.
pub(crate) const DEVICE_CODES: RateLimit =
    RateLimit::new("device-codes", 10, RateLimit::DAY, CountLocally);

/// Token requests with `client_credentials` of one service account.
pub(crate) const TOKENS_PER_SERVICE_ACCOUNT: RateLimit =
    RateLimit::new("service-tokens", 300, RateLimit::MINUTE, CountLocally);

/// Comparisons of one directory's secrets with a file. A run of `usher apply` makes up to three.
pub(crate) const SECRET_COMPARISONS: RateLimit =
    RateLimit::new("secret-comparisons", 300, RateLimit::HOUR, CountLocally);
/// Changes, tests and domain checks of one root's own directories. Each may call a server that the root has chosen.
pub(crate) const SSO_SET_UP_STEPS: RateLimit =
    RateLimit::new("sso:set-up", 300, RateLimit::HOUR, CountLocally);
/// SCIM requests of one directory.
pub(crate) const SCIM_REQUESTS: RateLimit =
    RateLimit::new("scim", 6_000, RateLimit::MINUTE, CountLocally);

/// LDAP searches of one caller.
pub(crate) const SEARCHES_HOURLY: RateLimit =
    RateLimit::new("searches:3600", 60, RateLimit::HOUR, Refuse);
/// LDAP searches of one caller.
pub(crate) const SEARCHES_DAILY: RateLimit =
    RateLimit::new("searches:86400", 200, RateLimit::DAY, Refuse);
