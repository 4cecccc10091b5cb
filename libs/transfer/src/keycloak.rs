//! Reads the folder or the file of `kc.sh export`.
//!
//! The realm's file is read twice, since its users can come before the roles, groups and organisations.

mod credentials;
mod realm;
mod stream;
#[cfg(test)]
mod tests;

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use chrono::DateTime;
use kernel::{EmailAddress, Uuid, full_name};
use serde::{
    Deserialize,
    de::{IgnoredAny, MapAccess},
};
use serde_json::Value;

use self::{
    credentials::Credential,
    realm::{ByClient, Definition, Realm},
    stream::{Item, RealmVisitor, Stream},
};
use crate::{
    Input, Person, ReadError, Record, Row, json,
    mapping::Mapping,
    read::{Converted, Emit, Stop, place, quoted},
};

pub(crate) fn read(input: &Input, mut mapping: Mapping, emit: Emit) -> Result<Vec<String>, Stop> {
    let path = input.path.as_path();
    let name = input.realm.as_deref();
    let (realm_file, user_files) =
        if path.is_dir() { find_files(path, name)? } else { (path.to_owned(), Vec::new()) };
    let mut search = Search { name, names: Vec::new(), found: None };
    stream::visit(&realm_file, &mut search)?;
    let index = choose(path, &search.names, name)?;
    let definition = search.found.unwrap_or_default();
    let has_users = definition.has_users;
    if !has_users && user_files.is_empty() {
        let reason = "the realm has no users: name the whole folder of `kc.sh export --dir`";
        return Err(ReadError::in_file(path, reason).into());
    }
    let realm =
        Realm::new(definition, &mapping.keys).map_err(|it| ReadError::in_file(&realm_file, it))?;
    mapping.check(|name| realm.has(name))?;
    mapping.use_keys(&realm.keys_by_id());

    for (position, it) in (1..).zip(&realm.organisations) {
        let place = format!("{} (organisation {position})", place(&realm_file, it.line));
        emit(Row {
            place,
            record: Ok(Record::Organisation(it.record.clone())),
            losses: it.losses.clone(),
        })?;
    }
    let inner = has_users.then_some((&realm_file, index));
    let namespace = format!("{}\0{}", input.source, search.names[index]);
    let mut users = Users {
        path,
        realms_ahead: None,
        realm: &realm,
        namespace: &namespace,
        mapping: &mut mapping,
        emit,
        reads_deferred: false,
        has_deferred: false,
        with_username: 0,
    };
    for reads_deferred in [false, true] {
        users.reads_deferred = reads_deferred;
        for (path, index) in inner.into_iter().chain(user_files.iter().map(|path| (path, 0))) {
            users.path = path.as_path();
            users.realms_ahead = Some(index);
            stream::visit(path, &mut users)?;
        }
        if !users.has_deferred {
            break;
        }
    }
    let count = users.with_username;
    let warning = format!(
        "signing in by user name ends. People who must use their email address instead: {count}"
    );
    Ok(Vec::from_iter((count > 0).then_some(warning)))
}

/// Returns the file of a realm, and the files of its users in their order.
fn find_files(folder: &Path, name: Option<&str>) -> Result<(PathBuf, Vec<PathBuf>), ReadError> {
    let files = fs::read_dir(folder)
        .and_then(|it| it.map(|entry| Ok(entry?.file_name())).collect::<io::Result<Vec<_>>>())
        .map_err(|error| ReadError::in_file(folder, error))?;
    let files = || files.iter().filter_map(|file| file.to_str());
    let mut names: Vec<_> =
        files().filter_map(|file| Some(file.strip_suffix("-realm.json")?.to_owned())).collect();
    names.sort();
    let name = &names[choose(folder, &names, name)?];
    let mut user_files = Vec::new();
    for kind in ["users", "federated-users"] {
        let prefix = format!("{name}-{kind}-");
        let number =
            |file: &str| file.strip_prefix(&prefix)?.strip_suffix(".json")?.parse::<u64>().ok();
        let mut numbered: Vec<_> = files().filter_map(|file| Some((number(file)?, file))).collect();
        numbered.sort_unstable();
        user_files.extend(numbered.into_iter().map(|(_, file)| folder.join(file)));
    }
    Ok((folder.join(format!("{name}-realm.json")), user_files))
}

