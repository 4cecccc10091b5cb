use api::notification::v1::{ListSuppressionsRequest, ListSuppressionsResponse};
use db::PageRequest;
use kernel::{EmailAddress, Fields, Permission};
use service::{Caller, CallerKind};

use crate::{
    Notification,
    entity::suppression,
    error::Error,
    rights::{self, OPERATE},
};

/// Returns the suppression list in order of creation, or only the entry of one address.
///
/// Needs `operations.manage` at the platform, or the scope of that name. People can always read the entry of their
/// own address, without its note. The scope `deliveries.read` can read that of any one address.
pub(crate) async fn list_suppressions(
    notification: &Notification,
    caller: &Caller,
    request: ListSuppressionsRequest,
) -> Result<ListSuppressionsResponse, Error> {
    let ListSuppressionsRequest { email, page_size, page_token } = request;
    let mut fields = Fields::default();
    let email = fields.read_optional("email", &email, EmailAddress::parse);
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let (Some(email), Some(page)) = (email, page) else {
        return Err(Error::Invalid(fields));
    };
    let is_own = matches!(&caller.kind, CallerKind::Person { email: own, .. } if email.as_ref() == Some(own));
    let is_lookup = email.is_some() && caller.has_scope(Permission::DeliveriesRead.as_str());
    let is_operator = match rights::is_operator(notification, caller).await? {
        false if !is_own && !is_lookup => {
            return Err(Error::PermissionMissing(OPERATE).naming_scope(caller, OPERATE));
        }
        is_operator => is_operator,
    };
    let database = notification.database.read();
    let rows = match email {
        Some(email) => {
            let key = &notification.suppression_key;
            let listed = suppression::listed_as(database, key, email.as_str()).await?;
            let mut rows = suppression::list(database, Some(listed), &page).await?;
            rows.iter_mut().for_each(|row| row.email = email.to_string());
            rows
        }
        None => suppression::list(database, None, &page).await?,
    };
    let mut page = page.cut(rows, |row| row.id);
    if !is_operator {
        page.rows.iter_mut().for_each(|row| row.note.clear());
    }
    Ok(ListSuppressionsResponse {
        suppressions: page.rows.into_iter().map(Into::into).collect(),
        next_page_token: page.next_page_token,
    })
}
