use api::identity::v1::{AuthoriseRequest, DeviceLogin};
use db::{Database, Transaction};
use kernel::Time;
use prost::Message as _;
use sea_orm::{ExprTrait as _, entity::prelude::*, sea_query::Expr};

use crate::domain::user_code::UserCode;

/// A sign-in that a client has begun, and that a person approves in a browser.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "device_logins")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// The keyed hash of the code that the person enters.
    pub code_hash: Vec<u8>,
    /// The name of the client; may be empty.
    pub device_name: String,
    /// The network that the client calls from.
    pub ip_address: String,
    /// The session in which the person has decided. `None` until then.
    pub session_id: Option<Uuid>,
    pub is_approved: bool,
    pub created_at: DateTimeUtc,
    /// The last time at which the client asked for its tokens before the decision.
    pub polled_at: Option<DateTimeUtc>,
    /// The time at which the client got its tokens.
    pub used_at: Option<DateTimeUtc>,
    pub expires_at: DateTimeUtc,
    /// The encoded `AuthoriseRequest` of an application. `None` for a sign-in to Usher itself.
    pub authorisation: Option<Vec<u8>>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    pub(crate) fn is_denied(&self) -> bool {
        self.session_id.is_some() && !self.is_approved
    }

    /// Returns the application's request. It is empty for a sign-in to Usher itself.
    pub(crate) fn request(&self) -> Result<AuthoriseRequest, DbErr> {
        AuthoriseRequest::decode(self.authorisation.as_deref().unwrap_or_default())
            .map_err(|error| DbErr::Type(error.to_string()))
    }

    /// Returns what the person sees before they decide.
    pub(crate) fn into_proto(self, code: UserCode) -> DeviceLogin {
        DeviceLogin {
            user_code: code.to_string(),
            device_name: self.device_name,
            ip_address: self.ip_address,
            created_at: Some(api::timestamp(self.created_at)),
        }
    }
}

/// Stores a decision. Returns false if somebody has decided before. The same decision in the same session can be
/// repeated, because people click twice.
pub(crate) async fn decide(
    connection: &db::Connection,
    id: Uuid,
    session: Uuid,
    is_approved: bool,
) -> Result<bool, DbErr> {
    let is_same = Column::SessionId.eq(session).and(Column::IsApproved.eq(is_approved));
    let decided = Entity::update_many()
        .col_expr(Column::SessionId, Expr::value(session))
        .col_expr(Column::IsApproved, Expr::value(is_approved))
        .filter(Column::Id.eq(id))
        .filter(Column::SessionId.is_null().or(is_same))
        .exec(connection)
        .await?;
    Ok(decided.rows_affected == 1)
}

/// Notes that the client has asked for its tokens.
pub(crate) async fn set_polled(database: &Database, id: Uuid, now: Time) -> Result<(), DbErr> {
    Entity::update_many()
        .col_expr(Column::PolledAt, Expr::value(now))
        .filter(Column::Id.eq(id))
        .exec(database.write())
        .await?;
    Ok(())
}

/// Marks a device login as used. Returns false if another call has done it before.
pub(crate) async fn use_one(tx: &Transaction, id: Uuid, now: Time) -> Result<bool, DbErr> {
    let used = Entity::update_many()
        .col_expr(Column::UsedAt, Expr::value(now))
        .filter(Column::Id.eq(id))
        .filter(Column::UsedAt.is_null())
        .exec(&**tx)
        .await?;
    Ok(used.rows_affected == 1)
}

/// Deletes the device logins that have expired.
pub(crate) async fn prune(database: &Database, now: Time) -> Result<(), DbErr> {
    let over = Entity::find().filter(Column::ExpiresAt.lt(now));
    db::prune(database, over).await
}
