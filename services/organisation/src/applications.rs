//! Applications, and the access that users have to them.

pub(crate) mod callback_url;
pub(crate) mod create;
pub(crate) mod get;
pub(crate) mod get_client;
pub(crate) mod grant_access;
pub(crate) mod list;
pub(crate) mod list_access;
pub(crate) mod remove;
pub(crate) mod rotate_callback_secret;
pub(crate) mod rotate_client_secret;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod withdraw_access;

use std::cell::Cell;

use api::organisation::v1::ApplicationAccessChanged;
use kernel::{Fields, Malformed, Time, Uuid};
use sea_orm::{ConnectionTrait, DbErr, EntityTrait as _};
use service::{Event, Webhooks};
use url::{Host, Position, Url};

use crate::{
    Organisations,
    call::Call,
    change::Change,
    domain::{
        client_scope,
        permission::Permission,
        rights::{Denied, Giver, Grant, Rights},
        role::{Role, Roles},
    },
    entity::{
        application::{self, IdTokenAlgorithm, UsableApplication},
        application_access::Place,
        organisation::PLATFORM,
        reach,
    },
    error::Error,
};

/// A person or service account that grants roles or access at an organisation, with their rights there.
pub(crate) struct Grantor<'a> {
    pub kind: Giver,
    pub rights: &'a Rights,
    /// True if they grant it to themselves.
    pub to_self: bool,
}

impl Grantor<'_> {
    /// Checks that they may grant these roles of an application that the organisation can use.
    ///
    /// Needs `applications.grant` at the organisation. Without it at the application's own organisation or above
    /// that, they may grant only roles that are given below. A service account may grant only roles that are
    /// marked invitable. To grant access to themselves, they need `applications.manage` at the application's
    /// organisation or above.
    pub(crate) fn grant_access(
        &self,
        found: &UsableApplication,
        roles: Roles,
    ) -> Result<Grant, Denied> {
        self.rights.require(Permission::ApplicationsGrant)?;
        if self.to_self && !self.rights.allow_from(found.distance, Permission::ApplicationsManage) {
            return Err(Denied::AboveCeiling(roles.to_string()));
        }
        let default = found.application.default_role_id;
        let is_given_below = |role: &Role| role.given_below.unwrap_or(role.id == default);
        if !self.rights.allow_from(found.distance, Permission::ApplicationsGrant)
            && let Some(role) = roles.iter().find(|role| !is_given_below(role))
        {
            return Err(Denied::NotGivenBelow(role.key.clone()));
        }
        self.rights.grant(roles, self.kind, None)
    }
}

/// The maximum of redirect URLs, of logout URLs, and of callback hosts, of one application.
const MAX_ENTRIES: usize = 20;

/// Returns an application that the caller may change. Needs `applications.manage` at its organisation.
async fn find_managed(
    change: &Change<'_>,
    call: &Call,
    id: Uuid,
) -> Result<application::Model, Error> {
    let visible = find_visible_to(&**change, id, call, change.now).await?;
    let (found, rights) = visible.ok_or(Error::ApplicationNotFound)?;
    // A caller below can see the application but not its organisation.
    rights.require_at_known(Permission::ApplicationsManage)?;
    Ok(found)
}

/// Parses a URL that people may be sent to. See [`parse_plain_url`] for the rules.
///
/// It is stored exactly as it was written, because such URLs are compared character by character.
fn parse_url(text: &str) -> Result<String, Malformed> {
    const EXPECTED: Malformed = Malformed(
        "an absolute https URL (http for this machine) without fragment and user \
         information, of at most 2000 characters",
    );
    parse_plain_url(text).map(|_| text.to_owned()).ok_or(EXPECTED)
}

/// Parses a URL to which people come back after they have signed in or out.
///
/// It can also belong to an app on people's devices, such as `com.example.app:/callback` (RFC 8252, 7.1). The
/// scheme of such a URL has a dot, because it is the name of a domain.
fn parse_return_url(text: &str) -> Result<String, Malformed> {
    // `example.com:8443/callback` belongs to no app: its https is missing.
    let is_of_app = |url: Url| url.scheme().contains('.') && !url.cannot_be_a_base();
    match parse_exact_url(text).is_some_and(is_of_app) {
        true => Ok(text.to_owned()),
        false => parse_url(text),
    }
}

/// Parses the algorithm that signs ID tokens. Empty means `RS256`, which every client understands.
fn parse_algorithm(text: &str) -> Result<IdTokenAlgorithm, Malformed> {
    match text {
        "" | "RS256" => Ok(IdTokenAlgorithm::Rs256),
        "ES256" => Ok(IdTokenAlgorithm::Es256),
        _ => Err(Malformed("RS256 or ES256")),
    }
}

/// Checks that the caller may add the scope `api` to an application, if a change does that.
///
/// The application then acts for everybody who signs in to it. So this needs `applications.manage` at the
/// platform, and not only at the application's organisation. `before` and `after` have one scope on each
/// line.
async fn require_api(
    service: &Organisations,
    call: &Call,
    change: &Change<'_>,
    before: &str,
    after: &str,
) -> Result<(), Error> {
    let has_api = |scopes: &str| scopes.lines().any(|scope| scope == client_scope::API);
    if !has_api(after) || has_api(before) {
        return Ok(());
    }
    let rights = service.rights(call, &**change, PLATFORM).await?;
    if rights.allow(Permission::ApplicationsManage) { Ok(()) } else { Err(Error::ApiReserved) }
}

