use api::notification::v1::{AllowMailsRequest, AllowMailsResponse};
use cache::RateLimited;
use kernel::{AuditAction, Fields, Malformed, parse_id};
use service::{Caller, CallerKind, rate_limits::hashed};

use crate::{
    Notification,
    audit::{self, AuditTarget},
    deliveries::find_to_resend,
    entity::suppression::{self, Model, Reason},
    error::Error,
    rate_limits::LIFTED_SUPPRESSIONS,
};

/// Lets emails go to an address again.
///
/// | Reason of the suppression | It can be lifted by |
/// |---|---|
/// | a bounce | the person, and callers with `deliveries.resend` for a delivery to the address |
/// | a complaint, unsubscribing | the person |
/// | an operator's decision | nobody here |
///
/// Emails to a dead mailbox harm the platform's reputation. So this works once a day for each address, whichever
/// organisation asks.
pub(crate) async fn allow_mails(
    notification: &Notification,
    caller: &Caller,
    request: AllowMailsRequest,
) -> Result<AllowMailsResponse, Error> {
    let AllowMailsRequest { delivery_id } = request;
    let is_own = delivery_id.is_empty();
    let email = match &caller.kind {
        CallerKind::Person { email, .. } if is_own => email.to_string(),
        _ if is_own => return Err(Fields::rejected("delivery_id", Malformed("a UUID")).into()),
        _ => {
            let id = Fields::only("delivery_id", parse_id(&delivery_id))?;
            find_to_resend(notification, caller, id).await?.recipient
        }
    };
    let database = notification.database.read();
    let listed = suppression::listed_as(database, &notification.suppression_key, &email).await?;
    let Some(found) = suppression::find(database, &listed).await? else {
        return Ok(AllowMailsResponse {});
    };
    remaining_reason(&found, is_own)?;
    let counted = LIFTED_SUPPRESSIONS.check(&notification.cache, hashed(&email)).await;
    counted.map_err(|limited| match limited {
        RateLimited::Exceeded(retry_after) => Error::AllowedTooOften(retry_after),
        RateLimited::Unavailable(_) => Error::PeerUnavailable(tonic::Code::Unavailable),
    })?;

    let tx = notification.database.begin().await?;
    // A complaint may have arrived in the meantime.
    if let Some(found) = suppression::lock(&tx, &listed).await? {
        suppression::lift(&tx, &listed, remaining_reason(&found, is_own)?).await?;
        let action = AuditAction::SuppressionsLift;
        let target = AuditTarget::Suppression(&found, found.reason);
        audit::record(&tx, &notification.clock, Some(caller), action, target).await?;
    }
    tx.commit().await?;
    Ok(AllowMailsResponse {})
}

/// Returns the reason that stays after emails are allowed. Fails if the caller cannot lift the suppression.
fn remaining_reason(found: &Model, is_own: bool) -> Result<Option<Reason>, Error> {
    match (found.reason, found.further_reason) {
        (Reason::Manual, _) | (_, Some(Reason::Manual)) => Err(Error::SuppressionKept),
        _ if is_own => Ok(None),
        _ => found.without(Reason::Bounced).map_err(|_| Error::SuppressionKept),
    }
}

#[cfg(test)]
mod tests;
