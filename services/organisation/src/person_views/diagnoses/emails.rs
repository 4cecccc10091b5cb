//! The emails' part of a diagnosis. No event reports a deferral or a lifted suppression, so these are read live.

use api::{
    notification::v1::{
        Delivery, ListDeliveriesRequest, delivery_service_client::DeliveryServiceClient,
    },
    organisation::v1::{Diagnosis, DiagnosisReason as Reason},
};
use kernel::parse_id;
use sea_orm::EntityTrait as _;
use service::Auth;
use tonic::Status;

use super::{Reader, View};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        invitation::{self, DeliveryState},
        organisation::PLATFORM,
    },
    foundation::call::Call,
    invitations::diagnosis::{find_suppression, of_lost_email},
};

/// Brings the diagnoses of invitations up to date, and adds one if other emails do not reach the address.
pub(super) async fn check(
    service: &Organisations,
    call: &Call,
    view: &View,
    email: &str,
    diagnoses: &mut Vec<Diagnosis>,
) -> Result<(), Status> {
    if matches!(view.reader, Reader::Oneself) {
        return Ok(());
    }
    for diagnosis in diagnoses.iter_mut() {
        check_invitation(service, view, diagnosis).await?;
    }
    // The emails of the platform are those of accounts.
    let may_read = view.may(Permission::DeliveriesRead) && view.subtree != Some(PLATFORM);
    let is_told = diagnoses.iter().any(|it| it.reason() == Reason::AddressSuppressed);
    if email.is_empty() || !may_read || is_told {
        return Ok(());
    }
    let request = ListDeliveriesRequest {
        organisation_id: view.subtree.map(|id| id.to_string()).unwrap_or_default(),
        recipient: email.to_owned(),
        ..Default::default()
    };
    let last = newest(service, call.auth(), request).await?;
    let lost = of_lost_email(DeliveryState::from_event(last.state()), &last.reason);
    let is_staff = matches!(view.reader, Reader::Staff);
    // An administrator learns of a suppression only if an email of their organisation has caused or met it.
    let suppression = match is_staff || lost == Some(Reason::AddressSuppressed) {
        true => find_suppression(service, email).await?,
        false => None,
    };
    let has_own = !last.invitation_id.is_empty()
        && diagnoses.iter().any(|it| it.invitation_id == last.invitation_id);
    let reason = match lost {
        _ if suppression.is_some() => Reason::AddressSuppressed,
        Some(Reason::EmailUndelivered) if !has_own => Reason::EmailUndelivered,
        None if !has_own && is_deferred(&last) => Reason::EmailDelayed,
        _ => return Ok(()),
    };
    diagnoses.push(Diagnosis {
        reason: reason.into(),
        organisation_id: view.subtree.map(|id| id.to_string()).unwrap_or_default(),
        delivery_id: last.id,
        delivery_reason: suppression.filter(|_| is_staff).map_or(last.reason, str::to_owned),
        ..Default::default()
    });
    Ok(())
}

async fn check_invitation(
    service: &Organisations,
    view: &View,
    diagnosis: &mut Diagnosis,
) -> Result<(), Status> {
    let reason = diagnosis.reason();
    let is_queued = matches!(reason, Reason::EmailQueued | Reason::EmailDelayed);
    let needs_resend = matches!(reason, Reason::EmailUndelivered | Reason::InvitationExpired);
    // Another tenant's email may have caused a suppression. Only a reader whose resend it would refuse learns of it.
    let may_resend = needs_resend && view.may(Permission::InvitationsReissue);
    if is_queued {
        let request = ListDeliveriesRequest {
            organisation_id: diagnosis.organisation_id.clone(),
            invitation_id: diagnosis.invitation_id.clone(),
            ..Default::default()
        };
        let last = newest(service, service.peers.own().await?, request).await?;
        if is_deferred(&last) {
            diagnosis.set_reason(Reason::EmailDelayed);
            diagnosis.delivery_reason = last.reason;
        }
    } else if may_resend || reason == Reason::AddressSuppressed {
        let id = parse_id(&diagnosis.invitation_id).unwrap_or_default();
        let row = invitation::Entity::find_by_id(id).one(service.database.read()).await;
        let email = row.map_err(service::internal)?.map(|it| it.email).unwrap_or_default();
        if let Some(keyword) = find_suppression(service, &email).await? {
            diagnosis.set_reason(Reason::AddressSuppressed);
            if matches!(view.reader, Reader::Staff) {
                diagnosis.delivery_reason = keyword.to_owned();
            } else if needs_resend {
                diagnosis.delivery_reason.clear();
            }
        } else if reason == Reason::AddressSuppressed {
            diagnosis.set_reason(Reason::EmailUndelivered);
            diagnosis.delivery_reason.clear();
        }
    }
    Ok(())
}

/// Returns the newest matching delivery, or an empty one.
async fn newest(
    service: &Organisations,
    auth: Auth,
    filter: ListDeliveriesRequest,
) -> Result<Delivery, Status> {
    let order_by = "created_at desc".to_owned();
    let request = ListDeliveriesRequest { order_by, page_size: 1, ..filter };
    let mut client = DeliveryServiceClient::new(service.peers.notification(auth));
    Ok(client.list_deliveries(request).await?.into_inner().deliveries.pop().unwrap_or_default())
}

fn is_deferred(delivery: &Delivery) -> bool {
    DeliveryState::from_event(delivery.state()) == Some(DeliveryState::Queued)
        && !["", "resent", "held", "recovered"].contains(&delivery.reason.as_str())
}
