//! Reads Auth0's export of profiles, and joins the password hashes from its support.

mod duplicates;

use std::{
    hash::{BuildHasher, RandomState},
    path::Path,
};

use kernel::{Time, full_name};
use serde::Deserialize;
use serde_json::Value;

use self::duplicates::Duplicates;
use crate::{
    Person, ReadError, Row, Secret, json,
    lines::Lines,
    mapping::{Mapping, Rights},
    read::{Converted, Emit, Stop, place, quoted},
};

pub(crate) fn read(
    path: &Path,
    hashes: Option<&Path>,
    mut mapping: Mapping,
    emit: Emit,
) -> Result<Vec<String>, Stop> {
    let mut lines = Lines::open_seekable(path)?;
    let mut hashes = hashes.map(|path| Hashes::index(path, emit)).transpose()?;
    let mut warnings = Vec::new();
    let duplicates = if lines.rewind().is_ok() {
        Duplicates::find(&mut lines, &mut hashes)?
    } else {
        warnings.push(
            "TMPDIR is not writable, so the first of two rows with one address wins".to_owned(),
        );
        Duplicates::default()
    };
    while let Some(line) = lines.read_json()? {
        let person = read_profile(&line.bytes, &mut hashes)?.and_then(|(mut converted, rights)| {
            duplicates.check(&mut converted.person)?;
            mapping.apply(rights, &mut converted);
            Ok(converted)
        });
        emit(Row::of_person(lines.place(&line), person))?;
    }
    // Only a profile tells whether a user is blocked or has MFA, so a hash alone makes no account.
    if let Some(Hashes { lines, mut entries, .. }) = hashes {
        entries.retain(|entry| !entry.is_taken);
        entries.sort_unstable_by_key(|entry| entry.offset);
        for entry in entries {
            let place = place(lines.path, entry.line as usize);
            emit(Row::wrong(place, "no profile takes this password hash"))?;
        }
    }
    Ok(warnings)
}

/// Converts a row, with its hash. The inner error is the row's own.
fn read_profile(
    bytes: &[u8],
    hashes: &mut Option<Hashes>,
) -> Result<Result<(Converted, Rights), String>, ReadError> {
    let mut losses = Vec::new();
    let profile = json::parse::<Profile>(bytes, &mut losses);
    let no_hash = if hashes.is_some() { "--hashes has none" } else { "--hashes was not given" };
    let login = match (&profile, hashes) {
        (Ok(profile), Some(hashes)) => hashes.take(profile)?,
        _ => None,
    };
    Ok(profile.and_then(|it| it.convert(login.unwrap_or_default(), no_hash, losses)))
}

/// A user. The aliases are the names in the export extension.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Profile {
    #[serde(alias = "Id")]
    user_id: Option<String>,
    #[serde(alias = "Email")]
    email: Option<String>,
    #[serde(alias = "Email Verified")]
    email_verified: Option<bool>,
    #[serde(alias = "Name")]
    name: Option<String>,
    #[serde(alias = "Given Name")]
    given_name: Option<String>,
    #[serde(alias = "Family Name")]
    family_name: Option<String>,
    #[serde(alias = "Locale")]
    locale: Option<String>,
    #[serde(alias = "Phone Number")]
    phone_number: Option<String>,
    #[serde(alias = "Created At")]
    created_at: Option<Time>,
    #[serde(alias = "Blocked")]
    blocked: Option<bool>,
    #[serde(alias = "Multifactor")]
    multifactor: Option<Vec<Value>>,
    guardian_authenticators: Option<Vec<Value>>,
    mfa_factors: Option<Vec<Value>>,
    #[serde(alias = "Identities")]
    identities: Option<Vec<Identity>>,
    #[serde(alias = "Roles")]
    roles: Option<Vec<String>>,
    #[serde(alias = "Groups")]
    groups: Option<Vec<String>>,
    /// Unlike `user_metadata`, users cannot change it.
    #[serde(alias = "App Metadata")]
    app_metadata: Value,
    #[serde(rename = "app_metadata.roles")]
    metadata_roles: Value,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Identity {
    provider: String,
    /// Some providers have numbers.
    user_id: Value,
}

