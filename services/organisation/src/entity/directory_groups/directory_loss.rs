use kernel::{Duration, Time};
use sea_orm::entity::prelude::*;

/// Time in which the people who lose access count towards a mass removal.
pub(crate) const LOSS_RETENTION: Duration = Duration::hours(1);

/// The last time that a directory has deactivated a person, or taken a role from them.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "directory_losses")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub directory_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub user_id: Uuid,
    pub lost_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Selects the losses of a directory that count now.
pub(crate) fn recent(directory: Uuid, now: Time) -> Select<Entity> {
    Entity::find()
        .filter(Column::DirectoryId.eq(directory))
        .filter(Column::LostAt.gt(now - LOSS_RETENTION))
}

pub(crate) async fn prune(database: &db::Database, now: Time) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::LostAt.lte(now - LOSS_RETENTION));
    db::prune(database, old).await
}
