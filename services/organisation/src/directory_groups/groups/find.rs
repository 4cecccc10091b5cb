use std::collections::HashMap;

use api::organisation::v1::{FindGroupsRequest, FindGroupsResponse, Group};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::{MAX_GROUP_MEMBERS, SCOPE, parse_text};
use crate::{
    Organisations,
    directory_groups::managers::require_manager,
    entity::{
        group::{self, Column},
        group_member,
    },
    error::Error,
    foundation::call::Call,
};

/// Returns a page of a directory's groups. Needs the scope `groups.provision`, or the platform owner.
pub(crate) async fn find(
    service: &Organisations,
    call: &Call,
    request: FindGroupsRequest,
) -> Result<FindGroupsResponse, Error> {
    let FindGroupsRequest {
        directory_id,
        id,
        display_name,
        external_id,
        member_id,
        offset,
        limit,
        with_members,
    } = request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let id = fields.read("id", id.as_deref().map(parse_id).transpose());
    let member = fields.read("member_id", member_id.as_deref().map(parse_id).transpose());
    let name = fields.read("display_name", display_name.as_deref().map(parse_text).transpose());
    let external = fields.read("external_id", external_id.as_deref().map(parse_text).transpose());
    let offset = fields.read("offset", u64::try_from(offset).or(Err(Malformed("0 or more"))));
    let limit = u64::try_from(limit).ok().filter(|it| *it <= 200);
    let limit = fields.read("limit", limit.ok_or(Malformed("0 to 200")));
    let (Some(directory), true) = (directory, fields.violations().is_empty()) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    if !call.has_scope(SCOPE) {
        require_manager(database, call, directory, service.clock.now()).await?;
    }

    let matching = group::of(directory)
        .apply_if(id.flatten(), |it, id| it.filter(Column::Id.eq(id)))
        .apply_if(name.flatten(), |it, name| it.filter(Column::FoldedName.eq(name.to_lowercase())))
        .apply_if(external.flatten(), |it, id| it.filter(Column::ExternalId.eq(id)))
        .apply_if(member.flatten(), |it, user| {
            it.filter(Column::Id.in_subquery(group_member::groups_of(user)))
        });
    let total = matching.clone().count(database).await? as i32;
    let page = matching.order_by_asc(Column::Id).offset(offset).limit(limit).all(database).await?;
    let groups = match with_members {
        true => with_their_members(database, page).await?,
        false => page.into_iter().map(group::Model::into_proto).collect(),
    };
    Ok(FindGroupsResponse { groups, total })
}

/// Returns the first groups with their members: together no more than one group can have.
async fn with_their_members(
    connection: &db::Connection,
    mut page: Vec<group::Model>,
) -> Result<Vec<Group>, DbErr> {
    let mut room = MAX_GROUP_MEMBERS;
    page.retain(|it| {
        room -= it.member_count;
        room >= 0
    });
    let rows = group_member::Entity::find()
        .filter(group_member::Column::GroupId.is_in(page.iter().map(|it| it.id)))
        .order_by_asc(group_member::Column::UserId);
    let mut members = HashMap::<Uuid, Vec<String>>::new();
    for row in rows.all(connection).await? {
        members.entry(row.group_id).or_default().push(row.user_id.to_string());
    }
    let convert = |it: group::Model| Group {
        member_ids: members.remove(&it.id).unwrap_or_default(),
        ..it.into_proto()
    };
    Ok(page.into_iter().map(convert).collect())
}
