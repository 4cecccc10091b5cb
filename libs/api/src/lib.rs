//! The code generated from `proto/`, its descriptors, and conversions between protobuf timestamps and `chrono`.

pub mod descriptors;
mod reason;
mod unary;

pub use reason::Reason;
pub use unary::MAX_RPC_RESPONSE_BYTES;

/// The descriptor set of all packages, for reflection and for tests that call every RPC.
pub const DESCRIPTORS: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/descriptors.bin"));

/// The paths of all RPCs, sorted, such as `/usher.identity.v1.KeyService/GetKeySet`.
pub const PATHS: &[&str] = include!(concat!(env!("OUT_DIR"), "/paths.rs"));

/// Returns the name of the RPC at a path, without the prefix `usher.`, or `other` if there is no such RPC.
///
/// The caller chooses the path, so an unknown one must not name a span or a metric.
pub fn method_of(path: &str) -> &'static str {
    let found = PATHS.binary_search(&path);
    found.map_or("other", |index| PATHS[index].trim_start_matches("/usher."))
}

/// The items of each RPC under uniform names, for `service::rpcs!`. A declarative macro cannot derive a name.
///
/// A module such as `UserService` has the trait `Service`, its `Server`, and a module for each method. That has the
/// types `Request` and `Response`, the `PATH`, and two functions that return `None` without a `request_id`:
///
/// - `identify` returns the `request_id` and the encoded request.
/// - `replay` decodes a stored response.
#[allow(missing_docs, non_snake_case, unused_variables, clippy::all)]
pub mod rpcs {
    include!(concat!(env!("OUT_DIR"), "/rpcs.rs"));
}

/// The API of the identity service: users, sessions, service accounts.
pub mod identity {
    #[allow(missing_docs, clippy::all)]
    pub mod v1 {
        tonic::include_proto!("usher.identity.v1");
    }
}

/// The API of the organisation service: organisations, memberships, roles, invitations, applications, access requests
/// and the audit log.
pub mod organisation {
    #[allow(missing_docs, clippy::all)]
    pub mod v1 {
        tonic::include_proto!("usher.organisation.v1");
    }
}

/// The API of the notification service: deliveries, suppressions, templates, senders and dead letters.
pub mod notification {
    #[allow(missing_docs, clippy::all)]
    pub mod v1 {
        tonic::include_proto!("usher.notification.v1");
    }
}

/// The API for operators, which several services have: outboxes, event logs and resource keys.
pub mod operations {
    #[allow(missing_docs, clippy::all)]
    pub mod v1 {
        tonic::include_proto!("usher.operations.v1");
    }
}

/// The routing keys that the comments of each `events.proto` name, as constants and in the list `ALL`.
///
/// For example, `organisation.invitation.created.v1` is `INVITATION_CREATED`.
pub mod events {
    include!(concat!(env!("OUT_DIR"), "/events.rs"));

    /// The events that their service also keeps in its event log, so that Usher's own consumers can catch up.
    pub const LOGGED: &[&str] = &[
        APPLICATION_ACCESS_REDUCED,
        APPLICATION_ACCESS_WITHDRAWN,
        APPLICATION_UPDATED,
        DIRECTORY_CHANGED,
        MAIL_ACTION_TAKEN,
        MEMBERSHIP_ENDED,
        MEMBERSHIP_REMOVED,
        MEMBERSHIP_SUSPENDED,
        MEMBERSHIP_UPDATED,
        ORGANISATION_ARCHIVED,
        ORGANISATION_SUSPENDED,
        PLATFORM_OWNER_CREATED,
        SENDER_DELETED,
        SENDER_UPDATED,
        SERVICE_ACCOUNT_CHANGED,
        SOCIAL_PROVIDER_CHANGED,
        TEMPLATE_DELETED,
        TEMPLATE_UPDATED,
        USER_CHANGED,
    ];
}

impl operations::v1::HeldAddress {
    /// Returns the time in which the address was the person's.
    pub fn period(&self) -> std::ops::RangeInclusive<chrono::DateTime<chrono::Utc>> {
        let since = self.since.as_ref().and_then(time).unwrap_or_default();
        since..=self.until.as_ref().and_then(time).unwrap_or_default()
    }
}

/// Converts a time to a protobuf timestamp.
pub fn timestamp(at: chrono::DateTime<chrono::Utc>) -> prost_types::Timestamp {
    prost_types::Timestamp {
        seconds: at.timestamp(),
        // Less than 10^9, or than 2 * 10^9 in a leap second: an i32 can hold both.
        nanos: i32::try_from(at.timestamp_subsec_nanos()).unwrap_or_default(),
    }
}

