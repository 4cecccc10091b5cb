//! Domain types and rules. They do no I/O.

pub(crate) mod access_request;
pub(crate) mod application_permission;
pub(crate) mod client_scope;
pub(crate) mod cursor;
pub(crate) mod invitation_lifetime;
pub(crate) mod invitation_policy;
pub(crate) mod mail_window;
pub(crate) mod note;
pub(crate) mod permission;
pub(crate) mod rights;
pub(crate) mod role;
pub(crate) mod sign_in_policy;
pub(crate) mod source_id;
pub(crate) mod validity;

/// Time in which a removed membership can be restored, or a rejected access request reopened.
pub(crate) const MAX_UNDO_TIME: kernel::Duration = kernel::Duration::days(1);
