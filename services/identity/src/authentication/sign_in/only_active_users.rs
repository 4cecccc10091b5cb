//! Only active users sign in: not invited or suspended ones, nor those with a dispute or a demanded password change.

use db::Transaction;
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QuerySelect as _, sea_query::LockType,
};

use super::ChallengeProgress;
use crate::{
    Identity,
    domain::required_factors::Goal,
    entity::{ticket::Purpose, user},
    error::Error,
    foundation::{device::Device, links},
};

/// Returns true if a user may answer a challenge. An invited one may only to enrol, with a link or SSO.
pub(super) fn can_sign_in(user: &user::Model, progress: &ChallengeProgress) -> bool {
    match user.status {
        user::Status::Active => true,
        user::Status::Invited => {
            progress.goal == Goal::UseLink
                || progress.federated_login.is_some()
                || progress.social_login.is_some()
        }
        // A suspension ends all challenges. So this one began later, and its holder's proof may end a deactivation.
        user::Status::Suspended => {
            progress.federated_login.as_ref().is_some_and(|login| login.needs_proof)
        }
    }
}

/// Locks a user who is active, and still has the same password.
pub(super) async fn lock_active(
    tx: &Transaction,
    user: &user::Model,
) -> Result<user::Model, Error> {
    let current = user::Entity::find_by_id(user.id)
        .filter(user::Column::Status.eq(user::Status::Active))
        .filter(user::Column::PasswordChangedAt.eq(user.password_changed_at))
        .lock(LockType::Share)
        .one(&**tx)
        .await?;
    current.ok_or(Error::CredentialsInvalid)
}

/// Refuses a locked user whom two addresses want, or who must change their password. Otherwise returns the transaction.
pub(crate) async fn require_usable(
    identity: &Identity,
    tx: Transaction,
    user: &user::Model,
    may_email: bool,
) -> Result<Transaction, Error> {
    if user.is_disputed() {
        return Err(Error::EmailDisputed);
    }
    if !user.must_change_password {
        return Ok(tx);
    }
    if may_email {
        links::send_password_link(identity, &tx, user).await?;
    }
    tx.commit().await?;
    Err(Error::PasswordChangeRequired)
}

/// Returns true if a person who must change their password gets a link for that. It counts like one that they have
/// asked for. Call this before the transaction.
pub(crate) async fn may_email_link(
    identity: &Identity,
    user: &user::Model,
    device: &Device,
) -> bool {
    if !user.must_change_password || user.is_disputed() {
        return true;
    }
    let by = device.from.to_string();
    let wait = links::admit(identity, Purpose::Password, &user.email, &by).await;
    wait.is_ok_and(|wait| wait.is_zero())
}
