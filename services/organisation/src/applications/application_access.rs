//! Application access: the roles that members and invitees have in applications.

pub(crate) mod grant;
mod invited;
pub(crate) mod list;
pub(crate) mod list_own;
pub(crate) mod withdraw;
