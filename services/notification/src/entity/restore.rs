//! The table `restores`.

use db::Transaction;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::domain::delivery::Reason;

/// A restore from a backup. Emails that were asked for before it may have been sent after the backup.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "restores")]
pub(crate) struct Model {
    /// Earlier events have smaller identifiers, which they keep in every queue and when they are published again.
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub created_at: DateTimeUtc,
    /// `None` while the emails are held.
    pub decision: Option<HoldDecision>,
}

/// The operator's decision about the emails that are held after a restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub enum HoldDecision {
    /// The emails are sent.
    Release,
    /// The emails are not sent.
    Drop,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

pub(crate) async fn newest(connection: &db::Connection) -> Result<Option<Model>, DbErr> {
    Entity::find().order_by_desc(Column::Id).one(connection).await
}

/// Returns the reason not to send an email from before a restore. `None` after the release.
///
/// A decision waits for the transaction, so it finds the deliveries that were held in it.
pub(crate) async fn lock_reason(tx: &Transaction, id: Uuid) -> Result<Option<Reason>, DbErr> {
    let restore = Entity::find_by_id(id).lock_shared().one(&**tx).await?;
    Ok(restore.and_then(|it| match it.decision {
        None => Some(Reason::RestoreHeld),
        Some(HoldDecision::Drop) => Some(Reason::RestoreDropped),
        Some(HoldDecision::Release) => None,
    }))
}
