//! The change feed: an ordered list of the resources that have changed, for services that keep a copy.
//!
//! 1. [`crate::foundation::writers`] and [`crate::foundation::grants`] add the changed rows to a queue
//!    ([`crate::entity::feed_queue`]).
//! 2. After the commit, a timer gives them their places, as it does for the audit log ([`seal`]).
//! 3. Followers read by place, and get what lies in their subtree at that time ([`follower`]).

pub(crate) mod follower;
pub(crate) mod list;
pub(crate) mod opaque_cursor;
pub(crate) mod seal;
#[cfg(test)]
mod tests;
pub(crate) mod watch;
