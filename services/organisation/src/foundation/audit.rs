//! The audit log: records of changes, and of calls that were refused because the caller lacks a right.
//!
//! Soon after it is written, each record gets its place in a chain of hashes.

pub mod chain;
mod chain_end;
pub(crate) mod export;
mod filter;
pub(crate) mod find_people;
pub(crate) mod list;
pub(crate) mod list_own;
mod names;
pub(crate) mod prune;
pub(crate) mod rights;
pub(crate) mod seal;
#[cfg(test)]
mod tests;
pub(crate) mod write;
