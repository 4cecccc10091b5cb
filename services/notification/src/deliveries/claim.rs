use api::notification::v1::{
    BatchClaimDeliveriesRequest, BatchClaimDeliveriesResponse, ClaimDeliveryRequest,
    ClaimDeliveryResponse,
};
use service::{Caller, batch};

use super::{claim_request::ClaimRequest, exactly_one_email::claim_all, require_worker};
use crate::{Notification, error::Error};

/// Finds or creates the delivery of an event and a recipient, and claims it for sending.
///
/// Only one call at a time holds the claim for an event and a recipient. The claim lasts one minute after it was
/// taken or extended. An email that has crashed 20 workers in a row fails.
///
/// A delivery in a final state is answered without a claim, so an event that arrives again sends nothing. There
/// are two exceptions. An abandoned delivery starts again when an operator has replayed its event. A delivery
/// that failed as lost continues when its message turns up.
///
/// An address on the suppression list gets no email. If it has only unsubscribed, it gets no reminders. Every
/// reminder that is sent has a link to unsubscribe.
///
/// An email from before a restore is held until the operator decides about it.
///
/// Needs the scope `deliveries.write`. Events: `notification.delivery.suppressed.v1` or `….failed.v1`, if the
/// call leads to such a state.
pub(crate) async fn claim_delivery(
    notification: &Notification,
    caller: &Caller,
    request: ClaimDeliveryRequest,
) -> Result<ClaimDeliveryResponse, Error> {
    let mail = ClaimRequest::parse(caller, request)?;
    batch::only(claim_all(notification, &[mail]).await?)
}

/// Claims up to 100 deliveries in one transaction, each as [`claim_delivery`] does.
pub(crate) async fn claim_deliveries(
    notification: &Notification,
    caller: &Caller,
    request: BatchClaimDeliveriesRequest,
) -> Result<BatchClaimDeliveriesResponse, Error> {
    let BatchClaimDeliveriesRequest { requests } = request;
    batch::require_at_most(&requests, batch::MAX_REQUESTS)?;
    require_worker(caller)?;
    let (indices, mails) = batch::parse(requests, |request| ClaimRequest::parse(caller, request));
    let outcomes = claim_all(notification, &mails).await?;
    Ok(BatchClaimDeliveriesResponse { responses: batch::responses(indices, outcomes) })
}

#[cfg(test)]
mod tests;
