//! A user's SCIM `id` is that of their account, and changes when *Same person* moves their record to another one.
//!
//! The provider keeps sending the earlier `id`. If that got 404, the person's deactivation would be lost.

use std::collections::BTreeSet;

use db::{Connection, DbErr};
use kernel::Uuid;
use scim::{GroupFilter, Operation, UserFilter};

use super::groups::PART;
use crate::entity::former_user::{Column, Entity};

/// Replaces each user's earlier `id` in a request with the present one.
pub(super) async fn follow(
    connection: &Connection,
    operation: &mut Operation,
) -> Result<(), DbErr> {
    match operation {
        Operation::GetUser(id)
        | Operation::ChangeUser(id, _)
        | Operation::DeleteUser(id)
        | Operation::ListUsers(UserFilter { id: Some(id), .. }, _)
        | Operation::ListGroups(GroupFilter { member: Some(id), .. }, _) => {
            let mut ids = BTreeSet::from([*id]);
            follow_all(connection, &mut ids).await?;
            *id = ids.pop_first().unwrap_or(*id);
        }
        Operation::CreateGroup(change)
        | Operation::ReplaceGroup(_, change)
        | Operation::PatchGroup(_, change) => {
            follow_all(connection, &mut change.added).await?;
            follow_all(connection, &mut change.removed).await?;
            // A provider that compares lists removes the `id` that it does not know, and adds its own.
            change.removed.retain(|id| !change.added.contains(id));
        }
        _ => {}
    }
    Ok(())
}

async fn follow_all(connection: &Connection, ids: &mut BTreeSet<Uuid>) -> Result<(), DbErr> {
    for part in Vec::from_iter(ids.clone()).chunks(PART) {
        let removed = db::by_keys::<Entity, _>(connection, &[Column::Id], part.to_vec());
        for former in removed.all(connection).await? {
            if let Some(present) = former.replaced_by {
                ids.remove(&former.id);
                ids.insert(present);
            }
        }
    }
    Ok(())
}
