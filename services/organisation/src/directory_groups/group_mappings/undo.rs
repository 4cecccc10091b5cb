use api::organisation::v1::{
    GroupMapping, UndoGroupMappingChangeRequest, UndoGroupMappingChangeResponse,
};
use kernel::{Fields, parse_id};
use prost::Message as _;
use sea_orm::entity::prelude::*;

use super::{
    draft::Draft,
    store::{self, Target},
};
use crate::{
    Organisations,
    directory_groups::managers::require_to_change,
    entity::{
        directory, group,
        group_mapping_change::{self, Column, Entity},
    },
    error::Error,
    foundation::{call::Call, resource_keys::GROUP_MAPPING},
};

/// Restores a mapping to what it was before a change, with the checks of a new one. Needs a manager.
///
/// The present members of the group get the roles, so a person who has left since does not return. A deleted
/// mapping gets its key back, unless another one has taken it. It never looks for a group by name, which may be
/// another group's by now: see [`group_mapping_change::rebind`].
pub(crate) async fn undo(
    service: &Organisations,
    call: &Call,
    request: UndoGroupMappingChangeRequest,
) -> Result<UndoGroupMappingChangeResponse, Error> {
    let UndoGroupMappingChangeRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    let connection = change.connection();
    let found = group_mapping_change::latest(change.now).filter(Column::Id.eq(id));
    let directory = found.clone().one(connection).await?.map(|it| it.directory_id);
    require_to_change(&change, call, directory.unwrap_or_default()).await?;
    let directory = directory.ok_or(Error::GroupMappingNotFound)?;
    directory::lock(&change, directory).await?;
    let found = found.one(connection).await?.ok_or(Error::GroupMappingNotFound)?;
    Entity::delete_by_id(id).exec(connection).await?;

    let wanted = GroupMapping::decode(found.mapping.as_slice()).unwrap_or_default();
    let mut fields = Fields::default();
    let id = fields.read("group_mapping.id", parse_id(&wanted.id));
    let (Some(id), Some(draft)) = (id, Draft::parse(&mut fields, &wanted)) else {
        return Err(Error::Invalid(fields));
    };
    if let Some(key) = &found.resource_key {
        db::resource_keys::claim(&change, GROUP_MAPPING, key, id).await?;
    }
    let group = group::Column::Id.is_in(parse_id(&wanted.group_id).ok());
    let group = group::of(directory).filter(group).one(connection).await?.map(|it| it.id);
    let before = store::lock(&change, id).await?.map(|it| it.row);
    let is_disabled = before.as_ref().is_some_and(|it| it.is_disabled());
    let target = Target { id, directory, group, before, is_disabled };
    let (mapping, impact) = store::save(call, &change, target, draft).await?;
    let answer =
        UndoGroupMappingChangeResponse { group_mapping: Some(mapping), impact: Some(impact) };
    change.commit(answer).await
}
