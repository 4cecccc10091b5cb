//! The steps in the life of an access request, and the people who decide on it. This folder has no use cases.

pub(crate) mod approvers;
pub(crate) mod facts;
pub(crate) mod lifecycle;
