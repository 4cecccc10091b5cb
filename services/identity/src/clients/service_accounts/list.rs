use api::identity::v1::{ListServiceAccountsRequest, ListServiceAccountsResponse};
use db::PageRequest;
use kernel::Fields;
use sea_orm::EntityTrait as _;
use service::Caller;

use super::require_operator;
use crate::{
    Identity,
    entity::service_account::{Column, Entity},
    error::Error,
};

/// Lists all service accounts, in the order of their creation. Only the operator may do this.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListServiceAccountsRequest,
) -> Result<ListServiceAccountsResponse, Error> {
    let ListServiceAccountsRequest { page_size, page_token } = request;
    let mut fields = Fields::default();
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let page = page.ok_or(Error::Invalid(fields))?;
    require_operator(identity, caller).await?;
    let rows = page.apply(Entity::find(), None::<Column>, Column::Id);
    let page = page.cut(rows.all(identity.database.read()).await?, |row| row.id);
    Ok(ListServiceAccountsResponse {
        service_accounts: page.rows.into_iter().map(Into::into).collect(),
        next_page_token: page.next_page_token,
    })
}
