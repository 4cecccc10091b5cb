//! Reads a PostgreSQL URL as libpq does.
//!
//! sqlx gets only the parameters that it knows, because it logs all others with their values. Unlike in libpq, names
//! have any case, sqlx's spellings count, and `+` in a parameter is a space.

#[cfg(test)]
mod tests;
mod tls;

use std::{env, net::IpAddr};

use percent_encoding::percent_decode_str;
use sqlx::{ConnectOptions as _, postgres::PgConnectOptions};
use url::Url;

/// The parameters that sqlx reads, besides `options[NAME]`.
const PASSED_ON: &str = "user password dbname options sslmode sslrootcert sslcert sslkey";
const READ_HERE: &str = "host hostaddr port sslpassword";
/// The parameters that protect nothing, or for which Usher has its own value.
const HARMLESS: &str = "application_name client_encoding connect_timeout fallback_application_name \
    gssdelegation gsslib keepalives keepalives_count keepalives_idle keepalives_interval krbsrvname \
    load_balance_hosts max_protocol_version min_protocol_version replication sslcompression sslkeylogfile \
    sslnegotiation sslsni statement-cache-capacity target_session_attrs tcp_user_timeout";
/// The other parameters of libpq 18. An operator may rely on them, so they get a warning.
const UNSUPPORTED: &str = "channel_binding gssencmode oauth_client_id oauth_client_secret oauth_issuer \
    oauth_scope passfile require_auth requirepeer scram_client_key scram_server_key service \
    ssl_max_protocol_version ssl_min_protocol_version sslcertmode sslcrl sslcrldir";

/// All parts of a URL as parameters, under libpq's names. The last one of a name counts.
pub(crate) struct PostgresUrl(Vec<(String, String)>);

