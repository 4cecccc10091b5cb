use api::organisation::v1::{ChangeGroupRequest, ChangeGroupResponse};
use kernel::{Fields, parse_id};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{begin, members::Difference, parse_name, parse_text, read_ids, reconciler};
use crate::{Organisations, entity::group, error::Error, foundation::call::Call};

/// Changes the name and the members of a group. Its mappings stay with it. Needs the scope `groups.provision`.
///
/// A request that changes nothing writes nothing: Okta repeats the name with every change.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: ChangeGroupRequest,
) -> Result<ChangeGroupResponse, Error> {
    let ChangeGroupRequest {
        directory_id,
        id,
        display_name,
        external_id,
        replaces_members,
        added_ids,
        removed_ids,
    } = request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let id = fields.read("id", parse_id(&id));
    let name = fields.read("display_name", display_name.as_deref().map(parse_name).transpose());
    let external = fields.read("external_id", external_id.as_deref().map(parse_text).transpose());
    let added = read_ids(&mut fields, "added_ids", &added_ids);
    let removed = read_ids(&mut fields, "removed_ids", &removed_ids);
    let (Some(directory), Some(id), Some(name), Some(external), Some(added), Some(removed)) =
        (directory, id, name, external, added, removed)
    else {
        return Err(Error::Invalid(fields));
    };

    let change = begin(service, call, directory).await?;
    let connection = change.connection();
    let before = group::of(directory).filter(group::Column::Id.eq(id)).one(connection).await?;
    let before = before.ok_or(Error::GroupNotFound)?;
    let removed = (!replaces_members).then_some(&removed);
    let difference = Difference::find(connection, id, &added, removed).await?;
    let mut display_name = name.unwrap_or_else(|| before.display_name.clone());
    if display_name.to_lowercase() != before.folded_name
        && group::named(directory, &display_name).one(connection).await?.is_some()
    {
        // A refusal would let those who leave keep their roles.
        if difference.removed.is_empty() {
            return Err(Error::GroupNameTaken);
        }
        display_name.clone_from(&before.display_name);
    }
    let mut after = difference.count(group::Model {
        folded_name: display_name.to_lowercase(),
        display_name,
        external_id: external.unwrap_or_else(|| before.external_id.clone()),
        ..before.clone()
    })?;
    if after == before && difference.is_empty() {
        return change.commit(ChangeGroupResponse { group: Some(before.into_proto()) }).await;
    }
    after.updated_at = change.now;
    group::Entity::update(after.clone().into_active_model().reset_all()).exec(connection).await?;
    let queued = difference.write(&change, &after).await?;
    let answer = change.commit(ChangeGroupResponse { group: Some(after.into_proto()) }).await?;

    reconciler::run_now(service, directory, &queued).await;
    Ok(answer)
}
