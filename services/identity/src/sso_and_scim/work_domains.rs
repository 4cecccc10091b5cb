//! A work domain is one that an active directory has claimed, until staff release it.

pub(crate) mod list;
pub(crate) mod release;
pub(crate) mod verify;
