//! Organisations, roles and rights move into and out of Usher. This is for the operator, who has the database.
//!
//! The audit log gets `users.import` for each new or changed account, and a second run adds the records that a stopped
//! one has left out. Memberships also appear in the change feed, and publish only its events. Each application's access
//! webhook is called once, at the end.

mod catalogue;
mod copies;
pub(crate) mod exporter;
pub(crate) mod importer;
mod new_organisation;
mod new_role;
mod offers;
mod restrictions;
mod rights;
mod subjects;
#[cfg(test)]
mod tests;

use tonic::Status;

use crate::error::Error;

/// The error of a run that cannot go on.
fn failure(error: Error) -> anyhow::Error {
    match error {
        Error::Database(error) => error.into(),
        Error::EtagMismatch => {
            anyhow::anyhow!("a membership, or what it refers to, has changed during the import")
        }
        error => anyhow::anyhow!(Status::from(error).message().to_owned()),
    }
}
