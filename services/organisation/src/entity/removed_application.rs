use kernel::{Duration, Time};
use sea_orm::entity::prelude::*;

/// The time after which a row goes even if nobody has seen the end of its last callback.
const MAX_AGE: Duration = Duration::days(30);

/// A removed application, until its last access callback is delivered or dead-lettered.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "removed_applications")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub organisation_id: Uuid,
    pub access_url: String,
    /// The number from which the callback secret is derived.
    pub secret_generation: i32,
    pub removed_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Deletes the rows whose last callback was lost.
pub(crate) async fn prune(connection: &db::Connection, now: Time) -> Result<(), DbErr> {
    let old = Entity::delete_many().filter(Column::RemovedAt.lte(now - MAX_AGE));
    old.exec(connection).await.map(drop)
}
