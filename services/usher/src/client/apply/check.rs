//! Checks how the entries of a file fit together. No RPC can do that before they exist.

use std::collections::{BTreeMap, btree_map};

use api::{descriptors::describe_unknown, organisation::v1::ApplicationRegistration};
use kernel::{EmailAddress, MailDomain};
use prost_reflect::Value;

use super::{
    file::{Entry, File, Given, Problems, Setting},
    key_settings::check_rotation,
    kind::{Kind, PLATFORM},
    value::first_line,
};

/// Internal: the largest value of the setting `organisation_depth`.
const MAX_TIERS: usize = 8;

/// The fields of the platform that can be changed.
const OF_PLATFORM: [&str; 5] =
    ["display_name", "appearance", "help_text", "sign_in_policy", "logo"];

/// Notes the errors that show without the platform.
pub(super) fn check_file(file: &File, problems: &mut Problems) {
    let mut seen = BTreeMap::new();
    for entry in &file.entries {
        check_references(file, entry, problems);
        check_place(file, entry, problems);
        check_apis(file, entry, problems);
        check_rotation(entry, problems);
        for (path, value) in unique_values(file, entry) {
            let namespace = match (entry.kind, path) {
                // The token endpoint takes both in one parameter.
                (Kind::Application, "client_id") | (Kind::ServiceAccount, "name") => {
                    (None, "client_id")
                }
                _ => (entry.kind.key_kind(), path),
            };
            match seen.entry((namespace, value)) {
                btree_map::Entry::Vacant(new) => drop(new.insert(entry)),
                btree_map::Entry::Occupied(first) => {
                    problems.at(entry, path, format!("is the same as in {}", first.get().name));
                }
            }
        }
    }
}

/// Returns a warning for each field in which a comma joins two URLs. Together they are one valid URL, so it is no error.
pub(super) fn find_joined_urls(file: &File) -> Vec<String> {
    let is_url = |text: &str| text.contains(":/") && url::Url::parse(text).is_ok();
    let mut warnings = Vec::new();
    for entry in &file.entries {
        let urls = entry.settings.iter().filter(|it| it.path.contains("_url"));
        for Setting { path, name, line, .. } in urls {
            if entry.texts(path).iter().any(|text| text.split(',').skip(1).any(is_url)) {
                let place = format!("{}:{line}: {}.{name}", file.path.display(), entry.name);
                warnings.push(format!("{place}: URLs that are joined by a comma count as one URL"));
            }
        }
    }
    warnings
}

fn check_references(file: &File, entry: &Entry, problems: &mut Problems) {
    for setting in &entry.settings {
        let kind = match setting.given {
            Given::Reference { kind, .. } => kind,
            Given::Applications(_) | Given::Apis(_) => Kind::Application,
            _ => continue,
        };
        let takes_platform = !matches!(
            entry.kind,
            Kind::Organisation
                | Kind::Role
                | Kind::Booking
                | Kind::ServiceAccount
                | Kind::Directory
        );
        for key in entry.texts(&setting.path) {
            let is_platform = kind == Kind::Organisation && key == PLATFORM;
            if is_platform && !takes_platform {
                problems.at(entry, &setting.path, "expected an organisation, not the platform");
            } else if !is_platform && file.find(kind, key).is_none() {
                let first = file.entries.partition_point(|it| it.kind < kind);
                let known = file.entries[first..].iter().take(100).filter(|it| it.kind == kind);
                let known: Vec<_> = known.map(|it| it.key().to_owned()).collect();
                let advice = describe_unknown(key, &known);
                let text = format!("{}.{} {advice}", kind.section(), first_line(key));
                problems.at(entry, &setting.path, text);
            }
        }
    }
}

