use api::identity::v1::{ListUsersRequest, ListUsersResponse, UserStatus};
use db::PageRequest;
use kernel::{Duration, EmailAddress, Fields, Malformed, search_terms};
use sea_orm::{
    ExprTrait as _,
    entity::prelude::*,
    sea_query::{Expr, Func},
};
use service::Caller;

use crate::{
    Identity,
    entity::{
        scim_user::STAND_IN_INVITED_AT,
        user::{self, Column, Status},
    },
    error::Error,
    foundation::permissions::{require_scope_or, require_support},
};

/// Characters of a search for users.
const MAX_QUERY_LENGTH: usize = 200;

/// Lists users, the oldest or the newest first: all, those of a status, or those that a search finds.
///
/// A search for a text with `@` finds the account with exactly this address. Any other text finds the people
/// whose names have words with these beginnings.
///
/// Needs `users.support` or `users.manage` at the platform. For an address, the scope `users.read` or `users.suspend`
/// is enough.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListUsersRequest,
) -> Result<ListUsersResponse, Error> {
    let ListUsersRequest {
        query,
        status,
        page_size,
        page_token,
        order_by,
        show_total,
        inactive_days,
        without_mfa,
    } = request;
    let mut fields = Fields::default();
    // The identifiers of users are random.
    let keys = &[db::CREATED_AT];
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, &order_by, keys);
    let status = match UserStatus::try_from(status) {
        Ok(UserStatus::Unspecified) => Ok(None),
        Ok(UserStatus::Invited) => Ok(Some(Status::Invited)),
        Ok(UserStatus::Active) => Ok(Some(Status::Active)),
        Ok(UserStatus::Suspended) => Ok(Some(Status::Suspended)),
        // Of a removed account, only the identifier is left.
        Ok(UserStatus::Disposed) | Err(_) => Err(Malformed("invited, active or suspended")),
    };
    let status = fields.read("status", status);
    let query = if query.chars().count() <= MAX_QUERY_LENGTH {
        Ok(query)
    } else {
        Err(Malformed("at most 200 characters"))
    };
    let query = fields.read("query", query);
    let days = Some(inactive_days).filter(|days| (0..=3650).contains(days));
    let days = fields.read("inactive_days", days.ok_or(Malformed("1 to 3650, or 0 for no filter")));
    let (Some(page), Some(status), Some(query), Some(days)) = (page, status, query, days) else {
        return Err(Error::Invalid(fields));
    };
    if !query.contains('@') {
        require_support(identity, caller).await?;
    } else if !caller.has_scope(super::SUSPEND) {
        require_scope_or(caller, "users.read", require_support(identity, caller)).await?;
    }

    // The stand-in of a waiting SCIM user is nobody's account.
    let mut found = user::Entity::find()
        .filter(Column::InvitedAt.ne(STAND_IN_INVITED_AT).or(Column::Status.ne(Status::Invited)));
    if let Some(status) = status {
        found = found.filter(Column::Status.eq(status));
    }
    if days > 0 || without_mfa {
        found = found.filter(Column::Status.ne(Status::Invited));
    }
    if days > 0 {
        let last = Func::coalesce([Expr::col(Column::LastSignInAt), Expr::col(Column::CreatedAt)]);
        let since = identity.clock.now() - Duration::days(days.into());
        found = found.filter(Expr::from(last).lt(since));
    }
    if without_mfa {
        found = found.filter(Column::FirstFactorAt.is_null());
    }
    if query.contains('@') {
        // An address that is not valid finds nobody.
        let email = EmailAddress::parse(&query).map(String::from).unwrap_or_default();
        found = found.filter(Column::Email.eq(email));
    } else {
        for term in search_terms(&query) {
            found = found.filter(Column::Id.in_subquery(user::WORDS.owners_with(&term)));
        }
    }
    let database = match status.is_some() || !query.is_empty() {
        true => identity.database.read_with_custom_plans(),
        false => identity.database.read(),
    };
    let total_size = if show_total { db::count(database, found.clone()).await? } else { 0 };
    let rows = page.apply(found, Some(Column::CreatedAt), Column::Id).all(database).await?;
    let page = page.cut_ordered(rows, |row| (db::time_key(row.created_at), row.id));
    Ok(ListUsersResponse {
        users: page.rows.into_iter().map(Into::into).collect(),
        next_page_token: page.next_page_token,
        total_size,
    })
}
