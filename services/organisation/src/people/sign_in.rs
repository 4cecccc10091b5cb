//! Copies the day of a person's last sign-in, whether they have MFA, and whether their address is verified.
//!
//! Events keep the copies current. A timer reads those of new people and of earlier releases, and repairs what a
//! lost event has left behind.

use api::identity::v1::{
    BatchGetUsersRequest, GetUserRequest, User, UserStatus, user_service_client::UserServiceClient,
};
use kernel::{AuditAction, Duration, Time, TimeZone};
use sea_orm::{
    QueryOrder as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, Func},
};
use service::Timer;
use tonic::Status;

use crate::{
    Organisations,
    consequences::AccountEffect,
    entity::person::{Column, Entity},
    grants::bookkeeping,
};

/// Time after which a member's last sign-in and MFA status are read again, even without an event.
const SIGN_IN_COPY_LIFETIME: Duration = Duration::days(7);
/// The number of people in one call to the identity service.
const BATCH: u64 = 100;

/// Returns the timer. It reads one batch a second, so that an upgrade causes no burst of load.
pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.sign-ins", service, |service| {
        Box::pin(async move { refresh_oldest(service).await.map(|()| false) })
    })
}

async fn refresh_oldest(service: &Organisations) -> Result<(), DbErr> {
    let due = Entity::find()
        .select_only()
        .column(Column::UserId)
        .filter(Column::SignInAsOf.lte(service.clock.now() - SIGN_IN_COPY_LIFETIME))
        .order_by_asc(Column::SignInAsOf)
        .limit(BATCH);
    refresh(service, due.into_tuple().all(service.database.read()).await?).await
}

/// Reads the accounts of up to 100 people from the identity service, and updates their copies.
pub(crate) async fn refresh(service: &Organisations, mut ids: Vec<Uuid>) -> Result<(), DbErr> {
    if ids.is_empty() {
        return Ok(());
    }
    // All transactions write in the same order, so that they cannot deadlock.
    ids.sort_unstable();
    let read_at = service.clock.now();
    let read = async {
        let requests = ids.iter().map(|id| GetUserRequest { id: id.to_string() }).collect();
        let mut client = UserServiceClient::new(service.peers.identity(service.peers.own().await?));
        client.batch_get_users(BatchGetUsersRequest { requests }).await
    };
    let failed = |status: Status| DbErr::Custom(format!("BatchGetUsers: {:?}", status.code()));
    let mut answers = read.await.map_err(failed)?.into_inner().responses;
    let change = service.begin_as_usher(AuditAction::UsersUpdate).await?;
    let mut effects = Vec::new();
    for (index, id) in (0..).zip(ids) {
        // A service account is no user.
        let user = answers.remove(&index).and_then(|it| it.user).unwrap_or_default();
        effects.push((id, store(&change, id, &user, read_at).await?));
    }
    // Access requests are locked after all people.
    for (id, effect) in effects {
        effect.apply(&change, id).await?;
    }
    change.commit_as_usher().await
}

/// Updates the copy of an account, unless it is newer. `read_at` is a time before the account was read.
pub(crate) async fn store(
    tx: &db::Connection,
    id: Uuid,
    user: &User,
    read_at: Time,
) -> Result<AccountEffect, DbErr> {
    let is_enrolled = matches!(user.status(), UserStatus::Active | UserStatus::Suspended);
    let has_mfa = user.has_mfa.filter(|_| is_enrolled);
    let effect = match has_mfa {
        Some(_) => store_verification(tx, id, user.email_unverified, read_at).await?,
        None => AccountEffect::None,
    };
    // An identity service of an earlier release tells nothing of this, so the timer asks again.
    let as_of = if is_enrolled && has_mfa.is_none() { Time::UNIX_EPOCH } else { read_at };
    let signed_in_at = user.last_sign_in_at.as_ref().and_then(api::time).filter(|_| is_enrolled);
    let observed_since = match has_mfa {
        Some(_) => {
            Func::coalesce([Expr::col(Column::ObservedSince), Expr::value(day_of(read_at))]).into()
        }
        None => Expr::value(None::<Time>),
    };
    // An identity provider may ask for a factor of its own.
    let has_mfa = has_mfa.filter(|has_mfa| *has_mfa || user.directory_id.is_empty());
    let update = Entity::update_many()
        .col_expr(Column::LastSignInOn, Expr::value(signed_in_at.map(day_of)))
        .col_expr(Column::ObservedSince, observed_since)
        .col_expr(Column::HasMfa, Expr::value(has_mfa))
        .col_expr(Column::SignInAsOf, Expr::value(as_of))
        .filter(Column::UserId.eq(id))
        .filter(Column::SignInAsOf.lte(read_at));
    update.exec(tx).await?;
    Ok(effect)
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
    bookkeeping::copy_name(tx, id, &changed.display_name, read_at).await?;
    Ok(if is_unverified { AccountEffect::Claims } else { AccountEffect::Gain })
}

/// Returns the start of the day in UTC. No more is stored, so that no filter can tell the hour.
fn day_of(time: Time) -> Time {
    TimeZone::default().start_of(time.date_naive())
}
