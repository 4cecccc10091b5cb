//! The tree has at most as many levels as `organisation_depth` allows.

use crate::{Organisations, error::Error};

/// Checks that an organisation may lie at this tier of the tree.
pub(crate) fn require_depth(service: &Organisations, depth: i32) -> Result<(), Error> {
    let max_depth = service.max_depth;
    if depth > max_depth { Err(Error::DepthExceeded { max_depth }) } else { Ok(()) }
}