/// Returns the position of the realm with this name, or of the only one.
fn choose(path: &Path, names: &[String], name: Option<&str>) -> Result<usize, ReadError> {
    if names.iter().all(String::is_empty) {
        return Err(ReadError::in_file(path, "no realm of Keycloak was found"));
    }
    let index = match name {
        Some(name) => names.iter().position(|it| it == name),
        None => (names.len() == 1).then_some(0),
    };
    index.ok_or_else(|| {
        let names: Vec<_> = names.iter().take(20).map(|name| quoted(name)).collect();
        ReadError::in_file(path, format!("choose a realm with --realm: {}", names.join(", ")))
    })
}

/// The first pass, which skips the users.
struct Search<'a> {
    name: Option<&'a str>,
    names: Vec<String>,
    found: Option<Definition>,
}

impl RealmVisitor for Search<'_> {
    fn visit<'de, A: MapAccess<'de>>(
        &mut self,
        mut map: A,
        stream: &Stream,
    ) -> Result<(), A::Error> {
        let mut name = String::new();
        let mut definition = Definition::default();
        while let Some(key) = map.next_key::<String>()? {
            match key.as_str() {
                "realm" => name = map.next_value()?,
                "roles" => definition.roles = map.next_value()?,
                "groups" => definition.groups = map.next_value()?,
                "organizations" => map.next_value_seed(stream.list(|item| {
                    definition.organisations.push((item.line, item.value));
                    Ok(())
                }))?,
                other => {
                    definition.has_users |= matches!(other, "users" | "federatedUsers");
                    map.next_value::<IgnoredAny>()?;
                }
            }
        }
        if self.found.is_none() && self.name.is_none_or(|wanted| wanted == name) {
            self.found = Some(definition);
        }
        self.names.push(name);
        Ok(())
    }
}

/// The second pass, over a realm's file or a file of users.
struct Users<'a> {
    path: &'a Path,
    /// The realms in the file before the chosen one. `None` behind it.
    realms_ahead: Option<usize>,
    realm: &'a Realm,
    mapping: &'a mut Mapping,
    emit: Emit<'a>,
    /// The source and the name of the realm, within which user names are unique.
    namespace: &'a str,
    /// Users whose only address is their name come last, so that they never take it from one who has it as `email`.
    reads_deferred: bool,
    has_deferred: bool,
    /// The number of users whose name is not their address.
    with_username: usize,
}

