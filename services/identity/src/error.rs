use std::time::Duration;

use db::DbErr;
use kernel::Fields;
use service::{internal, invalid, refusal, unavailable};
use tonic::{Code, Status};

/// The reason why a use case was not carried out. The reasons are documented in
/// `proto/usher/identity/v1/errors.proto`.
#[derive(Debug)]
pub(crate) enum Error {
    Invalid(Fields),
    CredentialsInvalid,
    /// The password is right, but the account is suspended.
    AccountSuspended,
    ServiceCredentialsInvalid,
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
    ServiceAccountExists,
    ServiceAccountNotFound,
    SessionNotFound,
    PermissionMissing(&'static str),
    PlatformOwner,
    NotEnrolled,
    PasswordChangeRequired,
    /// The token of the challenge that comes first.
    SecondFactorRequired(String),
    ChallengeInvalid,
    StepWrong,
    PasskeyInvalid,
    PasskeysUnsupported,
    FactorNotFound,
    LastFactor,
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
    PhonesUnsupported,
    DirectoryNotFound,
    EtagMismatch,
    DirectoryExists,
    DirectoryDomainTaken(String),
    TooManyDirectories,
    DirectoryUnavailable,
    DirectoryRequired,
    DirectorySearchOff,
    RecentSignInRequired,
    ClientInvalid,
    GrantInvalid,
    TokenInvalid,
    /// Too many passwords are being checked. The call can be repeated after this time.
    Busy(Duration),
    Database(DbErr),
    Peer(Box<Status>),
    Internal(String),
}

impl From<Error> for Status {
    fn from(error: Error) -> Self {
        use Code::{
            AlreadyExists, FailedPrecondition, InvalidArgument, NotFound, PermissionDenied,
            Unauthenticated,
        };
        let refuse = |code, reason, message: &str| {
            refusal("identity.usher", code, reason, message, &[], None)
        };
        match error {
            Error::Invalid(fields) => invalid(&fields),
            Error::CredentialsInvalid => refuse(
                Unauthenticated,
                "CREDENTIALS_INVALID",
                "the mail address or the password is wrong",
            ),
            Error::AccountSuspended => refusal(
                "identity.usher",
                Unauthenticated,
                "CREDENTIALS_INVALID",
                "this account is suspended; ask the people who run the platform",
                &[("account", "suspended".to_owned())],
                None,
            ),
            Error::ServiceCredentialsInvalid => refuse(
                Unauthenticated,
                "CREDENTIALS_INVALID",
                "the name or the secret of the service account is wrong",
            ),
            Error::TooManyAttempts { retry_after } => refusal(
                "identity.usher",
                Code::ResourceExhausted,
                "TOO_MANY_ATTEMPTS",
                "too many attempts; try again later",
                &[],
                Some(retry_after),
            ),
            Error::RefreshTokenInvalid => refuse(
                Unauthenticated,
                "REFRESH_TOKEN_INVALID",
                "the session has ended; sign in again",
            ),
            Error::RefreshTokenReused => refuse(
                Unauthenticated,
                "REFRESH_TOKEN_REUSED",
                "this refresh token was used before, so the session was ended; sign in again",
            ),
            Error::ScopeMissing(scope) => refusal(
                "identity.usher",
                PermissionDenied,
                "SCOPE_MISSING",
                format!("the caller needs this scope or role: {scope}"),
                &[("required", scope.to_owned())],
                None,
            ),
            Error::UserNotFound => refuse(NotFound, "USER_NOT_FOUND", "there is no such user"),
            Error::AlreadyEnrolled => refuse(
                FailedPrecondition,
                "ALREADY_ENROLLED",
                "this person already has an account; sign in instead",
            ),
            Error::LinkInvalid => {
                refuse(NotFound, "LINK_INVALID", "this link is not valid; ask for a new one")
            }
            Error::LinkExpired => refuse(
                FailedPrecondition,
                "LINK_EXPIRED",
                "this link has expired; ask for a new one",
            ),
            Error::LinkRevoked => refuse(
                FailedPrecondition,
                "LINK_REVOKED",
                "this invitation can no longer be accepted; ask for a new one",
            ),
            Error::LinkUsed => refuse(
                FailedPrecondition,
                "LINK_USED",
                "this link was used before; sign in instead",
            ),
            Error::ServiceAccountExists => refuse(
                AlreadyExists,
                "SERVICE_ACCOUNT_EXISTS",
                "a service account with this name already exists; choose another name",
            ),
            Error::ServiceAccountNotFound => {
                refuse(NotFound, "SERVICE_ACCOUNT_NOT_FOUND", "there is no such service account")
            }
            Error::PermissionMissing(permission) => refusal(
                "identity.usher",
                PermissionDenied,
                "PERMISSION_MISSING",
                "you lack a permission at the platform",
                &[("permission", permission.to_owned())],
                None,
            ),
            Error::PlatformOwner => refuse(
                FailedPrecondition,
                "PLATFORM_OWNER",
                "nobody else can suspend or erase the platform owner, or decide about their address",
            ),
            Error::NotEnrolled => refuse(
                FailedPrecondition,
                "USER_NOT_ENROLLED",
                "this person has not enrolled, so the account cannot be changed like this",
            ),
            Error::PasswordChangeRequired => refuse(
                FailedPrecondition,
                "PASSWORD_CHANGE_REQUIRED",
                "you must choose a new password; a mail with a link is on its way",
            ),
            Error::SecondFactorRequired(token) => refusal(
                "identity.usher",
                FailedPrecondition,
                "SECOND_FACTOR_REQUIRED",
                "a second factor is needed; answer the challenge, or sign in with a browser",
                &[("challenge", token)],
                None,
            ),
            Error::ChallengeInvalid => refuse(
                FailedPrecondition,
                "CHALLENGE_INVALID",
                "this challenge is over; begin again",
            ),
            Error::StepWrong => refuse(
                FailedPrecondition,
                "CHALLENGE_STEP_WRONG",
                "the challenge is at another step",
            ),
            Error::PasskeyInvalid => {
                refuse(InvalidArgument, "PASSKEY_INVALID", "this passkey does not work here")
            }
            Error::PasskeysUnsupported => refuse(
                FailedPrecondition,
                "PASSKEYS_UNSUPPORTED",
                "passkeys need a host name in USHER_PUBLIC_URL",
            ),
            Error::FactorNotFound => {
                refuse(NotFound, "FACTOR_NOT_FOUND", "there is no such second factor")
            }
            Error::LastFactor => refuse(
                FailedPrecondition,
                "LAST_FACTOR",
                "your organisation wants a strong factor; add another one first",
            ),
            Error::TooManyFactors => refuse(
                FailedPrecondition,
                "TOO_MANY_FACTORS",
                "you have 20 factors; remove one first",
            ),
            Error::PhoneConfirmed => refuse(
                FailedPrecondition,
                "PHONE_CONFIRMED",
                "this number is a second factor, so only the person can change it",
            ),
            Error::EmailTaken => refuse(
                AlreadyExists,
                "EMAIL_TAKEN",
                "another account has this address; sign in with it",
            ),
            Error::EmailDisputed => refuse(
                FailedPrecondition,
                "EMAIL_DISPUTED",
                "an earlier address wants this account back, so nobody can sign in; read the mail about it",
            ),
            Error::LastOwner { organisation } => refusal(
                "identity.usher",
                FailedPrecondition,
                "LAST_OWNER",
                "this account is the last owner of an organisation; make somebody else owner first",
                &[("organisation", organisation)],
                None,
            ),
            Error::CodeWrong => {
                refuse(InvalidArgument, "CODE_WRONG", "the code is wrong or has expired")
            }
            Error::ApplicationNotFound => {
                refuse(NotFound, "APPLICATION_NOT_FOUND", "there is no such application")
            }
            Error::RedirectNotRegistered => refuse(
                FailedPrecondition,
                "REDIRECT_NOT_REGISTERED",
                "the application has not registered this redirect URL",
            ),
            Error::RegistrationClosed => refuse(
                FailedPrecondition,
                "REGISTRATION_CLOSED",
                "this application does not let people create an account",
            ),
            Error::RegistrationNotFound => {
                refuse(NotFound, "REGISTRATION_NOT_FOUND", "there is no such registration")
            }
            Error::ServiceAccountBuiltIn => refuse(
                FailedPrecondition,
                "SERVICE_ACCOUNT_BUILT_IN",
                "this account belongs to a service of Usher; change it in the settings",
            ),
            Error::PhonesUnsupported => refuse(
                FailedPrecondition,
                "PHONES_UNSUPPORTED",
                "this platform cannot send text messages; set USHER_SMS_URL",
            ),
            Error::EtagMismatch => refuse(
                tonic::Code::Aborted,
                "ETAG_MISMATCH",
                "it was changed since you read it; read it again",
            ),
            Error::DirectoryNotFound => {
                refuse(NotFound, "DIRECTORY_NOT_FOUND", "there is no such directory")
            }
            Error::DirectoryExists => refuse(
                AlreadyExists,
                "DIRECTORY_EXISTS",
                "another directory has this issuer; add the domains to that one",
            ),
            Error::DirectoryDomainTaken(domain) => refusal(
                "identity.usher",
                AlreadyExists,
                "DIRECTORY_DOMAIN_TAKEN",
                "another directory has this domain; remove it there first",
                &[("domain", domain)],
                None,
            ),
            Error::TooManyDirectories => refuse(
                FailedPrecondition,
                "TOO_MANY_DIRECTORIES",
                "the platform has 100 directories; delete one first",
            ),
            Error::DirectoryUnavailable => refuse(
                FailedPrecondition,
                "DIRECTORY_UNAVAILABLE",
                "the directory does not answer; try again later",
            ),
            Error::DirectoryRequired => refuse(
                FailedPrecondition,
                "DIRECTORY_REQUIRED",
                "this person signs in at their directory, and has no password here",
            ),
            Error::DirectorySearchOff => refuse(
                PermissionDenied,
                "DIRECTORY_SEARCH_OFF",
                "you cannot search a directory at this organisation; use whole addresses",
            ),
            Error::RecentSignInRequired => refuse(
                FailedPrecondition,
                "RECENT_SIGN_IN_REQUIRED",
                "sign in again with a browser, and repeat this within five minutes",
            ),
            Error::ClientInvalid => refuse(
                Unauthenticated,
                "CLIENT_INVALID",
                "the application does not exist, or its client secret is wrong",
            ),
            Error::GrantInvalid => refuse(
                FailedPrecondition,
                "GRANT_INVALID",
                "the code or refresh token is not valid; the person must sign in again",
            ),
            Error::SessionNotFound => {
                refuse(NotFound, "SESSION_NOT_FOUND", "you have no such session")
            }
            Error::TokenInvalid => {
                refuse(Unauthenticated, "TOKEN_INVALID", "a valid access token is needed")
            }
            Error::Busy(wait) => refusal(
                "identity.usher",
                Code::Unavailable,
                "BUSY",
                "too many passwords are being checked; try again in a few seconds",
                &[],
                Some(wait),
            ),
            Error::Database(error) if db::is_unavailable(&error) => unavailable(error),
            Error::Database(error) => internal(error),
            Error::Peer(status) => {
                unavailable(format_args!("another service answered {:?}", status.code()))
            }
            Error::Internal(what) => internal(what),
        }
    }
}

impl From<DbErr> for Error {
    fn from(error: DbErr) -> Self {
        Self::Database(error)
    }
}

impl From<Fields> for Error {
    fn from(fields: Fields) -> Self {
        Self::Invalid(fields)
    }
}

impl Error {
    /// Converts the error of a job, and says what follows from it.
    pub(crate) fn into_job_error(self, consequence: &str) -> DbErr {
        match self {
            Self::Database(error) => error,
            error => DbErr::Custom(format!("{consequence}: {error:?}")),
        }
    }
}
