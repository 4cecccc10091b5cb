//! Authentication of callers: access tokens, their keys, and the check for ended sessions.

pub(crate) mod caller;
pub(crate) mod ended_sessions;
pub(crate) mod keys;
pub(crate) mod token;
