//! MFA resets: a person has lost all their factors. The user's row must be locked for every change.

use api::identity::v1::{FactorReset, UserChange};
use db::Transaction;
use kernel::{Duration, Time, Uuid};
use sea_orm::{ColumnTrait, DbErr, EntityTrait, QueryFilter};
use service::Caller;

use crate::{
    Identity,
    authenticators::changes::{self, Change},
    entity::{
        factor,
        ticket::{self, Purpose},
        user,
    },
    events::publish_names,
};

/// Lifetime of an MFA reset request that waits for a second administrator.
const RESET_REQUEST_LIFETIME: Duration = Duration::days(7);

/// Returns the reset that waits for a second administrator, or for its time.
pub(super) fn of(user: &user::Model, now: Time) -> Option<FactorReset> {
    let requester = requester(user, now).map(|id| id.to_string());
    (requester.is_some() || user.reset_due_at.is_some()).then(|| FactorReset {
        requester_id: requester.unwrap_or_default(),
        due_at: user.reset_due_at.map(api::timestamp),
    })
}

/// Returns the administrator whose request waits for a second one.
pub(super) fn requester(user: &user::Model, now: Time) -> Option<Uuid> {
    user.reset_requester_id
        .filter(|_| user.reset_requested_at.is_some_and(|at| now < at + RESET_REQUEST_LIFETIME))
}

/// Stores that a reset was requested, agreed to or stopped. Event: `identity.user.changed.v1`.
pub(super) async fn save(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    by: Option<&Caller>,
) -> Result<(), DbErr> {
    user::save_factors(tx, user).await?;
    publish_names(identity, tx, UserChange::Updated, user.id, vec!["factor_reset".to_owned()], by)
        .await
}

/// Returns the user without a reset, and ends the links that could stop it.
pub(super) async fn end(
    tx: &Transaction,
    user: user::Model,
    now: Time,
) -> Result<user::Model, DbErr> {
    ticket::end_purpose(tx, user.id, Purpose::KeepFactors, now).await?;
    Ok(user::Model {
        reset_requester_id: None,
        reset_requested_at: None,
        reset_due_at: None,
        ..user
    })
}

/// Removes all factors of a user, and ends their sessions. The phone number stays, but is no longer confirmed.
///
/// Returns the sessions. Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(super) async fn remove_all(
    identity: &Identity,
    tx: &Transaction,
    user: user::Model,
) -> Result<Vec<Uuid>, DbErr> {
    let now = identity.clock.now();
    let user = user::Model {
        confirmed_phone: String::new(),
        first_factor_at: None,
        wrong_codes: 0,
        codes_paused_until: None,
        updated_at: now,
        ..end(tx, user, now).await?
    };
    user::save_factors(tx, &user).await?;
    factor::Entity::delete_many().filter(factor::Column::UserId.eq(user.id)).exec(&**tx).await?;
    changes::announce(identity, tx, &user, Change::AllRemoved, None).await?;
    identity.end_sessions(tx, user.id, None).await
}

/// Removes all factors if the person had none before their address was changed. Returns the sessions that have ended.
///
/// A thief of the password could change the address, and set up a factor with a code to their own mailbox.
pub(crate) async fn remove_all_since(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    changed_at: Time,
) -> Result<Vec<Uuid>, DbErr> {
    if user.first_factor_at.is_none_or(|first| first < changed_at) {
        return Ok(Vec::new());
    }
    remove_all(identity, tx, user.clone()).await
}
