//! Reads the settings of an application, for the request that creates it and for the one that changes it.

use api::organisation::v1::{Application, ApplicationRegistration};
use kernel::{Attributes, DisplayName, Fields, Malformed, Mask, Uuid, parse_id, parse_key};
use sea_orm::ActiveValue::Set;
use service::HttpClient;
use url::{Host, Position, Url};

use super::{apis, private_schemes::scheme_of_app};
use crate::{
    domain::{client_scope, role::RoleKey},
    entity::{
        application::{ActiveModel, IdTokenAlgorithm, Model},
        organisation::PLATFORM,
    },
    error::Error,
    outbound::webhooks::url_syntax::{CallbackUrl, parse_plain_url},
};

/// The fields of an application that callers set.
pub(super) const FIELDS: &[&str] = &[
    "display_name",
    "redirect_urls",
    "callback_hosts",
    "default_role",
    "assign_on_invite",
    "open",
    "organisation_needed",
    "logout_urls",
    "initiate_login_url",
    "id_token_algorithm",
    "backchannel_logout_url",
    "scopes",
    "for_organisations_below",
    "limited",
    "id_token_claims",
    "jwt_access_tokens",
    "organisations_claim",
    "api_application_id",
    "apis",
    "access_from_api",
    "device_grant",
    "registration",
    "access_url",
    "changes_url",
    "subject_source",
    "attribute_keys",
];

/// Entries in one list of an application, such as its redirect URLs.
pub(super) const MAX_ENTRIES: usize = 20;

/// The settings that a request names.
#[derive(Default)]
pub(super) struct Settings {
    /// The columns of the settings. All others are not set.
    pub row: ActiveModel,
    pub default_role: Option<RoleKey>,
}

impl Settings {
    /// Reads the fields that the mask names. Violations have `prefix` before the name of their field. After a
    /// violation the settings must not be used.
    pub fn read(fields: &mut Fields, prefix: &str, mask: &Mask, from: &Application) -> Self {
        let mut settings = Self::default();
        for field in FIELDS.iter().filter(|field| mask.has(field)) {
            settings.read_field(fields, field, &format!("{prefix}{field}"), from);
        }
        settings
    }

