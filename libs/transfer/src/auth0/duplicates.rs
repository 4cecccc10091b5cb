//! Chooses among profiles with one address, which Auth0 allows in different connections.
//!
//! They are never merged: anybody can sign up there with another person's address.
//!
//! A verified profile wins, then one with a password, then the first.

use std::{
    collections::{HashMap, HashSet},
    hash::{BuildHasher, RandomState},
};

use kernel::EmailAddress;

use super::{Hashes, Profile, read_profile};
use crate::{
    Person, ReadError, json,
    lines::Lines,
    read::{Converted, quoted},
};

/// The profiles of each address that has several, the winner first.
#[derive(Default)]
pub(super) struct Duplicates(HashMap<EmailAddress, Vec<Candidate>>);

struct Candidate {
    place: String,
    subject: String,
    is_verified: bool,
    has_password: bool,
    is_blocked: bool,
    has_mfa: bool,
}

impl Duplicates {
    /// Reads the file with 8 bytes of memory for each profile, and once more if an address repeats. Rewinds it.
    pub fn find(lines: &mut Lines, hashes: &mut Option<Hashes>) -> Result<Self, ReadError> {
        let hasher = RandomState::new();
        let mut keys = Vec::new();
        while let Some(line) = lines.read_json()? {
            let profile = json::parse::<Profile>(&line.bytes, &mut Vec::new()).unwrap_or_default();
            let email = match profile.email.filter(|it| !it.is_empty()) {
                Some(email) => email,
                None => read_profile(&line.bytes, hashes)?
                    .map(|(it, _)| it.person.email)
                    .unwrap_or_default(),
            };
            keys.extend(EmailAddress::parse(&email).map(|it| hasher.hash_one(it)));
        }
        keys.sort_unstable();
        let repeated = Vec::from_iter(keys.windows(2).filter(|it| it[0] == it[1]).map(|it| it[0]));
        let mut by_email = HashMap::<EmailAddress, Vec<Candidate>>::new();
        lines.rewind()?;
        while !repeated.is_empty()
            && let Some(line) = lines.read_json()?
        {
            let Ok((Converted { person, .. }, _)) = read_profile(&line.bytes, hashes)? else {
                continue;
            };
            if let Ok(email) = EmailAddress::parse(&person.email)
                && repeated.binary_search(&hasher.hash_one(&email)).is_ok()
            {
                by_email.entry(email).or_default().push(Candidate {
                    place: lines.place(&line),
                    subject: person.subject,
                    is_verified: person.email_verified,
                    has_password: !person.password_hash.0.is_empty(),
                    is_blocked: person.suspended,
                    has_mfa: !person.lost_factors.is_empty(),
                });
            }
        }
        lines.rewind()?;
        for candidates in by_email.values_mut() {
            candidates.sort_by_key(|it| (!it.is_verified, !it.has_password));
            // Each row searches this list, and needs only the first profile of each kind.
            let winner = candidates[0].subject.clone();
            let mut kinds = HashSet::new();
            candidates.retain(|it| kinds.insert((it.subject == winner, it.is_blocked, it.has_mfa)));
        }
        Ok(Self(by_email))
    }

    /// Refuses a profile that loses. A winner needs a decision if only another profile is blocked or has MFA.
    pub fn check(&self, person: &mut Person) -> Result<(), String> {
        let email = EmailAddress::parse(&person.email).ok();
        let Some(candidates) = email.and_then(|it| self.0.get(&it)) else { return Ok(()) };
        let both = |other: &Candidate| {
            let subjects = [&person.subject, &other.subject].map(|it| quoted(it));
            format!("{} in {}", subjects.join(" has the same address as "), other.place)
        };
        if candidates[0].subject != person.subject {
            return Err(format!("{}, which is preferred", both(&candidates[0])));
        }
        let others = || candidates.iter().filter(|it| it.subject != candidates[0].subject);
        if let Some(other) = others().find(|it| it.is_blocked && !person.suspended) {
            return Err(format!("{}, which is blocked: block both, or remove one", both(other)));
        }
        if let Some(other) = others().find(|it| it.has_mfa && person.lost_factors.is_empty()) {
            person
                .lost_factors
                .push(format!("MFA of {}, which has the same address", quoted(&other.subject)));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Format, testing::Folder};

    #[test]
    fn a_repeated_profile_is_not_compared_with_each_repetition() {
        let profiles = "{\"user_id\":\"1\",\"email\":\"a@x.org\"}\n".repeat(100);
        let blocked = r#"{"user_id":"2","email":"a@x.org","blocked":true}"#;
        let folder = Folder::new();
        folder.write("users", format!("{profiles}{blocked}"));
        let path = folder.input(Format::Auth0, "users").path;
        let found = Duplicates::find(&mut Lines::open_seekable(&path).unwrap(), &mut None).unwrap();
        assert_eq!(found.0.values().flatten().count(), 2);
        let rows = folder.read(Format::Auth0, "users").unwrap();
        assert!(rows[0].record.as_ref().unwrap_err().contains("which is blocked"));
    }
}
