//! The sign-in history of accounts.
//!
//! A sign-in only puts its entry into a buffer in memory, and a timer writes that once a second. So a failure takes as
//! long for an account as for an unknown address, and a flood of attempts causes one transaction a second. A process
//! that ends loses the entries of its last second.

pub(crate) mod buffer;
pub(crate) mod count;
pub(crate) mod entries;
pub(crate) mod flush;
pub(crate) mod list;
#[cfg(test)]
mod tests;
