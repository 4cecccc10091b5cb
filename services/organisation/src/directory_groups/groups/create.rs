use api::organisation::v1::{CreateGroupRequest, CreateGroupResponse, GroupMapping};
use kernel::{Fields, parse_id};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{begin, members::Difference, parse_name, parse_text, read_ids, reconciler};
use crate::{
    Organisations,
    entity::{group, group_mapping, group_mapping_change},
    error::Error,
    foundation::call::Call,
};

/// SCIM groups of one directory.
const MAX_GROUPS: u64 = 10_000;

/// Creates a group. The mappings that wait for its name now belong to it. Needs the scope `groups.provision`.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateGroupRequest,
) -> Result<CreateGroupResponse, Error> {
    let CreateGroupRequest { directory_id, display_name, external_id, member_ids, request_id: _ } =
        request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let name = fields.read("display_name", parse_name(&display_name));
    let external_id = fields.read("external_id", parse_text(&external_id));
    let members = read_ids(&mut fields, "member_ids", &member_ids);
    let (Some(directory), Some(name), Some(external_id), Some(members)) =
        (directory, name, external_id, members)
    else {
        return Err(Error::Invalid(fields));
    };

    let change = begin(service, call, directory).await?;
    let connection = change.connection();
    if group::named(directory, &name).one(connection).await?.is_some() {
        return Err(Error::GroupNameTaken);
    }
    if group::of(directory).count(connection).await? >= MAX_GROUPS {
        return Err(Error::GroupLimitReached("a directory can have 10,000 groups"));
    }
    let difference = Difference { added: Vec::from_iter(members), removed: Vec::new() };
    let created = difference.count(group::Model {
        id: service.clock.new_id(),
        directory_id: directory,
        folded_name: name.to_lowercase(),
        display_name: name,
        external_id,
        member_count: 0,
        created_at: change.now,
        updated_at: change.now,
    })?;
    let insert = group::Entity::insert(created.clone().into_active_model());
    insert.exec_without_returning(connection).await?;
    group_mapping::Entity::update_many()
        .col_expr(group_mapping::Column::GroupId, Expr::value(created.id))
        .filter(group_mapping::Column::DirectoryId.eq(directory))
        .filter(group_mapping::Column::FoldedName.eq(&created.folded_name))
        .filter(group_mapping::Column::GroupId.is_null())
        .exec(connection)
        .await?;
    let bind = |kept: &mut GroupMapping| {
        if kept.group_id.is_empty() && kept.group_name.to_lowercase() == created.folded_name {
            kept.group_id = created.id.to_string();
            kept.group_display_name.clone_from(&created.display_name);
            kept.member_count = created.member_count;
        }
    };
    group_mapping_change::rebind(connection, directory, bind).await?;
    let queued = difference.write(&change, &created).await?;
    let answer = change.commit(CreateGroupResponse { group: Some(created.into_proto()) }).await?;

    reconciler::run_now(service, directory, &queued).await;
    Ok(answer)
}
