//! The lines of the format.
//!
//! `null` means absent, and an unknown field is an error. An invalid name, locale, time zone, phone number or creation
//! time is left out with a warning. Existing organisations and roles stay as they are, except that a root gains its
//! line's suspension and reserved roles. Ended memberships are skipped.

use std::{collections::BTreeMap, fmt};

use data_encoding::BASE32_NOPAD;
use kernel::Time;
use serde::{Deserialize, Serialize};

/// The reference to the platform, where a membership names its organisation.
pub const PLATFORM: &str = "@platform";

/// One line. It refers to organisations and applications by their keys or identifiers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum Record {
    /// An organisation. It comes before the lines that refer to it.
    Organisation(Organisation),
    /// A role. It comes before the lines that refer to it.
    Role(Role),
    /// A person, with their memberships.
    Person(Box<Person>),
}

/// An organisation. It needs a key, an identifier, or both.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Organisation {
    /// The key, as in `usher apply`.
    #[serde(skip_serializing_if = "is_default")]
    pub key: String,
    /// A UUID, which a new organisation keeps.
    #[serde(skip_serializing_if = "is_default")]
    pub id: String,
    pub display_name: String,
    /// Empty for a root.
    #[serde(skip_serializing_if = "is_default")]
    pub parent: String,
    #[serde(skip_serializing_if = "is_default")]
    pub external_id: String,
    #[serde(skip_serializing_if = "is_default")]
    pub attributes: BTreeMap<String, String>,
    /// True if the platform has suspended this root.
    #[serde(skip_serializing_if = "is_default")]
    pub suspended: bool,
    /// The platform's message to the administrators of a suspended root.
    #[serde(skip_serializing_if = "is_default")]
    pub suspension_message: String,
    /// The keys of the roles that only the platform's staff grant in this root. Their lines may come later.
    #[serde(skip_serializing_if = "is_default")]
    pub reserved_roles: Vec<String>,
}

/// A role of a root organisation, or of an application.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Role {
    #[serde(skip_serializing_if = "is_default")]
    pub organisation: String,
    #[serde(skip_serializing_if = "is_default")]
    pub application: String,
    pub key: String,
    #[serde(skip_serializing_if = "is_default")]
    pub display_name: String,
    #[serde(skip_serializing_if = "is_default")]
    pub permissions: Vec<String>,
    #[serde(skip_serializing_if = "is_default")]
    pub invitable: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub given_below: Option<bool>,
    #[serde(skip_serializing_if = "is_default")]
    pub applies_below: bool,
}

/// A person. A line without `email` adds memberships to a person who was imported before.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Person {
    /// The `sub` that the source gave to applications.
    pub subject: String,
    /// The subjects that the person had in other sources, by the name of each source.
    #[serde(skip_serializing_if = "is_default")]
    pub former_subjects: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "is_default")]
    pub email: String,
    #[serde(skip_serializing_if = "is_default")]
    pub email_verified: bool,
    /// If it is empty, the given and family name are joined.
    #[serde(skip_serializing_if = "is_default")]
    pub display_name: String,
    #[serde(skip_serializing_if = "is_default")]
    pub given_name: String,
    #[serde(skip_serializing_if = "is_default")]
    pub family_name: String,
    #[serde(skip_serializing_if = "is_default")]
    pub locale: String,
    #[serde(skip_serializing_if = "is_default")]
    pub time_zone: String,
    #[serde(skip_serializing_if = "is_default")]
    pub phone: String,
    /// True if the person has confirmed the number, so that it can get sign-in codes.
    #[serde(skip_serializing_if = "is_default")]
    pub phone_verified: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub created_at: Option<Time>,
    #[serde(skip_serializing_if = "is_default")]
    pub suspended: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub must_change_password: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub password_hash: Secret,
    #[serde(skip_serializing_if = "is_default")]
    pub totp: Vec<Totp>,
    /// The person's second factors that this line lacks, such as `passkey`.
    #[serde(skip_serializing_if = "is_default")]
    pub lost_factors: Vec<String>,
    /// The person's subject at each social provider, by its issuer. An import links none: only the person can.
    #[serde(skip_serializing_if = "is_default")]
    pub linked_identities: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "is_default")]
    pub memberships: Vec<Membership>,
}

/// An authenticator app with HMAC-SHA1, six digits and a step of 30 seconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Totp {
    /// The key in Base32.
    pub secret: Secret,
    #[serde(skip_serializing_if = "is_default")]
    pub display_name: String,
}

/// A membership, with the access to applications that rests on it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Membership {
    /// An organisation, or [`PLATFORM`].
    pub organisation: String,
    /// The keys of roles. None means the default role.
    #[serde(skip_serializing_if = "is_default")]
    pub roles: Vec<String>,
    /// The keys of the roles in each application. None means its default role.
    #[serde(skip_serializing_if = "is_default")]
    pub applications: BTreeMap<String, Vec<String>>,
    #[serde(skip_serializing_if = "is_default")]
    pub valid_from: Option<Time>,
    #[serde(skip_serializing_if = "is_default")]
    pub expires_at: Option<Time>,
    #[serde(skip_serializing_if = "is_default")]
    pub suspended: bool,
    /// True if the person was added without being asked, so that the organisation's sign-in policy stays there.
    #[serde(skip_serializing_if = "is_default")]
    pub lacks_consent: bool,
    /// The attributes of a new membership. An existing one keeps its own.
    #[serde(skip_serializing_if = "is_default")]
    pub attributes: BTreeMap<String, String>,
}

/// A text that `Debug` does not show.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Secret(pub String);

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.0.is_empty() { "(none)" } else { "(secret)" })
    }
}

impl Totp {
    /// Describes the app that has this key.
    pub fn new(key: &[u8], display_name: String) -> Self {
        Self { secret: Secret(BASE32_NOPAD.encode(key)), display_name }
    }

    /// Decodes the key as apps do: case, spaces, padding and spare bits do not matter. `None` if it is not Base32.
    pub fn key(&self) -> Option<Vec<u8>> {
        let mut base32 = BASE32_NOPAD.specification();
        base32.check_trailing_bits = false;
        base32.ignore.push_str(" =");
        base32.encoding().ok()?.decode(self.secret.0.to_ascii_uppercase().as_bytes()).ok()
    }
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
