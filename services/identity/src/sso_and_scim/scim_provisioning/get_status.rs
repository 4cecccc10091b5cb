use api::identity::v1::{GetScimStatusRequest, GetScimStatusResponse, ScimRequest, ScimToken};
use db::DbErr;
use kernel::{Fields, Uuid, parse_id};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, ExprTrait as _, PaginatorTrait as _, QueryFilter as _,
    QueryOrder as _, QuerySelect as _, QueryTrait as _, sea_query::Expr,
};
use service::Caller;

use super::base_url;
use crate::{
    Identity,
    entity::{
        scim_request::{self, MAX_LOGGED_SCIM_REQUESTS},
        scim_token, scim_user,
        user::{self, Cause},
    },
    error::Error,
    foundation::directory_managers::find_managed,
};

/// Returns the valid tokens, the number of users and the request log of a directory. Needs a manager.
pub(crate) async fn get_status(
    identity: &Identity,
    caller: &Caller,
    request: GetScimStatusRequest,
) -> Result<GetScimStatusResponse, Error> {
    let GetScimStatusRequest { directory_id } = request;
    let id = Fields::only("directory_id", parse_id(&directory_id))?;
    find_managed(identity, caller, id).await?;

    let database = identity.database.read();
    let tokens = scim_token::Entity::find().filter(scim_token::Column::DirectoryId.eq(id));
    let mut tokens = tokens.all(database).await?;
    tokens.retain(|it| it.is_valid(identity.clock.now()));
    // The current token has no end, and so comes first.
    tokens.sort_by_key(|it| it.expires_at);
    let requests = scim_request::Entity::find()
        .filter(scim_request::Column::DirectoryId.eq(id))
        .order_by_desc(scim_request::Column::Id)
        .limit(2 * MAX_LOGGED_SCIM_REQUESTS)
        .all(database)
        .await?;
    // Any identifier can be in a path, so only this directory's users are named.
    let named = user::Entity::find()
        .filter(user::Column::Id.is_in(requests.iter().filter_map(|it| it.resource_id)))
        .filter(user::Column::ProvisionedBy.eq(id));
    let named = named.all(database).await?;
    Ok(GetScimStatusResponse {
        waiting_users: count_waiting(database, id).await?,
        url: base_url(identity),
        tokens: tokens.into_iter().map(describe_token).collect(),
        active_users: count_users(database, id, true).await?,
        inactive_users: count_users(database, id, false).await?,
        requests: requests.into_iter().map(|it| describe_request(it, &named)).collect(),
    })
}

async fn count_users(
    connection: &db::Connection,
    directory: Uuid,
    is_active: bool,
) -> Result<i32, DbErr> {
    let users = scim_user::of(directory).filter(scim_user::Column::IsActive.eq(is_active));
    Ok(i32::try_from(users.count(connection).await?).unwrap_or(i32::MAX))
}

/// Counts the active users that wait for an address, or whose account they do not provision.
async fn count_waiting(connection: &db::Connection, directory: Uuid) -> Result<i32, DbErr> {
    let bound = user::Entity::find()
        .select_only()
        .column(user::Column::Id)
        .filter(user::Column::ProvisionedBy.eq(directory))
        .filter(Expr::col(user::Column::SuspensionCauses).bit_and(Cause::Directory as i32).eq(0));
    let is_unbound = scim_user::Column::UserId.not_in_subquery(bound.into_query());
    let waiting = scim_user::of(directory)
        .filter(scim_user::Column::IsActive.eq(true))
        .filter(scim_user::Column::WaitsFor.is_not_null().or(is_unbound));
    db::count(connection, waiting).await
}

fn describe_token(token: scim_token::Model) -> ScimToken {
    ScimToken {
        created_at: Some(api::timestamp(token.created_at)),
        expires_at: token.expires_at.map(api::timestamp),
        last_used_at: token.last_used_at.map(api::timestamp),
    }
}

fn describe_request(request: scim_request::Model, users: &[user::Model]) -> ScimRequest {
    let user = users.iter().find(|it| Some(it.id) == request.resource_id);
    ScimRequest {
        resource_name: user.map_or(request.resource_name, |it| it.email.clone()),
        at: Some(api::timestamp(request.requested_at)),
        method: request.method,
        endpoint: request.endpoint,
        resource_id: request.resource_id.map(|id| id.to_string()).unwrap_or_default(),
        status: request.status,
        detail: request.detail,
        conflict_id: request.conflict_id.map(|id| id.to_string()).unwrap_or_default(),
    }
}
