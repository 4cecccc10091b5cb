//! A refused update can still tell that a person has lost their address. Its mailbox may soon be a successor's.

use db::Transaction;
use kernel::Uuid;
use scim::UserChange;
use sea_orm::EntityTrait as _;

use super::{Call, outcome::Refusal, people::lock_directory};
use crate::entity::{scim_user, user};

/// Notes that an account's address is given up, if a refused update of its record has only other ones.
pub(super) async fn note(call: &Call<'_>, id: Uuid, change: &UserChange) -> Result<(), Refusal> {
    let tx = call.identity.database.begin().await?;
    let (_, domains) = lock_directory(&tx, call.directory).await?;
    let account = user::lock(&tx, id).await?;
    let stored = scim_user::Entity::find_by_id((id, call.directory)).one(&*tx).await?;
    let Some((account, stored)) = account.zip(stored) else { return Ok(()) };
    let Ok(wanted) = change.apply(&stored.parse_record()?) else { return Ok(()) };
    if stored.with_record(&wanted)?.has_given_up(&account, &domains)? {
        let given_up_email = Some(account.email.clone());
        user::save(&tx, &account, &user::Model { given_up_email, ..account.clone() }).await?;
    }
    Ok(tx.commit().await?)
}

/// Forgets that note, if an update names the address again. Its transaction commits only if the update is accepted.
///
/// The stored record still has the address, so a PATCH that leaves it out says nothing about it.
pub(super) async fn forget(
    tx: &Transaction,
    domains: &[String],
    account: &mut user::Model,
    stored: &scim::User,
    change: Option<&UserChange>,
) -> Result<(), Refusal> {
    let Some(change) = change.filter(|_| account.given_up_email.is_some()) else { return Ok(()) };
    let blank =
        scim::User { user_name: "unknown".to_owned(), emails: Vec::new(), ..stored.clone() };
    let (Ok(stated), Ok(wanted)) = (change.apply(&blank), change.apply(stored)) else {
        return Ok(());
    };
    let has_address = |record| scim_user::main_addresses(record, domains).contains(&account.email);
    if has_address(&stated) && has_address(&wanted) {
        let before = account.clone();
        account.given_up_email = None;
        user::save(tx, &before, account).await?;
    }
    Ok(())
}
