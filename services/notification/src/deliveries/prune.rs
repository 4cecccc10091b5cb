use db::DbErr;
use kernel::{Duration, Time, Uuid};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::{
    Notification,
    entity::{
        attempt,
        delivery::{Column, Entity, State},
    },
};

/// Retention of the delivery record of an email. It contains an address, also after its owner has left.
const DELIVERY_RETENTION: Duration = Duration::days(180);

/// The number of deliveries that are deleted in one transaction.
const BATCH_SIZE: u64 = 1_000;

/// Deletes the deliveries whose email was asked for more than 180 days ago, unless it is still to be sent.
pub(crate) async fn prune(notification: &Notification) -> Result<(), DbErr> {
    let oldest_kept = first_id_at(notification.clock.now() - DELIVERY_RETENTION);
    loop {
        let tx = notification.database.begin().await?;
        let old = Entity::find()
            .select_only()
            .column(Column::Id)
            .filter(Column::Id.lt(oldest_kept))
            .filter(Column::State.is_not_in([State::Queued, State::Sending]))
            .order_by_asc(Column::Id)
            .limit(BATCH_SIZE);
        let old: Vec<Uuid> = old.into_tuple().all(&*tx).await?;
        if old.is_empty() {
            return Ok(());
        }
        let attempts = attempt::Column::DeliveryId.is_in(old.iter().copied());
        attempt::Entity::delete_many().filter(attempts).exec(&*tx).await?;
        Entity::delete_many().filter(Column::Id.is_in(old)).exec(&*tx).await?;
        tx.commit().await?;
    }
}

/// Returns the smallest identifier of this moment: a UUIDv7 begins with its time in milliseconds (RFC 9562,
/// section 5.7).
fn first_id_at(time: Time) -> Uuid {
    Uuid::from_u128(u128::try_from(time.timestamp_millis()).unwrap_or_default() << 80)
}

#[cfg(test)]
mod tests {
    use api::notification::v1::AttemptOutcome;
    use testkit::TestInfra;

    use super::*;
    use crate::testing::TestService;

    testkit::on_both_databases!(only_old_deliveries_that_have_ended_are_deleted);

    async fn only_old_deliveries_that_have_ended_are_deleted(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let waiting = fixture.claim(&fixture.new_mail()).await.delivery.unwrap();
        let old = fixture.attempt(&fixture.new_mail(), AttemptOutcome::Sent, "").await;
        fixture.pass(Duration::days(1));
        let young = fixture.attempt(&fixture.new_mail(), AttemptOutcome::Sent, "").await;
        fixture.pass(DELIVERY_RETENTION - Duration::hours(1));
        prune(&fixture.notification).await.unwrap();
        let database = fixture.notification.database.read();
        let left = Entity::find().order_by_asc(Column::Id).all(database).await.unwrap();
        let left: Vec<_> = left.into_iter().map(|row| row.id.to_string()).collect();
        assert_eq!(left, [waiting.id, young.id]);
        let attempts = attempt::Entity::find().all(database).await.unwrap();
        assert!(attempts.iter().all(|attempt| attempt.delivery_id.to_string() != old.id));
    }
}
