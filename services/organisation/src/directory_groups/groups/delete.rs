use api::organisation::v1::{DeleteGroupRequest, DeleteGroupResponse, GroupMapping};
use kernel::{AuditDetail, Fields, parse_id};
use sea_orm::{ExprTrait as _, entity::prelude::*};

use super::{begin, members};
use crate::{
    Organisations,
    entity::{group, group_mapping, group_mapping_change, group_queue, organisation::PLATFORM},
    error::Error,
    foundation::{audit::write::Record, call::Call},
};

/// Deletes a group. Its members lose what it gave, and its mappings wait for a new group of its name.
///
/// Needs the scope `groups.provision`.
pub(crate) async fn delete(
    service: &Organisations,
    call: &Call,
    request: DeleteGroupRequest,
) -> Result<DeleteGroupResponse, Error> {
    let DeleteGroupRequest { directory_id, id } = request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let id = fields.read("id", parse_id(&id));
    let (Some(directory), Some(id)) = (directory, id) else { return Err(Error::Invalid(fields)) };

    let change = begin(service, call, directory).await?;
    let found = group::of(directory).filter(group::Column::Id.eq(id));
    let found = found.one(change.connection()).await?.ok_or(Error::GroupNotFound)?;
    let unbind = |kept: &mut GroupMapping| {
        if kept.group_id == id.to_string() {
            kept.group_name.clone_from(&found.display_name);
            kept.group_id.clear();
            kept.group_display_name.clear();
            kept.member_count = 0;
        }
    };
    group_mapping_change::rebind(&change, directory, unbind).await?;
    // The name that it had before a rename may be another group's by now.
    use group_mapping::Column as Mapping;
    let rename = group_mapping::Entity::update_many()
        .col_expr(Mapping::GroupName, Expr::value(found.display_name))
        .col_expr(Mapping::Version, Expr::col(Mapping::Version).add(1));
    rename.clone().filter(Mapping::DisabledGroupId.eq(id)).exec(change.connection()).await?;
    if members::is_mapped(&change, id).await? {
        group_queue::add_members(&change, directory, id, change.now).await?;
        rename
            .col_expr(Mapping::FoldedName, Expr::value(found.folded_name))
            .filter(Mapping::GroupId.eq(id))
            .exec(change.connection())
            .await?;
    }
    group::Entity::delete_by_id(id).exec(change.connection()).await?;
    let record = Record::of("group", id, PLATFORM);
    change.record(record.detail(AuditDetail::Removed(found.member_count as usize))).await?;
    change.commit(DeleteGroupResponse {}).await
}
