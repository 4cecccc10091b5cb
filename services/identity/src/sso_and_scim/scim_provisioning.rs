//! SCIM provisioning: a directory sends its users and groups. The crate `scim` parses the protocol.
//!
//! | File | Content |
//! |---|---|
//! | `tokens` | the bearer tokens of directories |
//! | `people` | `/Users`: the records, as they were sent |
//! | `user_writes`, `placement` | the transaction that stores a user, and the choice of its account |
//! | `account_updates` | the effect of a bound user on its account |
//! | `waiting_users` | the users without a binding |
//! | `deactivation` | the suspension of leavers |
//! | `customer_limits` | the accounts that a root's own directory cannot take or suspend |
//! | `late_deletes` | deletions that may mean an earlier user |
//! | `moved_records` | the `id` of a user whose record has moved to another account |
//! | `groups` | `/Groups`, which the organisation service stores |
//! | `outcome`, `metrics` | replies and refusals, and their count |

mod account_updates;
pub(crate) mod answer_request;
pub(crate) mod check_token;
mod customer_limits;
mod deactivation;
pub(crate) mod fill_name_parts;
pub(crate) mod get_status;
mod groups;
mod late_deletes;
pub(crate) mod metrics;
mod moved_records;
mod outcome;
pub(crate) mod people;
mod placement;
pub(crate) mod revoke_tokens;
pub(crate) mod rotate_token;
mod tokens;
mod user_writes;
pub(crate) mod waiting_users;

pub(crate) use groups::leave_groups;
use kernel::{Time, Uuid};

use crate::Identity;

/// A SCIM request of an authenticated directory.
struct Call<'a> {
    identity: &'a Identity,
    directory: Uuid,
    base_url: String,
    /// The attributes that the client wants in the answer.
    projection: scim::Projection,
}

impl<'a> Call<'a> {
    /// Returns a call that Usher makes in the name of a directory.
    fn internal(identity: &'a Identity, directory: Uuid) -> Self {
        Self { identity, directory, base_url: String::new(), projection: Default::default() }
    }

    fn meta(&self, id: Uuid, created: Time, modified: Time) -> scim::Meta<'_> {
        scim::Meta { base_url: &self.base_url, id, created, modified }
    }
}

/// Returns the URL that is entered at the identity provider.
fn base_url(identity: &Identity) -> String {
    format!("{}/scim/v2", identity.public_url)
}

#[cfg(test)]
mod tests;
