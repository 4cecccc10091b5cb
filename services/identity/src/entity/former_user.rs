use api::identity::v1 as proto;
use kernel::Time;
use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{imported_person, user};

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
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The reason why an account is removed.
#[derive(Clone, Copy)]
pub(crate) enum RemovalReason {
    Erased,
    Unused,
    /// It was never used, and this user has taken its address.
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
    let former = Model {
        id: user.id,
        created_at: user.created_at,
        removed_at: now.max(user.updated_at),
        is_erased: matches!(reason, RemovalReason::Erased),
        replaced_by: if let RemovalReason::ReplacedBy(id) = reason { Some(id) } else { None },
    };
    Entity::insert(former.into_active_model()).exec_without_returning(&**tx).await?;
    imported_person::clear(tx, user.id).await?;
    user::Entity::delete_by_id(user.id).exec(&**tx).await.map(drop)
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
