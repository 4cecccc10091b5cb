use api::organisation::v1::{ListJoinLinksRequest, ListJoinLinksResponse};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, QueryFilter as _};

use super::view::build_protos;
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::join_link::{self, Column},
    error::Error,
    foundation::call::Call,
    invitations::inviters_own,
};

/// Lists the links of an organisation, newest first. Without `invitations.read`, an inviter gets only their own.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListJoinLinksRequest,
) -> Result<ListJoinLinksResponse, Error> {
    let ListJoinLinksRequest { organisation_id, page_size, page_token } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let page =
        PageRequest::parse_ordered(&mut fields, page_size, &page_token, "created_at desc", &[]);
    let (Some(organisation), Some(page)) = (organisation, page) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    let rights = service.rights(call, database, organisation).await?;
    inviters_own::or_require(call, &rights, call.subject, Permission::InvitationsRead)?;
    let mut rows = join_link::shared().filter(Column::OrganisationId.eq(organisation));
    if !rights.allow(Permission::InvitationsRead) {
        rows = rows.filter(Column::CreatorId.eq(call.subject));
    }
    let rows = page.apply(rows, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(rows, |link| link.id);
    let join_links = build_protos(service, database, page.rows, call, &rights).await?;
    Ok(ListJoinLinksResponse { join_links, next_page_token: page.next_page_token })
}