impl Profile {
    /// `no_hash` is the reason to give if the login has no password hash.
    fn convert(
        self,
        login: Login,
        no_hash: &str,
        losses: Vec<String>,
    ) -> Result<(Converted, Rights), String> {
        let subject = self
            .user_id
            .ok_or("the profile has no user_id; a file of password hashes belongs in --hashes")?;
        let (login_email, is_login_verified) = login.email();
        let email = self.email.filter(|it| !it.is_empty()).unwrap_or(login_email.to_owned());
        let is_verified = is_login_verified && email.eq_ignore_ascii_case(login_email);
        // Auth0 fills `name` with the address.
        let name = self.name.filter(|it| !it.is_empty() && !it.eq_ignore_ascii_case(&email));
        let given_name = self.given_name.unwrap_or_default();
        let family_name = self.family_name.unwrap_or_default();
        let factors = self
            .multifactor
            .into_iter()
            .chain(self.guardian_authenticators)
            .chain(self.mfa_factors);
        let has_mfa = factors.flatten().any(|factor| factor["confirmed"] != false);
        let provider = subject.split_once('|').map(|(provider, _)| provider.to_owned());
        let person = Person {
            subject,
            email,
            email_verified: self.email_verified.unwrap_or(is_verified),
            display_name: name.unwrap_or_else(|| full_name(&given_name, &family_name)),
            given_name,
            family_name,
            locale: self.locale.unwrap_or_default(),
            phone: self.phone_number.unwrap_or_default(),
            created_at: self.created_at,
            suspended: self.blocked.unwrap_or(false),
            password_hash: Secret(login.password_hash.unwrap_or_default()),
            lost_factors: has_mfa.then(|| "MFA at Auth0".to_owned()).into_iter().collect(),
            ..Person::default()
        };
        let mut converted = Converted::new(person, losses)?;
        let mut providers: Vec<_> =
            self.identities.into_iter().flatten().map(|it| it.provider).collect();
        providers.extend(provider);
        providers.sort();
        providers.dedup();
        for provider in providers {
            if provider != "auth0" {
                converted.losses.push(format!("the sign-in through {} is lost", quoted(&provider)));
            } else if converted.person.password_hash.0.is_empty() {
                converted.losses.push(format!("the password is lost: {no_hash}"));
            }
        }
        let mut roles = self.roles.unwrap_or_default();
        let mut groups = self.groups.unwrap_or_default();
        let mut names = |value: &Value| {
            let list = json::as_list(value);
            let names = Option::<Vec<String>>::deserialize(list.as_ref().unwrap_or(value));
            if names.is_err() {
                converted.losses.push(
                    "roles or groups in app_metadata are left out: expected names".to_owned(),
                );
            }
            names.ok().flatten().unwrap_or_default()
        };
        roles.extend(names(&self.metadata_roles));
        // The second place is that of the Authorization extension.
        for metadata in [&self.app_metadata, &self.app_metadata["authorization"]] {
            roles.extend(names(&metadata["roles"]));
            groups.extend(names(&metadata["groups"]));
        }
        Ok((converted, Rights::of_lists(roles, groups)))
    }
}

/// A line of the file of hashes.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Login {
    #[serde(rename = "_id", alias = "_ID")]
    id: Value,
    alt_id: Option<String>,
    #[serde(rename = "passwordHash")]
    password_hash: Option<String>,
    email: Option<String>,
    email_verified: Option<bool>,
    identifiers: Option<Vec<Value>>,
}

impl Login {
    /// Returns the `user_id` without `auth0|`.
    fn id(&self) -> Option<&str> {
        self.alt_id.as_deref().filter(|it| !it.is_empty()).or(self.id["$oid"].as_str())
    }

