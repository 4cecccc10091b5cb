//! Nobody adds permissions or time to their own membership.

use super::Rules;
use crate::domain::{rights::Denied, role::Roles, validity::Validity};

impl Rules<'_> {
    /// Refuses a change that adds permissions or time to the caller's own membership.
    pub fn require_no_own_gain(&self, after: &Roles, validity: Validity) -> Result<(), Denied> {
        let is_longer = validity.exceeds(self.member.holding().validity, self.now);
        if self.is_own() && (is_longer || self.raises(after)) {
            return Err(Denied::AboveCeiling(after.to_string()));
        }
        Ok(())
    }

    pub(super) fn is_own(&self) -> bool {
        self.member.row().subject_id == self.call.subject
    }
}
