use std::collections::BTreeSet;

use api::organisation::v1::{ListInvitationImportRowsRequest, ListInvitationImportRowsResponse};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};

use super::find_visible_to;
use crate::{
    Organisations,
    entity::invitation_import_row::{Column, Entity, Model, State},
    error::Error,
    foundation::call::Call,
};

/// Lists the rows of an import in the order of the file. Filter: states.
///
/// Needs `invitations.create` at the import's organisation.
pub(crate) async fn list_rows(
    service: &Organisations,
    call: &Call,
    request: ListInvitationImportRowsRequest,
) -> Result<ListInvitationImportRowsResponse, Error> {
    let ListInvitationImportRowsRequest { id, states, page_size, page_token } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    // Each state once, so that the query stays short.
    let states = BTreeSet::from_iter(states).into_iter().map(State::parse);
    let states = states.collect::<Result<Vec<_>, _>>();
    let states = fields.read("states", states);
    let page = PageRequest::parse_large(&mut fields, page_size, &page_token);
    let (Some(id), Some(states), Some(page)) = (id, states, page) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    find_visible_to(service, database, id, call).await?;
    let mut rows = Entity::find().filter(Column::ImportId.eq(id));
    if !states.is_empty() {
        rows = rows.filter(Column::State.is_in(states));
    }
    let rows = page.apply(rows, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(rows, |row| row.id);
    let rows = page.rows.into_iter().map(Model::into_proto).collect();
    Ok(ListInvitationImportRowsResponse { rows, next_page_token: page.next_page_token })
}
