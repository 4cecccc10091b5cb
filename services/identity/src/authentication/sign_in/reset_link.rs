use db::Transaction;
use sea_orm::EntityTrait;

use super::{Challenge, ChallengeProgress, Policy};
use crate::{
    Identity,
    authentication::sessions::methods::Method,
    entity::{ticket, user},
    error::Error,
    foundation::links::{
        single_use::require_pending,
        work_mailboxes::{PRINTED, may_reset},
    },
};

/// Locks the user of a password reset link, and begins the challenge that comes before it.
///
/// Errors: the link was used, the account no longer has its address or cannot sign in, or the mailbox is not enough.
pub(crate) async fn lock(
    identity: &Identity,
    tx: &Transaction,
    link: &ticket::Model,
    policy: Policy,
) -> Result<Challenge, Error> {
    let now = identity.clock.now();
    let user = user::lock(tx, link.user_id.unwrap_or_default()).await?;
    let user = user.filter(|user| user.status == user::Status::Active).ok_or(Error::LinkInvalid)?;
    // Another call may have used the link while this one waited for the lock.
    let link = ticket::Entity::find_by_id(link.id).one(&**tx).await?.ok_or(Error::LinkInvalid)?;
    require_pending(&link, now)?;
    if user.is_disputed() || ![&user.email, &user.recovery_email].contains(&&link.address) {
        return Err(Error::LinkInvalid);
    }
    if !may_reset(tx, &link, &user).await? {
        return Err(Error::LinkInvalid);
    }
    let mut progress = ChallengeProgress::of_link(policy, &user, &link.address, now);
    if user.is_email_unverified {
        progress.link_id = Some(link.id);
        progress.is_link_emailed = link.state != PRINTED && link.address == user.email;
        if !progress.is_link_emailed {
            progress.methods.remove(Method::Email);
        }
    }
    progress.is_by_reset_link = progress.methods.has(Method::Email);
    let mut challenge = Challenge::new(identity, user, progress);
    challenge.row.locale = link.locale;
    Ok(challenge)
}
