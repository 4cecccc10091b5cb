//! The search for people over LDAP. Nobody signs in this way.

mod connection;
mod failure;
mod filter;
pub(crate) mod search;

use std::time::Duration;

use api::identity::v1::DirectoryPerson;
use kernel::{DisplayName, EmailAddress, Malformed};
use ldap3::{Ldap, Scope, SearchEntry, SearchOptions};
use secrecy::{ExposeSecret as _, SecretString};
use url::Url;

pub(super) use self::failure::{LdapCause, LdapFailure};
use self::filter::Filter;
use super::secrets;
use crate::{Identity, domain::search_query::SearchQuery, entity::directory};

/// Size of an LDAP filter.
const MAX_FILTER_BYTES: usize = 2_000;

/// People in the result of an LDAP search.
pub(super) const MAX_PEOPLE: usize = 20;

/// Timeout of an LDAP search, including connecting and binding.
const LDAP_TIMEOUT: Duration = Duration::from_secs(4);

/// The server's own time limit. It is shorter, so that a partial result still arrives.
const SERVER_SECONDS: i32 = 2;

/// The attributes that are searched and read: those of Active Directory and of OpenLDAP. Servers ignore unknown ones.
const ATTRIBUTES: [&str; 7] =
    ["cn", "displayName", "givenName", "sn", "uid", "sAMAccountName", "mail"];

/// The capability `LDAP_CAP_ACTIVE_DIRECTORY_OID` in a server's root entry.
const ACTIVE_DIRECTORY: &str = "1.2.840.113556.1.4.800";

/// The result codes for the time limit, the size limit and an administrative limit (RFC 4511, section 4.1.9).
const PARTIAL_RESULT: [u32; 3] = [3, 4, 11];

/// The people whom a server has found.
#[derive(Debug, Default)]
pub(super) struct Matches {
    pub people: Vec<DirectoryPerson>,
    pub has_more: bool,
}

/// Finds the people who have an address at a domain of the directory, and match the query if there is one.
pub(super) async fn find_people(
    identity: &Identity,
    row: &directory::Model,
    query: Option<&SearchQuery>,
) -> Result<Matches, LdapFailure> {
    let domains = row.domains(identity.database.read()).await;
    let filter = Filter {
        condition: row.ldap_filter.clone(),
        domains: domains.map_err(|error| LdapCause::Outage.because(error))?,
        readings: query.map(SearchQuery::readings).unwrap_or_default(),
    };
    let password = secrets::decrypt(identity, row.id, &row.ldap_password)
        .map_err(|reason| LdapCause::Credentials.because(reason))?;
    let search = bind_and_search(row.clone(), password, filter);
    // The library panics on malformed answers, so it runs in a task of its own.
    let outcome = match tokio::spawn(tokio::time::timeout(LDAP_TIMEOUT, search)).await {
        Ok(Ok(found)) => found,
        Ok(Err(_)) => Err(LdapCause::Outage.because(format!(
            "the LDAP server gives no answer within {} s",
            LDAP_TIMEOUT.as_secs()
        ))),
        Err(_) => Err(LdapCause::Outage.because("the answer of the LDAP server is malformed")),
    };
    if query.is_some() {
        let failed_searches = &identity.directories.failed_searches;
        match outcome.is_ok() {
            true => failed_searches.invalidate(&row.id).await,
            false => failed_searches.insert(row.id, ()).await,
        }
    }
    outcome
}

/// Checks a server. After a failed search, it asks for a name: a server may list people, but refuse to match names.
///
/// The name is fixed, so that no user's query can mark a server as down.
pub(super) async fn probe(
    identity: &Identity,
    row: &directory::Model,
) -> Result<Matches, LdapFailure> {
    let has_failed = identity.directories.failed_searches.contains_key(&row.id);
    let query = SearchQuery::parse("usher").ok().filter(|_| has_failed);
    find_people(identity, row, query.as_ref()).await
}

/// Parses the URL of a server, or the empty text.
pub(super) fn parse_url(text: &str) -> Result<String, Malformed> {
    let is_server = |url: Url| {
        ["ldap", "ldaps"].contains(&url.scheme())
            && url.host_str().is_some_and(|it| !it.is_empty())
            && !url.authority().contains('@')
            && ["", "/"].contains(&&url[url::Position::BeforePath..])
    };
    let fits = text.is_empty()
        || text.len() <= 500
            && !text.contains(char::is_control)
            && Url::parse(text).is_ok_and(is_server);
    if fits {
        Ok(text.to_owned())
    } else {
        Err(Malformed("a URL such as ldaps://dc.example.com, without an account or a path"))
    }
}

