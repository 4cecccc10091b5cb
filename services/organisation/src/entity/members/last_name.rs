//! The keys that sort people by last name. For an account without a family name, it comes from invitations.

use kernel::{fold, last_name_key, search_terms, sort_key, words};
use sea_orm::{ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::entity::{
    invitation::{Column, Entity, State},
    membership, person,
};

/// Returns the key for a last name, which may be empty, and a row's `search_name`.
pub(crate) fn key(last_name: &str, search_name: &[u8]) -> Vec<u8> {
    last_name_key(last_name, &String::from_utf8_lossy(search_name))
}

/// Returns the key of a member, from their family name or their newest invitations. A last name there counts only while
/// it is part of their name. Another organisation's invitation counts only if they have accepted it.
pub(crate) async fn key_of_member(
    connection: &db::Connection,
    member: &membership::Model,
    person: Option<&person::Model>,
) -> Result<Vec<u8>, DbErr> {
    if let Some(person) = person.filter(|it| !it.family_name.is_empty()) {
        return Ok(key(&person.family_name, &member.search_name));
    }
    let last_names = Entity::find()
        .select_only()
        .column(Column::LastName)
        .filter(Column::InviteeId.eq(member.subject_id))
        .filter(Column::LastName.ne(""))
        .filter(
            Column::State.eq(State::Accepted).or(Column::OrganisationId.eq(member.organisation_id)),
        )
        .order_by_desc(Column::Id)
        .limit(10);
    let last_names: Vec<String> = last_names.into_tuple().all(connection).await?;
    // The invitation may be pruned. A change of name has cleared the key.
    if last_names.is_empty() && !member.last_name_key.is_empty() && !member.search_name.is_empty() {
        return Ok(member.last_name_key.clone());
    }
    let name = words(&String::from_utf8_lossy(&member.search_name));
    let has_words = |last_name: &str| {
        search_terms(last_name).iter().all(|term| term.0.iter().any(|it| name.contains(it)))
    };
    let is_in_name = |it: &String| has_words(it) || has_words(&sort_key(it));
    Ok(key(&last_names.into_iter().find(is_in_name).unwrap_or_default(), &member.search_name))
}

/// Returns the last name in a key of a release up to 0.4.0. The whole name restores letters that folding has merged.
pub(crate) fn in_folded_key(key: &[u8], name: &str) -> String {
    let key = String::from_utf8_lossy(key);
    let folded = key.split('\0').next().unwrap_or_default().split(' ');
    let written = folded.map(|word| name.split(' ').find(|it| fold(it) == word).unwrap_or(word));
    Vec::from_iter(written).join(" ")
}

/// Returns the condition of the indexes `memberships_stale` and `invitations_stale`: a row has a name without a
/// key, or a key without a name.
pub(crate) fn is_stale() -> Expr {
    Expr::cust("(length(last_name_key) = 0) <> (length(search_name) = 0)")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folded_last_name_gets_its_letters_back() {
        let key = fold("Їжак\0Ірина Їжак");
        assert_eq!(in_folded_key(key.as_bytes(), "Ірина Їжак"), "Їжак");
    }
}
