//! The errors of the service, and the gRPC status of each (`notification/v1/errors.proto`).

use std::time::Duration;

use api::notification::v1::ErrorReason;
use kernel::Fields;
use service::{Caller, RequestKeyError};
use tonic::{Code, Status};

/// The `domain` of every documented reason.
const DOMAIN: &str = "notification.usher";

/// The reason why a call is refused or fails.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    /// Malformed input, with every violation.
    #[error("{0}")]
    Invalid(Fields),
    /// The caller's token lacks this scope.
    #[error("your token needs the scope {0}")]
    ScopeMissing(&'static str),
    /// The caller lacks this permission at the organisation or at the platform.
    #[error("you need the permission {0} for this")]
    PermissionMissing(&'static str),
    /// A refusal of a service account that this scope would have let through.
    #[error("{0}; a service account with the scope {1} may make this call")]
    WithoutScope(Box<Error>, &'static str),
    /// The caller has used the `request_id` for another request.
    #[error("this request_id was used for another request: use a new one")]
    RequestIdReused,
    /// The caller is no person who has signed in within the last five minutes.
    #[error("sign in again, and repeat this within five minutes")]
    RecentSignInRequired,
    /// The caller sets a new sender address, which needs this permission at the platform.
    #[error("only the platform can set a new sender address: you need the permission {0} there")]
    SenderAddressNotAllowed(&'static str),
    /// There is no such delivery, or the caller may not see it.
    #[error("there is no such delivery")]
    DeliveryNotFound,
    /// Another worker has claimed the delivery. The claim ends after this time, unless it is extended.
    #[error("another worker has claimed this delivery: try again later")]
    DeliveryClaimed(Duration),
    /// The caller's claim has ended, or another worker has taken the delivery over.
    #[error("this claim has ended: claim the delivery again")]
    ClaimLost,
    /// A delivery in this state cannot be resent.
    #[error(
        "this delivery is {0}: only a finished one can be resent, and one that was sent needs `force`"
    )]
    DeliveryNotResendable(&'static str),
    /// The invitation no longer needs this email.
    #[error(
        "the invitation no longer needs this email: it was answered or revoked, has expired, or was resent \
         with a new link"
    )]
    DeliverySuperseded,
    /// The delivery was started this many times, which is the limit.
    #[error("this delivery was started {0} times, which is the limit")]
    DeliveryResentTooOften(i32),
    /// The address has reached its daily limit of emails. It may get the next email after this time.
    #[error("this address has reached its daily rate limit of emails: try again later")]
    TooManyMails(Duration),
    /// The address is on the suppression list.
    #[error("the address is on the suppression list: ask a platform operator to remove it")]
    AddressSuppressed,
    /// The address is not on the suppression list.
    #[error("the address is not on the suppression list")]
    SuppressionNotFound,
    /// Only the person or an operator can allow emails to the address.
    #[error("only the recipient or a platform operator can allow emails to this address")]
    SuppressionKept,
    /// Emails to the address were allowed again within the last day.
    #[error("emails to this address were allowed again within the last day")]
    AllowedTooOften(Duration),
    /// The token of an unsubscribe link is not valid.
    #[error("the link is not valid")]
    LinkInvalid,
    /// A webhook request is not from the configured email provider.
    #[error("the request does not match the setting bounce_webhook")]
    WebhookUnauthenticated,
    /// There is no such dead letter.
    #[error("there is no such dead letter")]
    DeadLetterNotFound,
    /// The dead letter was replayed or discarded before.
    #[error("this dead letter was replayed or discarded before")]
    DeadLetterDecided,
    /// The dead letter is not a message of Usher, so it can only be discarded.
    #[error("this dead letter is not a message of Usher: it can only be discarded")]
    DeadLetterUnreadable,
    /// The event of the dead letter is still in the outbox after an earlier replay.
    #[error("the same event was replayed before and is still on its way: try again in a moment")]
    DeadLetterOnItsWay,
    /// There is no template of this name, or no override of it at this place.
    #[error("there is no such template")]
    TemplateNotFound,
    /// There is no such organisation, or the caller may not see it.
    #[error("there is no such organisation")]
    OrganisationNotFound,
    /// The template or sender has changed since the caller read it.
    #[error("it has changed since you read it: read it again, then repeat your change")]
    EtagMismatch,
    /// The organisation has no sender of its own.
    #[error("this organisation has no sender of its own")]
    SenderNotFound,
    /// The organisation or application has reached this limit of overridden templates.
    #[error("no more templates can be overridden here: the limit is {0}")]
    TemplateLimitReached(u64),
    /// The machine has no random bytes, which a `Message-ID` needs.
    #[error("the machine has no random bytes")]
    NoRandomness,
    /// Another service failed with this code, or did not answer.
    #[error("a service that this call needs is unavailable: try again in a moment")]
    PeerUnavailable(Code),
    /// The database failed or is unavailable.
    #[error(transparent)]
    Database(#[from] db::DbErr),
    /// A built-in template failed.
    #[error(transparent)]
    Template(#[from] crate::engine::Error),
}

impl Error {
    /// Adds the scope that would do, if the caller is a service account without it.
    ///
    /// Use it for a missing resource as for a hidden one, so that the two cannot be told apart.
    pub(crate) fn naming_scope(self, caller: &Caller, scope: &'static str) -> Self {
        if caller.is_person() || caller.has_scope(scope) {
            return self;
        }
        Self::WithoutScope(Box::new(self), scope)
    }
}

impl From<Error> for Status {
    #[rustfmt::skip]
    fn from(error: Error) -> Self {
        let message = error.to_string();
        let (error, scope) = match error {
            Error::WithoutScope(error, scope) => (*error, Some(scope)),
            error => (error, None),
        };
        let (code, reason, mut metadata, retry_after) = match &error {
            Error::Invalid(fields) => return service::invalid(fields),
            Error::Database(cause) if db::is_unavailable(cause) => return service::unavailable(cause),
            Error::Database(cause) => return service::internal(cause),
            Error::Template(cause) => return service::internal(cause),
            Error::NoRandomness | Error::WithoutScope(..) => return service::internal(&error),
            Error::PeerUnavailable(code) => {
                tracing::warn!(?code, "another service is unavailable");
                (Code::Unavailable, ErrorReason::PeerUnavailable, vec![], Some(Duration::from_secs(1)))
            }
            Error::ScopeMissing(scope) => (Code::PermissionDenied, ErrorReason::ScopeMissing, vec![("required", (*scope).to_owned())], None),
            Error::PermissionMissing(permission) | Error::SenderAddressNotAllowed(permission) => (Code::PermissionDenied, ErrorReason::PermissionMissing, vec![("permission", (*permission).to_owned())], None),
            Error::RequestIdReused => (Code::AlreadyExists, ErrorReason::RequestIdReused, vec![], None),
            Error::RecentSignInRequired => (Code::FailedPrecondition, ErrorReason::RecentSignInRequired, vec![], None),
            Error::DeliveryNotFound => (Code::NotFound, ErrorReason::DeliveryNotFound, vec![], None),
            Error::DeliveryClaimed(left) => (Code::Aborted, ErrorReason::DeliveryClaimed, vec![], Some(*left)),
            Error::ClaimLost => (Code::Aborted, ErrorReason::ClaimLost, vec![], None),
            Error::DeliveryNotResendable(state) => (Code::FailedPrecondition, ErrorReason::DeliveryNotResendable, vec![("state", (*state).to_owned())], None),
            Error::DeliverySuperseded => (Code::FailedPrecondition, ErrorReason::DeliverySuperseded, vec![], None),
            Error::DeliveryResentTooOften(limit) => (Code::FailedPrecondition, ErrorReason::DeliveryResentTooOften, vec![("limit", limit.to_string())], None),
            Error::TooManyMails(left) => (Code::ResourceExhausted, ErrorReason::TooManyMails, vec![], Some(*left)),
            Error::AddressSuppressed => (Code::FailedPrecondition, ErrorReason::AddressSuppressed, vec![], None),
            Error::SuppressionNotFound => (Code::NotFound, ErrorReason::SuppressionNotFound, vec![], None),
            Error::SuppressionKept => (Code::FailedPrecondition, ErrorReason::SuppressionKept, vec![], None),
            Error::AllowedTooOften(left) => (Code::ResourceExhausted, ErrorReason::AllowedTooOften, vec![], Some(*left)),
            Error::LinkInvalid => (Code::NotFound, ErrorReason::LinkInvalid, vec![], None),
            Error::WebhookUnauthenticated => (Code::Unauthenticated, ErrorReason::WebhookUnauthenticated, vec![], None),
            Error::DeadLetterNotFound => (Code::NotFound, ErrorReason::DeadLetterNotFound, vec![], None),
            Error::DeadLetterDecided => (Code::FailedPrecondition, ErrorReason::DeadLetterDecided, vec![], None),
            Error::DeadLetterUnreadable => (Code::FailedPrecondition, ErrorReason::DeadLetterUnreadable, vec![], None),
            Error::DeadLetterOnItsWay => (Code::Aborted, ErrorReason::DeadLetterOnItsWay, vec![], Some(Duration::from_secs(1))),
            Error::TemplateNotFound => (Code::NotFound, ErrorReason::TemplateNotFound, vec![], None),
            Error::OrganisationNotFound => (Code::NotFound, ErrorReason::OrganisationNotFound, vec![], None),
            Error::EtagMismatch => (Code::Aborted, ErrorReason::EtagMismatch, vec![], None),
            Error::SenderNotFound => (Code::NotFound, ErrorReason::SenderNotFound, vec![], None),
            Error::TemplateLimitReached(limit) => (Code::ResourceExhausted, ErrorReason::TemplateLimitReached, vec![("limit", limit.to_string())], None),
        };
        metadata.extend(scope.map(|scope| ("scope", scope.to_owned())));
        service::refusal(DOMAIN, code, reason, message, &metadata, retry_after)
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
