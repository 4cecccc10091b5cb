//! Accounts move into and out of Usher. This is for the operator, who has the database and the secret key: no RPC
//! reads or writes credentials.

pub(crate) mod exporter;
pub(crate) mod importer;
pub(crate) mod key;
mod known;
mod line_outcome;
mod row;
#[cfg(test)]
mod tests;
mod writes;
