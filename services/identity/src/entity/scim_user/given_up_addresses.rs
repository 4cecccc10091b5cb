//! Addresses that a directory has given up. Their mailboxes may be successors', even after the domain has left.

use std::collections::HashSet;

use db::Transaction;
use kernel::Time;
use sea_orm::entity::prelude::*;

use super::{Model, addresses_at, by_keys, main_addresses};
use crate::entity::{directory, directory_domain, former_address, user};

impl Model {
    /// Returns true if the account has an address that this record has given up, or keeps only as an alias.
    ///
    /// The mailbox may be somebody else's by now. So that address links nobody, and gets no password reset link.
    pub(crate) fn has_given_up(
        &self,
        account: &user::Model,
        domains: &[String],
    ) -> Result<bool, DbErr> {
        let record = self.parse_record()?;
        // A user whom Entra ID has renamed for deletion may have no address at all.
        Ok(self.is_active
            && account.provisioned_by == Some(self.directory_id)
            && account.is_at(domains)
            && record.addresses().iter().any(|it| it.contains('@'))
            && !main_addresses(&record, domains).contains(&account.email))
    }

    /// Returns true if the account's recovery address is at one of the domains, but this record lacks it.
    fn lacks_recovery_address(
        &self,
        account: &user::Model,
        domains: &[String],
    ) -> Result<bool, DbErr> {
        let record = self.parse_record()?;
        Ok(user::has_domain(&account.recovery_email, domains)
            && !addresses_at(&record, domains).any(|own| own.as_str() == account.recovery_email))
    }
}

/// Returns true if the mailbox of an account's address, or of its recovery address, may be somebody else's.
pub(crate) async fn is_doubtful(
    connection: &db::Connection,
    account: &user::Model,
    address: &str,
) -> Result<bool, DbErr> {
    if address == account.email {
        return is_address_given_up(connection, account).await;
    }
    let Some(id) = account.provisioned_by else { return Ok(false) };
    let record = by_keys(connection, vec![(account.id, id)]).await?.pop();
    let directory = directory::Entity::find_by_id(id).one(connection).await?;
    let Some((record, directory)) = record.zip(directory) else { return Ok(false) };
    let mut domains = directory_domain::of(connection, id).await?;
    domains.extend(directory.removed_domains());
    record.lacks_recovery_address(account, &domains)
}

/// Returns true if an account's directory has [given up](Model::has_given_up) its address.
pub(crate) async fn is_address_given_up(
    connection: &db::Connection,
    account: &user::Model,
) -> Result<bool, DbErr> {
    Ok(!find_given_up(connection, std::slice::from_ref(account)).await?.is_empty())
}

/// Returns those of the accounts whose address is given up. Only provisioned accounts cost a query.
pub(crate) async fn find_given_up(
    connection: &db::Connection,
    accounts: &[user::Model],
) -> Result<HashSet<Uuid>, DbErr> {
    let mut found =
        HashSet::from_iter(accounts.iter().filter(|it| was_given_up(it)).map(|it| it.id));
    let keys = accounts.iter().filter_map(|it| Some((it.id, it.provisioned_by?)));
    let records = by_keys(connection, keys.collect()).await?;
    if records.is_empty() {
        return Ok(found);
    }
    let column = [directory_domain::Column::DirectoryId];
    let directories = Vec::from_iter(records.iter().map(|it| it.directory_id));
    let domains = db::by_keys::<directory_domain::Entity, _>(connection, &column, directories);
    let domains = domains.all(connection).await?;
    for record in records {
        let Some(account) = accounts.iter().find(|account| account.id == record.user_id) else {
            continue;
        };
        let own = domains.iter().filter(|row| row.directory_id == record.directory_id);
        let mut own = Vec::from_iter(own.map(|row| row.domain.clone()));
        // At a removed domain, the record counts until the clean-up has noted what it says.
        if !account.is_at(&own) {
            let directory =
                directory::Entity::find_by_id(record.directory_id).one(connection).await?;
            own.extend(directory.iter().flat_map(directory::Model::removed_domains));
        }
        if record.has_given_up(account, &own)? {
            found.insert(account.id);
        }
    }
    Ok(found)
}

/// Returns true if the account's own row says that its mailbox may be somebody else's.
fn was_given_up(account: &user::Model) -> bool {
    account.given_up_email.as_ref() == Some(&account.email)
        || account.has_other_sso_address()
        || account.is_address_contested()
}

/// Notes the addresses that these records have given up at a directory's removed domains. It still has `domains`.
///
/// A doubtful recovery address there is removed.
pub(crate) async fn note(
    tx: &Transaction,
    directory: &directory::Model,
    domains: &[String],
    records: &[Model],
    now: Time,
) -> Result<(), DbErr> {
    let removed = Vec::from_iter(directory.removed_domains());
    let former = [&removed[..], domains].concat();
    let ids = user::Column::Id.is_in(records.iter().map(|record| record.user_id));
    for account in user::Entity::find().filter(ids).all(&**tx).await? {
        let Some(record) = records.iter().find(|record| record.user_id == account.id) else {
            continue;
        };
        if record.lacks_recovery_address(&account, &removed)? {
            former_address::record(tx, account.id, &account.recovery_email, now).await?;
            let update = user::Entity::update_many()
                .col_expr(user::Column::RecoveryEmail, Expr::value(""))
                .filter(user::Column::Id.eq(account.id))
                .filter(user::Column::RecoveryEmail.eq(&account.recovery_email));
            update.exec(&**tx).await?;
        }
        if !account.is_at(domains) && record.has_given_up(&account, &former)? {
            // The account is not locked, so another directory may have adopted it since.
            let update = user::Entity::update_many()
                .col_expr(user::Column::GivenUpEmail, Expr::value(account.email))
                .filter(user::Column::Id.eq(account.id));
            update.filter(user::Column::ProvisionedBy.eq(directory.id)).exec(&**tx).await?;
        }
    }
    Ok(())
}

/// Forgets the noted addresses at a domain that returns to a directory. Its SCIM records decide again.
pub(crate) async fn forget(tx: &Transaction, directory: Uuid, domain: &str) -> Result<(), DbErr> {
    let update = user::Entity::update_many()
        .col_expr(user::Column::GivenUpEmail, Expr::value(None::<String>))
        .filter(user::Column::ProvisionedBy.eq(directory))
        .filter(user::Column::GivenUpEmail.ends_with(format!("@{domain}")));
    update.exec(&**tx).await.map(drop)
}