/// Checks that an entry has what its kind needs, and stands where it can.
fn check_place(file: &File, entry: &Entry, problems: &mut Problems) {
    let has_parent = |key: &str| file.chain(key).len() > 1;
    let organisation = entry.text("organisation_id").unwrap_or_default();
    match entry.kind {
        Kind::Organisation if entry.is_platform() => {
            for setting in &entry.settings {
                if !OF_PLATFORM.iter().any(|name| setting.path.starts_with(name)) {
                    let text = format!("the platform has only {}", OF_PLATFORM.join(", "));
                    problems.at(entry, &setting.path, text);
                }
            }
        }
        Kind::Organisation => {
            let chain = file.chain(entry.key());
            if chain.iter().skip(1).any(|above| above.key() == entry.key()) {
                problems.at(entry, "parent_id", "an organisation cannot stand below itself");
            } else if chain.len() > MAX_TIERS {
                problems.at(entry, "parent_id", format!("expected at most {MAX_TIERS} tiers"));
            }
            for path in
                ["delegates_external_ids", "allows_own_sso", "max_sign_in_hours", "reserved_roles"]
            {
                if has_parent(entry.key()) && entry.setting(path).is_some() {
                    problems.at(entry, path, "only a root has this setting");
                }
            }
        }
        Kind::Booking if has_parent(organisation) => {
            problems.at(entry, "", "only a root has bookings; its sub-organisations share them");
        }
        Kind::Booking => {
            let booked = file.find(Kind::Application, entry.key());
            if booked.is_some_and(|it| it.text("organisation_id") != Some(PLATFORM)) {
                problems.at(entry, "", "expected an application of the platform");
            }
        }
        Kind::Role if has_parent(organisation) => {
            problems.at(entry, "", "only a root has roles; its sub-organisations share them");
        }
        Kind::Role if ["owner", "admin", "support"].contains(&&*entry.key().to_lowercase()) => {
            problems.at(entry, "", "this built-in role cannot be changed");
        }
        Kind::Membership | Kind::Access | Kind::PersonAccess | Kind::GroupMapping
            if entry.texts("roles").is_empty() =>
        {
            problems.at(entry, "roles", "expected at least one role");
        }
        Kind::Application | Kind::GroupMapping | Kind::Invitation | Kind::Person
            if organisation.is_empty() =>
        {
            problems.at(entry, "organisation", "expected the key of an organisation");
        }
        Kind::GroupMapping if entry.text("directory_id").is_none() => {
            problems.at(entry, "directory", "expected the key of a directory");
        }
        _ => {}
    }
    if entry.is_on("limited") && organisation != PLATFORM {
        problems.at(entry, "limited", "only an application of the platform can be limited");
    }
    let is_open = entry.is_on("open");
    let registration = entry.setting("registration").map(|it| &it.given);
    let nobody = ApplicationRegistration::Nobody as i32;
    if !is_open
        && matches!(registration, Some(Given::Value(Value::EnumNumber(it))) if *it != nobody)
    {
        problems.at(
            entry,
            "registration",
            "expected nobody, unless the application has open = true",
        );
    }
    let has_role = |key: &str| entry.texts("roles").iter().any(|it| it.eq_ignore_ascii_case(key));
    if !matches!(entry.kind, Kind::Access | Kind::PersonAccess)
        && organisation == PLATFORM
        && has_role("owner")
    {
        problems.at(entry, "roles", "a file cannot make an owner of the platform");
    }
    let is_invitation = matches!(entry.kind, Kind::Invitation | Kind::Person);
    if is_invitation && has_role("approver") {
        problems.at(entry, "roles", "a file cannot invite an approver; a person must do that");
    }
}

/// Checks the APIs that an application names.
fn check_apis(file: &File, entry: &Entry, problems: &mut Problems) {
    for path in ["api_application_id", "apis"] {
        let mut apis =
            entry.texts(path).into_iter().filter_map(|key| file.find(Kind::Application, key));
        if apis.any(|api| api.text("organisation_id") != entry.text("organisation_id")) {
            problems.at(entry, path, "expected an application of the same organisation");
        }
    }
    let listed = entry.texts("apis");
    if !listed.is_empty()
        && entry.text("api_application_id").is_some_and(|key| !listed.contains(&key))
    {
        problems.at(entry, "api_application_id", "expected one of apis");
    }
}

/// Checks the address of a new invitation against the domains that the file allows.
pub(super) fn check_domain(file: &File, entry: &Entry, problems: &mut Problems) {
    let Some(Ok(email)) = entry.text("email").map(EmailAddress::parse) else { return };
    let is_its =
        |domain: &&str| MailDomain::parse(domain).is_ok_and(|it| it.as_str() == email.domain());
    for above in file.chain(entry.text("organisation_id").unwrap_or_default()) {
        let allowed = above.texts("invitation_policy.allowed_domains");
        if !allowed.is_empty() && !allowed.iter().any(is_its) {
            problems.at(entry, "email", format!("has a domain that {} does not allow", above.name));
        }
    }
}

/// Returns the values that no other entry of the kind may have, each with its path.
fn unique_values(file: &File, entry: &Entry) -> Vec<(&'static str, String)> {
    let mut values = Vec::new();
    let mut add = |path: &'static str, scope: &str, value: Option<&str>| {
        values.extend(value.map(|value| (path, format!("{scope} {value}"))));
    };
    let id = entry.given_id().map(|id| id.to_string());
    add(entry.kind.id_field(), "", id.as_deref());
    match entry.kind {
        Kind::Organisation => {
            let root = file.chain(entry.key()).pop().map_or("", Entry::key);
            add("external_id", root, entry.text("external_id"));
        }
        Kind::Role | Kind::ApplicationRole => add("", "", Some(&entry.name.to_lowercase())),
        Kind::Application => {
            add("client_id", "", entry.text("client_id").filter(|it| Some(*it) != id.as_deref()))
        }
        Kind::ServiceAccount => add("name", "", entry.text("name").or(Some(entry.key()))),
        Kind::SocialProvider => {
            let preset = entry.preset().map(|it| it.to_string());
            add("issuer", "", entry.text("issuer"));
            add("preset", "", preset.as_deref());
        }
        Kind::Directory => {
            add("issuer", "", entry.text("issuer"));
            for domain in entry.texts("domains") {
                let domain = MailDomain::parse(domain).ok();
                add("domains", "", domain.as_ref().map(MailDomain::as_str));
            }
        }
        Kind::GroupMapping => {
            let scope = ["directory_id", "organisation_id"].map(|it| entry.text(it).unwrap_or(""));
            let group = entry.text("group_name").map(|it| it.trim().to_lowercase());
            add("group_name", &scope.join(" "), group.as_deref());
        }
        Kind::Invitation | Kind::Person => {
            add("", "", Some(entry.key()));
            let email =
                entry.text("email").and_then(|it| EmailAddress::parse(it).ok()).map(String::from);
            add("email", entry.text("organisation_id").unwrap_or_default(), email.as_deref());
        }
        _ => {}
    }
    values
}
