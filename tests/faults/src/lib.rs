//! Fault tests: they crash processes and cut networks of a real platform while a client invites people.
//!
//! They prove that every acknowledged invitation is mailed, and mailed only once.
//!
//! - [`faults`]: the faults, one a file. Each documents the expected result.
//! - [`scene`]: the platform, and the wait until all mails have arrived.
//! - [`load`]: the client that invites people, and its ledger.
//! - [`outcome`]: the result of a trial, from the ledgers of the client and of the mail server.
//! - [`visitor`]: people who use the platform during a fault.
//! - [`lists`]: the lists that an operator sees.
//! - [`own_servers`]: servers that a trial may kill.

pub mod faults;
mod lists;
pub mod load;
pub mod outcome;
pub mod own_servers;
pub mod scene;
mod visitor;