    fn read_field(
        &mut self,
        fields: &mut Fields,
        field: &str,
        path: &str,
        from: &Application,
    ) -> Option<()> {
        let row = &mut self.row;
        let mut lines = |texts: &[String], parse: fn(&str) -> Result<String, Malformed>| {
            read_all(fields, path, texts, parse)
        };
        match field {
            "display_name" => {
                row.display_name =
                    Set(fields.read(path, DisplayName::parse(&from.display_name))?.into());
            }
            "redirect_urls" => {
                row.redirect_urls = Set(lines(&from.redirect_urls, parse_return_url)?.join("\n"));
            }
            "logout_urls" => {
                row.logout_urls = Set(lines(&from.logout_urls, parse_return_url)?.join("\n"))
            }
            "callback_hosts" => {
                row.callback_hosts = Set(lines(&from.callback_hosts, parse_host)?.join("\n"))
            }
            "scopes" => {
                row.scopes = Set(client_scope::to_text(&lines(&from.scopes, client_scope::parse)?))
            }
            "default_role" => {
                self.default_role = fields.read(path, RoleKey::parse(&from.default_role))
            }
            "initiate_login_url" => {
                let url = fields.read_optional(path, &from.initiate_login_url, parse_url)?;
                row.initiate_login_url = Set(url.unwrap_or_default());
            }
            "backchannel_logout_url" => {
                let url = fields.read_optional(path, &from.backchannel_logout_url, parse_url)?;
                row.backchannel_logout_url = Set(url.unwrap_or_default());
            }
            "access_url" => {
                let url = fields.read_optional(path, &from.access_url, parse_url)?;
                row.access_url = Set(url.unwrap_or_default());
            }
            "changes_url" => {
                let url = fields.read_optional(path, &from.changes_url, parse_url)?;
                row.changes_url = Set(url.unwrap_or_default());
            }
            "subject_source" => {
                let source = fields.read_optional(path, &from.subject_source, parse_key)?;
                row.subject_source = Set(source.unwrap_or_default());
            }
            "attribute_keys" => {
                let keys = fields.read(path, Attributes::parse_keys(&from.attribute_keys))?;
                row.attribute_keys = Set(keys.join(" "));
            }
            "id_token_algorithm" => {
                row.id_token_algorithm =
                    Set(fields.read(path, parse_algorithm(&from.id_token_algorithm))?);
            }
            "assign_on_invite" => row.assign_on_invite = Set(from.assign_on_invite),
            "open" => row.is_open = Set(from.open),
            "limited" => row.is_limited = Set(from.limited),
            "organisation_needed" => row.is_organisation_needed = Set(from.organisation_needed),
            "for_organisations_below" => {
                row.for_organisations_below = Set(from.for_organisations_below());
            }
            "registration" => {
                let known = ApplicationRegistration::try_from(from.registration);
                let known = fields
                    .read(path, known.map_err(|_| Malformed("nobody, directory or everybody")))?;
                row.has_registration = Set(known == ApplicationRegistration::Everybody);
                row.has_directory_registration = Set(known == ApplicationRegistration::Directory);
            }
            "id_token_claims" => row.has_id_token_claims = Set(from.id_token_claims),
            "jwt_access_tokens" => row.has_jwt_access_tokens = Set(from.jwt_access_tokens),
            "organisations_claim" => row.has_organisations_claim = Set(from.organisations_claim),
            "access_from_api" => row.has_access_from_api = Set(from.access_from_api),
            "device_grant" => row.has_device_grant = Set(from.device_grant),
            "api_application_id" => {
                row.api_application_id =
                    Set(fields.read_optional(path, &from.api_application_id, parse_id)?);
            }
            "apis" => row.apis = Set(apis::read(fields, path, &from.apis).to_text()),
            _ => unreachable!("{field} is in FIELDS, and needs an arm here"),
        }
        Some(())
    }
}

/// Notes each webhook URL whose host is not among the callback hosts after a change.
///
/// `stored` is the application before the change, if it exists.
pub(super) fn check_webhook_hosts(
    fields: &mut Fields,
    prefix: &str,
    row: &ActiveModel,
    stored: Option<&Model>,
) {
    const EXPECTED: Malformed =
        Malformed("a URL whose host, with its port, is one of callback_hosts");
    let hosts = row.callback_hosts.try_as_ref().or(stored.map(|it| &it.callback_hosts));
    for (field, url) in [
        ("access_url", row.access_url.try_as_ref().or(stored.map(|it| &it.access_url))),
        ("changes_url", row.changes_url.try_as_ref().or(stored.map(|it| &it.changes_url))),
    ] {
        if let (Some(Ok(url)), Some(hosts)) = (url.map(|url| CallbackUrl::parse(url)), hosts)
            && !hosts.lines().any(|host| host == url.host())
        {
            fields.reject(format!("{prefix}{field}"), EXPECTED);
        }
    }
}

/// Notes a violation if a change leaves a limited application open, or if its `owner` is not the platform.
pub(super) fn check_limited(
    fields: &mut Fields,
    prefix: &str,
    owner: Option<Uuid>,
    row: &ActiveModel,
    stored: Option<&Model>,
) {
    if row.is_limited.try_as_ref().or(stored.map(|it| &it.is_limited)) != Some(&true) {
        return;
    }
    if owner.is_some_and(|id| id != PLATFORM) {
        let expected = Malformed("false, unless the application belongs to the platform");
        fields.reject(format!("{prefix}limited"), expected);
    } else if row.is_open.try_as_ref().or(stored.map(|it| &it.is_open)) == Some(&true) {
        let field = if row.is_open.try_as_ref().is_some() { "open" } else { "limited" };
        let expected = Malformed("false, because an application cannot be both limited and open");
        fields.reject(format!("{prefix}{field}"), expected);
    }
}

