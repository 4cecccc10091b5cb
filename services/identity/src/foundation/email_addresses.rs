//! Stores the email addresses of a user, and keeps them unique.

use api::identity::v1::UserChange;
use db::Transaction;
use kernel::{EmailAddress, Time, Uuid, parse_id};
use sea_orm::{ColumnTrait as _, QuerySelect as _, sea_query::LockType};

use crate::{
    Identity,
    entity::{
        directory_binding, former_address,
        former_user::{RemovalReason, remove_user},
        user,
    },
    error::Error,
    foundation::events::publish_change,
};

/// The top-level domain that never has a mailbox (RFC 2606).
const INVALID: &str = ".invalid";

/// Returns an address without a mailbox, for an account that has lost its own.
///
/// Inviters know the identifier. The random part keeps them from taking the address with an invitation beforehand.
pub(crate) fn placeholder(user: Uuid) -> String {
    format!("{user}@{:08x}{INVALID}", rand::random::<u32>())
}

/// Returns true for a [`placeholder`], to which no email may be sent.
pub(crate) fn is_placeholder(email: &str) -> bool {
    email.split_once('@').is_some_and(|(user, domain)| {
        parse_id(user).is_ok() && domain.strip_suffix(INVALID).is_some_and(|it| it.len() == 8)
    })
}

/// Stores a change of a user's addresses, or of the dispute about them. The row must be locked.
///
/// A person who must choose a new password is getting their account back. So it is separated from its directory: the
/// thief may have linked it.
///
/// Errors: another account has one of the addresses.
pub(crate) async fn set_addresses(
    tx: &Transaction,
    before: &user::Model,
    after: &user::Model,
    now: Time,
) -> Result<(), Error> {
    former_address::record_lost(tx, after, now).await?;
    // The statement sets the time, because the transaction may have advanced it since `before` was read.
    let mut after = user::Model { updated_at: before.updated_at, ..after.clone() };
    after.email_verified_at.take_if(|_| before.email != after.email);
    let changed = user::update(before, &after)
        .col_expr(user::Column::UpdatedAt, user::updated_at(now))
        .exec(&**tx)
        .await;
    if changed.as_ref().is_err_and(db::is_unique_violation) {
        return Err(Error::EmailTaken);
    }
    changed?;
    if after.must_change_password {
        directory_binding::unlink(tx, user::Column::Id.eq(after.id), now).await?;
    }
    Ok(())
}

/// Makes an email address free for a user who has just confirmed it.
///
/// If it belongs to a person who was invited but has never enrolled, that account is removed, and its
/// invitations go to the user. Any other account keeps its address.
pub(crate) async fn free_address(
    identity: &Identity,
    tx: &Transaction,
    email: &EmailAddress,
    taker: Uuid,
) -> Result<(), Error> {
    let Some(holder) = find_invited_holder(tx, email, taker).await? else { return Ok(()) };
    remove_user(tx, &holder, RemovalReason::ReplacedBy(taker), identity.clock.now()).await?;
    publish_change(identity, tx, holder.id, UserChange::Disposed, None, Some(taker)).await?;
    Ok(())
}

/// Returns the person who was invited at an email address but has never enrolled, if there is one.
///
/// Errors: another account than that of `taker` has the address, and was used or is held.
pub(crate) async fn find_invited_holder(
    tx: &Transaction,
    email: &EmailAddress,
    taker: Uuid,
) -> Result<Option<user::Model>, Error> {
    let holder = user::of_email(email).lock(LockType::Update).one(&**tx).await?;
    match holder.filter(|holder| holder.id != taker) {
        Some(holder) if holder.status != user::Status::Invited || holder.is_held => {
            Err(Error::EmailTaken)
        }
        holder => Ok(holder),
    }
}
