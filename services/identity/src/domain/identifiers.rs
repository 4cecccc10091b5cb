//! The comparison of the identifiers by which a directory knows people: SSO subjects and SCIM `externalId`s.

use kernel::parse_id;

use crate::domain::account_matching::Identifier;

/// How a directory's subjects relate to its `externalId`s. `IdentifierRelation` in the proto describes the values.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Relation {
    Unscanned,
    #[default]
    Unknown,
    Same,
    Separate,
    /// Entra ID, unless separate. Its subjects are UUIDs, so an `externalId` of another format counts as a name.
    Entra,
}

impl Relation {
    /// Returns true for an `externalId` that the directory gives to no second person.
    pub(crate) fn is_stable(self, external_id: &str) -> bool {
        is_globally_unique(external_id) || self == Self::Same && format_of(external_id).is_some()
    }
}

/// The identifiers that an account has at one directory.
#[derive(Clone, Debug, Default)]
pub(crate) struct Identifiers {
    pub relation: Relation,
    pub subject: Option<Stored>,
    /// The first stable one, or else the latest.
    pub external_id: Option<Stored>,
}

/// A subject or an `externalId` of an account.
#[derive(Clone, Debug)]
pub(crate) struct Stored {
    pub value: String,
    /// True if the platform owner has since said that all have changed. Another value then names no other person.
    pub is_outdated: bool,
}

impl Identifiers {
    /// Compares the account with the person who signs in under this subject.
    pub(crate) fn compare_subject(&self, subject: &str) -> Identifier {
        match (&self.subject, &self.external_id) {
            (Some(own), _) if own.value == subject => Identifier::Same,
            (Some(own), _) if !own.is_outdated => Identifier::Other,
            (_, Some(own)) if self.is_one_person(subject, &own.value) => self.of_equal(subject),
            (_, Some(own)) if self.is_other_person(own, subject) => Identifier::Other,
            _ => Identifier::Unknown,
        }
    }

    /// Compares the account with the person whom SCIM sends under this `externalId`.
    pub(crate) fn compare_external_id(&self, sent: &str) -> Identifier {
        let is_bound = self.stable_external_id().is_some_and(|own| !own.is_outdated);
        match (&self.subject, &self.external_id) {
            _ if self.has_subject(sent) => self.of_equal(sent),
            (_, Some(own)) if are_equal(&own.value, sent) => self.of_equal(sent),
            _ if is_bound && self.relation.is_stable(sent) => Identifier::Other,
            (Some(own), _) if self.is_other_person(own, sent) => Identifier::Other,
            _ => Identifier::Unknown,
        }
    }

    /// Returns true if this `externalId` is the account's subject.
    pub(crate) fn has_subject(&self, external_id: &str) -> bool {
        self.subject.as_ref().is_some_and(|own| self.is_one_person(&own.value, external_id))
    }

    pub(crate) fn stable_external_id(&self) -> Option<&Stored> {
        self.external_id.as_ref().filter(|own| self.relation.is_stable(&own.value))
    }

    /// Returns whether the account's subject equals its `externalId`. `None` unless both have one format.
    pub(crate) fn is_pair_equal(&self) -> Option<bool> {
        let subject = &self.subject.as_ref()?.value;
        let external_id = &self.external_id.as_ref()?.value;
        shared_format(subject, external_id).map(|_| are_equal(subject, external_id))
    }

    fn of_equal(&self, value: &str) -> Identifier {
        if self.relation.is_stable(value) { Identifier::Same } else { Identifier::Alike }
    }

    /// Returns true if a subject and an `externalId` are equal, and not by the chance of two separate numberings.
    fn is_one_person(&self, subject: &str, external_id: &str) -> bool {
        are_equal(subject, external_id)
            && (self.relation != Relation::Separate || is_globally_unique(subject))
    }

    /// Returns true if a subject and an `externalId`, in either order, are comparable and differ.
    ///
    /// The format alone proves nothing: Keycloak as a broker has UUIDs of its own, while SCIM sends those of Entra ID.
    fn is_other_person(&self, own: &Stored, sent: &str) -> bool {
        let is_comparable =
            shared_format(&own.value, sent).is_some_and(|format| match self.relation {
                // The scan may yet find an equal pair, so a difference refuses until then.
                Relation::Same | Relation::Unscanned => true,
                Relation::Unknown => format == Format::Okta,
                Relation::Entra => format == Format::Uuid,
                Relation::Separate => false,
            });
        is_comparable && !own.is_outdated && !are_equal(&own.value, sent)
    }
}

/// Returns true for an identifier that no provider gives to a second person: a UUID, or a user ID of Okta.
pub(crate) fn is_globally_unique(identifier: &str) -> bool {
    matches!(format_of(identifier), Some(Format::Okta | Format::Uuid))
}

pub(crate) fn are_equal(one: &str, other: &str) -> bool {
    one == other || is_caseless(one) && one.eq_ignore_ascii_case(other)
}

/// Returns the spelling of an identifier that is among the [`spellings`] of every equal one.
pub(crate) fn canonical(identifier: &str) -> String {
    if is_caseless(identifier) { identifier.to_ascii_lowercase() } else { identifier.to_owned() }
}

/// Returns the spellings under which an identifier is looked up.
pub(crate) fn spellings(identifier: &str) -> Vec<String> {
    let mut all = vec![identifier.to_owned()];
    if is_caseless(identifier) {
        let others = [identifier.to_ascii_lowercase(), identifier.to_ascii_uppercase()];
        all.extend(others.into_iter().filter(|other| other != identifier));
    }
    all
}

/// Returns true for a UUID or another hexadecimal identifier.
fn is_caseless(identifier: &str) -> bool {
    format_of(identifier).is_some()
        && identifier.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Format {
    Okta,
    Uuid,
    Number,
    /// Any other long identifier, with its length.
    Opaque(usize),
}

fn shared_format(one: &str, other: &str) -> Option<Format> {
    format_of(one).filter(|format| format_of(other) == Some(*format))
}

/// Returns `None` for a name, such as a nickname or an address. That can change, and pass to somebody else.
fn format_of(identifier: &str) -> Option<Format> {
    let is_okta = identifier.strip_prefix("00u").is_some_and(|rest| {
        rest.len() == 17 && rest.bytes().all(|byte| byte.is_ascii_alphanumeric())
    });
    let is_name = identifier.contains(['@', '.'])
        || !identifier.bytes().any(|byte| byte.is_ascii_digit() || byte.is_ascii_uppercase());
    match identifier.len() {
        _ if is_okta => Some(Format::Okta),
        _ if parse_id(&identifier.to_ascii_lowercase()).is_ok() => Some(Format::Uuid),
        // No subject is longer, or has a control character.
        _ if is_name || identifier.len() > 255 || identifier.contains(char::is_control) => None,
        _ if identifier.bytes().all(|byte| byte.is_ascii_digit()) => Some(Format::Number),
        length => (length >= 20).then_some(Format::Opaque(length)),
    }
}

#[cfg(test)]
mod tests;
