//! The mappings of an organisation and of those below it, when it is moved or restored.

use std::collections::HashSet;

use api::organisation::v1::GroupMapping;
use kernel::{AuditAction, AuditDetail, AuditReason, parse_id};
use prost::Message as _;
use sea_orm::{
    IntoActiveModel as _, QueryOrder as _, QuerySelect as _, entity::prelude::*,
    sea_query::LockType,
};

use super::{store::record_of, view};
use crate::{
    entity::{
        ancestor, directory,
        group_mapping::{self, Column, Entity, Model},
        group_mapping_change::{self, Column as Kept},
        group_queue,
    },
    foundation::change::Change,
};

/// Locks the directories that have a mapping to the subtree, or could get one by an undo.
pub(crate) async fn lock_directories(change: &Change<'_>, top: Uuid) -> Result<(), DbErr> {
    use directory::Column::Id;
    let mapped = group_mapping::below(top).select_only().column(Column::DirectoryId);
    let mut ids: Vec<Uuid> = mapped.distinct().into_tuple().all(change.connection()).await?;
    ids.extend(kept_changes(change, top).await?.iter().map(|it| it.directory_id));
    let directories = directory::Entity::find().filter(Id.is_in(ids)).order_by_asc(Id);
    directories.lock(LockType::NoKeyUpdate).all(change.connection()).await.map(drop)
}

/// Queues the members of the groups that are mapped to the subtree.
pub(crate) async fn queue_members(change: &Change<'_>, top: Uuid) -> Result<(), DbErr> {
    let groups = group_mapping::below(top)
        .select_only()
        .columns([Column::DirectoryId, Column::GroupId])
        .distinct()
        .filter(Column::GroupId.is_not_null());
    for (directory, group) in groups.into_tuple::<(Uuid, Uuid)>().all(change.connection()).await? {
        group_queue::add_members(change, directory, group, change.now).await?;
    }
    Ok(())
}

/// Returns the enabled mappings to the subtree, in the order of their creation.
pub(crate) async fn enabled(connection: &db::Connection, top: Uuid) -> Result<Vec<Model>, DbErr> {
    let mut rows = group_mapping::below(top).order_by_asc(Column::Id).all(connection).await?;
    rows.retain(|it| !it.is_disabled());
    Ok(rows)
}

/// Disables the mappings to the subtree. Call [`queue_members`] first.
///
/// It also forgets the changes whose undoing would bring back a mapping there.
pub(crate) async fn disable(change: &Change<'_>, top: Uuid) -> Result<(), DbErr> {
    // Another directory may have got its first mapping before the roles were locked.
    lock_directories(change, top).await?;
    let connection = change.connection();
    let rows = enabled(connection, top).await?;
    let mut forgotten = Vec::from_iter(rows.iter().map(|it| it.id));
    forgotten.extend(kept_changes(connection, top).await?.iter().map(|it| it.mapping_id));
    if !forgotten.is_empty() {
        let changes = group_mapping_change::Entity::delete_many();
        changes.filter(Kept::MappingId.is_in(forgotten)).exec(connection).await?;
    }
    for row in rows {
        let record = record_of(&row, &view::one(connection, row.clone()).await?)
            .action(AuditAction::GroupMappingsUpdate)
            .detail(AuditDetail::Roles(row.roles.clone()))
            .detail(AuditDetail::State("disabled"))
            .detail(AuditDetail::Reason(AuditReason::OrganisationMoved));
        let row = Model { version: row.version + 1, ..row.into_disabled() };
        Entity::update(row.into_active_model().reset_all()).exec(connection).await?;
        change.record(record).await?;
    }
    Ok(())
}

/// Returns the changes whose undoing would bring back a mapping to the subtree.
async fn kept_changes(
    connection: &db::Connection,
    top: Uuid,
) -> Result<Vec<group_mapping_change::Model>, DbErr> {
    let mut changes = group_mapping_change::possibly_below(connection, top).all(connection).await?;
    if changes.iter().all(|kept| kept.organisation_id.is_some()) {
        return Ok(changes);
    }
    let nodes = ancestor::Entity::find().filter(ancestor::Column::AncestorId.eq(top));
    let nodes: HashSet<_> =
        nodes.all(connection).await?.iter().map(|it| it.organisation_id).collect();
    changes.retain(|kept| {
        let before = GroupMapping::decode(kept.mapping.as_slice()).unwrap_or_default();
        parse_id(&before.organisation_id).is_ok_and(|id| nodes.contains(&id))
    });
    Ok(changes)
}
