//! Writes the change of a mapping, and queues the people whom it affects. The directory must be locked.

use api::organisation::v1::{GroupMapping, MappingImpact};
use kernel::AuditDetail;
use prost::Message as _;
use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{draft::Draft, impact, view};
use crate::{
    Organisations,
    entity::{
        directory,
        group_mapping::{self, Column, Entity, Model},
        group_mapping_change, group_queue, mapped_application,
    },
    error::Error,
    foundation::{
        audit::{rights::AccessKeys, write::Record},
        call::Call,
        change::Change,
        resource_keys::{self, GROUP_MAPPING},
    },
};

/// Group mappings of one directory.
const MAX_GROUP_MAPPINGS: u64 = 500;

/// A stored mapping, and its protobuf form.
pub(super) struct Stored {
    pub row: Model,
    pub shown: GroupMapping,
    /// Its key of `usher apply`, once [`remove`] has released it.
    released_key: Option<String>,
}

/// Reads a mapping, and locks its directory. `None` if there is no such mapping.
pub(super) async fn lock(change: &Change<'_>, id: Uuid) -> Result<Option<Stored>, DbErr> {
    let Some(found) = Entity::find_by_id(id).one(change.connection()).await? else {
        return Ok(None);
    };
    directory::lock(change, found.directory_id).await?;
    let Some(row) = Entity::find_by_id(id).one(change.connection()).await? else { return Ok(None) };
    Ok(Some(Stored { shown: view::one(change, row.clone()).await?, row, released_key: None }))
}

/// The mapping that a draft is saved as.
pub(super) struct Target {
    pub id: Uuid,
    pub directory: Uuid,
    /// The group that it belongs to. `None` if it waits for a new one with the draft's name.
    pub group: Option<Uuid>,
    pub before: Option<Model>,
    pub is_disabled: bool,
}

/// Checks a draft, and saves it.
pub(super) async fn save(
    call: &Call,
    change: &Change<'_>,
    target: Target,
    draft: Draft,
) -> Result<(GroupMapping, MappingImpact), Error> {
    let Target { id, directory, group, before, is_disabled } = target;
    let connection = change.connection();
    let holding = draft.check(call, change, directory, before.as_ref()).await?;
    let row = Model {
        id,
        directory_id: directory,
        folded_name: draft.group_name.to_lowercase(),
        group_name: draft.group_name,
        group_id: group,
        organisation_id: draft.organisation,
        roles: holding.roles.to_string(),
        version: before.as_ref().map_or(1, |it| it.version + 1),
        disabled_group_id: None,
    };
    require_room(connection, &row).await?;
    let row = if is_disabled { row.into_disabled() } else { row };

    let mut access_before = AccessKeys::new();
    if before.is_some() {
        Entity::update(row.clone().into_active_model().reset_all()).exec(connection).await?;
        let own = mapped_application::Column::MappingId.eq(id);
        let earlier = mapped_application::Entity::delete_many().filter(own);
        let earlier = earlier.exec_with_returning(connection).await?;
        access_before.extend(earlier.into_iter().map(|row| (row.application_id, row.roles)));
    } else {
        Entity::insert(row.clone().into_active_model()).exec_without_returning(connection).await?;
    }
    let applications = holding.access.iter().map(|(application, access)| {
        let roles = access.roles.to_string();
        mapped_application::Model { mapping_id: id, application_id: *application, roles }
            .into_active_model()
    });
    db::insert_all(connection, applications.collect()).await?;

    let shown = view::one(change, row.clone()).await?;
    let mut record = record_of(&row, &shown);
    let access = holding.access.iter().map(|(id, access)| (*id, access.roles.to_string()));
    let access = AccessKeys::from_iter(access);
    record = record.details(access.iter().map(|(id, keys)| AuditDetail::Access(*id, keys.clone())));
    if let Some(before) = &before {
        record = record.role_changes(&before.roles, &row.roles);
        record = record.access_changes(&access_before, &access);
    }
    if before.as_ref().is_some_and(Model::is_disabled) && !is_disabled {
        record = record.detail(AuditDetail::State("confirmed"));
    }
    let impact = finish(change, before.as_ref(), &row, record).await?;
    Ok((shown, impact))
}

