use api::organisation::v1::{ListGroupMappingsRequest, ListGroupMappingsResponse};
use db::PageRequest;
use kernel::{Fields, parse_id};

use super::view;
use crate::{
    Organisations,
    directory_groups::managers::require_manager,
    entity::group_mapping::{self, Column},
    error::Error,
    foundation::call::Call,
};

/// Lists the mappings of a directory, in the order of their creation. Needs a manager.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListGroupMappingsRequest,
) -> Result<ListGroupMappingsResponse, Error> {
    let ListGroupMappingsRequest { directory_id, page_size, page_token } = request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let (Some(directory), Some(page)) = (directory, page) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    require_manager(database, call, directory, service.clock.now()).await?;

    let rows = page.apply(group_mapping::of(directory), None::<Column>, Column::Id);
    let page = page.cut(rows.all(database).await?, |row| row.id);
    Ok(ListGroupMappingsResponse {
        group_mappings: view::all(database, page.rows).await?,
        next_page_token: page.next_page_token,
    })
}
