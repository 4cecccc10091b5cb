//! MFA resets: a person has lost all their factors. The user's row must be locked for every change.

use api::{
    identity::v1::{FactorReset, UserChange},
    organisation::v1::{
        CountAccountManagersRequest, membership_service_client::MembershipServiceClient,
    },
};
use db::Transaction;
use kernel::{Time, Uuid};
use sea_orm::{ColumnTrait, DbErr, EntityTrait, QueryFilter};
use service::Caller;

use crate::{
    Identity,
    authentication::authenticators::changes::{self, Change},
    domain::mfa_reset_periods::RESET_REQUEST_LIFETIME,
    entity::{factor, ticket::Purpose, user},
    error::Error,
    foundation::{events::publish_names, links::revocation},
};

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

/// Returns true if a reset could begin: the user has a factor, and no reset waits.
pub(super) fn can_begin(user: &user::Model, now: Time) -> bool {
    has_factors(user) && of(user, now).is_none()
}

/// Returns true if the user has factors that a reset would remove.
///
/// Those of a suspended person do not count: they get no email, so they could not stop it.
pub(super) fn has_factors(user: &user::Model) -> bool {
    (user.has_strong_factor() || user.is_phone_confirmed()) && user.status == user::Status::Active
}

/// Returns true if there are no two administrators who could agree on a reset for this user. No transaction may be
/// open.
pub(super) async fn needs_operator(identity: &Identity, user: Uuid) -> Result<bool, Error> {
    let auth = identity.own_auth("clients.read")?;
    let mut memberships = MembershipServiceClient::new(identity.peers.organisation(auth));
    let request = CountAccountManagersRequest { excluded_user_id: user.to_string() };
    let answer = memberships.count_account_managers(request).await;
    Ok(answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner().count < 2)
}

/// Stores that a reset was requested, agreed to or stopped. Event: `identity.user.changed.v1`.
pub(crate) async fn save(
    identity: &Identity,
    tx: &Transaction,
    before: &user::Model,
    after: &user::Model,
    by: Option<&Caller>,
) -> Result<(), DbErr> {
    user::save(tx, before, after).await?;
    publish_names(identity, tx, UserChange::Updated, after.id, vec!["factor_reset".to_owned()], by)
        .await
}

/// Returns the user without a reset, and ends the links that could stop it and the requests of organisations.
pub(crate) async fn end(
    tx: &Transaction,
    user: &user::Model,
    now: Time,
) -> Result<user::Model, DbErr> {
    revocation::end_purpose(tx, user.id, Purpose::KeepFactors, now).await?;
    Ok(user::Model {
        reset_requester_id: None,
        reset_requested_at: None,
        reset_due_at: None,
        ..user.clone()
    })
}

/// Removes all factors of a user, and ends their sessions. The phone number stays, but is no longer confirmed.
///
/// Returns the sessions. Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn remove_all(
    identity: &Identity,
    tx: &Transaction,
    user: user::Model,
) -> Result<Vec<Uuid>, DbErr> {
    let now = identity.clock.now();
    let after = user::Model {
        confirmed_phone: String::new(),
        first_factor_at: None,
        wrong_codes: 0,
        codes_paused_until: None,
        updated_at: user.next_update(now),
        ..end(tx, &user, now).await?
    };
    user::save(tx, &user, &after).await?;
    factor::Entity::delete_many().filter(factor::Column::UserId.eq(user.id)).exec(&**tx).await?;
    changes::announce(identity, tx, &after, Change::AllRemoved, None).await?;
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
