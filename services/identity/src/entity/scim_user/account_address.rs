//! Which of the addresses in a SCIM record its account gets.

use kernel::EmailAddress;
use sea_orm::entity::prelude::*;

use super::Entity;
use crate::entity::{directory_domain, user};

/// Returns the address for the account of a record: the first of its addresses that is at one of the domains.
pub(crate) fn address_of(record: &scim::User, domains: &[String]) -> Option<EmailAddress> {
    addresses_at(record, domains).next()
}

/// Returns the addresses of a record that are at one of the domains, the primary one first.
pub(crate) fn addresses_at(
    record: &scim::User,
    domains: &[String],
) -> impl Iterator<Item = EmailAddress> {
    let valid = record.addresses().into_iter().filter_map(|it| EmailAddress::parse(it).ok());
    valid.filter(|it| user::has_domain(it.as_str(), domains))
}

/// Returns the addresses by which a record adopts an account: the primary one, and `userName`.
pub(crate) fn main_addresses(record: &scim::User, domains: &[String]) -> Vec<String> {
    let user_name = EmailAddress::parse(&record.user_name).ok();
    let all = addresses_at(record, domains).enumerate();
    let main = all.filter(|(index, it)| *index == 0 || Some(it) == user_name.as_ref());
    main.map(|(_, it)| it.into()).collect()
}

/// Returns the address in the record of a provisioned account, if the account has another one.
pub(crate) async fn new_address(
    connection: &db::Connection,
    account: &user::Model,
) -> Result<Option<EmailAddress>, DbErr> {
    let Some(directory) = account.provisioned_by else { return Ok(None) };
    let record = Entity::find_by_id((account.id, directory)).one(connection).await?;
    let Some(record) = record else { return Ok(None) };
    let domains = directory_domain::of(connection, directory).await?;
    Ok(address_of(&record.parse_record()?, &domains).filter(|it| it.as_str() != account.email))
}
