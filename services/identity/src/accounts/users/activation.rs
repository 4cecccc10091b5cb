//! The two steps of a new account: it begins as `invited`, and becomes `active` with a name and a way to sign in.

use db::Transaction;
use kernel::{Locale, PersonName, Time, Uuid, random_id};
use sea_orm::{
    ActiveValue::Set,
    ExprTrait as _, QuerySelect,
    entity::prelude::*,
    sea_query::{Expr, LockType, OnConflict},
};

use crate::{
    Identity, authentication::passwords::hashing::random_hash, entity::user, error::Error,
};

/// Returns the row of a new user with the status `invited`, without a name and a password.
pub(crate) fn new_row(email: &str, now: Time) -> user::ActiveModel {
    user::ActiveModel {
        // The inviter sees the identifier. A creation time in it would reveal whether the account is new.
        id: Set(random_id()),
        email: Set(email.to_owned()),
        display_name: Set(String::new()),
        status: Set(user::Status::Invited),
        created_at: Set(now),
        updated_at: Set(now),
        invited_at: Set(now),
        ..Default::default()
    }
}

/// Locks the user who has an address. An address without one gets a user with the status `invited`.
pub(crate) async fn lock_or_create(
    tx: &Transaction,
    email: &str,
    now: Time,
) -> Result<user::Model, Error> {
    let taken = OnConflict::column(user::Column::Email).do_nothing().to_owned();
    let insert = user::Entity::insert(new_row(email, now)).on_conflict(taken);
    insert.exec_without_returning(&**tx).await?;
    let holder =
        user::Entity::find().filter(user::Column::Email.eq(email)).lock(LockType::NoKeyUpdate);
    holder.one(&**tx).await?.ok_or(Error::UserNotFound)
}

/// Changes the status of a user from `invited` to `active`, with one compare-and-set.
///
/// Without a `hash`, the account has no password, and the caller stores its other way to sign in.
///
/// Errors: [`Error::AlreadyEnrolled`] for any other status.
pub(crate) async fn activate(
    identity: &Identity,
    tx: &Transaction,
    id: Uuid,
    name: &PersonName,
    hash: Option<String>,
    locale: &Locale,
) -> Result<user::Model, Error> {
    let now = identity.clock.now();
    let mut update = user::Entity::update_many();
    if hash.is_none() {
        update = update
            .col_expr(user::Column::HasPassword, Expr::value(false))
            .col_expr(user::Column::PasswordlessSince, Expr::value(now));
    }
    let hash = hash.map_or_else(random_hash, Ok)?;
    let changed = update
        .col_expr(user::Column::Status, Expr::value(user::Status::Active))
        .col_expr(user::Column::PasswordHash, Expr::value(hash))
        .col_expr(user::Column::PasswordChangedAt, Expr::value(now))
        .col_expr(user::Column::PasswordVersion, Expr::col(user::Column::PasswordVersion).add(1))
        .col_expr(user::Column::MustChangePassword, Expr::value(false))
        .col_expr(user::Column::Locale, Expr::value(locale.as_str()))
        .col_expr(user::Column::DisplayName, Expr::value(&name.display_name))
        .col_expr(user::Column::GivenName, Expr::value(&name.given_name))
        .col_expr(user::Column::FamilyName, Expr::value(&name.family_name))
        .col_expr(user::Column::NameVersion, Expr::col(user::Column::NameVersion).add(1))
        .col_expr(user::Column::UpdatedAt, user::updated_at(now))
        .filter(user::Column::Id.eq(id))
        .filter(user::Column::Status.eq(user::Status::Invited))
        .exec(&**tx)
        .await?;
    let user = user::Entity::find_by_id(id).one(&**tx).await?.ok_or(Error::LinkInvalid)?;
    if changed.rows_affected == 0 {
        return Err(Error::AlreadyEnrolled);
    }
    user::WORDS.replace(tx, id, &name.display_name).await?;
    Ok(user)
}
