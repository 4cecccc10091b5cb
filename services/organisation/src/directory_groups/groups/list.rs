use api::organisation::v1::{
    ListProvisionedGroupsRequest, ListProvisionedGroupsResponse, ProvisionedGroup,
};
use db::PageRequest;
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::{
    Organisations,
    entity::{
        group::{self, Column},
        group_mapping,
    },
    error::Error,
    foundation::{call::Call, resource_keys::require_operator},
};

/// Lists the groups of a directory by name, and says which are mapped. Only the platform owner may do this.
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
    let after = str::from_utf8(&page.after_key).ok().filter(|it| !it.contains('\0'));
    let expected = Malformed("the next_page_token of an earlier answer");
    let after = Fields::only("page_token", after.ok_or(expected))?;
    let database = service.database.read();
    require_operator(database, call, service.clock.now()).await?;

    let mappings = group_mapping::of(directory).all(database).await?;
    let mapped = Vec::from_iter(mappings.iter().filter_map(|it| it.group_id));
    let mut rows = group::of(directory);
    if only_unmapped {
        rows = rows.filter(Column::Id.is_not_in(mapped.iter().copied()));
    }
    let total_size = rows.clone().count(database).await? as i32;
    // Names are unique in a directory. `PageRequest::apply` needs a binary column.
    rows = rows.filter(Column::FoldedName.gt(after));
    let rows = rows.order_by_asc(Column::FoldedName).limit(page.limit()).all(database).await?;
    let page = page.cut_ordered(rows, |row| (row.folded_name.clone().into_bytes(), row.id));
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
