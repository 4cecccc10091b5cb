//! The tree of organisations: roots and sub-organisations.

pub(crate) mod archive;
mod bindings;
pub(crate) mod create;
pub(crate) mod external_id;
pub(crate) mod get;
pub(crate) mod get_appearance;
pub(crate) mod get_logo;
pub(crate) mod get_overview;
pub(crate) mod get_path;
pub(crate) mod list;
pub(crate) mod logo_file;
pub(crate) mod move_plan;
pub(crate) mod move_to;
pub(crate) mod policy;
pub(crate) mod preview_move;
pub(crate) mod restore;
mod sign_in_change;
pub(crate) mod store;
pub(crate) mod update;
pub(crate) mod update_logo;
pub(crate) mod view;

#[cfg(test)]
pub(crate) mod tests;

use crate::{Organisations, error::Error};

/// Checks that an organisation may lie at this tier of the tree.
pub(crate) fn require_depth(service: &Organisations, depth: i32) -> Result<(), Error> {
    let max_depth = service.max_depth;
    if depth > max_depth { Err(Error::DepthExceeded { max_depth }) } else { Ok(()) }
}
