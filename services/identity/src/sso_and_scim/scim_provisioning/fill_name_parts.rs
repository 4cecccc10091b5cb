use std::time::Duration;

use api::identity::v1::UserChange;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::Timer;

use crate::{
    Identity,
    domain::name_parts::with_fitting_parts,
    entity::{scim_user, user},
    foundation::events::{Actor, publish_as},
};

const BATCH: u64 = 100;

/// Returns the timer that completes the names that releases up to 0.4.0 have stored.
pub(crate) fn timer(identity: Identity) -> Timer {
    let timer = Timer::polling("identity.name-parts", identity, |it| Box::pin(fill_name_parts(it)));
    timer.every(Duration::from_secs(10))
}

/// Gives one batch of accounts the given and family name of their SCIM record, unless their name was edited.
///
/// Returns false if nothing was left. Event: `identity.user.changed.v1`.
pub(super) async fn fill_name_parts(identity: &Identity) -> Result<bool, DbErr> {
    // With a parameter, the databases would not use the partial index.
    let is_due = Expr::cust("name_version = 0 AND provisioned_by IS NOT NULL");
    let due = user::Entity::find().filter(is_due).order_by_asc(user::Column::Id).limit(BATCH);
    let Some((tx, accounts)) = db::lock_batch(&identity.database, due).await? else {
        return Ok(false);
    };
    let keys = Vec::from_iter(accounts.iter().filter_map(|it| Some((it.id, it.provisioned_by?))));
    let records = scim_user::by_keys(&tx, keys).await?;
    for before in accounts {
        let mut after = user::Model { name_version: 1, ..before.clone() };
        if let Some(record) = records.iter().find(|it| it.user_id == before.id)
            && let Some(recorded) = scim_user::name_of(&record.parse_record()?)
        {
            after.set_name(with_fitting_parts(before.name(), &recorded));
        }
        let fields = user::changed_fields(&before, &after);
        if !fields.is_empty() {
            after.updated_at = before.next_update(identity.clock.now());
            let by = before.provisioned_by.map(Actor::Directory);
            publish_as(identity, &tx, UserChange::Updated, before.id, fields, by).await?;
        }
        user::save(&tx, &before, &after).await?;
    }
    tx.commit().await.map(|()| true)
}
