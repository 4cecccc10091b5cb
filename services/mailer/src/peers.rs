//! Calls to other services, and what their errors mean for a message.

use api::{
    identity::v1::{GetUserRequest, User, UserStatus},
    notification::v1::{
        WithdrawDeliveryRequest, WithdrawalReason, delivery_service_client::DeliveryServiceClient,
    },
};
use chrono::SecondsFormat;
use kernel::{EmailAddress, Time};
use prost_types::Timestamp;
use service::{Auth, HandlerError, Message};
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use crate::{Mailer, consumers::invitation_issued};

/// True if the same call may succeed later.
pub(crate) fn is_temporary(status: &Status) -> bool {
    !matches!(status.code(), Code::NotFound | Code::InvalidArgument)
}

/// Refuses a message because a call failed.
///
/// The reason names only the call and its code: another service's message could hold personal data.
///
/// `ABORTED` means that another worker has the delivery, and may have crashed. The message comes again when
/// that worker's claim may have ended. This wait does not count as an attempt.
pub(crate) fn call_error(call: &'static str, status: &Status) -> HandlerError {
    let what = format!("{call}: {:?}", status.code());
    if status.code() == Code::Aborted {
        let delay = status.get_details_retry_info().and_then(|info| info.retry_delay);
        return HandlerError::Defer(delay.unwrap_or_default(), what);
    }
    if is_temporary(status) { HandlerError::Retry(what) } else { HandlerError::Reject(what) }
}

/// Returns the response, or `None` if the resource was pruned, or deleted with its root. A replay would not help.
pub(crate) fn unless_deleted<T>(
    call: &'static str,
    answer: Result<T, Status>,
) -> Result<Option<T>, HandlerError> {
    match answer {
        Err(status) if status.code() == Code::NotFound => Ok(None),
        answer => answer.map(Some).map_err(|status| call_error(call, &status)),
    }
}

/// Refuses a message because the mailer got no token. The message is fine, so it is tried again. An operator
/// may have to repair the service account first.
pub(crate) fn token_error(status: &Status) -> HandlerError {
    HandlerError::Retry(format!("IssueServiceToken: {:?}", status.code()))
}

/// Refuses a message because an answer is incomplete. The answer may come from another version, in the middle
/// of an upgrade.
pub(crate) fn incomplete(call: &'static str) -> HandlerError {
    HandlerError::Retry(format!("{call}: the answer is incomplete"))
}

/// Returns the recipient of an email: the address, and the account that it belongs to.
///
/// Withdraws the delivery and returns `None` if the account is closed, or if `only_to` is another address.
pub(crate) async fn recipient(
    mailer: &Mailer,
    auth: Auth,
    cause: &Message,
    account_id: &str,
    address: &str,
    only_to: Option<&str>,
) -> Result<Option<(EmailAddress, User)>, HandlerError> {
    // An erasure clears the address.
    if address.is_empty() {
        return withdraw(mailer, auth, cause, WithdrawalReason::AccountClosed).await.map(|()| None);
    }
    let address = EmailAddress::parse(address).map_err(|_| {
        HandlerError::Reject("the recipient's email address is not valid".to_owned())
    })?;
    if only_to.is_some_and(|only| only != address.as_str()) {
        withdraw(mailer, auth, cause, WithdrawalReason::RecipientChanged).await?;
        return Ok(None);
    }
    let Some(user) = find_open_account(mailer, auth.clone(), cause, account_id).await? else {
        withdraw(mailer, auth, cause, WithdrawalReason::AccountClosed).await?;
        return Ok(None);
    };
    Ok(Some((address, user)))
}

/// Returns the account if it is active or invited. Other accounts get no email.
///
/// But a suspended account gets emails about invitations. Otherwise the state of the email would tell the inviter
/// that the account is suspended.
async fn find_open_account(
    mailer: &Mailer,
    auth: Auth,
    cause: &Message,
    id: &str,
) -> Result<Option<User>, HandlerError> {
    let answer =
        mailer.call(auth, GetUserRequest { id: id.to_owned(), ..Default::default() }).await;
    let answer = answer.map_err(|status| call_error("GetUser", &status))?;
    let user = answer.user.ok_or_else(|| incomplete("GetUser"))?;
    match user.status() {
        UserStatus::Active | UserStatus::Invited => Ok(Some(user)),
        UserStatus::Suspended if invitation_issued::KEYS.contains(&&*cause.routing_key) => {
            Ok(Some(user))
        }
        status @ (UserStatus::Suspended | UserStatus::Disposed) => {
            tracing::info!(
                account = status.as_str_name(),
                "the account is closed, so no email is sent"
            );
            Ok(None)
        }
        UserStatus::Unspecified => Err(incomplete("GetUser")),
    }
}

/// Formats a time for templates (RFC 3339). `None` if it is missing or out of range.
pub(crate) fn rfc3339(at: Option<Timestamp>) -> Option<String> {
    let at = at?;
    let time = Time::from_timestamp(at.seconds, u32::try_from(at.nanos).ok()?)?;
    Some(time.to_rfc3339_opts(SecondsFormat::Secs, true))
}

/// Withdraws the delivery of an event that needs no email any more, so that nobody waits for it.
pub(crate) async fn withdraw(
    mailer: &Mailer,
    auth: Auth,
    cause: &Message,
    reason: WithdrawalReason,
) -> Result<(), HandlerError> {
    tracing::info!(reason = reason.as_str_name(), "no email is needed any more");
    let request = WithdrawDeliveryRequest { event_id: cause.id.to_string(), reason: reason.into() };
    let mut client = DeliveryServiceClient::new(mailer.peers.notification(auth));
    let answer = client.withdraw_delivery(request).await;
    answer.map(|_| ()).map_err(|status| call_error("WithdrawDelivery", &status))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tonic_types::ErrorDetails;

    use super::*;

    #[test]
    fn a_delivery_of_another_worker_is_tried_again_when_its_claim_has_lapsed() {
        let left = Duration::from_secs(37);
        let details = ErrorDetails::with_retry_info(Some(left));
        let held = Status::with_error_details(Code::Aborted, "held", details);
        for (status, left) in [(held, left), (Status::aborted("held"), Duration::ZERO)] {
            let later = HandlerError::Defer(left, "ClaimDelivery: Aborted".to_owned());
            assert_eq!(call_error("ClaimDelivery", &status), later);
        }
    }
}