    /// Returns the address, and whether it is verified.
    fn email(&self) -> (&str, bool) {
        let listed = self.identifiers.iter().flatten().find(|it| it["type"] == "email");
        let listed_email = listed.and_then(|it| it["value"].as_str());
        let email = self.email.as_deref().or(listed_email).unwrap_or_default();
        let is_listed_verified =
            listed.is_some_and(|it| it["value"] == email && it["verified"] == true);
        (email, self.email_verified.unwrap_or(is_listed_verified))
    }
}

/// An index of the file of hashes, which takes 24 bytes for each line.
struct Hashes<'a> {
    lines: Lines<'a>,
    hasher: RandomState,
    /// Sorted by `key`, then by `email_key`.
    entries: Vec<Entry>,
}

struct Entry {
    /// A hash of the identifier.
    key: u64,
    email_key: u16,
    offset: u64,
    line: u32,
    is_taken: bool,
}

impl<'a> Hashes<'a> {
    fn index(path: &'a Path, emit: Emit) -> Result<Self, Stop> {
        let mut lines = Lines::open_seekable(path)?;
        let hasher = RandomState::new();
        let mut entries = Vec::new();
        while let Some(line) = lines.read_json()? {
            let keys = json::parse::<Login>(&line.bytes, &mut Vec::new()).and_then(|login| {
                let id = login.id().ok_or("the row has no _id")?;
                Ok((hasher.hash_one(id), email_key(&hasher, login.email().0)))
            });
            match keys {
                Ok((key, email_key)) => entries.push(Entry {
                    key,
                    email_key,
                    offset: line.offset,
                    line: u32::try_from(line.number).unwrap_or(u32::MAX),
                    is_taken: false,
                }),
                Err(reason) => emit(Row::wrong(lines.place(&line), reason))?,
            }
        }
        // With the wrong file, everybody would be imported without a password.
        if entries.is_empty() {
            return Err(ReadError::in_file(path, "the file has no password hashes of Auth0").into());
        }
        entries.sort_unstable_by_key(|entry| (entry.key, entry.email_key, entry.offset));
        Ok(Self { lines, hasher, entries })
    }

    /// Returns the login of a profile, or else of a database account that is linked to it.
    fn take(&mut self, profile: &Profile) -> Result<Option<Login>, ReadError> {
        let own = profile.user_id.as_deref().and_then(|id| id.strip_prefix("auth0|"));
        let linked = profile.identities.iter().flatten().filter(|it| it.provider == "auth0");
        let email = profile.email.as_deref();
        let wanted = email.map(|it| email_key(&self.hasher, it));
        for id in own.into_iter().chain(linked.filter_map(|it| it.user_id.as_str())) {
            let key = self.hasher.hash_one(id);
            let start = self.entries.partition_point(|entry| entry.key < key);
            let end = self.entries.partition_point(|entry| entry.key <= key);
            let mut entries = &mut self.entries[start..end];
            // Two connections can have the same `alt_id`. Only the address tells them apart.
            if entries.len() > 1 {
                let from = entries.partition_point(|it| Some(it.email_key) < wanted);
                let to = entries.partition_point(|it| Some(it.email_key) <= wanted);
                entries = &mut entries[from..to];
            }
            for entry in entries {
                let login: Login =
                    json::parse(&self.lines.read_again(entry.offset)?, &mut Vec::new())
                        .map_err(|_| ReadError::in_file(self.lines.path, "the file has changed"))?;
                let is_theirs = end - start == 1
                    || email.is_some_and(|email| email.eq_ignore_ascii_case(login.email().0));
                if is_theirs && login.id() == Some(id) {
                    entry.is_taken = true;
                    return Ok(Some(login));
                }
            }
        }
        Ok(None)
    }
}

/// Returns a short hash of an address. A collision only costs the reading of one more line.
fn email_key(hasher: &RandomState, email: &str) -> u16 {
    hasher.hash_one(email.to_ascii_lowercase()) as u16
}

#[cfg(test)]
mod tests;
