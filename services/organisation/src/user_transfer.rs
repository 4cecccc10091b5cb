//! Organisations, roles and rights move into and out of Usher. This is for the operator, who has the database.

mod catalogue;
mod copies;
pub(crate) mod exporter;
pub(crate) mod importer;
mod new_organisation;
mod new_role;
mod offers;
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
