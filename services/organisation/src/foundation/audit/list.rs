use api::organisation::v1::{ListAuditRecordsRequest, ListAuditRecordsResponse};
use db::PageRequest;
use kernel::Fields;
use sea_orm::{EntityTrait as _, QueryFilter as _};

use super::{filter::Filter, names};
use crate::{
    Organisations,
    entity::audit_record::{self, Column},
    error::Error,
    foundation::call::Call,
};

/// Lists records of the audit log, the newest first unless the request says otherwise.
///
/// If the filter names an organisation, the caller needs `audit.read` there, and the list covers that
/// organisation and all below it. Otherwise the caller needs `audit.read` at the platform. Records that have
/// no place in the chain yet are included.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListAuditRecordsRequest,
) -> Result<ListAuditRecordsResponse, Error> {
    let ListAuditRecordsRequest { filter, order_by, page_size, page_token } = request;
    let order = if order_by.is_empty() { "created_at desc" } else { &order_by };
    let mut fields = Fields::default();
    let filter = Filter::parse(&mut fields, filter);
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, order, &[]);
    let (Some(filter), Some(page)) = (filter, page) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    let rights = service.rights(call, database, filter.place()).await?;
    filter.require(&rights)?;
    let rows = audit_record::Entity::find().filter(filter.condition(database));
    let rows = page.apply(rows, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(rows, |row| row.id);
    let reader = names::Reader { subject: call.subject, place: filter.place(), rights: &rights };
    let (names, members) = reader.read(database, &page.rows, service.clock.now()).await?;
    Ok(ListAuditRecordsResponse {
        records: page.rows.into_iter().map(audit_record::Model::into_proto).collect(),
        next_page_token: page.next_page_token,
        names,
        members,
    })
}
