//! Idempotency keys: requests that callers may safely retry (AIP-155).
//!
//! A caller who did not receive the response retries with the same identifier, and gets the first response. The
//! identifier is stored in the transaction of the request's effect, so neither exists without the other.

use std::ops::RangeInclusive;

use kernel::{Duration, Time, Uuid};
use sea_orm::{
    ActiveValue::Set,
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, LockBehavior, LockType, OnConflict},
};

use crate::{Database, Transaction, prune::BATCH_SIZE};

/// Retention of an idempotency key. After that, the key counts as new.
pub const KEY_RETENTION: Duration = Duration::hours(24);

/// A request that was executed.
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
    /// The encoded response. It is missing only inside the transaction that executes the request.
    pub answer: Option<Vec<u8>>,
    /// When it was executed.
    pub created_at: DateTimeUtc,
}

/// The table has no relations.
#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The idempotency key of a request, with its fingerprint.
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
    /// The request is new. Execute it, and pass its response to [`answer`] before the commit.
    First,
    /// An idempotent replay, with the encoded response of the first request. Change nothing.
    Repeated(Vec<u8>),
    /// The caller used the identifier for another request. Change nothing.
    Conflict,
}

/// Stores a request in the transaction that executes it. Call this before any other change in the transaction.
///
/// A retry waits until the first request has ended: on PostgreSQL here, on SQLite already in [`Database::begin`]. This
/// fails if the first request was committed without its response, which is a bug in Usher.
pub async fn begin(tx: &Transaction, key: &Key, now: Time) -> Result<RequestStatus, DbErr> {
    let row = row(key, None, now);
    // One statement writes the row, or replaces one that is too old. It also locks a row that it does not
    // change, so that nobody prunes the row before it is read.
    let known = OnConflict::columns([Column::Caller, Column::RequestId])
        .update_columns([Column::Method, Column::Fingerprint, Column::Answer, Column::CreatedAt])
        .action_and_where(Expr::col((Entity, Column::CreatedAt)).lte(now - KEY_RETENTION))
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

/// Stores the encoded response of a request that was [`RequestStatus::First`], in the same transaction.
pub async fn answer(tx: &Transaction, key: &Key, bytes: Vec<u8>) -> Result<(), DbErr> {
    let noted = Entity::update_many()
        .col_expr(Column::Answer, Expr::value(bytes))
        .filter(Column::Caller.eq(key.caller))
        .filter(Column::RequestId.eq(key.request_id))
        .exec(&**tx)
        .await?;
    if noted.rows_affected == 1 { Ok(()) } else { Err(DbErr::RecordNotUpdated) }
}

/// Forgets a request that was [`RequestStatus::First`], in the same transaction, so that it can be executed again.
pub async fn release(tx: &Transaction, key: &Key) -> Result<(), DbErr> {
    Entity::delete_by_id((key.caller, key.request_id)).exec(&**tx).await.map(drop)
}

/// Stores new requests with their encoded responses, at the end of the transaction that has executed them.
///
/// It fails if one of the identifiers is known. Then each request must go through [`begin`].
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

/// Erases the responses of a period that have one of these texts as a field. No transaction may be open.
///
/// Their keys stay, so a retry is a [`RequestStatus::Conflict`], and cannot bring the data back. A response also
/// stays if `redact`, which gets its method, returns it without the texts.
pub async fn erase(
    database: &Database,
    texts: &[String],
    period: RangeInclusive<Time>,
    redact: impl Fn(&str, &[u8]) -> Option<Vec<u8>>,
) -> Result<(), DbErr> {
    let sql = match database.read().get_database_backend() {
        sea_orm::DbBackend::Postgres => "position($1 in answer) > 0",
        _ => "instr(answer, ?) > 0",
    };
    for texts in texts.chunks(100) {
        let has_text = texts.iter().fold(sea_orm::Condition::any(), |any, text| {
            // Protobuf puts the length first, in one byte if it is short. So no longer address matches.
            let length = u8::try_from(text.len()).ok().filter(|it| *it < 128);
            let field = Vec::from_iter(length.into_iter().chain(text.bytes()));
            any.add(Expr::cust_with_exprs(sql, [Expr::value(field)]))
        });
        let batch = Entity::find()
            .filter(Column::CreatedAt.between(*period.start(), *period.end()))
            .filter(has_text)
            .limit(BATCH_SIZE);
        loop {
            // The search can read a day's responses, so it holds no lock.
            let rows = batch.clone().all(database.read()).await?;
            if rows.is_empty() {
                break;
            }
            for row in rows {
                let stored = row.answer.unwrap_or_default();
                // A redacted response that still has one of the texts is found again.
                let redacted = redact(&row.method, &stored).filter(|it| it.len() < stored.len());
                let fingerprint = if redacted.is_some() { row.fingerprint } else { Vec::new() };
                Entity::update_many()
                    .col_expr(Column::Fingerprint, Expr::value(fingerprint))
                    .col_expr(Column::Answer, Expr::value(redacted.unwrap_or_default()))
                    .filter(Column::Caller.eq(row.caller))
                    .filter(Column::RequestId.eq(row.request_id))
                    .filter(Column::Answer.eq(stored))
                    .exec(database.write())
                    .await?;
            }
        }
    }
    Ok(())
}

/// Prunes requests that were executed before `until`, which must be at least [`KEY_RETENTION`] ago.
///
/// Several instances may do so at once: on PostgreSQL they skip each other's rows.
pub async fn prune(database: &Database, until: Time) -> Result<(), DbErr> {
    let oldest = Entity::find()
        .select_only()
        .columns([Column::Caller, Column::RequestId])
        .filter(Column::CreatedAt.lt(until))
        .order_by_asc(Column::CreatedAt)
        .limit(BATCH_SIZE)
        .lock_with_behavior(LockType::Update, LockBehavior::SkipLocked)
        .into_query();
    let key = [Column::Caller, Column::RequestId].map(Expr::col);
    let batch = Entity::delete_many().filter(Expr::tuple(key).in_subquery(oldest));
    while batch.clone().exec(database.write()).await?.rows_affected >= BATCH_SIZE {}
    Ok(())
}
