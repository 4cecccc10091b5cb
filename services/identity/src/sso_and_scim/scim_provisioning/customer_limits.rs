//! A root's own directory takes no account that others use or have invited, and suspends none that it has not bound.

use kernel::Uuid;
use sea_orm::EntityTrait as _;

use super::{
    outcome::Refusal,
    user_writes::{Update, Write},
};
use crate::{
    entity::{
        scim_user::{self, STAND_IN_INVITED_AT},
        user::{self, Status},
    },
    foundation::{
        bindings::{self, Candidate},
        email_addresses::is_placeholder,
    },
};

impl Update<'_> {
    /// Returns the accounts that this write may take, and whose standing is not known yet.
    pub(super) async fn find_unasked(&self, own: Option<&Candidate>) -> Result<Vec<Uuid>, Refusal> {
        if self.directory.root_id.is_none() || !self.after.active {
            return Ok(Vec::new());
        }
        let mut accounts = Vec::from_iter(own.map(|own| own.account.clone()));
        if let Some(email) = scim_user::address_of(self.after, self.domains) {
            accounts.extend(user::of_email(&email).one(&**self.tx).await?);
        }
        if let Some(granted) = self.find_granted().await? {
            accounts.extend(user::Entity::find_by_id(granted).one(&**self.tx).await?);
        }
        accounts.retain(|account| {
            (self.is_foreign(account) || !account.is_in_use()) && !self.standings.has(account.id)
        });
        Ok(accounts.into_iter().map(|account| account.id).collect())
    }

    /// Returns true if an active user must wait for an account, whatever its identifiers say.
    pub(super) async fn is_closed(&self, account: &user::Model) -> Result<bool, Refusal> {
        if !self.after.active || !self.is_foreign(account) {
            return Ok(false);
        }
        let Some(standing) = self.standings.of(account) else { return Ok(true) };
        if !account.is_in_use() && standing.is_exclusive {
            return Ok(false);
        }
        let now = self.call.identity.clock.now();
        let is_granted = self.find_granted().await? == Some(account.id)
            && (matches!(self.write, Write::Bind { .. })
                || self.standings.honours_vouch(self.tx, self.directory.id, account, now).await?);
        Ok(!is_granted)
    }

    /// Returns true if another tenant has invited an unused account. A rename would end that invitation, and a merge
    /// would move it.
    pub(super) fn is_invited_elsewhere(&self, account: &user::Model) -> bool {
        !account.is_in_use()
            && self.standings.has(account.id)
            && !self.standings.is_exclusive(account)
    }

    /// Returns true if a deactivation reaches only the memberships and invitations in the directory's root.
    ///
    /// A change of provider also links the accounts that nobody has used, to keep their mailboxes out. Such an account
    /// has neither a subject nor a time of enrolment, and is not the new directory's to suspend.
    pub(super) fn reaches_only_root(&self, account: &user::Model) -> bool {
        let is_only_linked = account.provisioned_by.is_none()
            && account.subject().is_none()
            && account.password_changed_at.is_none();
        let is_bound = account.is_bound_to(self.directory.id) && !is_only_linked;
        let is_managed = is_bound && account.is_in_use() && account.is_at(self.domains);
        self.directory.root_id.is_some() && !is_managed
    }

    /// Makes the unused account of an inactive user a mere offer to its address, so that others can invite it.
    ///
    /// Event: `identity.user.changed.v1`.
    pub(super) async fn give_up_unused(&self, account: &mut user::Model) -> Result<(), Refusal> {
        let is_own = account.provisioned_by == Some(self.directory.id) || self.before.is_none();
        if account.is_in_use() || !is_own {
            return Ok(());
        }
        account.provisioned_by = None;
        account.status = Status::Invited;
        // As for every invited account: an enrolment changes this only if the person chooses no password.
        account.has_password = true;
        // It holds the user, so it stays like a stand-in. Its person gets no email about an expiry.
        account.invited_at = STAND_IN_INVITED_AT;
        account.expiry_mailed_at = Some(account.created_at);
        self.save(account, &["provisioned_by_id"]).await
    }

    pub(super) async fn report_root_leaver(&self, account: &user::Model) -> Result<(), Refusal> {
        Ok(bindings::report_root_leaver(self.call.identity, self.tx, account, self.directory.id)
            .await?)
    }

    /// Returns true for somebody's account that a root's own directory has not bound.
    pub(super) fn is_foreign(&self, account: &user::Model) -> bool {
        let is_stand_in = is_placeholder(&account.email) && !account.is_in_use();
        self.directory.root_id.is_some() && !is_stand_in && !account.is_bound_to(self.directory.id)
    }
}
