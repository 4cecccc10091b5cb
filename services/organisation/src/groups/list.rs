use api::organisation::v1::{
    ListProvisionedGroupsRequest, ListProvisionedGroupsResponse, ProvisionedGroup,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use crate::{
    Organisations,
    call::Call,
    entity::{
        group::{self, Column},
        group_mapping,
    },
    error::Error,
    resource_keys::require_operator,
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
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let (Some(directory), Some(page)) = (directory, page) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    require_operator(database, call, service.clock.now()).await?;

    let mappings = group_mapping::of(directory).all(database).await?;
    let mapped = Vec::from_iter(mappings.iter().filter_map(|it| it.group_id));
    let mut rows = group::of(directory);
    if only_unmapped {
        rows = rows.filter(Column::Id.is_not_in(mapped.iter().copied()));
    }
    let total_size = rows.clone().count(database).await? as i32;
    // A name can be too long for a token, so the token has its group. The list ends early if that is deleted.
    if let Some(id) = page.after {
        let name = group::Entity::find_by_id(id).select_only().column(Column::FoldedName);
        let name = Expr::from(name.into_query());
        rows = rows.filter(sea_orm::ExprTrait::gt(Column::FoldedName.into_expr(), name));
    }
    let rows = rows.order_by_asc(Column::FoldedName).limit(page.limit()).all(database).await?;
    let page = page.cut(rows, |row| row.id);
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
