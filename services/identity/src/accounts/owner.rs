//! The platform owner: the account that runs the platform, created at the first start.

pub(crate) mod create;
