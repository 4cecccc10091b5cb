//! Copies the day of a person's last sign-in, whether they have MFA, and whether their address is verified.

use api::identity::v1::{User, UserStatus};
use kernel::{Time, TimeZone};
use sea_orm::{entity::prelude::*, sea_query::Expr};

use crate::{
    entity::person::{Column, Entity, Model, UNREAD},
    foundation::grants::bookkeeping,
    shared_rules::consequences::AccountEffect,
};

/// Returns a copy with the sign-in and the MFA status of its account.
pub(super) fn apply(copy: Model, user: &User, now: Time) -> Model {
    let has_mfa = user.has_mfa.filter(|_| is_enrolled(user));
    let signed_in_at = user.last_sign_in_at.as_ref().and_then(api::time);
    Model {
        last_sign_in_on: signed_in_at.filter(|_| is_enrolled(user)).map(day_of),
        observed_since: has_mfa.map(|_| copy.observed_since.unwrap_or(day_of(now))),
        // An identity provider may ask for a factor of its own.
        has_mfa: has_mfa.filter(|has_mfa| *has_mfa || user.directory_id.is_empty()),
        sign_in_as_of: now,
        ..copy
    }
}

/// Returns whether the address of an account is unverified. `None` unless the account is enrolled.
pub(super) fn is_unverified(user: &User) -> Option<bool> {
    is_enrolled(user).then_some(user.email_unverified)
}

/// Stores the sign-in and the MFA status of an account that was read after its copy.
///
/// Returns false if another read has been stored since. That may be the newer one.
pub(crate) async fn store(
    tx: &db::Connection,
    copy: &Model,
    user: &User,
    now: Time,
) -> Result<bool, DbErr> {
    let new = apply(copy.clone(), user, now);
    if copy.sign_in_as_of != UNREAD && copy.has_state_of(&new) {
        return Ok(true);
    }
    let update = Entity::update_many()
        .col_expr(Column::LastSignInOn, Expr::value(new.last_sign_in_on))
        .col_expr(Column::ObservedSince, Expr::value(new.observed_since))
        .col_expr(Column::HasMfa, Expr::value(new.has_mfa))
        .col_expr(Column::SignInAsOf, Expr::value(new.sign_in_as_of))
        .filter(Column::UserId.eq(copy.user_id))
        .filter(Column::SignInAsOf.eq(copy.sign_in_as_of));
    Ok(update.exec(tx).await?.rows_affected == 1)
}

/// Updates whether an address is unverified, unless the copy is newer. `read_at` is a time before the account was read.
pub(crate) async fn store_verification(
    tx: &db::Connection,
    id: Uuid,
    is_unverified: bool,
    read_at: Time,
) -> Result<AccountEffect, DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::IsEmailUnverified, Expr::value(is_unverified))
        .filter(Column::UserId.eq(id))
        .filter(Column::IsEmailUnverified.ne(is_unverified))
        .filter(Column::SignInAsOf.lte(read_at));
    let Some(changed) = update.exec_with_returning(tx).await?.pop() else {
        return Ok(AccountEffect::None);
    };
    // As after a new address, the memberships count as changed and enter the feed.
    bookkeeping::copy_name(tx, id, &changed.name(), read_at).await?;
    Ok(AccountEffect::of_restriction(is_unverified))
}

/// Returns the start of the day in UTC. No more is stored, so that no filter can tell the hour.
fn day_of(time: Time) -> Time {
    TimeZone::default().start_of(time.date_naive())
}

fn is_enrolled(user: &User) -> bool {
    matches!(user.status(), UserStatus::Active | UserStatus::Suspended)
}
