//! Application access: the roles that members and invitees have in applications.

pub(crate) mod check_credentials;
mod entries;
pub(crate) mod grant;
mod inherited;
mod invited;
pub(crate) mod list;
pub(crate) mod list_own;
mod places;
mod requested_roles;
pub(crate) mod withdraw;
