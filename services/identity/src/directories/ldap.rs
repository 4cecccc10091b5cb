//! The search for people over LDAP. Nobody signs in this way.

use std::time::Duration;

use api::identity::v1::DirectoryPerson;
use kernel::{DisplayName, EmailAddress, Malformed};
use ldap3::{
    LdapConnAsync, LdapConnSettings, LdapError, Scope, SearchEntry, SearchOptions, ldap_escape,
};
use secrecy::{ExposeSecret as _, SecretString};
use url::Url;

use super::secrets;
use crate::{
    Identity,
    entity::{directory, directory_domain},
};

/// Size of an LDAP filter.
const MAX_FILTER_BYTES: usize = 2_000;

/// People in the result of an LDAP search.
pub(super) const MAX_PEOPLE: usize = 20;

/// Timeout of an LDAP search, including connecting and binding.
const LDAP_TIMEOUT: Duration = Duration::from_secs(2);

/// The attributes that are searched and read: those of Active Directory and of OpenLDAP. Servers ignore unknown ones.
const ATTRIBUTES: [&str; 7] =
    ["cn", "displayName", "givenName", "sn", "uid", "sAMAccountName", "mail"];

/// The result code `sizeLimitExceeded` (RFC 4511, section 4.1.9).
const MORE_ENTRIES: u32 = 4;

/// The people whom a server has found.
#[derive(Default)]
pub(super) struct Matches {
    pub people: Vec<DirectoryPerson>,
    pub has_more: bool,
}

/// Finds the people who have an address at a domain of the directory, and each word in one of their names.
///
/// Errors: the reason for the operator.
pub(super) async fn find_people(
    identity: &Identity,
    row: &directory::Model,
    words: &[String],
) -> Result<Matches, String> {
    let domains = directory_domain::of(identity.database.read(), row.id)
        .await
        .map_err(|error| error.to_string())?;
    let password = secrets::decrypt(identity, row.id, &row.ldap_password)?;
    let search = read_entries(row.clone(), password, filter(&row.ldap_filter, &domains, words));
    // The library panics on malformed answers, so it runs in a task of its own.
    let (entries, has_more) = match tokio::spawn(tokio::time::timeout(LDAP_TIMEOUT, search)).await {
        Ok(Ok(found)) => found?,
        Ok(Err(_)) => {
            return Err(format!(
                "the LDAP server gives no answer within {} s",
                LDAP_TIMEOUT.as_secs()
            ));
        }
        Err(_) => return Err("the answer of the LDAP server is malformed".to_owned()),
    };
    Ok(Matches {
        people: entries.iter().filter_map(|entry| person(entry, &domains)).collect(),
        has_more,
    })
}

/// Returns true if an error of [`find_people`] is the result code `invalidCredentials`.
pub(super) fn is_wrong_password(error: &str) -> bool {
    error.starts_with("the bind") && error.contains("rc=49 ")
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

/// Writes the filter of a search. Every value is escaped (RFC 4515, section 3).
fn filter(condition: &str, domains: &[String], words: &[String]) -> String {
    let condition = if condition.is_empty() { "(objectClass=person)" } else { condition };
    let domains: String =
        domains.iter().map(|it| format!("(mail=*@{})", ldap_escape(it))).collect();
    let anywhere = |word: &String| {
        format!(
            "(|{})",
            ATTRIBUTES.map(|name| format!("({name}=*{}*)", ldap_escape(word))).concat()
        )
    };
    format!("(&{condition}(|{domains}){})", String::from_iter(words.iter().map(anywhere)))
}

/// Returns the first entries that match, and true if there are more.
async fn read_entries(
    row: directory::Model,
    password: SecretString,
    filter: String,
) -> Result<(Vec<SearchEntry>, bool), String> {
    // A server takes a bind without a password as an anonymous one, and reports success (RFC 4513, section 5.1.2).
    if password.expose_secret().is_empty() || row.ldap_bind_name.is_empty() {
        return Err("the account for the LDAP server has no name or no password".to_owned());
    }
    let failed = |step: &'static str| move |error: LdapError| format!("{step}: {error}");
    let url = Url::parse(&row.ldap_url).map_err(|error| error.to_string())?;
    let is_local =
        ["localhost", "127.0.0.1", "[::1]"].contains(&url.host_str().unwrap_or_default());
    let tls = service::tls_client(&row.authorities).map_err(|error| error.to_string())?;
    let settings = LdapConnSettings::new()
        .set_config(tls)
        .set_starttls(!is_local || !row.authorities.is_empty());
    let (connection, mut ldap) = LdapConnAsync::from_url_with_settings(settings, &url)
        .await
        .map_err(failed("connecting to the LDAP server"))?;
    let search = async {
        let bound = ldap.simple_bind(&row.ldap_bind_name, password.expose_secret()).await;
        bound.and_then(|it| it.success()).map_err(failed("the bind"))?;
        let limits = SearchOptions::new()
            .sizelimit(MAX_PEOPLE as i32 + 1)
            .timelimit(LDAP_TIMEOUT.as_secs() as i32);
        let search = ldap.with_search_options(limits).streaming_search(
            &row.ldap_base,
            Scope::Subtree,
            &filter,
            ATTRIBUTES,
        );
        let mut stream = search.await.map_err(failed("the search"))?;
        let mut entries = Vec::new();
        while let Some(entry) = stream.next().await.map_err(failed("the search"))? {
            // Active Directory refers to other servers. They are not asked.
            if entry.is_ref() || entry.is_intermediate() {
                continue;
            }
            if entries.len() == MAX_PEOPLE {
                return Ok((entries, true));
            }
            entries.push(SearchEntry::construct(entry));
        }
        let result = stream.finish().await;
        let has_more = result.rc == MORE_ENTRIES;
        if !has_more {
            result.success().map_err(failed("the search"))?;
        }
        Ok((entries, has_more))
    };
    // The connection ends with this call. If it ends first, the search gets its error.
    let connection = async {
        let _ = connection.drive().await;
        std::future::pending().await
    };
    tokio::select! { found = search => found, never = connection => never }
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
    let text = |names: [&'static str; 2]| {
        names
            .into_iter()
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
        display_name: text(["displayName", "cn"]),
        user_name: text(["sAMAccountName", "uid"]),
    })
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn t29_no_word_changes_the_structure_of_the_filter(word in r"[()*\\&|=!a\x00é]{1,12}") {
            let domains = ["staff.example".to_owned()];
            let structure = |word: &str| String::from_iter(filter("", &domains, &[word.to_owned()]).matches(['(', ')', '*', '\0']));
            prop_assert_eq!(structure(&word), structure("ada"));
            prop_assert!(ldap3::parse_filter(filter("", &domains, &[word])).is_ok());
        }
    }

    #[tokio::test]
    async fn t29_an_empty_password_is_refused_before_the_bind() {
        let server = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        server.set_nonblocking(true).unwrap();
        let row = directory::Model {
            ldap_url: format!("ldap://{}", server.local_addr().unwrap()),
            ldap_bind_name: "cn=usher".to_owned(),
            ..Default::default()
        };
        let found =
            tokio::time::timeout(LDAP_TIMEOUT, read_entries(row, "".into(), "(cn=*)".to_owned()))
                .await;
        assert!(found.unwrap().unwrap_err().contains("no password"));
        assert!(server.accept().is_err());
    }
}
