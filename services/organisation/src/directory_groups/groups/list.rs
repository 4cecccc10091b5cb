use api::organisation::v1::{
    ListProvisionedGroupsRequest, ListProvisionedGroupsResponse, ProvisionedGroup,
};
use db::PageRequest;
use kernel::{Fields, parse_id, sort_key};
use sea_orm::entity::prelude::*;

use crate::{
    Organisations,
    directory_groups::managers::require_manager,
    entity::{
        group::{self, Column},
        group_mapping,
    },
    error::Error,
    foundation::call::Call,
};

/// Lists the groups of a directory by name, and says which are mapped. Needs a manager.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListProvisionedGroupsRequest,
) -> Result<ListProvisionedGroupsResponse, Error> {
    let ListProvisionedGroupsRequest { directory_id, page_size, page_token, only_unmapped } =
        request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, "name", &["name"]);
    let (Some(directory), Some(page)) = (directory, page) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    require_manager(database, call, directory, service.clock.now()).await?;

    let mappings = group_mapping::of(directory).all(database).await?;
    let mapped = Vec::from_iter(mappings.iter().filter_map(|it| it.group_id));
    let mut rows = group::of(directory);
    if only_unmapped {
        rows = rows.filter(Column::Id.is_not_in(mapped.iter().copied()));
    }
    // The number of a directory's groups is limited, so they need no stored key.
    let place = |row: &group::Model| (sort_key(&row.display_name).into_bytes(), row.id);
    let mut rows = rows.all(database).await?;
    let total_size = rows.len() as i32;
    rows.sort_by_cached_key(place);
    let after = page.after.map(|id| (page.after_key.clone(), id));
    let start = rows.partition_point(|row| Some(place(row)) <= after);
    let page = page.cut_ordered(rows.split_off(start), place);
    let convert = |row: group::Model| ProvisionedGroup {
        id: row.id.to_string(),
        is_mapped: mapped.contains(&row.id),
        display_name: row.display_name,
        member_count: row.member_count,
    };
    Ok(ListProvisionedGroupsResponse {
        groups: page.rows.into_iter().map(convert).collect(),
        next_page_token: page.next_page_token,
        total_size,
    })
}
