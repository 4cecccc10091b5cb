//! Removes accounts that were never used.
//!
//! The person of such an account was invited, but has not enrolled. The organisation service says who has no
//! membership, no access to an application and no pending invitation any more.
//!
//! 1. The person gets an email that the registration has expired, unless they know that already.
//! 2. When that email is sent, or cannot be sent, the account is removed.
//!
//! A new invitation wins over both steps, because it changes `invited_at` (see
//! [`crate::accounts::users::create_invited`]). Several instances may run this at the same time: each step is a
//! conditional update.

use std::collections::HashMap;

use api::{
    identity::v1::{
        AccountMail, DisposeUnusedUsersRequest, DisposeUnusedUsersResponse, UserChange,
    },
    organisation::v1::{
        FindUnusedUsersRequest, UnusedUser, membership_service_client::MembershipServiceClient,
    },
};
use db::DbErr;
use kernel::{Duration, Time, Uuid};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
    sea_query::Expr,
};
use service::{Caller, Timer};
use tokio::{sync::Mutex, time::Instant};

use crate::{
    Identity,
    entity::{
        directory,
        former_user::{RemovalReason, remove_user},
        scim_user,
        user::{self, Column, Entity, Model, Status},
    },
    error::Error,
    foundation::{events::publish_change, permissions::require_manager},
};

/// The most accounts that are looked at or removed in one step.
const BATCH: usize = 500;
/// Internal: emails about unused accounts that the hourly job queues at a time. Password resets share their queue, and
/// overtake only those that fit into a mailer ([`service::max_waiting_mails`]).
const MAX_UNSENT_EXPIRY_EMAILS: u64 = 200;
/// Time after an invitation before its unused account can be removed. The account exists before the invitation.
const MIN_UNUSED_AGE: Duration = Duration::hours(1);
/// Time that an unused account stays after the email about its expired invitation. The mailer retries for most of it.
const EXPIRY_EMAIL_TIMEOUT: Duration = Duration::days(1);
/// Internal: retention of an unused account whose expiry email has no known outcome.
const UNUSED_ACCOUNT_RETENTION: Duration = Duration::days(7);

/// The accounts of one run.
#[derive(Default)]
pub(crate) struct Disposal {
    pub removed: Vec<Model>,
    /// The accounts whose person is told first.
    pub mailed: Vec<Model>,
}

/// Removes the accounts that were never used, or only lists them.
///
/// Needs `users.manage` at the platform. Events: `identity.account.mail.v1`, `identity.user.changed.v1`.
pub(crate) async fn dispose_unused(
    identity: &Identity,
    caller: &Caller,
    request: DisposeUnusedUsersRequest,
) -> Result<DisposeUnusedUsersResponse, Error> {
    let DisposeUnusedUsersRequest { dry_run } = request;
    require_manager(identity, caller).await?;
    let done = run(identity, dry_run).await?;
    Ok(DisposeUnusedUsersResponse {
        disposed: done.removed.into_iter().map(Into::into).collect(),
        mailed: done.mailed.into_iter().map(Into::into).collect(),
    })
}

#[cfg(test)]
mod tests;

/// Returns the timer that sweeps every hour, and every minute while emails are left over.
pub(crate) fn timer(identity: Identity) -> Timer {
    let state = (identity, Mutex::new(Instant::now()));
    let timer = Timer::hourly("identity.unused-accounts-prune", state, |(identity, due_at)| {
        Box::pin(async move {
            let mut due_at = due_at.lock().await;
            if *due_at <= Instant::now() && sweep(identity).await.map_err(Error::into_db_error)? {
                *due_at = Instant::now() + std::time::Duration::from_secs(3_600);
            }
            Ok(())
        })
    });
    timer.every(std::time::Duration::from_secs(60))
}

/// Removes all accounts that are due, and asks for a batch of emails. Returns false if emails are left over.
async fn sweep(identity: &Identity) -> Result<bool, Error> {
    // A sent email removes its account. One that takes over an hour may be lost, and must not hold up the others.
    let mut unsent = Entity::find()
        .filter(Column::Status.eq(Status::Invited))
        .filter(Column::ExpiryMailedAt.gt(identity.clock.now() - Duration::hours(1)))
        .count(identity.database.read())
        .await?;
    let mut is_done = true;
    let mut after = Uuid::nil();
    while let Some(batch) = next_batch(identity, &mut after).await? {
        for (step, user) in batch {
            match step {
                Step::Remove => {
                    remove(identity, &user).await?;
                }
                Step::Mail if unsent < MAX_UNSENT_EXPIRY_EMAILS => {
                    // The email also counts if another instance was first.
                    mail(identity, &user).await?;
                    unsent += 1;
                }
                Step::Mail => is_done = false,
                Step::Wait => {}
            }
        }
    }
    Ok(is_done)
}

/// Looks at all accounts that were never used, until there are [`BATCH`] to remove or to email. `dry_run` changes
/// nothing.
pub(crate) async fn run(identity: &Identity, dry_run: bool) -> Result<Disposal, Error> {
    let mut disposal = Disposal::default();
    let mut after = Uuid::nil();
    while let Some(batch) = next_batch(identity, &mut after).await? {
        for (step, user) in batch {
            match step {
                Step::Remove if dry_run || remove(identity, &user).await? => {
                    disposal.removed.push(user);
                }
                Step::Mail if dry_run || mail(identity, &user).await? => disposal.mailed.push(user),
                _ => {}
            }
            if disposal.removed.len() == BATCH || disposal.mailed.len() == BATCH {
                return Ok(disposal);
            }
        }
    }
    Ok(disposal)
}

