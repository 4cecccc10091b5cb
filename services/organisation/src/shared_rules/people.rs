//! Writes the copies of accounts: name, email address, suspension and sign-in.

pub(crate) mod invited;
pub(crate) mod revision;
pub(crate) mod sign_in;

use std::{cmp::Reverse, collections::BTreeSet};

use kernel::{PersonName, Time, fold};
use sea_orm::{
    ActiveValue::{NotSet, Set},
    ExprTrait as _,
    entity::prelude::*,
    sea_query::{Expr, OnConflict},
};
use service::{Caller, CallerKind};

use crate::{
    entity::{
        former_mailbox, membership,
        person::{self, ActiveModel, Column, Entity, WORDS},
    },
    foundation::{change::Change, facts, grants::bookkeeping},
    shared_rules::consequences::AccountEffect,
};

/// Stores the name and address from a person's access token. Does nothing for a service account.
pub(crate) async fn remember_caller(change: &Change<'_>, caller: &Caller) -> Result<(), DbErr> {
    remember_callers(change, vec![caller]).await
}

/// Does what [`remember_caller`] does for each caller. One query is enough if nothing has changed.
pub(crate) async fn remember_callers(
    change: &Change<'_>,
    mut callers: Vec<&Caller>,
) -> Result<(), DbErr> {
    // All transactions write in the same order, so that they cannot deadlock. The newest token counts.
    callers.sort_by_key(|caller| (caller.subject, Reverse(caller.issued_at())));
    callers.dedup_by_key(|caller| caller.subject);
    callers.retain(|caller| matches!(caller.kind, CallerKind::Person { .. }));
    if callers.is_empty() {
        return Ok(());
    }
    let known =
        person::of(change, &callers.iter().map(|caller| caller.subject).collect::<Vec<_>>())
            .await?;
    for caller in callers {
        let CallerKind::Person { email, display_name } = &caller.kind else { continue };
        let id = caller.subject;
        let as_of = caller.issued_at();
        match known.get(&id) {
            Some(copy) if copy.as_of > as_of => {}
            // Not every token has the given and family name, so they are not compared.
            Some(copy) if copy.email == email.as_str() && copy.display_name == *display_name => {}
            // The token may only look newer than the account's state, because another clock has dated it.
            Some(copy) if copy.suspension_as_of.is_some() => {
                person::mark_unread(change, id).await?;
            }
            copy => {
                let name = PersonName {
                    display_name: display_name.clone(),
                    given_name: caller.given_name.clone(),
                    family_name: caller.family_name.clone(),
                };
                if let Some(copy) = copy {
                    remember_mailbox(change, copy, email.as_str()).await?;
                }
                if store_name(change, id, email.as_str(), &name, as_of, change.now).await?
                    && copy.is_some()
                {
                    AccountEffect::Claims.apply(change, id).await?;
                }
            }
        }
    }
    Ok(())
}

/// Applies whether an account is suspended, and the time of its newest change. Memberships of a suspended
/// user give no rights. Nothing changes if the copy is from a later time.
///
/// This locks the row, so that changes of one account are applied one after another.
pub(crate) async fn suspend(
    tx: &db::Connection,
    user_id: Uuid,
    is_suspended: bool,
    as_of: Time,
    now: Time,
) -> Result<AccountEffect, DbErr> {
    let applied = Entity::update_many()
        .col_expr(Column::SuspensionAsOf, Expr::value(as_of))
        .col_expr(Column::IsSuspended, Expr::value(is_suspended))
        .filter(Column::UserId.eq(user_id))
        .filter(Column::SuspensionAsOf.is_null().or(Column::SuspensionAsOf.lte(as_of)))
        .exec(tx)
        .await?;
    if applied.rows_affected == 0 {
        return Ok(AccountEffect::None);
    }
    if !bookkeeping::copy_suspension(tx, user_id, is_suspended, now).await? {
        return Ok(AccountEffect::None);
    }
    Ok(AccountEffect::of_restriction(is_suspended))
}

/// Stores the name and address of a user or service account, as the identity service knew them at a time.
///
/// If they have not changed, it writes nothing, so that transactions of the same person do not wait for each
/// other. What is older than the copy is ignored.
pub(crate) async fn remember(
    change: &Change<'_>,
    user_id: Uuid,
    email: &str,
    name: &PersonName,
    as_of: Time,
    now: Time,
) -> Result<AccountEffect, DbErr> {
    let known = Entity::find_by_id(user_id).one(change.connection()).await?;
    if known.as_ref().is_some_and(|it| it.as_of > as_of || it.has(email, name)) {
        return Ok(AccountEffect::None);
    }
    if let Some(copy) = &known {
        remember_mailbox(change, copy, email).await?;
    }
    let is_stored = store_name(change, user_id, email, name, as_of, now).await?;
    // No application knows a person who had no copy.
    Ok(if is_stored && known.is_some() { AccountEffect::Claims } else { AccountEffect::None })
}

/// Remembers the address of a copy that gets another one, or is erased, wherever the person is or was a member.
///
/// Otherwise they could use a join link with that address again, as a new person.
async fn remember_mailbox(
    change: &Change<'_>,
    copy: &person::Model,
    new_email: &str,
) -> Result<(), DbErr> {
    // An unverified address may never have been theirs.
    if copy.email == new_email || copy.email.is_empty() || copy.is_email_unverified {
        return Ok(());
    }
    let id = copy.user_id;
    let present = membership::Entity::find().filter(membership::Column::SubjectId.eq(id));
    let present = present.all(change.connection()).await?;
    let former = facts::find_departures(change, &[id]).await?.into_keys().map(|(_, place)| place);
    let places = BTreeSet::from_iter(present.iter().map(|it| it.organisation_id).chain(former));
    former_mailbox::remember(change, &change.service.mailbox_key, &copy.email, id, places).await
}

/// Returns false if another call has stored a later copy meanwhile.
async fn store_name(
    tx: &db::Connection,
    user_id: Uuid,
    email: &str,
    name: &PersonName,
    as_of: Time,
    now: Time,
) -> Result<bool, DbErr> {
    let row = ActiveModel {
        user_id: Set(user_id),
        email: Set(email.to_owned()),
        display_name: Set(name.display_name.clone()),
        given_name: Set(name.given_name.clone()),
        family_name: Set(name.family_name.clone()),
        name_version: NotSet,
        search_email: Set(fold(email).into_bytes()),
        as_of: Set(as_of),
        is_suspended: NotSet,
        suspension_as_of: NotSet,
        suspended_at: NotSet,
        last_sign_in_on: NotSet,
        observed_since: NotSet,
        has_mfa: NotSet,
        sign_in_as_of: NotSet,
        is_email_unverified: NotSet,
        provisioned_by: NotSet,
        is_deactivated: NotSet,
        erasing_until: NotSet,
    };
    let upsert = OnConflict::column(Column::UserId)
        .update_columns([Column::Email, Column::DisplayName, Column::SearchEmail, Column::AsOf])
        .update_columns([Column::GivenName, Column::FamilyName])
        .value(Column::NameVersion, Expr::col((Entity, Column::NameVersion)).add(1))
        // Clocks cannot order two states for certain, so the timer checks the name.
        .value(Column::SignInAsOf, person::UNREAD)
        .action_and_where(Expr::col((Entity, Column::AsOf)).lte(as_of))
        .to_owned();
    if Entity::insert(row).on_conflict(upsert).exec_without_returning(tx).await? == 0 {
        return Ok(false);
    }
    WORDS.replace(tx, user_id, &name.display_name).await?;
    bookkeeping::copy_name(tx, user_id, name, now).await.map(|()| true)
}
