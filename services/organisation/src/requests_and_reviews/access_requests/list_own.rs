use api::organisation::v1::{ListOwnAccessRequestsRequest, ListOwnAccessRequestsResponse};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};

use super::list_filter;
use crate::{
    Organisations,
    entity::access_request::{self, Column},
    error::Error,
    foundation::call::Call,
};

/// Lists the caller's own requests, oldest first or newest first. Filters: state and organisation. Needs no
/// permission.
pub(crate) async fn list_own(
    service: &Organisations,
    call: &Call,
    request: ListOwnAccessRequestsRequest,
) -> Result<ListOwnAccessRequestsResponse, Error> {
    let ListOwnAccessRequestsRequest { state, page_size, page_token, organisation_id, order_by } =
        request;
    let now = service.clock.now();
    let mut fields = Fields::default();
    let in_state = fields.read("state", access_request::in_state(state, now));
    let organisation = fields.read_optional("organisation_id", &organisation_id, parse_id);
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, &order_by, &[]);
    let (Some(in_state), Some(organisation), Some(page)) = (in_state, organisation, page) else {
        return Err(Error::Invalid(fields));
    };
    let mut own = access_request::Entity::find()
        .filter(Column::RequesterId.eq(call.subject))
        .filter(call.sees_request())
        .filter(in_state);
    if let Some(organisation) = organisation {
        own = own.filter(Column::OrganisationId.eq(organisation));
    }
    let database = service.database.read();
    let own = page.apply(own, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(own, |row| row.id);
    Ok(ListOwnAccessRequestsResponse {
        access_requests: list_filter::build_protos(database, call, page.rows, now).await?,
        next_page_token: page.next_page_token,
    })
}
