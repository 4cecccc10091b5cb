//! Memberships: the members of organisations, and their roles.
//!
//! To change a membership, the caller needs every permission of its roles, both before and after the change.
//! Nobody can add permissions to their own membership or prolong it.

pub(crate) mod accounts;
mod admission;
pub(crate) mod begin_and_end;
pub(crate) mod bound_accounts;
mod consent;
pub(crate) mod count_managers;
pub(crate) mod create;
pub(crate) mod departure;
pub(crate) mod find_unused;
pub(crate) mod get;
pub(crate) mod get_mail;
pub(crate) mod get_sign_in_policy;
pub(crate) mod history;
pub(crate) mod list_own;
pub(crate) mod list_removed;
pub(crate) mod move_to;
pub(crate) mod preview_move;
pub(crate) mod propose_name;
pub(crate) mod remove;
pub(crate) mod remove_all;
pub(crate) mod request_factor_reset;
pub(crate) mod request_phone;
pub(crate) mod restore;
pub(crate) mod resume;
pub(crate) mod suspend;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod validity_fields;
pub(crate) mod view;
mod who_may_change;

use kernel::{Fields, Uuid, parse_id};

use crate::{error::Error, foundation::call::Call};

/// Reads the key of a membership from a request: the organisation and the user.
fn parse_key(organisation: &str, user: &str) -> Result<(Uuid, Uuid), Error> {
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(organisation));
    let user = fields.read("user_id", parse_id(user));
    organisation.zip(user).ok_or(Error::Invalid(fields))
}

/// Reads the key of a membership from a request in which an empty user means the caller.
fn parse_own_or_other_key(
    call: &Call,
    organisation: &str,
    user: &str,
) -> Result<(Uuid, Uuid), Error> {
    let caller = call.subject.to_string();
    parse_key(organisation, if user.is_empty() { &caller } else { user })
}
