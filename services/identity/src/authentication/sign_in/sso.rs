//! The rules of a sign-in that a directory answers for.

pub(crate) mod consent;
pub(crate) mod customer_limits;
pub(crate) mod holder_proof;
pub(crate) mod linking;
pub(crate) mod required;
