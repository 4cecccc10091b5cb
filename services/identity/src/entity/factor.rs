use api::identity::v1::FactorKind;
use sea_orm::{QueryOrder, entity::prelude::*};
use serde::{Deserialize, Serialize};

/// Passkeys and authenticator apps of one person.
pub(crate) const MAX_FACTORS: usize = 20;

/// A passkey, an authenticator app or a recovery code. Lock the user's row before changing one.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel, Serialize, Deserialize)]
#[sea_orm(table_name = "factors")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub user_id: Uuid,
    pub kind: Kind,
    /// The name that the person has given it. May be empty.
    pub display_name: String,
    /// The public key of a passkey as JSON, the encrypted secret of an app, or the hash of a recovery code.
    pub data: Vec<u8>,
    /// The time step of the last code of an app. Only later codes work.
    pub last_step: i64,
    pub created_at: DateTimeUtc,
    pub last_used_at: Option<DateTimeUtc>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum, Serialize, Deserialize)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum Kind {
    Passkey,
    App,
    RecoveryCode,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Creates a factor without a name that was never used.
    pub(crate) fn new(clock: &kernel::Clock, user_id: Uuid, kind: Kind, data: Vec<u8>) -> Self {
        Self {
            id: clock.new_id(),
            user_id,
            kind,
            display_name: String::new(),
            data,
            last_step: 0,
            created_at: clock.now(),
            last_used_at: None,
        }
    }

    /// Returns the kind for the API. `None` for a recovery code: the API only counts those.
    pub(crate) fn api_kind(&self) -> Option<FactorKind> {
        match self.kind {
            Kind::Passkey => Some(FactorKind::Passkey),
            Kind::App => Some(FactorKind::App),
            Kind::RecoveryCode => None,
        }
    }
}

/// Returns all factors of a user, the oldest first.
pub(crate) async fn of_user(connection: &db::Connection, user: Uuid) -> Result<Vec<Model>, DbErr> {
    Entity::find().filter(Column::UserId.eq(user)).order_by_asc(Column::Id).all(connection).await
}
