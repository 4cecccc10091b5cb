//! The keys that verify access tokens, and the encryption of stored secrets.

pub(crate) mod encryption;
pub(crate) mod get_set;
