use api::identity::v1::{AnswerScimRequestRequest, AnswerScimRequestResponse};
use cache::RateLimited;
use db::DbErr;
use kernel::{Duration, Uuid};
use scim::Operation;
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};

use super::{
    Call, base_url, groups, moved_records,
    outcome::{Refusal, Reply, UNAUTHENTICATED},
    people, tokens,
};
use crate::{
    Identity,
    entity::{directory, scim_request, scim_token},
    error::Error,
    foundation::{rate_limits::SCIM_REQUESTS, security_log::Addresses},
};

/// The methods that the request log names. A client can send any text as its method.
const METHODS: [&str; 7] = ["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS"];

/// Answers an HTTP request to `/scim/v2`. Its token decides the directory, and nothing outside that is reached.
///
/// Every failure becomes a SCIM error. A request with a known token goes into the directory's log, unless it is over
/// the rate limit.
///
/// Events: `identity.user.changed.v1`, `identity.session.logout.v1`.
pub(crate) async fn answer_request(
    identity: &Identity,
    from: Addresses,
    request: AnswerScimRequestRequest,
) -> Result<AnswerScimRequestResponse, Error> {
    let found = tokens::find(identity, &request.token).await;
    let directory = found.as_ref().ok().and_then(Option::as_ref).map(|it| it.directory_id);
    if let Ok(token) = &found
        && !token.as_ref().is_some_and(|token| token.is_valid(identity.clock.now()))
    {
        identity.log_scim_failure(directory, from);
    }
    let reply = match found {
        Ok(Some(token)) => answer_with_token(identity, &token, &request).await,
        Ok(None) => Reply::refused(UNAUTHENTICATED),
        Err(error) => Reply::from(Refusal::from(error)),
    };
    // A root's broken client is that root's to repair. Under its directory's label, it would alert the operator.
    let is_own_matter = match directory {
        Some(id) if !matches!(reply.status, 200..=299 | 500 | 503) => {
            let of_root = directory::of_roots().filter(directory::Column::Id.eq(id));
            of_root.into_tuple::<Uuid>().one(identity.database.read()).await?.is_some()
        }
        _ => false,
    };
    identity.scim_requests.count(directory.filter(|_| !is_own_matter), reply.status);
    let location =
        |id: Uuid| format!("{}/{}/{id}", base_url(identity), scim::target(&request.path).0);
    Ok(AnswerScimRequestResponse {
        status: reply.status.into(),
        body: reply.body.map(|body| body.to_string().into_bytes()).unwrap_or_default(),
        location: reply.created.map(location).unwrap_or_default(),
        retry_after_seconds: reply.retry_after_seconds,
    })
}

async fn answer_with_token(
    identity: &Identity,
    token: &scim_token::Model,
    request: &AnswerScimRequestRequest,
) -> Reply {
    let directory = token.directory_id;
    let is_valid = token.is_valid(identity.clock.now());
    // An ended token may have leaked. It must not use up the requests of the current one.
    let subject = if is_valid { directory.to_string() } else { format!("{directory}:expired") };
    if let Err(RateLimited::Exceeded(wait)) = SCIM_REQUESTS.check(&identity.cache, subject).await {
        let refusal = scim::Error::new(429, "There are too many requests. Try again later.");
        let retry_after_seconds = wait.as_secs_f64().ceil() as i32;
        return Reply { retry_after_seconds, ..Reply::refused(refusal) };
    }
    let reply = if !is_valid {
        Reply::refused(scim::Error::new(401, "The token was revoked, or its overlap has ended."))
    } else if request.is_body_too_large {
        Reply::refused(scim::Error::new(413, "The body is too large."))
    } else {
        run(identity, directory, request).await.unwrap_or_else(Reply::from)
    };
    if let Err(error) = log(identity, token, request, &reply).await {
        tracing::warn!(%error, %directory, "a SCIM request is missing from its directory's log");
    }
    reply
}

async fn run(
    identity: &Identity,
    directory: Uuid,
    request: &AnswerScimRequestRequest,
) -> Result<Reply, Refusal> {
    let AnswerScimRequestRequest { method, path, query, body, .. } = request;
    let base_url = base_url(identity);
    let scim::Request { mut operation, projection } =
        scim::parse(&base_url, method, path, query, body)?;
    moved_records::follow(identity.database.read(), directory, &mut operation).await?;
    let call = &Call { identity, directory, base_url, projection };
    match operation {
        Operation::Discovery(body) => Ok(Reply::ok(body)),
        Operation::ListUsers(filter, page) => people::list(call, filter, page).await,
        Operation::GetUser(id) => people::get(call, id).await,
        Operation::CreateUser(record) => {
            people::create(call, &record).await.map_err(|it| it.about(&record.user_name))
        }
        Operation::ChangeUser(id, change) => people::change(call, id, &change).await,
        Operation::DeleteUser(id) => people::delete(call, id).await,
        Operation::ListGroups(filter, page) => groups::list(call, filter, page).await,
        Operation::GetGroup(id) => groups::get(call, id).await,
        Operation::CreateGroup(change) => {
            let name = change.display_name.clone().unwrap_or_default();
            groups::create(call, change).await.map_err(|it| it.about(&name))
        }
        Operation::ReplaceGroup(id, change) => {
            let changed = groups::change(call, id, change).await?;
            Ok(groups::get(call, id).await?.with_detail(changed.detail))
        }
        Operation::PatchGroup(id, change) => groups::change(call, id, change).await,
        Operation::DeleteGroup(id) => groups::delete(call, id).await,
    }
}

/// Adds a request to its directory's log, and notes the use of its token.
async fn log(
    identity: &Identity,
    token: &scim_token::Model,
    request: &AnswerScimRequestRequest,
    reply: &Reply,
) -> Result<(), DbErr> {
    let now = identity.clock.now();
    let (endpoint, named_id) = scim::target(&request.path);
    let method = METHODS.into_iter().find(|it| *it == request.method).unwrap_or_default();
    let entry = scim_request::Model {
        id: identity.clock.new_id(),
        directory_id: token.directory_id,
        is_failure: reply.status >= 400,
        requested_at: now,
        method: method.to_owned(),
        endpoint: endpoint.to_owned(),
        resource_id: reply.account.or(reply.created).or(named_id),
        status: reply.status.into(),
        detail: reply.detail.to_owned(),
        conflict_id: reply.conflict,
        resource_name: reply.name.clone(),
    };
    let tx = identity.database.begin().await?;
    scim_request::append(&tx, entry).await?;
    if token.last_used_at.is_none_or(|at| at + Duration::minutes(1) <= now) {
        scim_token::Entity::update_many()
            .col_expr(scim_token::Column::LastUsedAt, Expr::value(now))
            .filter(scim_token::Column::SecretHash.eq(token.secret_hash.clone()))
            .exec(&*tx)
            .await?;
    }
    tx.commit().await
}
