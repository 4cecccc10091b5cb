//! Accounts that sign in only with SSO, and get no password.

use kernel::Time;

use super::Model;

impl Model {
    /// Returns true if every session of the person must begin at their identity provider, because leavers are locked
    /// out there.
    ///
    /// The platform owner keeps their password, so that they can fix an unavailable identity provider.
    pub(crate) fn needs_directory(&self) -> bool {
        (self.directory_id.is_some() || self.is_provisioned_without_password())
            && !self.is_platform_owner
    }

    /// Returns true if a directory provisions the account, and it has no password. Then no link can give it one, even
    /// if it is not linked to the identity provider.
    pub(crate) fn is_provisioned_without_password(&self) -> bool {
        self.provisioned_by.is_some() && !self.has_password
    }

    /// Replaces the password with one that nobody knows, and removes the recovery address. The caller stores the row.
    pub(crate) fn remove_password(&mut self, random_hash: String, now: Time) {
        self.has_password = false;
        self.password_hash = Some(random_hash);
        // A sign-in that is checking the earlier password at this moment notices the new time.
        self.password_changed_at = Some(now);
        self.must_change_password = false;
        self.recovery_email.clear();
    }
}
