//! Finds the settings of an entry that differ from its resource.

use std::collections::BTreeSet;

use api::organisation::v1::{GetLogoRequest, Invitation};
use kernel::EmailAddress;
use prost_reflect::{DynamicMessage, ReflectMessage as _, Value};

use super::{
    attributes::named_part,
    file::{Entry, Given, Setting},
    message::{get, put, resources, text},
    remote::Remote,
};

/// The fields that no update changes. A move changes who has access, so it needs a person and a preview.
pub(super) const FIXED: [&str; 8] = [
    "parent_id",
    "organisation_id",
    "directory_id",
    "public",
    "issuer",
    "protocol",
    "preset",
    "name",
];

/// The secrets of a directory, each with the fields that say whom it belongs to. It is sent again if they change.
const BOUND_SECRETS: [(&str, &[&str]); 2] =
    [("client_secret", &["client_id"]), ("ldap_password", &["ldap_url", "ldap_bind_name"])];

fn with_secrets<'a>(entry: &'a Entry, mut changed: Vec<&'a Setting>) -> Vec<&'a Setting> {
    for (secret, fields) in BOUND_SECRETS {
        if changed.iter().any(|it| fields.contains(&it.path.as_str())) {
            changed.extend(entry.setting(secret));
        }
    }
    changed
}

impl Remote {
    /// Returns the settings that look different. Secrets never do: only a raised `secret_version` changes them.
    pub async fn compare<'a>(
        &mut self,
        entry: &'a Entry,
        current: &DynamicMessage,
    ) -> anyhow::Result<Vec<&'a Setting>> {
        let mut found = Vec::new();
        if entry.kind.update().is_none() {
            return Ok(found);
        }
        for setting in entry.settings.iter().filter(|it| !it.name.is_empty()) {
            let differs = match (&setting.given, get(current, &setting.path)) {
                (Given::Logo(png), _) => self.logo(current).await? != *png,
                (Given::Secret(_), _) | (_, None) => false,
                _ if setting.path == entry.kind.id_field() => false,
                (given, Some((_, old))) => !old
                    .zip(self.resolve(given))
                    .is_some_and(|(old, new)| is_same(setting, &old, &new)),
            };
            found.extend(differs.then_some(setting));
        }
        Ok(found)
    }

    /// Returns the settings to change, of those that look different.
    ///
    /// A service may store a value in another spelling, such as a sorted list. So where it can, it tries the update
    /// first. Its refusal is the error.
    pub async fn confirm<'a>(
        &mut self,
        entry: &'a Entry,
        current: &DynamicMessage,
        mut found: Vec<&'a Setting>,
    ) -> anyhow::Result<Vec<&'a Setting>> {
        // The default API must be listed, so it cannot be tried without the list.
        let lacks_apis = entry.setting("apis").is_some_and(|it| self.resolve(&it.given).is_none());
        // A default or reserved role may be one that the file is about to create.
        let can_try = |it: &&Setting| {
            !FIXED.contains(&it.path.as_str())
                && !it.path.ends_with("default_role")
                && it.path != "reserved_roles"
                && (it.path != "api_application_id" || !lacks_apis)
                && !matches!(it.given, Given::Logo(_))
                && self.resolve(&it.given).is_some()
        };
        let tried = with_secrets(entry, found.iter().copied().filter(can_try).collect());
        let mut request = self.update_request(entry, Some(current), &tried);
        if tried.is_empty() || request.descriptor().get_field_by_name("validate_only").is_none() {
            return Ok(found);
        }
        put(&mut request, "validate_only", Value::Bool(true));
        if let Some(after) = resources(&self.call(&request).await?).pop() {
            let is_tried = |path: &str| tried.iter().any(|it| it.path == path);
            found.retain(|it| {
                !is_tried(&it.path) || get(&after, &it.path) != get(current, &it.path)
            });
        }
        Ok(with_secrets(entry, found))
    }

    async fn logo(&mut self, organisation: &DynamicMessage) -> anyhow::Result<Vec<u8>> {
        let id = text(organisation, "appearance.logo_id");
        if id.is_empty() {
            return Ok(Vec::new());
        }
        let logo = self.send(GetLogoRequest { id }).await?;
        Ok(logo
            .get_field_by_name("png")
            .and_then(|it| Some(it.as_bytes()?.to_vec()))
            .unwrap_or_default())
    }
}

/// Returns true if the address or the roles in an entry are not those of the invitation that was made for it.
pub(super) fn is_edited(entry: &Entry, invitation: &DynamicMessage) -> bool {
    let Ok(invitation) = invitation.transcode_to::<Invitation>() else { return false };
    let fold = |keys: &[String]| BTreeSet::from_iter(keys.iter().map(|it| it.to_ascii_lowercase()));
    let at_organisation = fold(&invitation.roles);
    let in_application = fold(&invitation.application_roles);
    let mut named =
        BTreeSet::from_iter(entry.texts("roles").into_iter().map(str::to_ascii_lowercase));
    // The service has moved the keys that only the application has. If none remained, it chose the default role.
    named.retain(|key| at_organisation.contains(key) || !in_application.contains(key));
    entry.text("email").is_some_and(|it| {
        EmailAddress::parse(it).ok() != EmailAddress::parse(&invitation.email).ok()
    }) || !named.is_empty() && named != at_organisation
}

/// Compares two values. The keys of roles ignore case, and lists of roles and scopes their order.
fn is_same(setting: &Setting, old: &Value, new: &Value) -> bool {
    if let Value::Map(named) = new {
        return named_part(old, named) == *new;
    }
    let keys = |value: &Value| {
        let all = value.as_list().unwrap_or(std::slice::from_ref(value)).iter();
        let keys = all.filter_map(Value::as_str).map(str::to_ascii_lowercase);
        keys.collect::<BTreeSet<_>>()
    };
    match setting.path.rsplit('.').next() {
        Some("roles" | "default_role" | "reserved_roles" | "scopes") => keys(old) == keys(new),
        _ => old == new,
    }
}
