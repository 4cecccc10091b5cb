//! A user's SCIM `id` is that of their first account, and stays when their record moves to another one.
//!
//! Releases up to 0.6.0 have changed the `id` at a move, but providers keep sending the first one. If that got 404, the
//! person's deactivation would be lost. So the `id` of a replaced account also leads to its successor.

use std::collections::BTreeSet;

use db::{Connection, DbErr};
use kernel::Uuid;
use scim::{GroupFilter, Operation, UserFilter};

use super::groups::PART;
use crate::entity::{
    former_user::{Column, Entity},
    scim_user,
};

/// Replaces each user's `id` in a request with that of their present account.
pub(super) async fn follow(
    connection: &Connection,
    directory: Uuid,
    operation: &mut Operation,
) -> Result<(), DbErr> {
    match operation {
        Operation::GetUser(id)
        | Operation::ChangeUser(id, _)
        | Operation::DeleteUser(id)
        | Operation::ListUsers(UserFilter { id: Some(id), .. }, _)
        | Operation::ListGroups(GroupFilter { member: Some(id), .. }, _) => {
            let mut ids = BTreeSet::from([*id]);
            follow_all(connection, directory, &mut ids).await?;
            *id = ids.pop_first().unwrap_or(*id);
        }
        Operation::CreateGroup(change)
        | Operation::ReplaceGroup(_, change)
        | Operation::PatchGroup(_, change) => {
            follow_all(connection, directory, &mut change.added).await?;
            let removed_accounts = follow_all(connection, directory, &mut change.removed).await?;
            // The organisation service may not have moved their groups yet.
            change.removed.extend(removed_accounts);
            // A provider that compares lists removes the `id` that it does not know, and adds its own.
            change.removed.retain(|id| !change.added.contains(id));
        }
        _ => {}
    }
    Ok(())
}

/// Returns those of the identifiers whose accounts were replaced.
async fn follow_all(
    connection: &Connection,
    directory: Uuid,
    ids: &mut BTreeSet<Uuid>,
) -> Result<Vec<Uuid>, DbErr> {
    let mut replaced = Vec::new();
    for part in Vec::from_iter(std::mem::take(ids)).chunks(PART) {
        let removed = db::by_keys::<Entity, _>(connection, &[Column::Id], part.to_vec());
        let removed = removed.all(connection).await?;
        let keys =
            part.iter().copied().chain(removed.iter().filter_map(|former| former.replaced_by));
        let moved = scim_user::with_scim_ids(connection, directory, &Vec::from_iter(keys));
        let moved = moved.all(connection).await?;
        let account_of = |id| moved.iter().find(|user| user.id() == id).map(|user| user.user_id);
        for &id in part {
            let successor =
                removed.iter().find(|former| former.id == id).and_then(|former| former.replaced_by);
            replaced.extend(successor.map(|_| id));
            // If a user has taken the successor's `id` away, two users could be meant, so neither is.
            let successor = successor.filter(|successor| account_of(*successor).is_none());
            ids.insert(account_of(id).or(successor).unwrap_or(id));
        }
    }
    Ok(replaced)
}
