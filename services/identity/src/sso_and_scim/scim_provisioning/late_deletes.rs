//! Entra ID sends a deletion weeks late, when a new user may have got the account.

use api::identity::v1::DirectoryConflictKind as Kind;
use db::Transaction;
use kernel::{Duration, Uuid};
use sea_orm::{
    ActiveModelTrait as _, ColumnTrait as _, EntityTrait as _, IntoActiveModel as _,
    QueryFilter as _,
};

use super::{Call, outcome::Refusal, user_writes::lock_directory};
use crate::entity::{
    directory_conflict::{self, Claimant},
    scim_user::{Column, Entity, Model},
    user,
};

/// Time for which the `DELETE` of a soft-deleted SCIM user is expected, after a new user has got their account.
const LATE_DELETE_TIMEOUT: Duration = Duration::days(35);

/// Lists a conflict and returns true, once, if a `DELETE` may mean the soft-deleted user who had this `id` before.
///
/// Entra ID usually deactivates a user before it deletes them, but only the employer knows who was meant.
pub(super) async fn defer_late_delete(
    call: &Call<'_>,
    tx: &Transaction,
    id: Uuid,
) -> Result<bool, Refusal> {
    let clock = &call.identity.clock;
    let expected = Entity::find_by_id((id, call.directory))
        .filter(Column::ReplacesSoftDeleted.eq(true))
        .filter(Column::IsActive.eq(true))
        .filter(Column::CreatedAt.gt(clock.now() - LATE_DELETE_TIMEOUT));
    let (_, domains) = lock_directory(tx, call.directory).await?;
    let account = user::lock(tx, id).await?;
    let Some((account, row)) = account.zip(expected.one(&**tx).await?) else { return Ok(false) };
    let claimant = Claimant::of_record(call.directory, &domains, &row.parse_record()?);
    let conflict =
        directory_conflict::Model::of_leaver(clock, Kind::LateDelete, &claimant, &account);
    directory_conflict::store(tx, conflict).await?;
    let row = Model { replaces_soft_deleted: false, ..row };
    row.into_active_model().reset_all().update(&**tx).await?;
    Ok(true)
}
