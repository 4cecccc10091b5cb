//! Group mappings: which roles the members of a directory's group get. Only the directory's managers change them.
//!
//! | File | Content |
//! |---|---|
//! | `draft` | a requested mapping, checked against the grant ceiling |
//! | `store` | writes a change, queues the members, and keeps what undoing it needs |
//! | `impact` | how many people gain and lose |
//! | `moved_subtree` | follows a move or a restore of the mapped organisations |
//! | `view` | the protobuf form |

pub(crate) mod confirm;
pub(crate) mod create;
pub(crate) mod delete;
mod draft;
pub(crate) mod get;
pub(crate) mod get_notices;
mod impact;
pub(crate) mod list;
pub(crate) mod moved_subtree;
mod store;
pub(crate) mod take_over;
pub(crate) mod undo;
pub(crate) mod update;
pub(crate) mod view;
