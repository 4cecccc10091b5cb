use api::identity::v1 as proto;
use kernel::Time;
use sea_orm::{IntoActiveModel as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::entity::{former_address, imported_person, user};

/// An account that was removed.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "former_users")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub created_at: DateTimeUtc,
    pub removed_at: DateTimeUtc,
    pub is_erased: bool,
    pub replaced_by: Option<Uuid>,
    /// Set if the account was erased after its removal.
    pub erased_at: Option<DateTimeUtc>,
    /// The time at which the other services next clear the person's data. `None` if nothing is left to clear.
    pub clear_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The reason why an account is removed.
#[derive(Clone, Copy)]
pub(crate) enum RemovalReason {
    Erased,
    Unused,
    /// It was never used, and this user has taken its address or its SCIM user.
    ReplacedBy(Uuid),
}

/// Removes a user, whose row must be locked. Only the identifier is kept, so that nothing matches the person
/// any more.
pub(crate) async fn remove_user(
    tx: &db::Transaction,
    user: &user::Model,
    reason: RemovalReason,
    now: Time,
) -> Result<(), DbErr> {
    let is_erased = matches!(reason, RemovalReason::Erased);
    if !is_erased {
        former_address::delete_all(tx, user.id).await?;
    }
    let former = Model {
        id: user.id,
        created_at: user.created_at,
        removed_at: now.max(user.updated_at),
        is_erased,
        erased_at: None,
        clear_at: is_erased.then_some(now),
        replaced_by: if let RemovalReason::ReplacedBy(id) = reason { Some(id) } else { None },
    };
    Entity::insert(former.into_active_model()).exec_without_returning(&**tx).await?;
    if let RemovalReason::ReplacedBy(present) = reason {
        // A SCIM user can move twice, and its first `id` must keep working.
        let earlier = Entity::update_many().col_expr(Column::ReplacedBy, Expr::value(present));
        earlier.filter(Column::ReplacedBy.eq(user.id)).exec(&**tx).await?;
    }
    imported_person::clear(tx, user.id).await?;
    user::Entity::delete_by_id(user.id).exec(&**tx).await.map(drop)
}

/// Records as removed those accounts that only other services know, because a restore has lost them.
pub(crate) async fn record_lost(
    tx: &db::Transaction,
    ids: &[Uuid],
    now: Time,
) -> Result<(), DbErr> {
    let present = db::by_keys::<user::Entity, _>(tx, &[user::Column::Id], ids.to_vec());
    let present: Vec<Uuid> =
        present.select_only().column(user::Column::Id).into_tuple().all(&**tx).await?;
    let rows = ids.iter().filter(|id| !present.contains(id)).map(|&id| Model {
        id,
        created_at: now,
        removed_at: now,
        is_erased: false,
        replaced_by: None,
        erased_at: None,
        clear_at: None,
    });
    // Accounts that were removed in another way keep their rows.
    let rows = Vec::from_iter(rows.map(ActiveModel::from));
    db::insert_all(tx, rows).await.map(drop)
}

/// Returns the latest unused accounts whose address a user has taken.
pub(crate) async fn replaced_by(
    connection: &db::Connection,
    id: Uuid,
) -> Result<Vec<Model>, DbErr> {
    let replaced =
        Entity::find().filter(Column::ReplacedBy.eq(id)).order_by_desc(Column::RemovedAt);
    replaced.limit(former_address::MAX_FORMER_ADDRESSES).all(connection).await
}

/// Queues the erasure of the matching accounts that were only removed so far, and returns them.
pub(crate) async fn mark_erased(
    tx: &db::Transaction,
    which: Expr,
    at: Time,
) -> Result<Vec<Model>, DbErr> {
    Entity::update_many()
        .col_expr(Column::IsErased, Expr::value(true))
        .col_expr(Column::ErasedAt, Expr::value(at))
        .col_expr(Column::ClearAt, Expr::value(at))
        .filter(which)
        .filter(Column::IsErased.eq(false))
        .exec_with_returning(&**tx)
        .await
}

/// Queues all finished erasures again. Another service's backup may be older than this one's.
pub(crate) async fn repeat_erasures(connection: &db::Connection) -> Result<(), DbErr> {
    let finished = Entity::update_many()
        .col_expr(Column::ClearAt, Expr::value(Time::UNIX_EPOCH))
        .filter(Column::IsErased.eq(true))
        .filter(Column::ClearAt.is_null());
    finished.exec(connection).await.map(drop)
}

impl From<Model> for proto::User {
    fn from(user: Model) -> Self {
        Self {
            id: user.id.to_string(),
            status: proto::UserStatus::Disposed.into(),
            created_at: Some(api::timestamp(user.created_at)),
            updated_at: Some(api::timestamp(user.removed_at)),
            erased: user.is_erased,
            replaced_by_id: user.replaced_by.map(|id| id.to_string()).unwrap_or_default(),
            ..Self::default()
        }
    }
}
