//! Why an invitation is not accepted, and whether another email would reach its address.

use std::time::Duration;

use api::{
    notification::v1::{
        BatchGetSuppressionReasonsRequest, ListSuppressionsRequest, SuppressionReason,
        suppression_service_client::SuppressionServiceClient,
    },
    organisation::v1::{DiagnosisReason as Reason, ErrorReason, Invitation},
};
use kernel::{Time, Uuid};
use sea_orm::{ColumnTrait as _, DbErr, QueryFilter as _};
use service::deadline;
use tonic::Status;

use crate::{
    Organisations,
    entity::{
        invitation::{DeliveryState, Model, State, paced},
        queued_mail,
    },
    error::Error,
    foundation::call::Call,
};

/// Internal: wait for the notification service, before a resend or a diagnosis goes on without it.
pub(crate) const NOTIFICATION_TIMEOUT: Duration = Duration::from_secs(2);

/// Returns those of the invitations whose email has waited since `limit`, and not just for its turn.
pub(super) async fn find_delayed(
    connection: &db::Connection,
    rows: &[Model],
    limit: Time,
) -> Result<Vec<Uuid>, DbErr> {
    let mut late = Vec::from_iter(rows.iter().filter(|it| it.is_delayed(limit)).map(|it| it.id));
    if !late.is_empty() {
        let mails = paced(limit).filter(queued_mail::Column::InvitationId.is_in(late.clone()));
        let mails = mails.all(connection).await?;
        late.retain(|id| mails.iter().all(|it| it.invitation_id != *id));
    }
    Ok(late)
}

/// Returns the reason for an invitation that has no obstacle.
pub(super) fn of_state(row: &Model, delayed: &[Uuid], now: Time) -> Reason {
    match (row.state_at(now), of_lost_email(row.delivery_state, &row.delivery_reason)) {
        (State::Accepted, _) => Reason::Unspecified,
        (State::Declined, _) => Reason::InvitationDeclined,
        (State::Revoked, _) => Reason::InvitationRevoked,
        (_, Some(lost)) => lost,
        (State::Expired, _) => Reason::InvitationExpired,
        _ if delayed.contains(&row.id) => Reason::EmailDelayed,
        _ if row.delivery_state == Some(DeliveryState::Queued) => Reason::EmailQueued,
        _ => Reason::InvitationPending,
    }
}

/// Returns the reason for the error with which an acceptance would fail.
pub(super) fn of_obstacle(error: &Error) -> Reason {
    match error.reason() {
        Some(ErrorReason::OrganisationArchived) => Reason::OrganisationArchived,
        Some(ErrorReason::OrganisationSuspended) => Reason::OrganisationSuspended,
        Some(ErrorReason::DomainNotAllowed) => Reason::DomainNotAllowed,
        Some(ErrorReason::MembershipSuspended) => Reason::MembershipSuspended,
        Some(ErrorReason::MembershipOutlastsOffer) => Reason::MembershipOutlastsOffer,
        Some(ErrorReason::InvitationSuperseded) => Reason::InvitationExpired,
        Some(ErrorReason::JoinLinkFull | ErrorReason::JoinLinkRoleAdministrative) => {
            Reason::JoinLinkUnusable
        }
        _ if matches!(error, Error::ApplicationUnavailable) => Reason::ApplicationUnavailable,
        _ => Reason::InviterLostRights,
    }
}

/// Returns the reason if an email should have arrived, and will not.
pub(crate) fn of_lost_email(state: Option<DeliveryState>, keyword: &str) -> Option<Reason> {
    use DeliveryState::{Bounced, Failed, Suppressed};
    match (state?, keyword) {
        (Failed | Bounced, "address") | (Suppressed, "bounced" | "complained" | "manual") => {
            Some(Reason::AddressSuppressed)
        }
        (Failed | Bounced, _) | (Suppressed, "restore_held" | "restore_dropped") => {
            Some(Reason::EmailUndelivered)
        }
        _ => None,
    }
}

/// Returns why an address gets no email now, as the keyword of a delivery. No transaction may be open.
pub(crate) async fn find_suppression(
    service: &Organisations,
    email: &str,
) -> Result<Option<&'static str>, Status> {
    // Without an address, the request would ask for the whole list.
    if email.is_empty() {
        return Ok(None);
    }
    let request = ListSuppressionsRequest { email: email.to_owned(), ..Default::default() };
    let peer = service.peers.notification(service.peers.own().await?);
    let listed = SuppressionServiceClient::new(peer).list_suppressions(request).await?;
    Ok(listed.into_inner().suppressions.first().and_then(|it| keyword_of(it.reason())))
}

/// Returns the keyword of a delivery for a suppression that stops every email.
fn keyword_of(reason: SuppressionReason) -> Option<&'static str> {
    match reason {
        SuppressionReason::Bounced => Some("bounced"),
        SuppressionReason::Complained => Some("complained"),
        SuppressionReason::Manual => Some("manual"),
        SuppressionReason::Unsubscribed | SuppressionReason::Unspecified => None,
    }
}

/// Refuses a resend that would end the earlier link and send nothing. No transaction may be open.
///
/// If the notification service does not answer, the resend goes ahead: its outage must not stop inviting.
pub(super) async fn require_reachable(service: &Organisations, email: &str) -> Result<(), Error> {
    match deadline::within(NOTIFICATION_TIMEOUT, find_suppression(service, email)).await {
        Some(Ok(Some(_))) => Err(Error::AddressSuppressed),
        _ => Ok(()),
    }
}

/// Returns those of a page's addresses that [`require_reachable`] would refuse. No transaction may be open.
///
/// It makes one call. Without an answer, it returns none.
pub(super) async fn find_unreachable(service: &Organisations, emails: Vec<String>) -> Vec<String> {
    if emails.is_empty() {
        return emails;
    }
    let request = BatchGetSuppressionReasonsRequest { emails: emails.clone() };
    let lookup = async {
        let peer = service.peers.notification(service.peers.own().await?);
        SuppressionServiceClient::new(peer).batch_get_suppression_reasons(request).await
    };
    let Some(Ok(answer)) = deadline::within(NOTIFICATION_TIMEOUT, Box::pin(lookup)).await else {
        return Vec::new();
    };
    let reasons = answer.into_inner().reasons.into_iter();
    let keywords = reasons.map(|it| SuppressionReason::try_from(it).ok().and_then(keyword_of));
    emails
        .into_iter()
        .zip(keywords)
        .filter_map(|(email, keyword)| keyword.and(Some(email)))
        .collect()
}

/// Clears `may_reissue` where [`require_reachable`] would refuse the resend. No transaction may be open.
///
/// Programs show no buttons, so they do not pay for the lookup.
pub(crate) async fn mark_suppressed(
    service: &Organisations,
    call: &Call,
    invitations: &mut [Invitation],
) {
    if !call.is_person() {
        return;
    }
    let emails =
        invitations.iter().filter(|it| it.may_reissue).map(|it| it.email.clone()).collect();
    let unreachable = find_unreachable(service, emails).await;
    for invitation in invitations {
        if invitation.may_reissue && unreachable.contains(&invitation.email) {
            invitation.may_reissue = false;
            invitation.is_reissue_suppressed = true;
        }
    }
}
