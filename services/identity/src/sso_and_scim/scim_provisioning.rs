//! SCIM provisioning: a directory sends its users and groups. The crate `scim` parses the protocol.
//!
//! | File | Content |
//! |---|---|
//! | `tokens` | the bearer tokens of directories |
//! | `people` | `/Users`: the records, as they were sent |
//! | `account_updates` | the effect of a record on its account |
//! | `reachable_accounts` | the accounts that a directory may change |
//! | `deactivation` | the suspension of leavers |
//! | `late_deletes` | deletions that may mean an earlier user |
//! | `moved_records` | the earlier `id` of a user whose record has moved to another account |
//! | `conflicts` | the accounts that may or may not be a record's |
//! | `groups` | `/Groups`, which the organisation service stores |
//! | `outcome`, `metrics` | replies and refusals, and their count |

mod account_updates;
pub(crate) mod answer_request;
pub(crate) mod check_token;
mod conflicts;
mod deactivation;
pub(crate) mod fill_name_parts;
pub(crate) mod find_twins;
pub(crate) mod get_status;
mod groups;
mod late_deletes;
mod lost_addresses;
pub(crate) mod metrics;
mod moved_records;
mod outcome;
pub(crate) mod people;
mod reachable_accounts;
pub(crate) mod revoke_tokens;
pub(crate) mod rotate_token;
pub(crate) mod scan_identifiers;
mod tokens;

pub(crate) use groups::{copy_groups, leave_groups};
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
