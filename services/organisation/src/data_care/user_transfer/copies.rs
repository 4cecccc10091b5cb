//! The copies of imported accounts. The identity service publishes no events about an import.

use std::collections::HashMap;

use db::{DbErr, ROWS_PER_INSERT};
use kernel::{PersonName, Time, Uuid, fold};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, IntoActiveModel as _, QueryFilter as _, QueryOrder as _,
    QuerySelect as _, sea_query::LockType,
};
use transfer::Account;

use crate::{
    entity::person::{self, Column, Entity, Model, WORDS},
    foundation::change::Change,
    shared_rules::{consequences::AccountEffect, people},
};

/// The stored copies. They stay as they are until the transaction ends.
pub(super) struct Copies {
    pub people: HashMap<Uuid, Model>,
    /// The effects on those that differed from their accounts.
    pub effects: Vec<(Uuid, AccountEffect)>,
}

pub(super) async fn store(
    change: &Change<'_>,
    mut accounts: Vec<&Account>,
    now: Time,
) -> Result<Copies, DbErr> {
    // See the lock order in `consequences`.
    accounts.sort_by_key(|account| account.id);
    let known = person::of(change, &Vec::from_iter(accounts.iter().map(|it| it.id))).await?;
    let (earlier, new): (Vec<_>, Vec<_>) =
        accounts.into_iter().partition(|it| known.contains_key(&it.id));

    let mut copies = HashMap::new();
    for part in new.chunks(ROWS_PER_INSERT / 2) {
        let rows = Vec::from_iter(part.iter().map(|it| row_of(it)));
        let inserted = rows.iter().cloned().map(|it| it.into_active_model()).collect();
        if db::insert_all(change, inserted).await? {
            let names = Vec::from_iter(part.iter().map(|it| (it.id, it.display_name.as_str())));
            WORDS.insert(change, names).await?;
            copies.extend(rows.into_iter().map(|it| (it.user_id, it)));
        } else {
            return Err(DbErr::Custom("an account has changed during the import".to_owned()));
        }
    }

    let mut effects = Vec::new();
    for part in earlier.chunks(ROWS_PER_INSERT) {
        let rows = Entity::find().filter(Column::UserId.is_in(part.iter().map(|it| it.id)));
        let rows = rows
            .order_by_asc(Column::UserId)
            .lock(LockType::NoKeyUpdate)
            .all(change.connection())
            .await?;
        copies.extend(rows.into_iter().map(|it| (it.user_id, it)));
        for account in part {
            if copies.get(&account.id).is_some_and(|copy| differs(copy, account)) {
                effects.push((account.id, follow(change, account, now).await?));
                let copy = Entity::find_by_id(account.id).one(change.connection()).await?;
                copies.extend(copy.map(|it| (it.user_id, it)));
            }
        }
    }
    Ok(Copies { people: copies, effects })
}

fn differs(copy: &Model, account: &Account) -> bool {
    !copy.has(&account.email, &name_of(account))
        || copy.is_suspended != account.is_suspended
        || copy.is_email_unverified != account.is_email_unverified
}

async fn follow(change: &Change<'_>, account: &Account, now: Time) -> Result<AccountEffect, DbErr> {
    let Account { id, email, is_suspended, is_email_unverified, updated_at, .. } = account;
    let of_name = people::remember(change, *id, email, &name_of(account), *updated_at, now).await?;
    let of_suspension = people::suspend(change, *id, *is_suspended, *updated_at, now).await?;
    let of_verification =
        people::sign_in::store_verification(change, *id, *is_email_unverified, *updated_at).await?;
    Ok(of_name.max(of_suspension).max(of_verification))
}

fn name_of(account: &Account) -> PersonName {
    PersonName {
        display_name: account.display_name.clone(),
        given_name: account.given_name.clone(),
        family_name: account.family_name.clone(),
    }
}

fn row_of(account: &Account) -> Model {
    Model {
        user_id: account.id,
        email: account.email.clone(),
        display_name: account.display_name.clone(),
        given_name: account.given_name.clone(),
        family_name: account.family_name.clone(),
        name_version: 0,
        search_email: fold(&account.email).into_bytes(),
        as_of: account.updated_at,
        is_suspended: account.is_suspended,
        suspension_as_of: Some(account.updated_at),
        suspended_at: None,
        last_sign_in_on: None,
        observed_since: None,
        has_mfa: None,
        sign_in_as_of: person::UNREAD,
        is_email_unverified: account.is_email_unverified,
        provisioned_by: None,
        is_deactivated: false,
        erasing_until: None,
    }
}