impl RealmVisitor for Users<'_> {
    fn visit<'de, A: MapAccess<'de>>(
        &mut self,
        mut map: A,
        stream: &Stream,
    ) -> Result<(), A::Error> {
        let is_chosen = self.realms_ahead == Some(0);
        self.realms_ahead = self.realms_ahead.and_then(|it| it.checked_sub(1));
        while let Some(key) = map.next_key::<String>()? {
            let kind = match key.as_str() {
                "users" if is_chosen => "user",
                "federatedUsers" if is_chosen => "federated user",
                _ => {
                    map.next_value::<IgnoredAny>()?;
                    continue;
                }
            };
            // Each user is parsed from its own bytes, so that a wrong one does not end the list.
            map.next_value_seed(stream.list(|item: Item<IgnoredAny>| {
                let mut losses = Vec::new();
                let mut user = json::parse::<User>(&item.bytes, &mut losses);
                if user.as_ref().is_ok_and(|user| user.service_account_client_id.is_some()) {
                    return Ok(());
                }
                let is_deferred = user.as_mut().is_ok_and(User::adopt_username_as_email);
                self.has_deferred |= is_deferred;
                if is_deferred != self.reads_deferred {
                    return Ok(());
                }
                let place = format!("{} ({kind} {})", place(self.path, item.line), item.position);
                let person = user.and_then(|mut user| {
                    let is_other = |email: &String| {
                        !email.is_empty() && !email.eq_ignore_ascii_case(&user.username)
                    };
                    self.with_username +=
                        usize::from(!user.username.is_empty() && user.email.iter().any(is_other));
                    if user.id.is_empty() {
                        user.id = user.derive_id(self.namespace).to_string();
                        losses.push("the user has no id, and gets a new identifier".to_owned());
                    }
                    user.convert(self.realm, self.mapping, losses)
                });
                (self.emit)(Row::of_person(place, person))
            }))?;
        }
        Ok(())
    }
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct User {
    id: String,
    username: String,
    email: Option<String>,
    email_verified: bool,
    first_name: Option<String>,
    last_name: Option<String>,
    enabled: bool,
    created_timestamp: Option<i64>,
    attributes: Attributes,
    required_actions: Vec<String>,
    credentials: Vec<Credential>,
    federated_identities: Vec<FederatedIdentity>,
    federation_link: Option<String>,
    service_account_client_id: Option<String>,
    realm_roles: Vec<String>,
    client_roles: ByClient,
    groups: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Attributes {
    /// A list in exports, and often a string in files written by hand.
    locale: Value,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct FederatedIdentity {
    identity_provider: String,
}

impl User {
    /// Takes the name as an unverified address if the user has no other. Returns true if it did.
    fn adopt_username_as_email(&mut self) -> bool {
        let is_needed = self.email.as_ref().is_none_or(|it| it.trim().is_empty());
        if !is_needed || EmailAddress::parse(&self.username).is_err() {
            return false;
        }
        self.email = Some(self.username.clone());
        self.email_verified = false;
        true
    }

    /// Returns a name-based UUID of version 8 (RFC 9562), which is the same in each run.
    fn derive_id(&self, namespace: &str) -> Uuid {
        let name =
            self.email.as_ref().filter(|_| self.username.is_empty()).unwrap_or(&self.username);
        let name = format!("{namespace}\0{}", name.to_lowercase());
        let mut bytes = [0_u8; 16];
        bytes.copy_from_slice(&kernel::sha256(name.as_bytes())[..16]);
        bytes[6] = (bytes[6] & 0x0f) | 0x80;
        bytes[8] = (bytes[8] & 0x3f) | 0x80;
        Uuid::from_bytes(bytes)
    }

    fn convert(
        self,
        realm: &Realm,
        mapping: &mut Mapping,
        mut losses: Vec<String>,
    ) -> Result<Converted, String> {
        let rights = realm.rights(&self)?;
        let requires = |action: &str| self.required_actions.iter().any(|it| it == action);
        let locale = match &self.attributes.locale {
            Value::Array(list) => list.iter().find(|it| !it.is_null()),
            Value::Null => None,
            other => Some(other),
        };
        if locale.is_some_and(|it| !it.is_string()) {
            losses.push("locale is left out: expected a string".to_owned());
        }
        let given_name = self.first_name.unwrap_or_default();
        let family_name = self.last_name.unwrap_or_default();
        let person = Person {
            subject: self.id,
            email: self.email.unwrap_or_default(),
            email_verified: self.email_verified,
            display_name: full_name(&given_name, &family_name),
            given_name,
            family_name,
            locale: locale.and_then(Value::as_str).unwrap_or_default().to_owned(),
            created_at: self.created_timestamp.and_then(DateTime::from_timestamp_millis),
            suspended: !self.enabled || realm.locks_out(&self.username),
            must_change_password: requires("UPDATE_PASSWORD"),
            ..Person::default()
        };
        let mut converted = Converted::new(person, losses)?;
        credentials::convert(&self.credentials, self.federation_link.is_some(), &mut converted);
        if requires("CONFIGURE_TOTP") {
            converted.losses.push("the duty to set up an authenticator app is lost".to_owned());
        }
        for identity in self.federated_identities {
            let provider = quoted(&identity.identity_provider);
            converted.losses.push(format!("the sign-in through {provider} is lost"));
        }
        mapping.apply(rights, &mut converted);
        Ok(converted)
    }
}
