use sea_orm::{ColumnTrait, EntityTrait, QueryFilter};
use service::Timer;

use super::reset_state;
use crate::{Identity, entity::user, error::Error};

/// Returns the timer that removes all factors of a person, 24 hours after two administrators have asked for it.
///
/// Nobody is signed in by it. Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) fn timer(identity: Identity) -> Timer {
    Timer::polling("identity.factors-reset", identity, |it| {
        Box::pin(async { finish_one(it).await.map_err(Error::into_db_error) })
    })
}

/// Finishes one reset. Returns false if none is due.
async fn finish_one(identity: &Identity) -> Result<bool, Error> {
    let now = identity.clock.now();
    let due = user::Entity::find().filter(user::Column::ResetDueAt.lte(now));
    let Some(due) = due.one(identity.database.read()).await? else { return Ok(false) };

    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, due.id).await?;
    let Some(user) = user.filter(|it| it.reset_due_at == due.reset_due_at) else { return Ok(true) };
    let mut ended = Vec::new();
    if user.status == user::Status::Active {
        ended = reset_state::remove_all(identity, &tx, user).await?;
    } else {
        // A suspended person may have got no email, so their silence means nothing.
        user::save(&tx, &user, &reset_state::end(&tx, &user, now).await?).await?;
    }
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(true)
}
