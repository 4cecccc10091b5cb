mod status;

use std::time::Duration;

use db::DbErr;
use kernel::{Fields, Uuid};
use service::RequestKeyError;
use tonic::Status;

use crate::domain::grant_refusal::GrantRefusal;

/// The error of a use case, with the message that its caller gets. The reasons are documented in
/// `proto/usher/identity/v1/errors.proto`.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    #[error("{0}")]
    Invalid(Fields),
    #[error("the email address or the password is wrong")]
    CredentialsInvalid,
    /// The password is right, but the account is suspended.
    #[error("this account is suspended; ask the people who run the platform")]
    AccountSuspended,
    #[error("the name or the secret of the service account is wrong")]
    ServiceCredentialsInvalid,
    /// What is wrong with a workload's assertion.
    #[error("{0}")]
    AssertionInvalid(&'static str),
    /// What is wrong with a workload's assertion at the token endpoint.
    #[error("{0}")]
    ClientAssertionInvalid(&'static str),
    #[error("the keys of a workload issuer cannot be read")]
    WorkloadIssuerUnavailable,
    #[error("too many attempts; try again later")]
    TooManyAttempts { retry_after: Duration },
    #[error("the session has ended; sign in again")]
    RefreshTokenInvalid,
    #[error("this refresh token was used before, so the session was ended; sign in again")]
    RefreshTokenReused,
    #[error("the caller needs this scope or role: {0}")]
    ScopeMissing(&'static str),
    #[error("there is no such user")]
    UserNotFound,
    #[error("this person already has an account; sign in instead")]
    AlreadyEnrolled,
    #[error("this link is not valid; ask for a new one")]
    LinkInvalid,
    #[error("this link has expired; ask for a new one")]
    LinkExpired,
    #[error("this invitation can no longer be accepted; ask for a new one")]
    LinkRevoked,
    #[error("the join link has no places left; ask for a personal invitation")]
    JoinLinkFull,
    #[error("this link was used before; sign in instead")]
    LinkUsed,
    /// The existing account, unless it was deleted just now. The same holds for directories.
    #[error("a service account with this name already exists; choose another name")]
    ServiceAccountExists(Option<Uuid>),
    #[error("another resource has this key, or this resource has another one")]
    ResourceKeyTaken,
    #[error("there is no such service account")]
    ServiceAccountNotFound,
    #[error("you have no such session")]
    SessionNotFound,
    #[error("your account has no such linked identity")]
    LinkedIdentityNotFound,
    #[error("you lack a permission at the platform")]
    PermissionMissing(&'static str),
    /// A service account has neither of the two, and one would be enough.
    #[error(
        "the service account needs the scope {scope}, or the permission {permission} at the \
         platform"
    )]
    PermissionAndScopeMissing { permission: &'static str, scope: &'static str },
    #[error("nobody else can suspend or erase the platform owner, or decide about their address")]
    PlatformOwner,
    #[error("this person has not enrolled, so the account cannot be changed like this")]
    NotEnrolled,
    #[error("this account is suspended; resume it first")]
    UserSuspended,
    #[error("the platform has suspended the organisation; ask its administrators")]
    OrganisationSuspended,
    #[error(
        "the directory has deactivated this account; reactivate the person at the identity \
         provider"
    )]
    DeactivatedByDirectory,
    #[error("a directory provisions this account; ask the administrator of the identity provider")]
    ProvisionedByDirectory,
    #[error("you must choose a new password; an email with a link is on its way")]
    PasswordChangeRequired,
    /// The token of the challenge that comes first.
    #[error("a second factor is needed; answer the challenge, or sign in with a browser")]
    SecondFactorRequired(String),
    #[error("this MFA challenge has ended; begin again")]
    ChallengeInvalid,
    /// The `return_state` with which the person can begin again.
    #[error("this SSO sign-in has expired, or began in another browser; begin again")]
    SsoSignInOver(String),
    #[error("the challenge is at another step")]
    StepWrong,
    #[error("this passkey does not work here")]
    PasskeyInvalid,
    #[error("passkeys need a host name in USHER_PUBLIC_URL")]
    PasskeysUnsupported,
    #[error("there is no such second factor")]
    FactorNotFound,
    #[error(
        "nobody else could confirm this reset; the operator can run `usher accounts \
         reset-factors`"
    )]
    NoSecondAdministrator,
    #[error("your organisation requires a strong factor; add another one first")]
    LastFactor,
    #[error("this is your only sign-in method; add a password or another method first")]
    LastSignInMethod,
    #[error("you have 20 factors; remove one first")]
    TooManyFactors,
    #[error("this number is a second factor, so only the person can change it")]
    PhoneConfirmed,
    #[error("another account has this address; sign in with it")]
    EmailTaken,
    #[error(
        "an earlier address wants this account back, so nobody can sign in; read the email \
         about it"
    )]
    EmailDisputed,
    #[error("this account is the last owner of an organisation; make somebody else owner first")]
    LastOwner { organisation: String },
    #[error("the code is wrong or has expired")]
    CodeWrong,
    #[error("there is no such application")]
    ApplicationNotFound,
    #[error("the application has not registered this redirect URL")]
    RedirectNotRegistered,
    #[error("there is no such registration")]
    RegistrationNotFound,
    #[error("this application does not let people create an account")]
    RegistrationClosed,
    #[error("this account belongs to a service of Usher; change it in the settings")]
    ServiceAccountBuiltIn,
    #[error(
        "the organisation has as many API credentials as the platform allows; delete one first"
    )]
    TooManyApiCredentials,
    #[error(
        "an API credential gets tokens only for applications; use the grant \
         client_credentials at /oauth2/token"
    )]
    ApiCredentialRefused,
    #[error("this platform cannot send SMS; set USHER_SMS_URL")]
    PhonesUnsupported,
    #[error("this platform sends no SMS to the country of this number")]
    PhoneCountryNotAllowed,
    #[error("there is no such directory")]
    DirectoryNotFound,
    #[error("it was changed since you read it; read it again")]
    EtagMismatch,
    #[error("this request_id was already used for a different request; choose a new one")]
    RequestIdReused,
    #[error("another directory has this issuer; add the domains to that one")]
    DirectoryExists(Option<Uuid>),
    #[error(
        "another directory has this domain, or still provisions accounts there; end that first"
    )]
    DirectoryDomainTaken(String, Option<Uuid>),
    #[error("the platform has 10,000 directories, or the root has five; delete one first")]
    TooManyDirectories,
    #[error("the platform has switched the directory off")]
    DirectoryOff,
    #[error("the account has a role at the platform, so no customer's own SSO can manage it")]
    AccountIsStaff,
    #[error("{domain} is not proved: {why}. Its TXT record {record_name} must have {record_value}")]
    DomainNotProved { domain: String, record_name: String, record_value: String, why: &'static str },
    #[error("there is no such social provider")]
    SocialProviderNotFound,
    #[error("another social provider has this issuer; change that one")]
    SocialProviderExists,
    #[error("the platform has ten social providers; delete one first")]
    TooManySocialProviders,
    #[error("the identity provider or LDAP server is unavailable; try again later")]
    DirectoryUnavailable,
    #[error("the LDAP search has failed; the platform owner must {hint}")]
    LdapSearchFailed { cause: &'static str, hint: &'static str },
    #[error("this person must sign in with SSO")]
    DirectoryRequired,
    /// The account has signed in only with SSO, and is no longer linked.
    #[error(
        "this sign-in method is not enough for this account; sign in with SSO, or reset the \
         password"
    )]
    NoOwnWayIn,
    #[error("your address is at a work domain, so only your employer can change it")]
    DirectoryAddressRequired,
    #[error("the directory is a draft; activate it first")]
    DirectoryIsDraft,
    #[error(
        "no trial sign-in has passed with these settings; run one on the page of the \
         directory or social provider"
    )]
    TrialRequired,
    #[error("a process of the previous release still runs; finish the upgrade first")]
    UpgradeInProgress,
    #[error("the conflict is decided, or its cause has gone")]
    ConflictNotFound,
    #[error("this decision would not resolve the conflict; see can_be_same and can_be_different")]
    ConflictNotResolved,
    #[error("the account's holder may have left; resolve the account's conflict first")]
    ConflictOpen,
    #[error("you cannot search a directory at this organisation; use whole addresses")]
    DirectorySearchOff,
    #[error("sign in again with a browser, and repeat this within five minutes")]
    RecentSignInRequired,
    #[error("the application does not exist, or its client secret is wrong")]
    ClientInvalid {
        /// The application, if it exists. Only the security log may show it.
        application: Option<kernel::Uuid>,
    },
    #[error("the service account does not exist or is disabled, or its secret is wrong")]
    ServiceClientInvalid,
    #[error(
        "client_credentials needs the ID and the secret of a service account, not those of an \
         application"
    )]
    ClientUnauthorised,
    #[error("the application may not use the device grant; turn on device_grant in its settings")]
    DeviceGrantOff,
    /// What is wrong with the application or the organisation that a service account wants a token for.
    #[error("{0}")]
    TargetInvalid(&'static str),
    #[error("the code or refresh token is not valid; the person must sign in again")]
    GrantInvalid(GrantRefusal),
    #[error("a valid access token is needed")]
    TokenInvalid,
    /// Too many passwords are being checked. The call can be repeated after this time.
    #[error("too many passwords are being checked; try again in a few seconds")]
    Busy(Duration),
    #[error("the secret key is wrong")]
    SecretKeyWrong,
    #[error("{0}")]
    Database(DbErr),
    /// The organisation service has refused a call that was made in the name of the caller.
    #[error("the organisation service has refused the call")]
    PeerRefusal(Box<Status>),
    #[error("another service answered {:?}", .0.code())]
    Peer(Box<Status>),
    #[error("{0}")]
    Internal(String),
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
