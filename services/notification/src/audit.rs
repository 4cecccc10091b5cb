//! Reports actions on emails and on the suppression list to the organisation service, which keeps the audit log.

use api::notification::v1::MailActionTaken;
use db::{DbErr, Transaction};
use kernel::{AuditAction, Clock};
use sea_orm::ActiveEnum as _;
use service::{Caller, CallerKind, Event};

use crate::{
    domain::place::PLATFORM,
    entity::{delivery, suppression},
};

/// The emails or addresses of an action. The audit log names no address, because it cannot be erased there.
pub(crate) enum AuditTarget<'a> {
    Delivery(&'a delivery::Model),
    /// A suppression, and the added or lifted reason. It holds for all tenants, so the platform gets the record.
    Suppression(&'a suppression::Model, suppression::Reason),
    Count(u64),
}

/// Publishes `notification.mail_action.taken.v1`. Without a caller, the actor is Usher itself.
pub(crate) async fn record(
    tx: &Transaction,
    clock: &Clock,
    caller: Option<&Caller>,
    action: AuditAction,
    target: AuditTarget<'_>,
) -> Result<(), DbErr> {
    let mut event = MailActionTaken {
        action: action.as_str().to_owned(),
        organisation_id: PLATFORM.to_string(),
        actor_id: caller.map(|it| it.subject).unwrap_or_default().to_string(),
        by_service_account: caller.is_some_and(|it| matches!(it.kind, CallerKind::Service { .. })),
        count: 1,
        ..Default::default()
    };
    let subject = match target {
        AuditTarget::Delivery(row) => {
            event.organisation_id = row.organisation_id.to_string();
            event.delivery_id = row.id.to_string();
            row.organisation_id
        }
        AuditTarget::Suppression(row, reason) => {
            event.delivery_id = row.delivery_id.map(|id| id.to_string()).unwrap_or_default();
            event.suppression_id = row.id.to_string();
            event.suppression_reason = reason.to_value();
            row.id
        }
        AuditTarget::Count(count) => {
            event.count = count;
            PLATFORM
        }
    };
    // The event needs no queue, because its consumer pulls what it has missed.
    let event = Event::optional(api::events::MAIL_ACTION_TAKEN, subject, &event);
    service::publish(tx, clock, [event]).await
}

#[cfg(test)]
mod tests {
    use sea_orm::EntityTrait as _;
    use testkit::TestInfra;

    use super::*;
    use crate::testing::TestService;

    testkit::on_both_databases!(the_event_needs_no_queue_and_can_be_pulled);

    async fn the_event_needs_no_queue_and_can_be_pulled(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let service = &fixture.notification;
        let tx = service.database.begin().await.unwrap();
        let action = AuditAction::DeliveriesDrop;
        record(&tx, &service.clock, None, action, AuditTarget::Count(1)).await.unwrap();
        let event = db::outbox::Entity::find().one(&*tx).await.unwrap().unwrap();
        assert!(!event.must_arrive);
        assert!(api::events::LOGGED.contains(&event.routing_key.as_str()));
    }
}
