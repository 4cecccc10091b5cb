use api::identity::v1::ListUsersRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::{STATUSES, User};
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
};

/// A page of accounts.
#[derive(Serialize, ToSchema)]
pub(super) struct Users {
    users: Vec<User>,
    /// Empty on the last page.
    next_page_token: String,
}

/// `GET /api/users?query=&status=` → 200: lists accounts in the order of their creation.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<Users>, Problem> {
    let request = ListUsersRequest {
        query: query.text("query"),
        status: query.one_of("status", &STATUSES).into(),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
    };
    ensure_valid([query.finish()])?;
    let page = gateway.users(bearer.into()).list_users(request).await?.into_inner();
    let users = page.users.into_iter().map(User::from).collect();
    Ok(Json(Users { users, next_page_token: page.next_page_token }))
}

pub(super) fn about() -> Operation {
    Operation::new("List accounts", 200)
        .query([
            Field::text("query", "A whole mail address, or the beginnings of words in the name."),
            Field::one_of("status", &STATUSES, "Only accounts with this status."),
        ])
        .query(Field::paging())
        .answers::<Users>()
        .refuses(403, &["PERMISSION_MISSING"])
}