/// Parses a filter, or the empty text.
pub(super) fn parse_filter(text: &str) -> Result<String, Malformed> {
    let fits = text.is_empty()
        || text.len() <= MAX_FILTER_BYTES
            && text.starts_with('(')
            && text.matches('(').count() <= 100
            && !text.contains(char::is_control)
            && ldap3::parse_filter(text).is_ok();
    if fits {
        Ok(text.to_owned())
    } else {
        Err(Malformed("a filter such as (objectClass=person), of at most 2,000 characters"))
    }
}

async fn bind_and_search(
    row: directory::Model,
    password: SecretString,
    filter: Filter,
) -> Result<Matches, LdapFailure> {
    // A server takes a bind without a password as an anonymous one, and reports success (RFC 4513, section 5.1.2).
    if password.expose_secret().is_empty() || row.ldap_bind_name.is_empty() {
        return Err(LdapCause::Credentials.because("the bind account has no name or no password"));
    }
    let url = Url::parse(&row.ldap_url).map_err(|error| LdapCause::Settings.because(error))?;
    let is_local =
        ["localhost", "127.0.0.1", "[::1]"].contains(&url.host_str().unwrap_or_default());
    let tls =
        service::tls_client(&row.authorities).map_err(|error| LdapCause::Tls.because(error))?;
    let needs_tls = url.scheme() == "ldaps" || !is_local || !row.authorities.is_empty();
    let (connection, mut ldap) = connection::open(&url, needs_tls.then_some(tls))
        .await
        .map_err(LdapFailure::of_connection)?;
    let search = async {
        let bound = ldap.simple_bind(&row.ldap_bind_name, password.expose_secret()).await?;
        if bound.rc != 0 {
            return Err(LdapFailure::of_bind(bound));
        }
        read_people(&mut ldap, &row.ldap_base, &filter).await
    };
    // The connection ends with this call.
    tokio::select! { found = search => found, error = connection => Err(error.into()) }
}

async fn read_people(ldap: &mut Ldap, base: &str, filter: &Filter) -> Result<Matches, LdapFailure> {
    let written = filter.write(&searched_attributes(ldap).await?);
    let limits = SearchOptions::new().sizelimit(MAX_PEOPLE as i32 + 1).timelimit(SERVER_SECONDS);
    let ldap = ldap.with_search_options(limits);
    let mut stream = ldap.streaming_search(base, Scope::Subtree, &written, ATTRIBUTES).await?;
    let mut people = Vec::new();
    while let Some(entry) = stream.next().await? {
        // Active Directory refers to other servers. They are not asked.
        if entry.is_ref() || entry.is_intermediate() {
            continue;
        }
        if people.len() == MAX_PEOPLE {
            return Ok(Matches { people, has_more: true });
        }
        people.extend(person(&SearchEntry::construct(entry), &filter.domains));
    }
    match stream.finish().await.rc {
        0 => Ok(Matches { people, has_more: false }),
        code if PARTIAL_RESULT.contains(&code) => Ok(Matches { people, has_more: true }),
        code => Err(LdapFailure::of_code(code)),
    }
}

/// Leaves `uid` out for Active Directory. It has no index there, so that one alternative would need a full scan.
async fn searched_attributes(ldap: &mut Ldap) -> Result<Vec<&'static str>, LdapFailure> {
    let root = ldap.search("", Scope::Base, "(objectClass=*)", ["supportedCapabilities"]).await?;
    let values = root.0.into_iter().flat_map(|it| SearchEntry::construct(it).attrs.into_values());
    let is_active_directory = values.flatten().any(|it| it == ACTIVE_DIRECTORY);
    Ok(ATTRIBUTES.into_iter().filter(|it| !is_active_directory || *it != "uid").collect())
}

/// Returns the person of an entry. `None` if they have no usable address at the domains.
fn person(entry: &SearchEntry, domains: &[String]) -> Option<DirectoryPerson> {
    let values = |name: &'static str| {
        entry
            .attrs
            .iter()
            .filter(move |(key, _)| key.eq_ignore_ascii_case(name))
            .flat_map(|(_, values)| values)
    };
    let text = |names: &[&'static str]| {
        names
            .iter()
            .copied()
            .flat_map(values)
            .find_map(|it| DisplayName::parse(it).ok())
            .map(String::from)
            .unwrap_or_default()
    };
    let email = values("mail")
        .filter_map(|it| EmailAddress::parse(it).ok())
        .find(|email| domains.iter().any(|it| it == email.domain()))?;
    Some(DirectoryPerson {
        email: email.into(),
        display_name: text(&["displayName", "cn"]),
        given_name: text(&["givenName"]),
        family_name: text(&["sn"]),
        user_name: text(&["sAMAccountName", "uid"]),
    })
}

#[cfg(test)]
mod tests;
