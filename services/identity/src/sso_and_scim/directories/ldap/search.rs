use api::identity::v1::{SearchDirectoriesRequest, SearchDirectoriesResponse};
use cache::RateLimited;
use futures::future::join_all;
use kernel::{Fields, Permission, parse_id, sort_key};
use sea_orm::{ColumnTrait, QueryFilter, QuerySelect, sea_query::Expr};
use service::Caller;

use super::{LdapFailure, MAX_PEOPLE};
use crate::{
    Identity,
    domain::search_query::SearchQuery,
    entity::directory,
    error::Error,
    foundation::rate_limits::{SEARCHES_DAILY, SEARCHES_HOURLY},
};

/// LDAP servers that one search asks: those of the oldest directories.
const MAX_SEARCHED_SERVERS: u64 = 100;

/// Finds people in the directories that an organisation may search. Needs `invitations.create` there.
///
/// The limits keep an inviter from listing all staff. An empty query only asks whether the caller can search.
pub(crate) async fn search(
    identity: &Identity,
    caller: &Caller,
    request: SearchDirectoriesRequest,
) -> Result<SearchDirectoriesResponse, Error> {
    let SearchDirectoriesRequest { organisation_id, query } = request;
    let organisation = Fields::only("organisation_id", parse_id(&organisation_id))?;
    let searchable = directory::Column::SearchOrganisations.contains(organisation.to_string());
    // Only a literal lets the planner use the partial index.
    let indexed = directory::active().filter(Expr::cust("search_organisations <> ''"));
    let directories = indexed
        .filter(searchable)
        .limit(MAX_SEARCHED_SERVERS)
        .all(identity.database.read())
        .await?;
    let enabled = !directories.is_empty()
        && identity
            .peers
            .allow(caller, organisation, Permission::InvitationsCreate.as_str())
            .await
            .map_err(|status| Error::Peer(Box::new(status)))?;
    let mut answer = SearchDirectoriesResponse { enabled, ..Default::default() };
    if query.is_empty() {
        return Ok(answer);
    }
    if !enabled {
        return Err(Error::DirectorySearchOff);
    }
    let query = Fields::only("query", SearchQuery::parse(&query))?;
    count(identity, caller).await?;

    let results =
        join_all(directories.iter().map(|row| super::find_people(identity, row, Some(&query))))
            .await;
    for (row, result) in directories.iter().zip(results) {
        let found = result.map_err(|LdapFailure { cause, reason }| {
            tracing::warn!(directory = %row.id, reason, "an LDAP search failed");
            Error::LdapSearchFailed { cause: cause.name(), hint: cause.hint() }
        })?;
        answer.people.extend(found.people);
        answer.has_more |= found.has_more || answer.people.len() > MAX_PEOPLE;
    }
    answer.people.sort_by_cached_key(|it| (sort_key(&it.display_name), it.email.clone()));
    answer.people.truncate(MAX_PEOPLE);
    Ok(answer)
}

/// Counts a search. If the cache is down, nobody searches: whole addresses can still be invited.
async fn count(identity: &Identity, caller: &Caller) -> Result<(), Error> {
    for limit in [SEARCHES_HOURLY, SEARCHES_DAILY] {
        limit.check(&identity.cache, caller.subject).await.map_err(|limited| match limited {
            RateLimited::Exceeded(retry_after) => Error::TooManyAttempts { retry_after },
            RateLimited::Unavailable(error) => {
                tracing::warn!(%error, "LDAP searches cannot be counted");
                Error::DirectoryUnavailable
            }
        })?;
    }
    Ok(())
}
