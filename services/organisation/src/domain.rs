//! Domain types and rules. They do no I/O.

pub(crate) mod access_request;
pub(crate) mod application_permission;
pub(crate) mod client_scope;
pub(crate) mod invitation;
pub(crate) mod invitation_policy;
pub(crate) mod note;
pub(crate) mod permission;
pub(crate) mod rights;
pub(crate) mod role;
pub(crate) mod sign_in_policy;
pub(crate) mod validity;

/// The time for which a removal or a rejection can be undone.
pub(crate) const UNDO_TIME: kernel::Duration = kernel::Duration::days(1);
