use api::identity::v1::{ListSignInsRequest, ListSignInsResponse};
use db::PageRequest;
use kernel::Fields;
use service::Caller;

use crate::{
    Identity,
    entity::sign_in::{self, Column},
    error::Error,
    foundation::permissions::own_or_supported,
};

/// Lists the sign-ins of the caller, the newest first. Those of another person need `users.support` or `users.manage`
/// at the platform.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListSignInsRequest,
) -> Result<ListSignInsResponse, Error> {
    let ListSignInsRequest { user_id, page_size, page_token } = request;
    let mut fields = Fields::default();
    let keys = &[db::CREATED_AT];
    let order = "created_at desc";
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, order, keys);
    let page = page.ok_or(Error::Invalid(fields))?;
    let id = own_or_supported(identity, caller, &user_id).await?;

    let rows = page.apply(sign_in::of_user(id), Some(Column::AttemptedAt), Column::Id);
    let rows = rows.all(identity.database.read()).await?;
    let page = page.cut_ordered(rows, |row| (db::time_key(row.attempted_at), row.id));
    Ok(ListSignInsResponse {
        sign_ins: page.rows.into_iter().map(Into::into).collect(),
        next_page_token: page.next_page_token,
    })
}
