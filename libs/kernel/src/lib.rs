//! Plain types that every crate shares: no I/O, no framework.

mod application_permission;
mod attributes;
mod audit_action;
mod audit_detail;
mod client_id;
mod clock;
mod colour;
mod digits;
mod direction;
mod email;
mod fields;
mod hosts;
mod http;
mod invisible;
mod link;
mod locale;
mod mask;
mod name;
mod origin;
mod password;
mod permission;
mod person_name;
mod phone;
mod provisioning;
mod scopes;
mod search;
mod strength;
mod time_zone;
mod toml;

pub use application_permission::parse_application_permission;
pub use attributes::{AttributeError, Attributes};
pub use audit_action::AuditAction;
pub use audit_detail::{AuditDetail, AuditReason, DetailKind};
pub use client_id::{
    DEVICE_ANSWER_PATH, DEVICE_GRANT, OWN_AUDIENCE, TOKEN_EXCHANGE_GRANT, parse_client_id,
};
pub use clock::{Clock, ManualClock, Time};
pub use colour::Colour;
pub use digits::{ascii_digits, normalise_code};
pub use direction::{has_right_to_left, isolate, isolate_in_html, without_isolation};
pub use email::{EmailAddress, MailDomain};
pub use fields::{Fields, Malformed, Violation, ViolationReason};
pub use hosts::split_hosts;
pub use http::{client_network, is_loopback, is_on_device, parse_retry_after};
pub use invisible::name_invisible;
pub use link::{SealKey, Sealed};
pub use locale::{Locale, in_language};
pub use mask::Mask;
pub use name::{DisplayName, full_name, is_blank, is_cjk_name, misleads, one_line, visible};
pub use origin::parse_origin;
pub use password::{is_guessable, normalise_password};
pub use permission::Permission;
pub use person_name::PersonName;
pub use phone::{Country, parse_phone, parse_phone_in, parse_stored_phone};
pub use provisioning::{
    PROVISIONING_ID, PROVISIONING_NAME, is_reserved_id, parse_chosen_secret, parse_key,
};
pub use scopes::{APPOINT_SCOPE, BILLING_SCOPE, CLIENT_SCOPES, MENU_SCOPE, SCOPES};
pub use search::{SearchTerm, address_term, fold, last_name_key, search_terms, sort_key, words};
pub use strength::Strength;
pub use time_zone::{ChangedZone, TimeZone};
pub use toml::check_toml_keys;
pub use uuid::Uuid;

/// A duration, of the type that arithmetic with [`Time`] uses.
pub use chrono::{Duration, Months};

/// Parses a duration: a whole number and `s`, `m`, `h` or `d`, such as `90m`.
pub fn parse_duration(text: &str) -> Option<Duration> {
    let (number, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    let seconds = match unit {
        "s" => 1,
        "m" => 60,
        "h" => 3_600,
        "d" => 86_400,
        _ => return None,
    };
    Some(Duration::seconds(i64::from(number.parse::<u32>().ok()?) * seconds))
}

/// Parses an identifier: a UUID in its usual form.
pub fn parse_id(text: &str) -> Result<Uuid, Malformed> {
    // `Uuid::parse_str` also accepts braces and URNs. An API needs only one spelling.
    let id = Uuid::parse_str(text).ok().filter(|_| text.len() == 36);
    id.ok_or(Malformed("a UUID such as 01890a5d-ac96-774b-bcce-b302099a8057"))
}

/// Returns the smallest identifier (UUIDv7) that can be created at a given time.
pub fn first_id(at: Time) -> Uuid {
    let milliseconds = u128::try_from(at.timestamp_millis()).unwrap_or_default();
    Uuid::from_u128(milliseconds << 80)
}

/// Random bytes for secrets.
pub fn random_bytes<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    aws_lc_rs::rand::fill(&mut bytes).expect("AWS-LC returns no error, but aborts");
    bytes
}

/// A random identifier (UUIDv4), which reveals nothing, not even its creation time.
pub fn random_id() -> Uuid {
    uuid::Builder::from_random_bytes(random_bytes()).into_uuid()
}

/// A random secret: 256 bits as 43 URL-safe characters.
pub fn random_secret() -> String {
    use base64::Engine as _;
    base64::engine::general_purpose::URL_SAFE_NO_PAD.encode(random_bytes::<32>())
}

/// The SHA-256 hash of some bytes (FIPS 180-4).
pub fn sha256(bytes: &[u8]) -> [u8; 32] {
    let digest = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, bytes);
    digest.as_ref().try_into().expect("SHA-256 has 32 bytes")
}
