//! What callers get besides the message of an error: its reason, its metadata, and the time to wait.

use api::identity::v1::ErrorReason::*;
use kernel::Uuid;
use service::{internal, invalid, refusal, unavailable};
use tonic::Status;

use super::Error;

impl From<Error> for Status {
    fn from(error: Error) -> Self {
        let reason = match &error {
            Error::Invalid(fields) => return invalid(fields),
            Error::Database(cause) if db::is_unavailable(cause) => return unavailable(cause),
            Error::Peer(_) | Error::WorkloadIssuerUnavailable => return unavailable(error),
            Error::Database(_) | Error::Internal(_) => return internal(error),
            Error::SecretKeyWrong => return service::WrongKeys::status(),
            Error::PeerRefusal(status) => {
                let details = status.details().to_vec().into();
                return Self::with_details(status.code(), status.message(), details);
            }
            Error::CredentialsInvalid
            | Error::AccountSuspended
            | Error::ServiceCredentialsInvalid
            | Error::AssertionInvalid(..) => CredentialsInvalid,
            Error::ClientAssertionInvalid(..)
            | Error::ClientInvalid { .. }
            | Error::ServiceClientInvalid => ClientInvalid,
            Error::TooManyAttempts { .. } => TooManyAttempts,
            Error::RefreshTokenInvalid => RefreshTokenInvalid,
            Error::RefreshTokenReused => RefreshTokenReused,
            Error::ScopeMissing(..) => ScopeMissing,
            Error::UserNotFound => UserNotFound,
            Error::AlreadyEnrolled => AlreadyEnrolled,
            Error::LinkInvalid => LinkInvalid,
            Error::LinkExpired => LinkExpired,
            Error::LinkRevoked => LinkRevoked,
            Error::JoinLinkFull => JoinLinkFull,
            Error::LinkUsed => LinkUsed,
            Error::ResourceKeyTaken => ResourceKeyTaken,
            Error::ServiceAccountExists(..) => ServiceAccountExists,
            Error::ServiceAccountNotFound => ServiceAccountNotFound,
            Error::PermissionMissing(..) | Error::PermissionAndScopeMissing { .. } => {
                PermissionMissing
            }
            Error::PlatformOwner => PlatformOwner,
            Error::NotEnrolled => UserNotEnrolled,
            Error::UserSuspended => UserSuspended,
            Error::OrganisationSuspended => OrganisationSuspended,
            Error::DeactivatedByDirectory => DeactivatedByDirectory,
            Error::ProvisionedByDirectory => ProvisionedByDirectory,
            Error::PasswordChangeRequired => PasswordChangeRequired,
            Error::SecondFactorRequired(..) => SecondFactorRequired,
            Error::ChallengeInvalid | Error::SsoSignInOver(..) => ChallengeInvalid,
            Error::StepWrong => ChallengeStepWrong,
            Error::PasskeyInvalid => PasskeyInvalid,
            Error::PasskeysUnsupported => PasskeysUnsupported,
            Error::FactorNotFound => FactorNotFound,
            Error::NoSecondAdministrator => NoSecondAdministrator,
            Error::LastFactor => LastFactor,
            Error::LastSignInMethod => LastSignInMethod,
            Error::TooManyFactors => TooManyFactors,
            Error::PhoneConfirmed => PhoneConfirmed,
            Error::EmailTaken => EmailTaken,
            Error::EmailDisputed => EmailDisputed,
            Error::LastOwner { .. } => LastOwner,
            Error::CodeWrong => CodeWrong,
            Error::ApplicationNotFound => ApplicationNotFound,
            Error::RedirectNotRegistered => RedirectNotRegistered,
            Error::RegistrationClosed => RegistrationClosed,
            Error::RegistrationNotFound => RegistrationNotFound,
            Error::TooManyApiCredentials => TooManyApiCredentials,
            Error::ApiCredentialRefused => ApiCredentialRefused,
            Error::ServiceAccountBuiltIn => ServiceAccountBuiltIn,
            Error::PhonesUnsupported => PhonesUnsupported,
            Error::PhoneCountryNotAllowed => PhoneCountryNotAllowed,
            Error::EtagMismatch => EtagMismatch,
            Error::RequestIdReused => RequestIdReused,
            Error::DirectoryNotFound => DirectoryNotFound,
            Error::DirectoryExists(..) => DirectoryExists,
            Error::DirectoryDomainTaken(..) => DirectoryDomainTaken,
            Error::TooManyDirectories => TooManyDirectories,
            Error::DirectoryOff => DirectoryOff,
            Error::AccountIsStaff => AccountManagedByRoot,
            Error::DomainNotProved { .. } => DomainNotProved,
            Error::SocialProviderNotFound => SocialProviderNotFound,
            Error::SocialProviderExists => SocialProviderExists,
            Error::TooManySocialProviders => TooManySocialProviders,
            Error::DirectoryUnavailable | Error::LdapSearchFailed { .. } => DirectoryUnavailable,
            Error::DirectoryRequired | Error::NoOwnWayIn | Error::DirectoryAddressRequired => {
                DirectoryRequired
            }
            Error::DirectoryIsDraft => DirectoryIsDraft,
            Error::TrialRequired => TrialRequired,
            Error::UpgradeInProgress => UpgradeInProgress,
            Error::ConflictNotFound => ConflictNotFound,
            Error::ConflictNotResolved | Error::ConflictOpen => ConflictNotResolved,
            Error::DirectorySearchOff => DirectorySearchOff,
            Error::RecentSignInRequired => RecentSignInRequired,
            Error::ClientUnauthorised | Error::DeviceGrantOff => ClientUnauthorised,
            Error::TargetInvalid(..) => TargetInvalid,
            Error::GrantInvalid(..) => GrantInvalid,
            Error::LinkedIdentityNotFound => LinkedIdentityNotFound,
            Error::SessionNotFound => SessionNotFound,
            Error::TokenInvalid => TokenInvalid,
            Error::Busy(..) => Busy,
        };
        let retry_after = match error {
            Error::TooManyAttempts { retry_after } | Error::Busy(retry_after) => Some(retry_after),
            _ => None,
        };
        refusal(
            "identity.usher",
            reason.code(),
            reason,
            error.to_string(),
            &metadata(&error),
            retry_after,
        )
    }
}

fn metadata(error: &Error) -> Vec<(&'static str, String)> {
    let one = |key, value: &str| vec![(key, value.to_owned())];
    let optional = |key, id: &Option<Uuid>| Vec::from_iter(id.map(|id| (key, id.to_string())));
    match error {
        Error::AccountSuspended => one("account", "suspended"),
        Error::ScopeMissing(scope) => one("required", scope),
        Error::ServiceAccountExists(id) => optional("service_account_id", id),
        Error::PermissionMissing(permission) => one("permission", permission),
        Error::PermissionAndScopeMissing { permission, scope } => {
            [one("permission", permission), one("scope", scope)].concat()
        }
        Error::SecondFactorRequired(token) => one("challenge", token),
        Error::SsoSignInOver(state) => one("return_state", state),
        Error::LastOwner { organisation } => one("organisation", organisation),
        Error::DirectoryExists(id) => optional("directory_id", id),
        Error::DirectoryDomainTaken(domain, id) => {
            [one("domain", domain), optional("directory_id", id)].concat()
        }
        Error::DomainNotProved { domain, record_name, record_value, .. } => {
            let record = [one("record_name", record_name), one("record_value", record_value)];
            [one("domain", domain), record.concat()].concat()
        }
        Error::LdapSearchFailed { cause, .. } => one("cause", cause),
        _ => Vec::new(),
    }
}
