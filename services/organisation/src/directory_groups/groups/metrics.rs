//! The gauges about what directories have done.

use sea_orm::{QueryOrder as _, entity::prelude::*};
use service::Gauge;

use crate::{
    Organisations,
    entity::{directory, directory_loss::LOSS_RETENTION, group_queue, ownerless_root},
};

pub(crate) async fn measure(service: &Organisations) -> Result<(), DbErr> {
    let mass_removals = Gauge::new(
        "usher_directory_mass_removals",
        "Directories of the platform that have had a mass removal within the last hour",
    );
    let ownerless = Gauge::new(
        "usher_organisations_ownerless",
        "Root organisations whose last owner a directory has deactivated or removed",
    );
    let oldest = Gauge::new(
        "usher_group_changes_oldest_seconds",
        "How long the first person has waited for the roles of their groups to follow a change",
    );
    let database = service.database.read();
    let now = service.clock.now();
    let is_recent = directory::Column::MassRemovalAt.gt(now - LOSS_RETENTION);
    // A root's own directory is that root's to watch.
    let count = directory::Entity::find()
        .filter(is_recent)
        .filter(directory::Column::RootId.is_null())
        .count(database)
        .await?;
    mass_removals.set(&[], count as f64);
    ownerless.set(&[], ownerless_root::open(database, now).count(database).await? as f64);
    let first = group_queue::Entity::find().order_by_asc(group_queue::Column::QueuedAt);
    let age = first.one(database).await?.map(|it| (now - it.queued_at).as_seconds_f64());
    oldest.set(&[], age.unwrap_or_default().max(0.0));
    Ok(())
}
