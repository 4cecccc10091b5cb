use api::organisation::v1::{ListInvitationImportsRequest, ListInvitationImportsResponse};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        invitation_import::{Column, Entity},
        person,
    },
    error::Error,
    foundation::call::Call,
};

/// Lists the imports of an organisation, newest first. Needs `invitations.create` there.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListInvitationImportsRequest,
) -> Result<ListInvitationImportsResponse, Error> {
    let ListInvitationImportsRequest { organisation_id, page_size, page_token } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let newest_first = "created_at desc";
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, newest_first, &[]);
    let (Some(organisation), Some(page)) = (organisation, page) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    let rights = service.rights(call, database, organisation).await?;
    rights.require(Permission::InvitationsCreate)?;
    let rows = Entity::find().filter(Column::OrganisationId.eq(organisation));
    let rows = page.apply(rows, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(rows, |row| row.id);
    let inviters: Vec<_> = page.rows.iter().map(|row| row.inviter_id).collect();
    let (inviters, now) = (person::of(database, &inviters).await?, service.clock.now());
    let imports = page.rows.into_iter().map(|row| {
        let inviter = inviters.get(&row.inviter_id);
        row.into_proto(inviter, now)
    });
    let (invitation_imports, next_page_token) = (imports.collect(), page.next_page_token);
    Ok(ListInvitationImportsResponse { invitation_imports, next_page_token })
}
