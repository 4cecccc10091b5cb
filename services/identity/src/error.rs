use std::time::Duration;

use api::identity::v1::ErrorReason;
use db::DbErr;
use kernel::{Fields, Uuid};
use service::{RequestKeyError, internal, invalid, refusal, unavailable};
use tonic::{
    Code::{
        Aborted, AlreadyExists, FailedPrecondition, InvalidArgument, NotFound, PermissionDenied,
        ResourceExhausted, Unauthenticated, Unavailable,
    },
    Status,
};

use crate::domain::grant_refusal::GrantRefusal;

/// The reason why a use case was not carried out. The reasons are documented in
/// `proto/usher/identity/v1/errors.proto`.
#[derive(Debug)]
pub(crate) enum Error {
    Invalid(Fields),
    CredentialsInvalid,
    /// The password is right, but the account is suspended.
    AccountSuspended,
    ServiceCredentialsInvalid,
    /// What is wrong with a workload's assertion.
    AssertionInvalid(&'static str),
    /// What is wrong with a workload's assertion at the token endpoint.
    ClientAssertionInvalid(&'static str),
    WorkloadIssuerUnavailable,
    TooManyAttempts {
        retry_after: Duration,
    },
    RefreshTokenInvalid,
    RefreshTokenReused,
    ScopeMissing(&'static str),
    UserNotFound,
    AlreadyEnrolled,
    LinkInvalid,
    LinkExpired,
    LinkRevoked,
    LinkUsed,
    /// The existing account, unless it was deleted just now. The same holds for directories.
    ServiceAccountExists(Option<Uuid>),
    ResourceKeyTaken,
    ServiceAccountNotFound,
    SessionNotFound,
    LinkedIdentityNotFound,
    PermissionMissing(&'static str),
    /// A service account has neither of the two, and one would be enough.
    PermissionAndScopeMissing {
        permission: &'static str,
        scope: &'static str,
    },
    PlatformOwner,
    NotEnrolled,
    UserSuspended,
    OrganisationSuspended,
    DeactivatedByDirectory,
    ProvisionedByDirectory,
    PasswordChangeRequired,
    /// The token of the challenge that comes first.
    SecondFactorRequired(String),
    ChallengeInvalid,
    /// The `return_state` with which the person can begin again.
    SsoSignInOver(String),
    StepWrong,
    PasskeyInvalid,
    PasskeysUnsupported,
    FactorNotFound,
    NoSecondAdministrator,
    LastFactor,
    LastSignInMethod,
    TooManyFactors,
    PhoneConfirmed,
    EmailTaken,
    EmailDisputed,
    LastOwner {
        organisation: String,
    },
    CodeWrong,
    ApplicationNotFound,
    RedirectNotRegistered,
    RegistrationNotFound,
    RegistrationClosed,
    ServiceAccountBuiltIn,
    TooManyApiCredentials,
    ApiCredentialRefused,
    PhonesUnsupported,
    PhoneCountryNotAllowed,
    DirectoryNotFound,
    EtagMismatch,
    RequestIdReused,
    DirectoryExists(Option<Uuid>),
    DirectoryDomainTaken(String, Option<Uuid>),
    TooManyDirectories,
    SocialProviderNotFound,
    SocialProviderExists,
    TooManySocialProviders,
    DirectoryUnavailable,
    LdapSearchFailed {
        cause: &'static str,
        hint: &'static str,
    },
    DirectoryRequired,
    /// The account has signed in only with SSO, and is no longer linked.
    NoOwnWayIn,
    /// An organisation of the person requires SSO, and their new address is outside their directory's domains.
    DirectoryAddressRequired,
    DirectoryIsDraft,
    TrialRequired,
    UpgradeInProgress,
    ConflictNotFound,
    ConflictNotResolved,
    DirectorySearchOff,
    RecentSignInRequired,
    ClientInvalid,
    ServiceClientInvalid,
    ClientUnauthorised,
    DeviceGrantOff,
    /// What is wrong with the application or the organisation that a service account wants a token for.
    TargetInvalid(&'static str),
    GrantInvalid(GrantRefusal),
    TokenInvalid,
    /// Too many passwords are being checked. The call can be repeated after this time.
    Busy(Duration),
    Database(DbErr),
    /// The organisation service has refused a call that was made in the name of the caller.
    PeerRefusal(Box<Status>),
    Peer(Box<Status>),
    Internal(String),
}

const DOMAIN: &str = "identity.usher";

impl From<Error> for Status {
    /// The table of all refusals: code, reason, message and metadata.
    #[rustfmt::skip]
    fn from(error: Error) -> Self {
        let plain = |code, reason, message: &str| refusal(DOMAIN, code, reason, message, &[], None);
        let with = |code, reason, message: &str, key, value| refusal(DOMAIN, code, reason, message, &[(key, value)], None);
        let retry = |code, reason, message: &str, wait| refusal(DOMAIN, code, reason, message, &[], Some(wait));
        let named = |key, id: Option<Uuid>| Vec::from_iter(id.map(|id| (key, id.to_string())));
        match error {
            Error::Invalid(fields) => invalid(&fields),
            Error::CredentialsInvalid => plain(Unauthenticated, ErrorReason::CredentialsInvalid, "the email address or the password is wrong"),
            Error::AccountSuspended => with(Unauthenticated, ErrorReason::CredentialsInvalid, "this account is suspended; ask the people who run the platform", "account", "suspended".to_owned()),
            Error::ServiceCredentialsInvalid => plain(Unauthenticated, ErrorReason::CredentialsInvalid, "the name or the secret of the service account is wrong"),
            Error::AssertionInvalid(why) => plain(Unauthenticated, ErrorReason::CredentialsInvalid, why),
            Error::ClientAssertionInvalid(why) => plain(Unauthenticated, ErrorReason::ClientInvalid, why),
            Error::WorkloadIssuerUnavailable => unavailable("the keys of a workload issuer cannot be read"),
            Error::TooManyAttempts { retry_after } => retry(ResourceExhausted, ErrorReason::TooManyAttempts, "too many attempts; try again later", retry_after),
            Error::RefreshTokenInvalid => plain(Unauthenticated, ErrorReason::RefreshTokenInvalid, "the session has ended; sign in again"),
            Error::RefreshTokenReused => plain(Unauthenticated, ErrorReason::RefreshTokenReused, "this refresh token was used before, so the session was ended; sign in again"),
            Error::ScopeMissing(scope) => with(PermissionDenied, ErrorReason::ScopeMissing, &format!("the caller needs this scope or role: {scope}"), "required", scope.to_owned()),
            Error::UserNotFound => plain(NotFound, ErrorReason::UserNotFound, "there is no such user"),
            Error::AlreadyEnrolled => plain(FailedPrecondition, ErrorReason::AlreadyEnrolled, "this person already has an account; sign in instead"),
            Error::LinkInvalid => plain(NotFound, ErrorReason::LinkInvalid, "this link is not valid; ask for a new one"),
            Error::LinkExpired => plain(FailedPrecondition, ErrorReason::LinkExpired, "this link has expired; ask for a new one"),
            Error::LinkRevoked => plain(FailedPrecondition, ErrorReason::LinkRevoked, "this invitation can no longer be accepted; ask for a new one"),
            Error::LinkUsed => plain(FailedPrecondition, ErrorReason::LinkUsed, "this link was used before; sign in instead"),
            Error::ResourceKeyTaken => plain(AlreadyExists, ErrorReason::ResourceKeyTaken, "another resource has this key, or this resource has another one"),
            Error::ServiceAccountExists(id) => refusal(DOMAIN, AlreadyExists, ErrorReason::ServiceAccountExists, "a service account with this name already exists; choose another name", &named("service_account_id", id), None),
            Error::ServiceAccountNotFound => plain(NotFound, ErrorReason::ServiceAccountNotFound, "there is no such service account"),
            Error::PermissionMissing(permission) => with(PermissionDenied, ErrorReason::PermissionMissing, "you lack a permission at the platform", "permission", permission.to_owned()),
            Error::PermissionAndScopeMissing { permission, scope } => refusal(DOMAIN, PermissionDenied, ErrorReason::PermissionMissing, format!("the service account needs the scope {scope}, or the permission {permission} at the platform"), &[("permission", permission.to_owned()), ("scope", scope.to_owned())], None),
            Error::PlatformOwner => plain(FailedPrecondition, ErrorReason::PlatformOwner, "nobody else can suspend or erase the platform owner, or decide about their address"),
            Error::NotEnrolled => plain(FailedPrecondition, ErrorReason::UserNotEnrolled, "this person has not enrolled, so the account cannot be changed like this"),
            Error::UserSuspended => plain(FailedPrecondition, ErrorReason::UserSuspended, "this account is suspended; resume it first"),
            Error::OrganisationSuspended => plain(FailedPrecondition, ErrorReason::OrganisationSuspended, "the platform has suspended the organisation; ask its administrators"),
            Error::DeactivatedByDirectory => plain(FailedPrecondition, ErrorReason::DeactivatedByDirectory, "the directory has deactivated this account; reactivate the person at the identity provider"),
            Error::ProvisionedByDirectory => plain(FailedPrecondition, ErrorReason::ProvisionedByDirectory, "a directory provisions this account; ask the administrator of the identity provider"),
            Error::PasswordChangeRequired => plain(FailedPrecondition, ErrorReason::PasswordChangeRequired, "you must choose a new password; an email with a link is on its way"),
            Error::SecondFactorRequired(token) => with(FailedPrecondition, ErrorReason::SecondFactorRequired, "a second factor is needed; answer the challenge, or sign in with a browser", "challenge", token),
            Error::ChallengeInvalid => plain(FailedPrecondition, ErrorReason::ChallengeInvalid, "this MFA challenge has ended; begin again"),
            Error::SsoSignInOver(state) => with(FailedPrecondition, ErrorReason::ChallengeInvalid, "this SSO sign-in has expired, or began in another browser; begin again", "return_state", state),
            Error::StepWrong => plain(FailedPrecondition, ErrorReason::ChallengeStepWrong, "the challenge is at another step"),
            Error::PasskeyInvalid => plain(InvalidArgument, ErrorReason::PasskeyInvalid, "this passkey does not work here"),
            Error::PasskeysUnsupported => plain(FailedPrecondition, ErrorReason::PasskeysUnsupported, "passkeys need a host name in USHER_PUBLIC_URL"),
            Error::FactorNotFound => plain(NotFound, ErrorReason::FactorNotFound, "there is no such second factor"),
            Error::NoSecondAdministrator => plain(FailedPrecondition, ErrorReason::NoSecondAdministrator, "nobody else could confirm this reset; the operator can run `usher accounts reset-factors`"),
            Error::LastFactor => plain(FailedPrecondition, ErrorReason::LastFactor, "your organisation requires a strong factor; add another one first"),
            Error::LastSignInMethod => plain(FailedPrecondition, ErrorReason::LastSignInMethod, "this is your only sign-in method; add a password or another method first"),
            Error::TooManyFactors => plain(FailedPrecondition, ErrorReason::TooManyFactors, "you have 20 factors; remove one first"),
            Error::PhoneConfirmed => plain(FailedPrecondition, ErrorReason::PhoneConfirmed, "this number is a second factor, so only the person can change it"),
            Error::EmailTaken => plain(AlreadyExists, ErrorReason::EmailTaken, "another account has this address; sign in with it"),
            Error::EmailDisputed => plain(FailedPrecondition, ErrorReason::EmailDisputed, "an earlier address wants this account back, so nobody can sign in; read the email about it"),
            Error::LastOwner { organisation } => with(FailedPrecondition, ErrorReason::LastOwner, "this account is the last owner of an organisation; make somebody else owner first", "organisation", organisation),
            Error::CodeWrong => plain(InvalidArgument, ErrorReason::CodeWrong, "the code is wrong or has expired"),
            Error::ApplicationNotFound => plain(NotFound, ErrorReason::ApplicationNotFound, "there is no such application"),
            Error::RedirectNotRegistered => plain(FailedPrecondition, ErrorReason::RedirectNotRegistered, "the application has not registered this redirect URL"),
            Error::RegistrationClosed => plain(FailedPrecondition, ErrorReason::RegistrationClosed, "this application does not let people create an account"),
            Error::RegistrationNotFound => plain(NotFound, ErrorReason::RegistrationNotFound, "there is no such registration"),
            Error::TooManyApiCredentials => plain(FailedPrecondition, ErrorReason::TooManyApiCredentials, "the organisation has as many API credentials as the platform allows; delete one first"),
            Error::ApiCredentialRefused => plain(PermissionDenied, ErrorReason::ApiCredentialRefused, "an API credential gets tokens only for applications; use the grant client_credentials at /oauth2/token"),
            Error::ServiceAccountBuiltIn => plain(FailedPrecondition, ErrorReason::ServiceAccountBuiltIn, "this account belongs to a service of Usher; change it in the settings"),
            Error::PhonesUnsupported => plain(FailedPrecondition, ErrorReason::PhonesUnsupported, "this platform cannot send SMS; set USHER_SMS_URL"),
            Error::PhoneCountryNotAllowed => plain(FailedPrecondition, ErrorReason::PhoneCountryNotAllowed, "this platform sends no SMS to the country of this number"),
            Error::EtagMismatch => plain(Aborted, ErrorReason::EtagMismatch, "it was changed since you read it; read it again"),
            Error::RequestIdReused => plain(AlreadyExists, ErrorReason::RequestIdReused, "this request_id was already used for a different request; choose a new one"),
            Error::DirectoryNotFound => plain(NotFound, ErrorReason::DirectoryNotFound, "there is no such directory"),
            Error::DirectoryExists(id) => refusal(DOMAIN, AlreadyExists, ErrorReason::DirectoryExists, "another directory has this issuer; add the domains to that one", &named("directory_id", id), None),
            Error::DirectoryDomainTaken(domain, id) => refusal(DOMAIN, AlreadyExists, ErrorReason::DirectoryDomainTaken, "another directory has this domain; remove it there first", &[vec![("domain", domain)], named("directory_id", id)].concat(), None),
            Error::TooManyDirectories => plain(FailedPrecondition, ErrorReason::TooManyDirectories, "the platform has 10,000 directories; delete one first"),
            Error::SocialProviderNotFound => plain(NotFound, ErrorReason::SocialProviderNotFound, "there is no such social provider"),
            Error::SocialProviderExists => plain(AlreadyExists, ErrorReason::SocialProviderExists, "another social provider has this issuer; change that one"),
            Error::TooManySocialProviders => plain(FailedPrecondition, ErrorReason::TooManySocialProviders, "the platform has ten social providers; delete one first"),
            Error::DirectoryUnavailable => plain(FailedPrecondition, ErrorReason::DirectoryUnavailable, "the identity provider or LDAP server is unavailable; try again later"),
            Error::LdapSearchFailed { cause, hint } => with(FailedPrecondition, ErrorReason::DirectoryUnavailable, &format!("the LDAP search has failed; the platform owner must {hint}"), "cause", cause.to_owned()),
            Error::DirectoryRequired => plain(FailedPrecondition, ErrorReason::DirectoryRequired, "this person signs in with SSO, and has no password here"),
            Error::NoOwnWayIn => plain(FailedPrecondition, ErrorReason::DirectoryRequired, "this sign-in method is not enough for this account; sign in with SSO, or reset the password"),
            Error::DirectoryAddressRequired => plain(FailedPrecondition, ErrorReason::DirectoryRequired, "your organisation requires SSO; choose an address at a domain of your identity provider, or ask your administrator"),
            Error::UpgradeInProgress => plain(FailedPrecondition, ErrorReason::UpgradeInProgress, "a running process of an older release would mishandle this; finish the upgrade first"),
            Error::DirectoryIsDraft => plain(FailedPrecondition, ErrorReason::DirectoryIsDraft, "the directory is a draft; activate it first"),
            Error::TrialRequired => plain(FailedPrecondition, ErrorReason::TrialRequired, "no trial sign-in has passed with these settings; run one on the page of the directory or social provider"),
            Error::ConflictNotFound => plain(NotFound, ErrorReason::ConflictNotFound, "the conflict is decided, or its cause has gone"),
            Error::ConflictNotResolved => plain(FailedPrecondition, ErrorReason::ConflictNotResolved, "this decision would not resolve the conflict; see can_be_same and can_be_different"),
            Error::DirectorySearchOff => plain(PermissionDenied, ErrorReason::DirectorySearchOff, "you cannot search a directory at this organisation; use whole addresses"),
            Error::RecentSignInRequired => plain(FailedPrecondition, ErrorReason::RecentSignInRequired, "sign in again with a browser, and repeat this within five minutes"),
            Error::ClientInvalid => plain(Unauthenticated, ErrorReason::ClientInvalid, "the application does not exist, or its client secret is wrong"),
            Error::ServiceClientInvalid => plain(Unauthenticated, ErrorReason::ClientInvalid, "the service account does not exist or is disabled, or its secret is wrong"),
            Error::ClientUnauthorised => plain(PermissionDenied, ErrorReason::ClientUnauthorised, "client_credentials needs the ID and the secret of a service account, not those of an application"),
            Error::DeviceGrantOff => plain(PermissionDenied, ErrorReason::ClientUnauthorised, "the application may not use the device grant; turn on device_grant in its settings"),
            Error::TargetInvalid(why) => plain(FailedPrecondition, ErrorReason::TargetInvalid, why),
            Error::GrantInvalid(_) => plain(FailedPrecondition, ErrorReason::GrantInvalid, "the code or refresh token is not valid; the person must sign in again"),
            Error::LinkedIdentityNotFound => plain(NotFound, ErrorReason::LinkedIdentityNotFound, "your account has no such linked identity"),
            Error::SessionNotFound => plain(NotFound, ErrorReason::SessionNotFound, "you have no such session"),
            Error::TokenInvalid => plain(Unauthenticated, ErrorReason::TokenInvalid, "a valid access token is needed"),
            Error::Busy(wait) => retry(Unavailable, ErrorReason::Busy, "too many passwords are being checked; try again in a few seconds", wait),
            Error::Database(error) if db::is_unavailable(&error) => unavailable(error),
            Error::Database(error) => internal(error),
            Error::PeerRefusal(status) => Status::with_details(status.code(), status.message(), status.details().to_vec().into()),
            Error::Peer(status) => unavailable(format_args!("another service answered {:?}", status.code())),
            Error::Internal(what) => internal(what),
        }
    }
}

impl From<GrantRefusal> for Error {
    fn from(cause: GrantRefusal) -> Self {
        Self::GrantInvalid(cause)
    }
}

impl From<DbErr> for Error {
    fn from(error: DbErr) -> Self {
        Self::Database(error)
    }
}

impl From<RequestKeyError> for Error {
    fn from(error: RequestKeyError) -> Self {
        match error {
            RequestKeyError::Reused => Self::RequestIdReused,
            RequestKeyError::Database(error) => Self::Database(error),
        }
    }
}

impl From<Fields> for Error {
    fn from(fields: Fields) -> Self {
        Self::Invalid(fields)
    }
}

impl Error {
    /// Converts the error of work that no RPC waits for.
    pub(crate) fn into_db_error(self) -> DbErr {
        match self {
            Self::Database(error) => error,
            error => DbErr::Custom(format!("{error:?}")),
        }
    }
}
