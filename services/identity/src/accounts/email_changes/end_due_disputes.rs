use db::{DbErr, Transaction};
use kernel::{EmailAddress, Time, Uuid};
use sea_orm::entity::prelude::*;
use service::Timer;

use super::disputes::{end, object};
use crate::{
    Identity,
    entity::user::{self, Column, Entity},
    error::Error,
    foundation::links::send_password_link,
};

/// Returns the timer that gives accounts to their earlier addresses, if nobody has objected for 24 hours. The earlier
/// address gets a password reset link.
///
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) fn timer(identity: Identity) -> Timer {
    Timer::polling("identity.disputes-end", identity, |it| {
        Box::pin(async { end_one(it).await.map_err(Error::into_db_error) })
    })
}

/// Ends one dispute. Returns false if none is due.
async fn end_one(identity: &Identity) -> Result<bool, Error> {
    let now = identity.clock.now();
    let due = Entity::find().filter(Column::DisputeEndsAt.lte(now));
    let Some(found) = due.one(identity.database.read()).await? else { return Ok(false) };
    match end_for_former(identity, found.id, now).await {
        // The earlier address has another account by now, so an administrator must decide.
        Err(Error::EmailTaken) => leave_to_administrators(identity, found.id, now).await?,
        ended => ended?,
    }
    Ok(true)
}

async fn end_for_former(identity: &Identity, id: Uuid, now: Time) -> Result<(), Error> {
    let tx = identity.database.begin().await?;
    let Some(user) = lock_due(&tx, id, now).await? else { return Ok(()) };
    let former = EmailAddress::parse(&user.former_email)
        .map_err(|error| Error::Internal(format!("an address in a dispute: {error}")))?;
    let user = end(identity, &tx, &user, &former, None).await?;
    send_password_link(identity, &tx, &user).await?;
    Ok(tx.commit().await?)
}

async fn leave_to_administrators(identity: &Identity, id: Uuid, now: Time) -> Result<(), Error> {
    let tx = identity.database.begin().await?;
    let Some(user) = lock_due(&tx, id, now).await? else { return Ok(()) };
    object(identity, &tx, &user).await?;
    Ok(tx.commit().await?)
}

/// Locks a user whose dispute is due. `None` if another call has ended or changed the dispute.
async fn lock_due(tx: &Transaction, id: Uuid, now: Time) -> Result<Option<user::Model>, DbErr> {
    let user = user::lock(tx, id).await?;
    Ok(user.filter(|user| user.dispute_ends_at.is_some_and(|at| at <= now)))
}