impl PostgresUrl {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let mut hosts = Vec::new();
        let mut ports = Vec::new();
        let mut last = None;
        for text in kernel::split_hosts(text)? {
            let (url, host) = parse_with_host(&text)?;
            hosts.push(host);
            ports.push(url.port().map(|port| port.to_string()).unwrap_or_default());
            last = Some(url);
        }
        let url = last?;
        let mut parameters = vec![
            ("host".to_owned(), hosts.join(",")),
            ("port".to_owned(), ports.join(",")),
            ("user".to_owned(), decode(url.username())?),
            ("password".to_owned(), decode(url.password().unwrap_or_default())?),
            ("dbname".to_owned(), decode(url.path().trim_start_matches('/'))?),
        ];
        for (name, value) in url.query_pairs() {
            let name = name.to_ascii_lowercase();
            let name = match (&*name, &*value) {
                // These come first, so that they cannot weaken an `sslmode`.
                ("ssl", "true") | ("requiressl", "1") => {
                    parameters.insert(0, ("sslmode".to_owned(), "require".to_owned()));
                    continue;
                }
                ("requiressl", "0") => continue,
                // An unset variable in a template must not turn verification off.
                ("sslmode" | "ssl-mode", "") => return None,
                ("ssl-mode", _) => "sslmode",
                ("ssl-root-cert" | "ssl-ca", _) => "sslrootcert",
                ("ssl-cert", _) => "sslcert",
                ("ssl-key", _) => "sslkey",
                (name, _) => name,
            };
            parameters.push((name.to_owned(), value.into_owned()));
        }
        Some(Self(parameters))
    }

    /// Returns the options for each host, which [`Self::with_tls`] completes. Returns `None` if a value is malformed.
    pub(crate) fn options(&self) -> Option<Vec<PgConnectOptions>> {
        let hosts = self.addresses();
        // A list in a parameter has the same bounds as one before the path.
        let count =
            kernel::split_hosts(&format!("x://{}", hosts.replace(|c| c != ',', "x")))?.len();
        let ports = self.get("port").unwrap_or_default().split(',');
        if ![1, count].contains(&ports.clone().count()) {
            return None;
        }
        let shared = self.0.iter().filter(|it| is_passed_on(&it.0)).map(|it| (&*it.0, &*it.1));
        let options = |(host, port)| {
            let all = [("host", host), ("port", port)].into_iter().chain(shared.clone());
            let url = Url::parse_with_params("postgres://", all.filter(|it| !it.1.is_empty()));
            PgConnectOptions::from_url(&url.ok()?).ok()
        };
        hosts.split(',').zip(ports.cycle()).map(options).collect()
    }

    /// Returns the list of servers to connect to. It is empty if sqlx's default applies.
    ///
    /// Released URLs rely on these differences from libpq: the later of `host` and `hostaddr` counts, both may hold
    /// names, and `PGHOSTADDR` counts only if the URL has neither.
    fn addresses(&self) -> String {
        match self.get("host hostaddr") {
            Some(list) => list.to_owned(),
            None => env::var("PGHOSTADDR").unwrap_or_default(),
        }
    }

    /// Returns a warning for each parameter that does not do what it says. None has a value in it.
    pub(crate) fn warnings(&self) -> Vec<String> {
        let warning = |(name, value): &(String, String)| {
            if name == "hostaddr" && !value.is_empty() && *value != self.addresses() {
                return Some(
                    "database_url has a host after hostaddr, so Usher ignores hostaddr".to_owned(),
                );
            }
            if is_passed_on(name) || is_in(READ_HERE, name) || is_in(HARMLESS, name) {
                return None;
            }
            if is_in(UNSUPPORTED, name) {
                let is_demand = !["", "disable", "allow", "prefer"].contains(&&**value);
                return is_demand.then(|| format!("database_url has {name}, which Usher ignores"));
            }
            // Anything else may be the rest of a password with an unescaped `&` or `?`.
            let is_word = name.chars().all(|c| c.is_ascii_lowercase() || "_-".contains(c));
            Some(match is_word && !value.is_empty() {
                true => format!("database_url has the unknown parameter {name}"),
                false => "database_url has a malformed parameter".to_owned(),
            })
        };
        self.0.iter().filter_map(warning).chain(self.tls_warning()).collect()
    }

    /// Returns the password, unless all hosts are on this machine.
    pub(crate) fn remote_password(&self) -> Option<&str> {
        let is_local = |host: &str| {
            host == "localhost"
                || host.starts_with('/')
                || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
        };
        if self.get("host hostaddr")?.split(',').all(is_local) {
            None
        } else {
            self.get("password")
        }
    }

    /// Returns the last value that any of these parameters has. Spaces separate their names.
    fn get(&self, names: &str) -> Option<&str> {
        self.0.iter().rfind(|it| is_in(names, &it.0) && !it.1.is_empty()).map(|it| &*it.1)
    }
}

/// Parses a URL with at most one host, and also returns that host as a name, an IP address or a folder.
fn parse_with_host(text: &str) -> Option<(Url, String)> {
    match Url::parse(text) {
        // Only libpq allows a login or a port without a host.
        Err(url::ParseError::EmptyHost) => {
            let (_, rest) = text.split_once("://")?;
            let authority = rest.split(['/', '?', '#']).next()?;
            let (login, rest) = rest.split_at(authority.rfind('@').map_or(0, |at| at + 1));
            Some((Url::parse(&format!("postgres://{login}none{rest}")).ok()?, String::new()))
        }
        url => {
            let url = url.ok()?;
            let host = decode(url.host_str().unwrap_or_default().trim_matches(['[', ']']))?;
            Some((url, host))
        }
    }
}

fn decode(text: &str) -> Option<String> {
    percent_decode_str(text).decode_utf8().ok().map(Into::into)
}

fn is_passed_on(name: &str) -> bool {
    is_in(PASSED_ON, name) || (name.starts_with("options[") && name.ends_with(']'))
}

fn is_in(names: &str, name: &str) -> bool {
    names.split(' ').any(|it| it == name)
}
