use api::identity::v1::{Directory, ListDirectoriesRequest, ListDirectoriesResponse};
use db::{Connection, Page, PageRequest};
use kernel::{Fields, MailDomain, Malformed, parse_id, search_terms};
use prost::Message as _;
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
};
use service::Caller;

use super::{MAX_DIRECTORIES, describe, index::WORDS, secret_health};
use crate::{
    Identity,
    entity::{
        directory::{Column, Entity, Model},
        directory_conflict, directory_domain, user,
    },
    error::Error,
    foundation::directory_managers::Manager,
    sso_and_scim::domain_proofs,
};

/// Length of a search for directories.
const MAX_QUERY_LENGTH: usize = 200;
/// The directories, or the conflicts, that are read at once.
const BATCH: usize = 100;

/// Lists the directories for a manager. Without a page size, one page holds them all, as it was released.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListDirectoriesRequest,
) -> Result<ListDirectoriesResponse, Error> {
    let ListDirectoriesRequest {
        page_size,
        page_token,
        query,
        with_conflicts,
        with_secret_warning,
        root_id,
    } = request;
    let mut fields = Fields::default();
    if query.chars().count() > MAX_QUERY_LENGTH {
        fields.reject("query", Malformed("at most 200 characters"));
    }
    let root = fields.read_optional("root_id", &root_id, parse_id).flatten();
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let page = page.filter(|_| fields.violations().is_empty()).ok_or(Error::Invalid(fields))?;
    Manager::or_provisioning(identity, caller, root).await?;

    let database = identity.database.read_with_custom_plans();
    let limit = if page_size == 0 { MAX_DIRECTORIES } else { page.limit() };
    let found = search(database, query.trim()).await?.select_only().column(Column::Id);
    let mut found = found
        .filter(Column::IsDeleted.eq(false))
        .apply_if(root, |found, root| found.filter(Column::RootId.eq(root)))
        .filter(Column::Id.gt(page.after.unwrap_or_default()));
    if with_secret_warning {
        found = found.filter(secret_health::needs_renewal(identity.clock.now()));
    }
    let ids = if with_conflicts {
        let among = directory_conflict::Column::DirectoryId.in_subquery(found.into_query());
        in_conflict(database, among, limit).await?
    } else {
        found.order_by_asc(Column::Id).limit(limit).into_tuple().all(database).await?
    };
    let Page { rows: ids, next_page_token } = match page_size {
        0 => Page { rows: ids, next_page_token: String::new() },
        _ => page.cut(ids, |id| *id),
    };
    let mut response = ListDirectoriesResponse { directories: Vec::new(), next_page_token };
    let mut size = response.encoded_len();
    for batch in ids.chunks(BATCH) {
        let directories = read(identity, batch).await?;
        // Each has a tag and a length before it.
        size += directories.iter().map(|it| it.encoded_len() + 4).sum::<usize>();
        response.directories.extend(directories);
        if size > api::MAX_RPC_RESPONSE_BYTES {
            let pages = Malformed("1 to 100, because the directories do not fit into one response");
            return Err(Fields::rejected("page_size", pages).into());
        }
    }
    Ok(response)
}

/// Selects the directory that has this issuer or domain, or else those with these words.
async fn search(database: &Connection, query: &str) -> Result<Select<Entity>, DbErr> {
    if query.contains("://") {
        // PostgreSQL refuses a text with NUL.
        let issuer = query.replace('\0', "");
        let has_issuer = Column::UniqueIssuer.eq(&issuer).or(Column::SharedIssuer.eq(&issuer));
        return Ok(Entity::find().filter(has_issuer));
    }
    if let Ok(domain) = MailDomain::parse(query)
        && let Some(owner) =
            directory_domain::Entity::find_by_id(domain.as_str()).one(database).await?
    {
        return Ok(Entity::find_by_id(owner.directory_id));
    }
    let mut found = Entity::find();
    for term in search_terms(query) {
        found = found.filter(Column::Id.in_subquery(WORDS.owners_with(&term)));
    }
    Ok(found)
}

async fn read(identity: &Identity, ids: &[Uuid]) -> Result<Vec<Directory>, DbErr> {
    let database = identity.database.read();
    let rows = Entity::find().filter(Column::Id.is_in(ids.iter().copied()));
    let rows = rows.order_by_asc(Column::Id).all(database).await?;
    let domains = directory_domain::Entity::find()
        .filter(directory_domain::Column::DirectoryId.is_in(ids.iter().copied()))
        .order_by_asc(directory_domain::Column::Domain)
        .all(database)
        .await?;
    let among = directory_conflict::Column::DirectoryId.is_in(ids.iter().copied());
    let in_conflict = in_conflict(database, among, ids.len() as u64).await?;
    let describe = |row: Model| {
        let own = domains
            .iter()
            .filter(|it| it.directory_id == row.id)
            .map(|it| it.domain.clone())
            .chain(row.draft_domains.split_whitespace().map(str::to_owned))
            .collect();
        let has_conflicts = Some(in_conflict.contains(&row.id));
        Directory { has_conflicts, saml_metadata: String::new(), ..describe(identity, row, own) }
    };
    let mut directories = Vec::from_iter(rows.into_iter().map(describe));
    domain_proofs::show(database, &mut directories).await?;
    Ok(directories)
}

/// Returns the directories with an open conflict that meets a condition, in order. It stops when it has enough.
async fn in_conflict(
    database: &Connection,
    condition: Expr,
    enough: u64,
) -> Result<Vec<Uuid>, DbErr> {
    use directory_conflict::{Column, Entity};
    let undecided = Entity::find()
        .filter(condition)
        .filter(Column::IsSamePerson.is_null())
        .order_by_asc(Column::DirectoryId)
        .order_by_asc(Column::Id)
        .limit(BATCH as u64);
    let mut next = undecided.clone();
    let mut found = Vec::new();
    while (found.len() as u64) < enough {
        let rows = next.all(database).await?;
        let Some(last) = rows.last() else { break };
        let accounts = user::Column::Id.is_in(rows.iter().map(|it| it.account_id));
        let accounts = user::Entity::find().filter(accounts).all(database).await?;
        for row in &rows {
            if found.last() != Some(&row.directory_id)
                && let Some(account) = accounts.iter().find(|it| it.id == row.account_id)
                && row.is_open(database, account).await?
            {
                found.push(row.directory_id);
            }
        }
        // After its first open conflict, the others of a directory are skipped.
        let last_id = if found.last() == Some(&last.directory_id) { Uuid::max() } else { last.id };
        let place = Expr::tuple([Column::DirectoryId, Column::Id].map(Expr::col));
        let last = Expr::tuple([last.directory_id, last_id].map(Expr::value));
        next = undecided.clone().filter(place.gt(last));
    }
    Ok(found)
}
