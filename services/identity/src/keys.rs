//! The keys that verify access tokens.

pub(crate) mod encryption;
pub(crate) mod get_set;
