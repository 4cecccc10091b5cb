//! The format in which people move into and out of Usher, and the readers for the exports of other systems.
//!
//! A reader only converts. The services decide which values are valid. No message quotes a hash or a secret.

mod auth0;
mod csv;
mod entry;
mod json;
mod keycloak;
mod lines;
mod mapping;
mod read;
mod record;
mod source;
#[cfg(test)]
mod testing;
mod values;

pub use entry::{Account, Entry, MAX_MEMBERSHIPS, Outcome, parse_subject, subject_as_id};
pub use read::{Format, Input, ReadError, Row, read};
pub use record::{Membership, Organisation, PLATFORM, Person, Record, Role, Secret, Totp};
