//! The rows for suspending and deleting a root.

use api::Reason::*;
use gateway_web::form_rejection::{Cause::*, Row};

/// Suspending and resuming a root.
pub(crate) const SUSPENSION: &[Row] = &[(Field("message"), "message", "reason-long")];

/// The deletion of a root.
pub(crate) const ROOT_DELETION: &[Row] = &[
    (Field("display_name"), "display_name", "root-delete-wrong-name"),
    (Reason(EtagMismatch), "preview", "root-delete-changed"),
];
