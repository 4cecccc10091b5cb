//! The documented reasons of errors, as enums.

use api::{identity, notification, organisation};
use tonic::Status;
use tonic_types::StatusExt as _;

/// The reason why Usher has refused a call. Unlike the message, it is stable.
///
/// [`tonic_types::StatusExt`] reads the other details: metadata, invalid fields and the retry delay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reason {
    /// A reason of the identity service. All services refuse a token with one of these.
    Identity(identity::v1::ErrorReason),
    /// A reason of the organisation service.
    Organisation(organisation::v1::ErrorReason),
    /// A reason of the notification service.
    Notification(notification::v1::ErrorReason),
    /// The request has invalid fields.
    InvalidArgument,
}

impl Reason {
    /// Returns the reason of an error. `None` if it has none, or one that is newer than this crate.
    pub fn of(status: &Status) -> Option<Self> {
        let info = status.get_details_error_info()?;
        let name = format!("ERROR_REASON_{}", info.reason);
        match info.domain.as_str() {
            "identity.usher" => identity::v1::ErrorReason::from_str_name(&name).map(Self::Identity),
            // The API for operators has no enum. Its only reason is `PERMISSION_MISSING`.
            "organisation.usher" | "operations.usher" => {
                organisation::v1::ErrorReason::from_str_name(&name).map(Self::Organisation)
            }
            "notification.usher" => {
                notification::v1::ErrorReason::from_str_name(&name).map(Self::Notification)
            }
            "usher" if info.reason == api::Reason::InvalidArgument.as_str() => {
                Some(Self::InvalidArgument)
            }
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use tonic::Code;
    use tonic_types::ErrorDetails;

    use super::*;

    #[test]
    fn a_reason_is_read_in_its_own_domain() {
        let of = |domain: &str, reason: &str| {
            let details = ErrorDetails::with_error_info(reason, domain, []);
            Reason::of(&Status::with_error_details(Code::NotFound, "", details))
        };
        let token = Reason::Identity(identity::v1::ErrorReason::TokenInvalid);
        assert_eq!(of("identity.usher", "TOKEN_INVALID"), Some(token));
        let access = Reason::Organisation(organisation::v1::ErrorReason::AccessNotFound);
        assert_eq!(of("organisation.usher", "ACCESS_NOT_FOUND"), Some(access));
        let scope = Reason::Notification(notification::v1::ErrorReason::ScopeMissing);
        assert_eq!(of("notification.usher", "SCOPE_MISSING"), Some(scope));
        let missing = Reason::Organisation(organisation::v1::ErrorReason::PermissionMissing);
        assert_eq!(of("operations.usher", "PERMISSION_MISSING"), Some(missing));
        assert_eq!(of("usher", "INVALID_ARGUMENT"), Some(Reason::InvalidArgument));
        assert_eq!(of("example.com", "TOKEN_INVALID"), None);
        assert_eq!(of("identity.usher", "OF_A_LATER_RELEASE"), None);
        assert_eq!(Reason::of(&Status::unavailable("")), None);
    }
}
