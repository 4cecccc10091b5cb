//! The conflicts of [account matching](crate::domain::account_matching), which the platform owner resolves.

mod changes;
mod decisions;
pub(crate) mod list;
pub(crate) mod resolve;
