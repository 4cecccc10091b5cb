//! The loss of an address that the stored record does not show. Its mailbox may soon be a successor's.
//!
//! The record hides the loss if its update was refused, or if the old address stays as its `userName`.

use db::Transaction;
use kernel::{EmailAddress, Uuid};
use scim::UserChange;
use sea_orm::EntityTrait as _;

use super::{Call, outcome::Refusal, people::lock_directory};
use crate::entity::{scim_user, user};

/// Notes that an account's address is given up, if a refused update says so.
pub(super) async fn note_refused(
    call: &Call<'_>,
    id: Uuid,
    change: &UserChange,
) -> Result<(), Refusal> {
    let tx = call.identity.database.begin().await?;
    let (_, domains) = lock_directory(&tx, call.directory).await?;
    let account = user::lock(&tx, id).await?;
    let stored = scim_user::Entity::find_by_id((id, call.directory)).one(&*tx).await?;
    let Some((mut account, stored)) = account.zip(stored) else { return Ok(()) };
    let before = stored.parse_record()?;
    let Ok(wanted) = change.apply(&before) else { return Ok(()) };
    if replaces_email(&domains, &account, &before, &wanted)
        || stored.with_record(&wanted)?.has_given_up(&account, &domains)?
    {
        set_given_up(&tx, &mut account, true).await?;
    }
    Ok(tx.commit().await?)
}

/// Notes what an update says about the account's address. The transaction commits only if the update is accepted.
pub(super) async fn note_accepted(
    tx: &Transaction,
    domains: &[String],
    account: &mut user::Model,
    before: &scim::User,
    change: &UserChange,
) -> Result<(), Refusal> {
    let wanted = change.apply(before)?;
    let is_main =
        |record: &scim::User| scim_user::main_addresses(record, domains).contains(&account.email);
    if !is_main(&wanted) {
        return Ok(());
    }
    if replaces_email(domains, account, before, &wanted) {
        return set_given_up(tx, account, true).await;
    }
    // A PATCH inherits the addresses that it leaves out, so only those that it states can end the doubt.
    let blank =
        scim::User { user_name: "unknown".to_owned(), emails: Vec::new(), ..before.clone() };
    let stated = account.given_up_email.as_ref().and_then(|_| change.apply(&blank).ok());
    let is_stated = |stated: &scim::User| {
        has_email(stated, &account.email) || wanted.emails.is_empty() && is_main(stated)
    };
    if stated.as_ref().is_some_and(is_stated) {
        set_given_up(tx, account, false).await?;
    }
    Ok(())
}

/// Returns true if an active user's emails had the account's address, and now have only others.
fn replaces_email(
    domains: &[String],
    account: &user::Model,
    before: &scim::User,
    after: &scim::User,
) -> bool {
    after.active
        && account.is_at(domains)
        && has_email(before, &account.email)
        && !after.emails.is_empty()
        && !has_email(after, &account.email)
}

fn has_email(record: &scim::User, email: &str) -> bool {
    let values = record.emails.iter().filter_map(|entry| entry.get("value")?.as_str());
    values.filter_map(|value| EmailAddress::parse(value).ok()).any(|own| own.as_str() == email)
}

async fn set_given_up(
    tx: &Transaction,
    account: &mut user::Model,
    is_given_up: bool,
) -> Result<(), Refusal> {
    let before = account.clone();
    account.given_up_email = is_given_up.then(|| account.email.clone());
    Ok(user::save(tx, &before, account).await?)
}
