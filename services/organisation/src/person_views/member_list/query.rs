use db::DbErr;
use kernel::{Fields, Malformed, SearchTerm, Uuid, address_term, search_terms};

use crate::{
    domain::role::{Role, RoleKey},
    entity::role,
};

/// The folded search text: beginnings of words of a name in any order, or the beginning of an address.
pub(super) enum Query {
    Name(Vec<SearchTerm>),
    Address(SearchTerm),
}

impl Query {
    pub(super) fn of(text: &str) -> Option<Self> {
        if let Some(address) = address_term(text) {
            return Some(Self::Address(address));
        }
        let words = search_terms(text);
        (!words.is_empty()).then_some(Self::Name(words))
    }
}

/// Finds the role that the list is filtered by.
pub(super) async fn find_role(
    connection: &db::Connection,
    organisation: Uuid,
    key: &RoleKey,
    fields: &mut Fields,
) -> Result<Option<Role>, DbErr> {
    let found = role::find_one(connection, role::assignable_at(organisation), key).await?;
    Ok(fields.read("role", found.ok_or(Malformed("a role that can be granted here"))))
}
