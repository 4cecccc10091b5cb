//! Reads Auth0's export of profiles, and joins the password hashes from its support.

use std::{
    hash::{BuildHasher, RandomState},
    path::Path,
};

use kernel::{Time, full_name};
use serde::Deserialize;
use serde_json::Value;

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
) -> Result<(), Stop> {
    let mut lines = Lines::open(path)?;
    let mut hashes = hashes.map(|path| Hashes::index(path, emit)).transpose()?;
    while let Some(line) = lines.read()? {
        let profile = json::parse::<Profile>(&line.bytes);
        let login = match (&profile, &mut hashes) {
            (Ok(profile), Some(hashes)) => hashes.take(profile)?,
            _ => None,
        };
        let person = profile.and_then(|it| it.convert(login.unwrap_or_default(), &mut mapping));
        emit(Row::of_person(place(path, line.number), person))?;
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
    Ok(())
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Profile {
    user_id: Option<String>,
    email: Option<String>,
    email_verified: Option<bool>,
    name: Option<String>,
    given_name: Option<String>,
    family_name: Option<String>,
    locale: Option<String>,
    phone_number: Option<String>,
    created_at: Option<Time>,
    blocked: Option<bool>,
    multifactor: Option<Vec<Value>>,
    guardian_authenticators: Option<Vec<Value>>,
    identities: Option<Vec<Identity>>,
    roles: Option<Vec<String>>,
    groups: Option<Vec<String>>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Identity {
    provider: String,
    /// Some providers have numbers.
    user_id: Value,
}

impl Profile {
    fn convert(self, login: Login, mapping: &mut Mapping) -> Result<Converted, String> {
        let subject = self.user_id.ok_or("the profile has no user_id")?;
        let (login_email, is_login_verified) = login.email();
        let email = self.email.filter(|it| !it.is_empty()).unwrap_or(login_email.to_owned());
        let is_verified = is_login_verified && email.eq_ignore_ascii_case(login_email);
        // Auth0 fills `name` with the address.
        let name = self.name.filter(|it| !it.is_empty() && !it.eq_ignore_ascii_case(&email));
        let factors = self.multifactor.into_iter().chain(self.guardian_authenticators);
        let has_mfa = factors.flatten().any(|factor| factor["confirmed"] != false);
        let provider = subject.split_once('|').map(|(provider, _)| provider.to_owned());
        let mut converted = Converted::new(Person {
            subject,
            email,
            email_verified: self.email_verified.unwrap_or(is_verified),
            display_name: name.unwrap_or_else(|| {
                full_name(
                    &self.given_name.unwrap_or_default(),
                    &self.family_name.unwrap_or_default(),
                )
            }),
            locale: self.locale.unwrap_or_default(),
            phone: self.phone_number.unwrap_or_default(),
            created_at: self.created_at,
            suspended: self.blocked.unwrap_or(false),
            password_hash: Secret(login.password_hash.unwrap_or_default()),
            lost_factors: has_mfa.then(|| "MFA at Auth0".to_owned()).into_iter().collect(),
            ..Person::default()
        })?;
        let mut providers: Vec<_> =
            self.identities.into_iter().flatten().map(|it| it.provider).collect();
        providers.extend(provider);
        providers.sort();
        providers.dedup();
        for provider in providers {
            if provider != "auth0" {
                converted.losses.push(format!("the sign-in through {} is lost", quoted(&provider)));
            } else if converted.person.password_hash.0.is_empty() {
                converted.losses.push("the password is lost: --hashes has none".to_owned());
            }
        }
        let rights =
            Rights::of_lists(self.roles.unwrap_or_default(), self.groups.unwrap_or_default());
        mapping.apply(rights, &mut converted);
        Ok(converted)
    }
}

/// A line of the file of hashes.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Login {
    #[serde(rename = "_id")]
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
    /// Sorted by `key`.
    entries: Vec<Entry>,
}

struct Entry {
    /// A hash of the identifier.
    key: u64,
    offset: u64,
    line: u32,
    is_taken: bool,
}

impl<'a> Hashes<'a> {
    fn index(path: &'a Path, emit: Emit) -> Result<Self, Stop> {
        let mut lines = Lines::open(path)?;
        let hasher = RandomState::new();
        let mut entries = Vec::new();
        while let Some(line) = lines.read()? {
            let key = json::parse::<Login>(&line.bytes)
                .and_then(|login| Ok(hasher.hash_one(login.id().ok_or("the row has no _id")?)));
            match key {
                Ok(key) => entries.push(Entry {
                    key,
                    offset: line.offset,
                    line: u32::try_from(line.number).unwrap_or(u32::MAX),
                    is_taken: false,
                }),
                Err(reason) => emit(Row::wrong(place(path, line.number), reason))?,
            }
        }
        // With the wrong file, everybody would be imported without a password.
        if entries.is_empty() {
            return Err(ReadError::in_file(path, "the file has no password hashes of Auth0").into());
        }
        entries.sort_unstable_by_key(|entry| (entry.key, entry.offset));
        Ok(Self { lines, hasher, entries })
    }

    /// Returns the login of a profile, or else of a database account that is linked to it.
    fn take(&mut self, profile: &Profile) -> Result<Option<Login>, ReadError> {
        let own = profile.user_id.as_deref().and_then(|id| id.strip_prefix("auth0|"));
        let linked = profile.identities.iter().flatten().filter(|it| it.provider == "auth0");
        for id in own.into_iter().chain(linked.filter_map(|it| it.user_id.as_str())) {
            let key = self.hasher.hash_one(id);
            let start = self.entries.partition_point(|entry| entry.key < key);
            let end = self.entries.partition_point(|entry| entry.key <= key);
            for entry in &mut self.entries[start..end] {
                let login: Login = json::parse(&self.lines.read_again(entry.offset)?)
                    .map_err(|_| ReadError::in_file(self.lines.path, "the file has changed"))?;
                // Two connections can have the same `alt_id`. Only the address tells them apart.
                let email = profile.email.as_deref();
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::{
        Format,
        testing::{Folder, grants, outcomes, person},
    };

    fn read(profiles: &[Value], hashes: &[Value]) -> Result<Vec<Row>, String> {
        let lines =
            |values: &[Value]| values.iter().map(|it| it.to_string() + "\r\n").collect::<String>();
        let folder = Folder::new();
        folder.write("users", lines(profiles));
        folder.write("hashes", format!("\u{feff}{}", lines(hashes)));
        folder.write("mapping.toml", "rules = [{ if_role = 'boss', organisation = 'acme' }]");
        folder.read(Format::Auth0, "users")
    }

    #[test]
    fn hashes_join_by_their_identifier() {
        let profiles = [
            json!({"user_id": "auth0|euclid", "email": "a@x", "email_verified": true, "name": "a@x",
                "given_name": "Ada", "family_name": "L", "blocked": true, "roles": ["boss"],
                "created_at": "2024-01-02T03:04:05.000Z", "multifactor": []}),
            json!({"user_id": "auth0|2", "email": null, "name": "Bo"}),
            json!({"user_id": "github|9", "email": "c@x", "identities": [
                {"provider": "github", "user_id": 9}, {"provider": "auth0", "user_id": "3"}]}),
            json!({"user_id": "auth0|1", "email": "d@x"}),
        ];
        let hashes = [
            json!({"_id": {"$oid": "3"}, "passwordHash": "C", "email": "other@x", "email_verified": true}),
            json!({"_id": {"$oid": "2"}, "passwordHash": "B",
                "identifiers": [{"type": "email", "value": "b@x", "verified": true}]}),
            json!({"_id": {"$oid": "1"}, "alt_id": "euclid", "passwordHash": "A"}),
        ];
        let rows = read(&profiles, &hashes).unwrap();
        let people: Vec<_> = rows.iter().map(person).collect();
        let facts: Vec<_> =
            people.iter().map(|it| (&*it.email, it.email_verified, &*it.password_hash.0)).collect();
        assert_eq!(
            facts,
            [("a@x", true, "A"), ("b@x", true, "B"), ("c@x", false, "C"), ("d@x", false, "")]
        );
        assert_eq!([&people[0].display_name, &people[1].display_name], ["Ada L", "Bo"]);
        assert!(people[0].suspended && people[0].created_at.is_some());
        assert!(people[0].lost_factors.is_empty() && rows[0].losses.is_empty());
        assert_eq!(grants(&rows[0]), "acme[]");
        assert_eq!(rows[2].losses, [r#"the sign-in through "github" is lost"#]);
        assert_eq!(rows[3].losses, ["the password is lost: --hashes has none"]);
    }

    #[test]
    fn no_hash_vanishes_or_goes_to_another_person() {
        let profiles = [json!({"user_id": "auth0|7", "email": "b@x"}), json!({"email": "c@x"})];
        let hashes = [
            json!({"alt_id": "7", "passwordHash": "A", "email": "a@x"}),
            json!({"alt_id": "7", "passwordHash": "B", "email": "b@x"}),
            json!({"alt_id": "8", "email_verified": "SECRET"}),
            json!({"alt_id": "9", "passwordHash": "C"}),
        ];
        let rows = read(&profiles, &hashes).unwrap();
        assert_eq!(
            outcomes(&rows),
            [
                "hashes:3 email_verified: expected a boolean",
                "users:1 auth0|7",
                "users:2 the profile has no user_id",
                "hashes:1 no profile takes this password hash",
                "hashes:4 no profile takes this password hash",
            ]
        );
        assert_eq!(person(&rows[1]).password_hash.0, "B");
        assert!(read(&profiles, &profiles).unwrap_err().contains("has no password hashes"));
    }

    #[test]
    fn mfa_is_a_lost_factor() {
        let profile =
            |field: &str, it: Value| json!({"user_id": "auth0|1", "email": "a@x", field: [it]});
        let profiles = [
            profile("multifactor", json!("guardian")),
            profile("guardian_authenticators", json!({"type": "totp", "confirmed": true})),
            profile("guardian_authenticators", json!({"type": "totp", "confirmed": false})),
        ];
        let rows = read(&profiles, &[json!({"alt_id": "1"})]).unwrap();
        let lost: Vec<_> = rows.iter().map(|row| person(row).lost_factors.len()).collect();
        assert_eq!(lost, [1, 1, 0]);
    }
}