/// Converts a protobuf timestamp to a time. `None` if it is out of range.
pub fn time(timestamp: &prost_types::Timestamp) -> Option<chrono::DateTime<chrono::Utc>> {
    chrono::DateTime::from_timestamp(timestamp.seconds, u32::try_from(timestamp.nanos).ok()?)
}

/// Converts an optional identifier to its field, which is empty for `None`.
pub fn optional_id(id: Option<impl ToString>) -> String {
    id.map(|id| id.to_string()).unwrap_or_default()
}

/// Formats a time as RFC 3339 in UTC with milliseconds and `Z`.
pub fn stamp(time: &chrono::DateTime<chrono::Utc>) -> String {
    time.format("%Y-%m-%dT%H:%M:%S%.3fZ").to_string()
}

impl identity::v1::User {
    /// The fields that `UpdateUser` can change. The etag depends on the first six and their order, so add new ones at
    /// the end.
    pub const CHANGEABLE: [&str; 8] = [
        "display_name",
        "locale",
        "time_zone",
        "phone",
        "recovery_email",
        "must_change_password",
        "given_name",
        "family_name",
    ];

    /// Returns true if an enrolled person has neither a password nor a directory. Where a call asks for the current
    /// password, they leave it empty and answer a challenge.
    #[must_use]
    pub fn is_passwordless(&self) -> bool {
        self.has_password == Some(false)
            && self.directory_id.is_empty()
            && (self.provisioned_by_id.is_empty() || self.password_since.is_some())
    }
}

impl organisation::v1::Application {
    /// Returns true if people can be invited to the application, because there is a way to sign in.
    #[must_use]
    pub fn takes_invitees(&self) -> bool {
        !self.redirect_urls.is_empty() || self.device_grant || self.is_used_through_clients
    }
}

/// The field in a `UserChanged` with which a root's own directory reports a leaver whose account it has not bound.
pub const ROOT_LEAVER: &str = "root_leaver";

/// Takes the place of [`ROOT_LEAVER`] if nobody has used the account yet.
pub const UNUSED_ROOT_LEAVER: &str = "unused_root_leaver";

/// Size of the form that a SAML provider sends to the reply URL.
pub const MAX_SAML_FORM_BYTES: usize = 1_000_000;

impl identity::v1::Directory {
    /// The fields that `UpdateDirectory` takes, apart from the `issuer` of a draft.
    pub const CHANGEABLE: [&str; 19] = [
        "display_name",
        "client_id",
        "client_secret",
        "client_secret_expires_on",
        "domains",
        "trusts_mfa",
        "requires_equal_ids",
        "scope",
        "form_post",
        "ldap_url",
        "ldap_bind_name",
        "ldap_password",
        "ldap_base",
        "ldap_filter",
        "authorities",
        "search_organisation_ids",
        "saml_metadata_url",
        "saml_metadata",
        "saml_subject_attribute",
    ];

    /// The SAML attribute with a person's object ID in Entra ID.
    pub const ENTRA_SUBJECT: &str = "http://schemas.microsoft.com/identity/claims/objectidentifier";
    /// The SAML attribute that the guide has Okta send with a person's ID.
    pub const OKTA_SUBJECT: &str = "user.id";

    /// Returns true if people sign in by SAML.
    #[must_use]
    pub fn is_saml(&self) -> bool {
        self.protocol() == identity::v1::DirectoryProtocol::Saml
    }
}

impl identity::v1::SocialProvider {
    /// The fields that `UpdateSocialProvider` can change. Under another issuer, a linked subject could be somebody else.
    pub const CHANGEABLE: [&str; 7] = [
        "display_name",
        "client_id",
        "client_secret",
        "client_secret_expires_on",
        "authorities",
        "scope",
        "form_post",
    ];
}

impl organisation::v1::Invitation {
    /// The fields of an offer, as a field mask names them.
    pub const OFFER: [&str; 14] = [
        "roles",
        "first_name",
        "last_name",
        "institution",
        "attributes",
        "phone",
        "application_id",
        "application_roles",
        "locale",
        "personal_message",
        "membership_valid_from",
        "membership_expires_at",
        "source_id",
        "callback_url",
    ];

    /// Returns the language that the invitation names, or an empty text.
    pub fn named_locale(&self) -> &str {
        if self.is_locale_unset { "" } else { &self.locale }
    }
}

impl organisation::v1::SignInPolicy {
    /// Returns true if a phone number is required.
    pub fn requires_phone(&self) -> bool {
        self.phone_number() == organisation::v1::PhoneNumberPolicy::Required
    }

    /// Returns true if only SSO users can be invited or added.
    pub fn refuses_password_accounts(&self) -> bool {
        self.password_accounts() == organisation::v1::PasswordAccountPolicy::Refused
    }
}