/// Notes the URLs that only a public client may have: those whose scheme is not the name of a domain.
pub(super) fn check_confidential(
    fields: &mut Fields,
    prefix: &str,
    mask: &Mask,
    from: &Application,
) {
    const EXPECTED: Malformed =
        Malformed("an https URL: only a public client can have a scheme such as myapp://");
    let lists = [("redirect_urls", &from.redirect_urls), ("logout_urls", &from.logout_urls)];
    for (field, urls) in lists.into_iter().filter(|(field, _)| mask.has(field)) {
        for (index, url) in urls.iter().enumerate().take(MAX_ENTRIES) {
            if scheme_of_app(url).is_some_and(|it| !it.contains('.')) {
                fields.reject(format!("{prefix}{field}[{index}]"), EXPECTED);
            }
        }
    }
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

/// Parses a callback host: a host name or IP address, with an optional port.
///
/// It is stored as [`Url`] writes it: in lower case, and without the default port of `https`.
fn parse_host(text: &str) -> Result<String, Malformed> {
    const EXPECTED: Malformed =
        Malformed("a host with an optional port, such as hooks.example.com:8443");
    let is_plain = |b: u8| b.is_ascii_alphanumeric() || b"-.:[]".contains(&b);
    if text.len() > 255 || !text.bytes().all(is_plain) {
        return Err(EXPECTED);
    }
    let url = Url::parse(&format!("https://{text}/")).map_err(|_| EXPECTED)?;
    let host: Host<&str> = url.host().ok_or(EXPECTED)?;
    Ok(url.port().map_or_else(|| host.to_string(), |port| format!("{host}:{port}")))
}

/// Parses a URL that people may be sent to. See [`parse_plain_url`] for the rules.
///
/// It is stored exactly as it was written, because such URLs are compared character by character.
fn parse_url(text: &str) -> Result<String, Malformed> {
    const EXPECTED: Malformed = Malformed(
        "an absolute https URL (http for this machine) without fragment and user \
         information, of at most 2000 characters",
    );
    refuse_pattern(text)?;
    parse_plain_url(text).map(|_| text.to_owned()).ok_or(EXPECTED)
}

/// Parses a URL to which people come back after they have signed in or out.
///
/// It can also belong to an app on people's devices.
fn parse_return_url(text: &str) -> Result<String, Malformed> {
    const EXPECTED: Malformed = Malformed(
        "an https URL (http for this machine) or an app's URL, without fragment and user, \
         of at most 2000 characters",
    );
    refuse_pattern(text)?;
    let is_valid = parse_plain_url(text).is_some() || scheme_of_app(text).is_some();
    is_valid.then(|| text.to_owned()).ok_or(EXPECTED)
}

/// Refuses a URL with `*` in its host, or as the beginning or end of a part of its path.
///
/// Other products read that as a pattern, but here it would never match.
fn refuse_pattern(text: &str) -> Result<(), Malformed> {
    let mut parts = text.split('?').next().unwrap_or_default().split('/').enumerate();
    // The host comes after the two slashes.
    match parts.any(|(index, part)| {
        part.starts_with('*') || part.ends_with('*') || index == 2 && part.contains('*')
    }) {
        true => Err(Malformed("an exact URL without *: name each address by itself")),
        false => Ok(()),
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

/// Refuses a server that Usher may not call. Those that `stored` already has can stay.
pub(super) fn require_callable(
    webhooks: &HttpClient,
    row: &ActiveModel,
    stored: Option<&Model>,
) -> Result<(), Error> {
    let hosts = row.callback_hosts.try_as_ref().into_iter().flat_map(|hosts| hosts.lines());
    let hosts = hosts.filter(|host| stored.is_none_or(|it| !it.takes_callbacks_at(host)));
    let is_new = |url: &&String| stored.is_none_or(|it| it.backchannel_logout_url != **url);
    let backchannel_url = row.backchannel_logout_url.try_as_ref().filter(is_new).cloned();
    let urls = hosts.map(|host| format!("https://{host}")).chain(backchannel_url);
    for url in urls.filter_map(|url| Url::parse(&url).ok()) {
        webhooks.check(&url).map_err(|why| {
            let host = url[Position::BeforeHost..Position::AfterPort].to_owned();
            Error::AddressForbidden { host, why }
        })?;
    }
    Ok(())
}
