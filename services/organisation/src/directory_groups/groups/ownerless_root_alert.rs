//! Notes that a directory has left a root without an owner. That is neither delayed nor prevented.

use kernel::AuditAction;
use sea_orm::{IntoActiveModel as _, QuerySelect as _, entity::prelude::*, sea_query::OnConflict};

use crate::{
    domain::role::BuiltIn,
    entity::{membership, membership_role, organisation, ownerless_root},
    foundation::{audit::write::Record, change::Change},
};

/// Returns the organisations of which a deactivated person is still an owner, by a direct grant.
pub(super) async fn owned_by(change: &Change<'_>, subject: Uuid) -> Result<Vec<Uuid>, DbErr> {
    use membership_role::Column;
    let owned = membership_role::Entity::find()
        .filter(Column::SubjectId.eq(subject))
        .filter(Column::RoleId.eq(BuiltIn::Owner.id()))
        .select_only()
        .column(Column::OrganisationId);
    owned.into_tuple().all(change.connection()).await
}

/// Notes it if an organisation that has lost an owner is a root, and has no other.
pub(crate) async fn check_owner(
    change: &mut Change<'_>,
    directory: Uuid,
    id: Uuid,
) -> Result<(), DbErr> {
    use ownerless_root::Column;
    let is_root =
        organisation::lock_organisation(change, id).await?.is_some_and(|it| it.depth == 1);
    if !is_root || membership::has_permanent_owner(change, id, change.now).await? {
        return Ok(());
    }
    let row =
        ownerless_root::Model { organisation_id: id, directory_id: directory, since: change.now };
    let renew = OnConflict::column(Column::OrganisationId)
        .update_columns([Column::DirectoryId, Column::Since])
        .to_owned();
    let insert = ownerless_root::Entity::insert(row.into_active_model()).on_conflict(renew);
    insert.exec_without_returning(change.connection()).await?;
    change.act_as(directory, AuditAction::OrganisationsLoseLastOwner);
    change.record(Record::of("organisation", id, id)).await
}
