//! The keys that sort people by last name. For an account without a family name, it comes from invitations.

use kernel::{last_name_key, search_terms, words};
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
    let is_in_name = |last_name: &String| {
        search_terms(last_name).iter().all(|term| term.0.iter().any(|it| name.contains(it)))
    };
    Ok(key(&last_names.into_iter().find(is_in_name).unwrap_or_default(), &member.search_name))
}

/// Returns the condition of the indexes `memberships_stale` and `invitations_stale`: a row has a name without a
/// key, or a key without a name.
pub(crate) fn is_stale() -> Expr {
    Expr::cust("(length(last_name_key) = 0) <> (length(search_name) = 0)")
}