/// Selects the accounts that never enrolled, and for which no invitation can be under way.
///
/// One that holds a SCIM user of a root's directory stays, because that user would go with it.
pub(crate) fn candidates(now: Time) -> Select<Entity> {
    let held = scim_user::Entity::find()
        .select_only()
        .column(scim_user::Column::UserId)
        .filter(scim_user::Column::UserId.into_expr().eq(Column::Id.into_expr()))
        .filter(scim_user::Column::DirectoryId.in_subquery(directory::of_roots().into_query()));
    Entity::find()
        .filter(Expr::exists(held.into_query()).not())
        .filter(Column::Status.eq(Status::Invited))
        .filter(Column::InvitedAt.lt(now - MIN_UNUSED_AGE))
}

/// Advances the cursor by a batch of invited accounts, and returns the unused ones. Returns `None` at the end.
async fn next_batch(
    identity: &Identity,
    after: &mut Uuid,
) -> Result<Option<Vec<(Step, Model)>>, Error> {
    let now = identity.clock.now();
    let batch = candidates(now)
        .filter(Column::Id.gt(*after))
        .order_by_asc(Column::Id)
        .limit(BATCH as u64)
        .all(identity.database.read())
        .await?;
    let Some(last) = batch.last() else { return Ok(None) };
    *after = last.id;
    let unused = find_unused(identity, batch.iter().map(|user| user.id)).await?;
    let with_step = |user: Model| Some((next_step(&user, unused.get(&user.id)?, now), user));
    Ok(Some(batch.into_iter().filter_map(with_step).collect()))
}

/// What happens next to an unused account.
#[derive(Debug, PartialEq, Eq)]
enum Step {
    Mail,
    Remove,
    Wait,
}

fn next_step(user: &Model, unused: &UnusedUser, now: Time) -> Step {
    let informed_at = unused.informed_at.as_ref().and_then(api::time);
    match (user.expiry_mailed_at, informed_at) {
        (Some(mailed), _) if mailed < now - UNUSED_ACCOUNT_RETENTION => Step::Remove,
        (Some(_), _) => Step::Wait,
        (None, Some(informed)) if informed < now - EXPIRY_EMAIL_TIMEOUT => Step::Remove,
        (None, Some(_)) => Step::Wait,
        (None, None) => Step::Mail,
    }
}

/// Asks the organisation service which of these users are not used anywhere.
pub(crate) async fn find_unused(
    identity: &Identity,
    users: impl IntoIterator<Item = Uuid>,
) -> Result<HashMap<Uuid, UnusedUser>, Error> {
    let user_ids = users.into_iter().map(|id| id.to_string()).collect();
    ask_unused(identity, FindUnusedUsersRequest { user_ids, counts_only_direct_rights: false })
        .await
}

/// Asks the organisation service whether a user has no rights but those from SCIM groups.
pub(crate) async fn lacks_direct_rights(identity: &Identity, user: Uuid) -> Result<bool, Error> {
    let user_ids = vec![user.to_string()];
    let request = FindUnusedUsersRequest { user_ids, counts_only_direct_rights: true };
    Ok(!ask_unused(identity, request).await?.is_empty())
}

async fn ask_unused(
    identity: &Identity,
    request: FindUnusedUsersRequest,
) -> Result<HashMap<Uuid, UnusedUser>, Error> {
    let auth = identity.own_auth("users.dispose")?;
    let mut client = MembershipServiceClient::new(identity.peers.organisation(auth));
    let answer = client.find_unused_users(request).await;
    let found = answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner().users;
    let by_id = |it: UnusedUser| Some((kernel::parse_id(&it.user_id).ok()?, it));
    Ok(found.into_iter().filter_map(by_id).collect())
}

/// Asks for the email that the registration has expired. Returns false if another instance has done it, or if the
/// person was invited again.
///
/// Event: `identity.account.mail.v1`.
async fn mail(identity: &Identity, user: &Model) -> Result<bool, DbErr> {
    let tx = identity.database.begin().await?;
    let mailed = Entity::update_many()
        .col_expr(Column::ExpiryMailedAt, Expr::value(identity.clock.now()))
        .filter(Column::Id.eq(user.id))
        .filter(Column::Status.eq(Status::Invited))
        .filter(Column::InvitedAt.eq(user.invited_at))
        .filter(Column::ExpiryMailedAt.is_null())
        .exec(&*tx)
        .await?;
    if mailed.rows_affected == 0 {
        return Ok(false);
    }
    identity.publish_email(&tx, AccountMail::RegistrationExpired, user.id).await?;
    tx.commit().await?;
    Ok(true)
}

/// Removes an account, unless the person was invited again or has enrolled since.
///
/// Event: `identity.user.changed.v1`.
pub(crate) async fn remove(identity: &Identity, found: &Model) -> Result<bool, DbErr> {
    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, found.id).await?;
    let is_same =
        |user: &Model| user.status == Status::Invited && user.invited_at == found.invited_at;
    let Some(user) = user.filter(is_same) else { return Ok(false) };
    remove_user(&tx, &user, RemovalReason::Unused, identity.clock.now()).await?;
    publish_change(identity, &tx, user.id, UserChange::Disposed, None, None).await?;
    tx.commit().await?;
    Ok(true)
}
