//! The steps in the life of an access request, and the people who decide on it. This folder has no use cases.

pub(crate) mod approver_search;
pub(crate) mod lifecycle;
pub(crate) mod reassignment;
pub(crate) mod who_may_decide;
