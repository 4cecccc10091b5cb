//! Requests that callers may repeat (AIP-155).
//!
//! A caller who did not receive the answer sends the request again with the same identifier, and gets the
//! answer of the first one. The identifier is stored in the transaction of the request's effect, so neither
//! exists without the other.

use kernel::{Duration, Time, Uuid};
use sea_orm::{
    ActiveValue::Set,
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, LockBehavior, LockType, OnConflict},
};

use crate::{Database, Transaction};

/// How long a request is remembered. After that, its identifier counts as new.
pub const REMEMBERED: Duration = Duration::hours(24);
/// The most rows that one statement removes. It locks these rows, and on SQLite the whole database.
const BATCH: u64 = 1_000;

/// A request that was carried out.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "requests")]
pub struct Model {
    /// The caller: a user or a service account. Two callers may use the same identifier.
    #[sea_orm(primary_key, auto_increment = false)]
    pub caller: Uuid,
    /// The identifier that the caller gave the request.
    #[sea_orm(primary_key, auto_increment = false)]
    pub request_id: Uuid,
    /// The name of the RPC, such as `CreateInvitation`.
    pub method: String,
    /// SHA-256 of the encoded request.
    pub fingerprint: Vec<u8>,
    /// The encoded answer. It is missing only inside the transaction that carries out the request.
    pub answer: Option<Vec<u8>>,
    /// When it was carried out.
    pub created_at: DateTimeUtc,
}

/// The table has no relations.
#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// A request that its caller may repeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key {
    /// The verified caller.
    pub caller: Uuid,
    /// The identifier that the caller gave the request.
    pub request_id: Uuid,
    /// The name of the RPC, such as `CreateInvitation`.
    pub method: &'static str,
    /// SHA-256 of the encoded request.
    pub fingerprint: [u8; 32],
}

/// The status of a request that has arrived.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestStatus {
    /// The request is new. Carry it out, and pass its answer to [`answer`] before the commit.
    First,
    /// The request was carried out before, and this is its encoded answer. Change nothing.
    Repeated(Vec<u8>),
    /// The caller used the identifier for another request. Change nothing.
    Conflict,
}

/// Stores a request in the transaction that carries it out. Call this before any other change in the
/// transaction.
///
/// A repetition waits until the first request has ended: on PostgreSQL here, on SQLite already in
/// [`Database::begin`]. This fails if the first request was committed without its answer, which is a bug in
/// Usher.
pub async fn begin(tx: &Transaction, key: &Key, now: Time) -> Result<RequestStatus, DbErr> {
    let row = row(key, None, now);
    // One statement writes the row, or replaces one that is too old. It also locks a row that it does not
    // change, so that nobody prunes the row before it is read.
    let known = OnConflict::columns([Column::Caller, Column::RequestId])
        .update_columns([Column::Method, Column::Fingerprint, Column::Answer, Column::CreatedAt])
        .action_and_where(Expr::col((Entity, Column::CreatedAt)).lte(now - REMEMBERED))
        .to_owned();
    if Entity::insert(row).on_conflict(known).exec_without_returning(&**tx).await? == 1 {
        return Ok(RequestStatus::First);
    }
    let lost = |what| DbErr::Custom(format!("request {} {what}", key.request_id));
    let row = Entity::find_by_id((key.caller, key.request_id)).one(&**tx).await?;
    let row = row.ok_or_else(|| lost("is gone although it is locked"))?;
    if row.method != key.method || row.fingerprint != key.fingerprint {
        return Ok(RequestStatus::Conflict);
    }
    row.answer.map(RequestStatus::Repeated).ok_or_else(|| lost("was committed without its answer"))
}

/// Stores the encoded answer of a request that was [`RequestStatus::First`], in the same transaction.
pub async fn answer(tx: &Transaction, key: &Key, bytes: Vec<u8>) -> Result<(), DbErr> {
    let noted = Entity::update_many()
        .col_expr(Column::Answer, Expr::value(bytes))
        .filter(Column::Caller.eq(key.caller))
        .filter(Column::RequestId.eq(key.request_id))
        .exec(&**tx)
        .await?;
    if noted.rows_affected == 1 { Ok(()) } else { Err(DbErr::RecordNotUpdated) }
}

/// Stores new requests with their encoded answers, at the end of the transaction that has carried them out.
///
/// It fails if one of the identifiers is known. Then each request must go the way of [`begin`].
pub async fn insert_answered(
    tx: &Transaction,
    mut answered: Vec<(&Key, Vec<u8>)>,
    now: Time,
) -> Result<(), DbErr> {
    // All transactions insert in the same order, so that they cannot deadlock.
    answered.sort_by_key(|(key, _)| (key.caller, key.request_id));
    let rows = answered.into_iter().map(|(key, answer)| row(key, Some(answer), now));
    Entity::insert_many(rows).exec_without_returning(&**tx).await.map(|_| ())
}

fn row(key: &Key, answer: Option<Vec<u8>>, now: Time) -> ActiveModel {
    ActiveModel {
        caller: Set(key.caller),
        request_id: Set(key.request_id),
        method: Set(key.method.to_owned()),
        fingerprint: Set(key.fingerprint.to_vec()),
        answer: Set(answer),
        created_at: Set(now),
    }
}

/// Forgets requests that were carried out before `until`, which must be at least [`REMEMBERED`] ago.
///
/// Several instances may do so at once: on PostgreSQL they skip each other's rows.
pub async fn prune(database: &Database, until: Time) -> Result<(), DbErr> {
    let oldest = Entity::find()
        .select_only()
        .columns([Column::Caller, Column::RequestId])
        .filter(Column::CreatedAt.lt(until))
        .order_by_asc(Column::CreatedAt)
        .limit(BATCH)
        .lock_with_behavior(LockType::Update, LockBehavior::SkipLocked)
        .into_query();
    let key = [Column::Caller, Column::RequestId].map(Expr::col);
    let batch = Entity::delete_many().filter(Expr::tuple(key).in_subquery(oldest));
    while batch.clone().exec(database.write()).await?.rows_affected >= BATCH {}
    Ok(())
}
