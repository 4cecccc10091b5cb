use api::operations::v1::HeldAddress;
use db::Transaction;
use kernel::Time;
use sea_orm::{IntoActiveModel as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::entity::user;

/// Internal: former email addresses that an account keeps for its erasure.
pub(super) const MAX_FORMER_ADDRESSES: u64 = 100;

/// An address that an account has given up. It tells an erasure whose data a row with that address is.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "former_addresses")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub user_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub held_until: DateTimeUtc,
    #[sea_orm(primary_key, auto_increment = false)]
    pub email: String,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Records the addresses that a locked account is about to lose. Call it before `after` is stored.
pub(crate) async fn record_lost(
    tx: &Transaction,
    after: &user::Model,
    now: Time,
) -> Result<(), DbErr> {
    let Some(before) = user::Entity::find_by_id(after.id).one(&**tx).await? else { return Ok(()) };
    // An address that was never confirmed may have been another person's all along.
    if before.email != after.email && !before.is_email_unverified {
        record(tx, after.id, &before.email, now).await?;
    }
    if before.recovery_email != after.recovery_email {
        record(tx, after.id, &before.recovery_email, now).await?;
    }
    Ok(())
}

/// Records that an address was a user's until now, unless it is the main address of another account.
pub(crate) async fn record(
    tx: &Transaction,
    user_id: Uuid,
    email: &str,
    now: Time,
) -> Result<(), DbErr> {
    let other = user::Entity::find()
        .filter(user::Column::Email.eq(email))
        .filter(user::Column::Id.ne(user_id));
    if email.is_empty() || other.one(&**tx).await?.is_some() {
        return Ok(());
    }
    let row = Model { user_id, held_until: now, email: email.to_owned() };
    db::insert_all(tx, vec![row.into_active_model()]).await?;
    if let Some(oldest) = of(user_id).offset(MAX_FORMER_ADDRESSES).one(&**tx).await? {
        oldest.delete(&**tx).await?;
    }
    Ok(())
}

/// Returns a user's former addresses. Each counts from the time at which its previous holder gave it up, because
/// invitations and sign-up links are older than the account.
pub(crate) async fn periods(
    connection: &db::Connection,
    user_id: Uuid,
) -> Result<Vec<HeldAddress>, DbErr> {
    periods_of(connection, of(user_id).all(connection).await?).await
}

/// Returns a user's [`periods`], and that of their present address if they have confirmed it.
pub(crate) async fn periods_until(
    connection: &db::Connection,
    user: &user::Model,
    now: Time,
) -> Result<Vec<HeldAddress>, DbErr> {
    let mut rows = of(user.id).all(connection).await?;
    if !user.is_email_unverified {
        rows.insert(0, Model { user_id: user.id, held_until: now, email: user.email.clone() });
    }
    periods_of(connection, rows).await
}

async fn periods_of(
    connection: &db::Connection,
    rows: Vec<Model>,
) -> Result<Vec<HeldAddress>, DbErr> {
    let mut addresses = Vec::new();
    for Model { user_id, email, held_until } in rows {
        let previous = Entity::find()
            .filter(Column::Email.eq(&email))
            .filter(Column::HeldUntil.lte(held_until))
            .filter(Column::UserId.ne(user_id))
            .order_by_desc(Column::HeldUntil);
        let since = previous.one(connection).await?.map_or(Time::UNIX_EPOCH, |it| it.held_until);
        addresses.push(HeldAddress {
            email,
            since: Some(api::timestamp(since)),
            until: Some(api::timestamp(held_until)),
        });
    }
    Ok(addresses)
}

pub(crate) async fn delete_all(tx: &Transaction, user_id: Uuid) -> Result<(), DbErr> {
    Entity::delete_many().filter(Column::UserId.eq(user_id)).exec(&**tx).await.map(drop)
}

fn of(user_id: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::UserId.eq(user_id)).order_by_desc(Column::HeldUntil)
}
