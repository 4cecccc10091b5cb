//! A person on their way through an import. The organisation service checks the entry, the identity service finds or
//! creates its account, and the organisation service grants its rights.

use kernel::{Malformed, Time, Uuid, parse_id};

use crate::Person;

/// Bytes of an imported subject, as OpenID Connect allows.
const MAX_SUBJECT_BYTES: usize = 255;

/// Memberships in one line of `usher users import`. Further lines of the same person can add more.
pub const MAX_MEMBERSHIPS: usize = 1_000;

/// A person of a file, and what has become of them so far.
#[derive(Debug, Default)]
pub struct Entry {
    /// The line.
    pub person: Person,
    /// The user who has one of the line's subjects as a former subject.
    pub holder: Option<Uuid>,
    /// The account that the line is about.
    pub account: Option<Account>,
    /// The last time at which an earlier line or run has written the account.
    pub written_at: Option<Time>,
    /// What the import has done.
    pub outcome: Outcome,
    /// What does not come along, one sentence each.
    pub losses: Vec<String>,
}

/// An account, as the identity service has it after the import.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Account {
    /// The user's identifier.
    pub id: Uuid,
    /// The address.
    pub email: String,
    /// True if the person has not confirmed the address.
    pub is_email_unverified: bool,
    /// The name.
    pub display_name: String,
    /// The given name. May be empty.
    pub given_name: String,
    /// The family name. May be empty.
    pub family_name: String,
    /// True if the account is suspended.
    pub is_suspended: bool,
    /// The time of the account's newest change.
    pub updated_at: Time,
}

/// What an import has done with a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Outcome {
    /// Usher has all of it, or has removed it since.
    #[default]
    Unchanged,
    /// The account, organisation or role is new.
    Created,
    /// An existing account was changed, or got rights.
    Updated,
    /// Nothing was changed, for this reason.
    Refused(String),
}

impl Outcome {
    /// Notes that an import has added something to an account.
    pub fn note_change(&mut self) {
        if *self == Self::Unchanged {
            *self = Self::Updated;
        }
    }
}

impl Entry {
    /// Returns true unless a step has refused the entry.
    pub fn is_accepted(&self) -> bool {
        !matches!(self.outcome, Outcome::Refused(_))
    }
}

impl Person {
    /// Returns each source with the subject that the person had there. `source` is that of the file, and comes last.
    pub fn subjects<'a>(&'a self, source: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> {
        let former = self.former_subjects.iter().map(|(source, it)| (&**source, &**it));
        former.chain([(source, self.subject.as_str())])
    }
}

/// Checks a subject of another system.
pub fn parse_subject(text: &str) -> Result<(), Malformed> {
    let fits = (1..=MAX_SUBJECT_BYTES).contains(&text.len()) && !text.contains(char::is_control);
    if fits { Ok(()) } else { Err(Malformed("1 to 255 bytes without control characters")) }
}

/// Returns the identifier that Usher writes as exactly this subject. Applications compare subjects as text, so a UUID
/// in capitals is not one.
pub fn subject_as_id(subject: &str) -> Option<Uuid> {
    parse_id(subject).ok().filter(|id| id.to_string() == subject)
}
