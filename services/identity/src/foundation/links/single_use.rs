//! A link or code works once, for one purpose, and until it expires.

use api::identity::v1::ChallengeState;
use db::{DbErr, Transaction};
use kernel::{Time, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};

use crate::{
    Identity,
    entity::{
        ticket::{self, Column, Purpose},
        user,
    },
    error::Error,
};

/// Returns the ticket that a link belongs to. A link for another purpose is invalid.
pub(crate) async fn find_by_token(
    identity: &Identity,
    token: &str,
    purposes: &[Purpose],
) -> Result<ticket::Model, Error> {
    let sealed = identity.link_key.open(token).ok_or(Error::LinkInvalid)?;
    let found = ticket::Entity::find_by_id(sealed.id).one(identity.database.read()).await?;
    found.filter(|found| purposes.contains(&found.purpose)).ok_or(Error::LinkInvalid)
}

/// Refuses a link that was used or has expired.
pub(crate) fn require_pending(ticket: &ticket::Model, now: Time) -> Result<(), Error> {
    match ticket.state_at(now) {
        ChallengeState::Pending => Ok(()),
        ChallengeState::Expired => Err(Error::LinkExpired),
        ChallengeState::Used | ChallengeState::Unspecified => Err(Error::LinkUsed),
    }
}

/// Locks the active user of a ticket, and uses the ticket up. Of several simultaneous calls, one succeeds.
///
/// An earlier address can also dispute an account that a directory has deactivated. A thief may run that directory.
pub(crate) async fn use_link(
    tx: &Transaction,
    ticket: &ticket::Model,
    now: Time,
) -> Result<user::Model, Error> {
    let user = user::lock(tx, ticket.user_id.ok_or(Error::LinkInvalid)?).await?;
    let is_dispute = |user: &user::Model| {
        ticket.purpose == Purpose::UndoEmail
            && ticket.address != user.email
            && user.is_leaver()
            && user.suspension_causes & user::Cause::Administrator as i32 == 0
    };
    let user = user.filter(|user| user.status == user::Status::Active || is_dispute(user));
    let user = user.ok_or(Error::LinkInvalid)?;
    if use_one(tx, ticket.id, now).await? { Ok(user) } else { Err(Error::LinkUsed) }
}

/// Marks one ticket as used. Returns false if another call has done it before.
pub(crate) async fn use_one(tx: &Transaction, id: Uuid, now: Time) -> Result<bool, DbErr> {
    Ok(use_where(tx, Column::Id.eq(id), now).await? == 1)
}

/// Marks the open tickets with this property as used. Returns how many there were.
pub(crate) async fn use_where(tx: &Transaction, property: Expr, now: Time) -> Result<u64, DbErr> {
    let used = ticket::Entity::update_many()
        .col_expr(Column::UsedAt, Expr::value(now))
        .filter(property)
        .filter(Column::UsedAt.is_null())
        .exec(&**tx)
        .await?;
    Ok(used.rows_affected)
}
