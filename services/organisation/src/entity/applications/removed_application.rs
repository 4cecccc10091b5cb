use kernel::{Duration, Time};
use sea_orm::entity::prelude::*;

/// Internal: retention of a removed application whose last access webhook is neither delivered nor dead-lettered.
const REMOVED_APPLICATION_RETENTION: Duration = Duration::days(30);

/// A removed application, until its last access webhook is delivered or dead-lettered.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "removed_applications")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub organisation_id: Uuid,
    pub access_url: String,
    /// For the webhooks about people that are still on their way.
    pub subject_source: String,
    /// The number from which the callback secret is derived.
    pub secret_generation: i32,
    pub chosen_callback_secret: Option<Vec<u8>>,
    pub removed_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Deletes the rows whose last callback was lost, and the secrets of removed applications.
pub(crate) async fn prune(database: &db::Database, now: Time) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::RemovedAt.lte(now - REMOVED_APPLICATION_RETENTION));
    db::prune(database, old).await?;
    crate::entity::callback_rotation::prune(database).await
}