pub(super) async fn remove(
    change: &Change<'_>,
    stored: &mut Stored,
) -> Result<MappingImpact, DbErr> {
    Entity::delete_by_id(stored.row.id).exec(change.connection()).await?;
    stored.released_key = resource_keys::release(change, stored.row.id).await?;
    finish(change, None, &stored.row, record_of(&stored.row, &stored.shown)).await
}

/// Begins the record of a change. It holds the name of the group, which may not exist when somebody reads it.
pub(super) fn record_of(row: &Model, shown: &GroupMapping) -> Record {
    let name = if shown.group_id.is_empty() { &row.group_name } else { &shown.group_display_name };
    Record::of(GROUP_MAPPING, row.id, row.organisation_id).detail(AuditDetail::Group(name.clone()))
}

/// Refuses a second mapping of a group to an organisation, and one too many.
async fn require_room(connection: &db::Connection, row: &Model) -> Result<(), Error> {
    let others = group_mapping::of(row.directory_id).filter(Column::Id.ne(row.id));
    let others = others.all(connection).await?;
    let is_same = |it: &Model| {
        let other = it.clone().into_enabled();
        let has_group = other.group_id.is_some() && other.group_id == row.group_id;
        // No new group binds a disabled mapping, so it may wait for a name that a group has.
        let waits = other.group_id.is_none() && (row.group_id.is_none() || it.is_disabled());
        other.organisation_id == row.organisation_id
            && (has_group || waits && other.folded_name == row.folded_name)
    };
    if others.iter().any(is_same) {
        return Err(Error::GroupMappingExists);
    }
    if others.len() as u64 >= MAX_GROUP_MAPPINGS {
        return Err(Error::GroupLimitReached("a directory can have 500 group mappings"));
    }
    Ok(())
}

/// Queues the people whose roles now differ, and records the change.
async fn finish(
    change: &Change<'_>,
    before: Option<&Model>,
    last: &Model,
    record: Record,
) -> Result<MappingImpact, DbErr> {
    let both = before.into_iter().chain([last]);
    let groups = Vec::from_iter(both.clone().filter_map(|it| it.group_id));
    let organisations = Vec::from_iter(both.map(|it| it.organisation_id));
    let affected = impact::find(change, last.directory_id, &groups, &organisations).await?;
    group_queue::add(change, last.directory_id, &affected.all(), change.now).await?;

    let impact = affected.count();
    let counts = [AuditDetail::Gaining(impact.gaining), AuditDetail::Losing(impact.losing)];
    change.record(record.detail(AuditDetail::Roles(last.roles.clone())).details(counts)).await?;
    Ok(impact)
}

/// Keeps what a mapping was before a change, if somebody loses a role by it or an earlier change can be undone.
pub(super) async fn keep_for_undo(
    service: &Organisations,
    change: &Change<'_>,
    before: Stored,
    is_deletion: bool,
    impact: MappingImpact,
) -> Result<(), DbErr> {
    use group_mapping_change::{Column, Entity, Model};
    let earlier =
        group_mapping_change::latest(change.now).filter(Column::MappingId.eq(before.row.id));
    let earlier = earlier.one(change.connection()).await?;
    if impact.losing == 0 && earlier.is_none() {
        return Ok(());
    }
    let kept = Model {
        id: service.clock.new_id(),
        directory_id: before.row.directory_id,
        mapping_id: before.row.id,
        position: earlier.map_or(0, |it| it.position + 1),
        changed_at: change.now,
        mapping: before.shown.encode_to_vec(),
        is_deletion,
        resource_key: before.released_key,
        losing: impact.losing,
        organisation_id: Some(before.row.organisation_id),
    };
    Entity::insert(kept.into_active_model()).exec_without_returning(change.connection()).await?;
    Ok(())
}
