//! Permissions: checks what a subject may do at an organisation.
//!
//! Nothing is cached. Every answer comes from the tables, so a permission that is taken away is gone at the
//! very next check. A check probes two indexes for the organisation and for each one above it.

mod application_roles;
pub(crate) mod batch_check;
pub(crate) mod check;
pub(crate) mod explain;
mod held_roles;
pub(crate) mod list_permitted;
pub(crate) mod list_subject;
mod question;
#[cfg(test)]
mod tests;
mod unknown;

/// The scope with which a service account asks about others anywhere.
const SCOPE: &str = "permissions.check";
