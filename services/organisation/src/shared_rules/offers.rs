//! Offers: the roles and the access that a person gets by an invitation, an access request or a direct addition.
//!
//! This folder has no use cases. It holds the steps that those three ways share.

pub(crate) mod allowed_domains;
pub(crate) mod invitation_rate_limits;
pub(crate) mod recipient;
pub(crate) mod target_application;
