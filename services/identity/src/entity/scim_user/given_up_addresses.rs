//! Addresses that a directory has given up. Their mailboxes may be successors', even after the domain has left.

use std::collections::HashSet;

use db::Transaction;
use sea_orm::entity::prelude::*;

use super::{Model, batch_after, by_keys, main_addresses};
use crate::entity::{directory, directory_domain, user};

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
        let own = domains.iter().filter(|it| it.directory_id == record.directory_id);
        let own = Vec::from_iter(own.map(|it| it.domain.clone()));
        if let Some(account) = accounts.iter().find(|it| it.id == record.user_id)
            && record.has_given_up(account, &own)?
        {
            found.insert(account.id);
        }
    }
    Ok(found)
}

/// Returns true if a directory had given up the address of an account before it lost the domain.
pub(crate) fn was_given_up(account: &user::Model) -> bool {
    account.given_up_email.as_ref() == Some(&account.email)
}

/// Notes the given-up addresses at the domains that a directory is about to lose.
///
/// At a domain that returns, the SCIM records decide again.
pub(crate) async fn change_domains(
    tx: &Transaction,
    row: &directory::Model,
    new_domains: &[String],
) -> Result<(), DbErr> {
    let domains = row.domains(tx).await?;
    for added in new_domains.iter().filter(|it| !domains.contains(it)) {
        user::Entity::update_many()
            .col_expr(user::Column::GivenUpEmail, Expr::value(None::<String>))
            .filter(user::Column::ProvisionedBy.eq(row.id))
            .filter(user::Column::GivenUpEmail.ends_with(format!("@{added}")))
            .exec(&**tx)
            .await?;
    }
    if domains.iter().all(|it| new_domains.contains(it)) {
        return Ok(());
    }
    let mut after = Uuid::nil();
    loop {
        let records = batch_after(tx, row.id, after).await?;
        let Some(last) = records.last() else { return Ok(()) };
        after = last.sort_key;
        let ids = user::Column::Id.is_in(records.iter().map(|it| it.user_id));
        let mut given_up = Vec::new();
        for account in user::Entity::find().filter(ids).all(&**tx).await? {
            if let Some(record) = records.iter().find(|it| it.user_id == account.id)
                && !account.is_at(new_domains)
                && record.has_given_up(&account, &domains)?
            {
                given_up.push(account.id);
            }
        }
        user::Entity::update_many()
            .col_expr(user::Column::GivenUpEmail, Expr::col(user::Column::Email))
            .filter(user::Column::Id.is_in(given_up))
            .exec(&**tx)
            .await?;
    }
}
