//! The platform owner's part in [account matching](crate::foundation::bindings): conflicts and vouches.

mod changes;
mod claims;
pub(crate) mod list;
pub(crate) mod list_vouchable;
mod question;
pub(crate) mod remove_identity;
pub(crate) mod resolve;
pub(crate) mod vouch;