/// Creates a client secret. Only its hash is stored.
fn new_client_secret() -> Result<String, Error> {
    let secret = kernel::random_secret();
    secret.ok_or_else(|| Error::Internal("the machine has no random bytes".to_owned()))
}

/// Parses an https URL, or an http URL of this machine. See [`parse_exact_url`] for the other rules.
fn parse_plain_url(text: &str) -> Option<Url> {
    let url = parse_exact_url(text)?;
    let host = url.host_str()?;
    let is_local = matches!(host, "127.0.0.1" | "localhost" | "[::1]");
    let is_secure = url.scheme() == "https" || url.scheme() == "http" && is_local;
    (is_secure && !host.split('.').any(str::is_empty)).then_some(url)
}

/// Parses a URL that all programs understand in the same way.
///
/// It is absolute. It has at most 2,000 visible ASCII characters, and no user information or fragment. It
/// contains nothing that a browser would have to repair.
fn parse_exact_url(text: &str) -> Option<Url> {
    let is_repaired = Cell::new(false);
    let repair = |_| is_repaired.set(true);
    let url = Url::options().syntax_violation_callback(Some(&repair)).parse(text).ok()?;
    let is_plain = text.len() <= 2_000 && text.bytes().all(|b| b.is_ascii_graphic());
    let names_user = !url.username().is_empty() || url.password().is_some();
    let is_valid = is_plain && !names_user && !is_repaired.get();
    (is_valid && url.fragment().is_none()).then_some(url)
}

/// Refuses a server that Usher may not call. Those that `stored` already has can stay.
///
/// `hosts` has the application's callback hosts, one on each line.
fn require_callable(
    webhooks: &Webhooks,
    hosts: &str,
    backchannel_url: &str,
    stored: Option<&application::Model>,
) -> Result<(), Error> {
    let is_stored = |host: &&str| stored.is_some_and(|it| it.takes_callbacks_at(host));
    let hosts = hosts.lines().filter(|host| !is_stored(host)).map(|host| format!("https://{host}"));
    let is_new = stored.is_none_or(|it| it.backchannel_logout_url != backchannel_url);
    let backchannel_url = Some(backchannel_url.to_owned()).filter(|_| is_new);
    for url in hosts.chain(backchannel_url).filter_map(|url| Url::parse(&url).ok()) {
        webhooks.check(&url).map_err(|why| {
            let host = url[Position::BeforeHost..Position::AfterPort].to_owned();
            Error::AddressForbidden { host, why }
        })?;
    }
    Ok(())
}

/// Parses callback hosts: a host name or IP address, with an optional port.
///
/// They are stored as [`Url`] writes them: in lower case, and without the default port of `https`.
fn read_callback_hosts(fields: &mut Fields, field: &str, texts: &[String]) -> Option<Vec<String>> {
    const EXPECTED: Malformed =
        Malformed("a host with an optional port, such as hooks.example.com:8443");
    read_all(fields, field, texts, |text| {
        let is_plain = |b: u8| b.is_ascii_alphanumeric() || b"-.:[]".contains(&b);
        if text.len() > 255 || !text.bytes().all(is_plain) {
            return Err(EXPECTED);
        }
        let url = Url::parse(&format!("https://{text}/")).map_err(|_| EXPECTED)?;
        let host: Host<&str> = url.host().ok_or(EXPECTED)?;
        Ok(url.port().map_or_else(|| host.to_string(), |port| format!("{host}:{port}")))
    })
}

/// Parses a list and removes duplicates. Returns `None` if an entry is wrong or there are too many.
fn read_all(
    fields: &mut Fields,
    field: &str,
    texts: &[String],
    read: impl Fn(&str) -> Result<String, Malformed>,
) -> Option<Vec<String>> {
    if texts.len() > MAX_ENTRIES {
        fields.reject(field, Malformed("at most 20"));
        return None;
    }
    let mut values: Vec<String> = Vec::with_capacity(texts.len());
    let mut all_valid = true;
    for (index, text) in texts.iter().enumerate() {
        match fields.read(format!("{field}[{index}]"), read(text)) {
            Some(value) if values.contains(&value) => {}
            Some(value) => values.push(value),
            None => all_valid = false,
        }
    }
    all_valid.then_some(values)
}

/// Finds an application that the caller may see, and the caller's rights at its organisation.
///
/// The caller needs `organisations.read` at that organisation, or at one below that can use the application. If
/// they have it only below, the returned rights do not let them see the application's organisation.
pub(crate) async fn find_visible_to(
    connection: &impl ConnectionTrait,
    id: Uuid,
    call: &Call,
    now: Time,
) -> Result<Option<(application::Model, Rights)>, DbErr> {
    let Some(found) = application::Entity::find_by_id(id).one(connection).await? else {
        return Ok(None);
    };
    let (subject, organisation) = (call.subject, found.organisation_id);
    let rights = call.rights(connection, organisation, now).await?;
    let read = Permission::OrganisationsRead;
    let sees = rights.allow(read)
        || !rights.archived
            && found.for_organisations_below
            && call.acts_only_in.is_none()
            && reach::into(connection, subject, read, organisation, now).await?;
    Ok(sees.then_some((found, rights)))
}

/// Announces an event about the access of a subject at an organisation to an application.
pub(crate) async fn announce_access(
    change: &Change<'_>,
    key: &'static str,
    (subject, organisation, application): Place,
) -> Result<(), DbErr> {
    let event = ApplicationAccessChanged {
        application_id: application.to_string(),
        organisation_id: organisation.to_string(),
        subject_id: subject.to_string(),
    };
    change.publish([Event::optional(key, application, &event)]).await
}
