//! The details that say which rights a change has added, and which it has removed.

use std::collections::{BTreeMap, BTreeSet};

use kernel::{AuditDetail, Uuid};

use super::write::Record;
use crate::domain::validity::Validity;

/// The role keys in each application, separated by spaces.
pub(crate) type AccessKeys = BTreeMap<Uuid, String>;

impl Record {
    /// Adds the difference between two lists of role keys.
    pub(crate) fn role_changes(self, before: &str, after: &str) -> Self {
        self.details(without(after, before).map(AuditDetail::AddedRoles))
            .details(without(before, after).map(AuditDetail::RemovedRoles))
    }

    /// Adds the difference between two lists of permissions.
    pub(crate) fn permission_changes(self, before: &str, after: &str) -> Self {
        self.details(without(after, before).map(AuditDetail::AddedPermissions))
            .details(without(before, after).map(AuditDetail::RemovedPermissions))
    }

    /// Adds the difference between the roles in applications, for a record that is not about one application.
    pub(crate) fn access_changes(mut self, before: &AccessKeys, after: &AccessKeys) -> Self {
        for &id in BTreeSet::from_iter(before.keys().chain(after.keys())) {
            let before = before.get(&id).map_or("", String::as_str);
            let after = after.get(&id).map_or("", String::as_str);
            self = self
                .details(without(after, before).map(|keys| AuditDetail::AddedAccess(id, keys)))
                .details(without(before, after).map(|keys| AuditDetail::RemovedAccess(id, keys)));
        }
        self
    }

    /// Adds the start and the end of a membership, if it has them.
    pub(crate) fn dates(self, validity: Validity) -> Self {
        self.date_changes(validity, validity)
    }

    /// Adds the start and the end of a membership, if it has or had them. A changed one comes with its earlier value.
    pub(crate) fn date_changes(self, before: Validity, after: Validity) -> Self {
        let has_start = before.valid_from.or(after.valid_from).is_some();
        let has_end = before.expires_at.or(after.expires_at).is_some();
        let is_start_new = before.valid_from != after.valid_from;
        let is_end_new = before.expires_at != after.expires_at;
        self.details(has_start.then_some(AuditDetail::ValidFrom(after.valid_from)))
            .details(is_start_new.then_some(AuditDetail::ValidFromBefore(before.valid_from)))
            .details(has_end.then_some(AuditDetail::ExpiresAt(after.expires_at)))
            .details(is_end_new.then_some(AuditDetail::ExpiresAtBefore(before.expires_at)))
    }
}

/// Returns the keys that `other` lacks. `None` if there are none.
fn without(keys: &str, other: &str) -> Option<String> {
    let is_missing = |key: &&str| other.split_whitespace().all(|held| held != *key);
    let missing = Vec::from_iter(keys.split_whitespace().filter(is_missing));
    (!missing.is_empty()).then(|| missing.join(" "))
}
