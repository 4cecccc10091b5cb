//! A root's own directory takes no account that others use or have invited, and suspends none that it has not bound.

use api::identity::v1::UserChange;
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
    foundation::{bindings::Candidate, email_addresses::is_placeholder, events::publish_as},
};

impl Update<'_> {
    /// Returns the accounts that this write may take, and whose standing is not known yet.
    pub(super) async fn find_unasked(&self, own: Option<&Candidate>) -> Result<Vec<Uuid>, Refusal> {
        if self.directory.root_id.is_none() || !self.after.active {
            return Ok(Vec::new());
        }
        let mut accounts = Vec::from_iter(own.map(|own| own.account.clone()));
        let email = scim_user::address_of(self.after, self.domains);
        if let Some(email) = &email {
            accounts.extend(user::of_email(email).one(&**self.tx).await?);
        }
        if let Some(granted) = self.find_granted().await? {
            accounts.extend(user::Entity::find_by_id(granted).one(&**self.tx).await?);
        }
        accounts.retain(|account| {
            let moves_unused = !account.is_in_use()
                && email.as_ref().is_some_and(|email| email.as_str() != account.email);
            (self.is_foreign(account) || moves_unused) && !self.standings.has(account.id)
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

    /// Returns true if another tenant has invited an unused account. Another address would end that invitation.
    pub(super) fn is_invited_elsewhere(&self, account: &user::Model) -> bool {
        !account.is_in_use()
            && self.standings.has(account.id)
            && !self.standings.is_exclusive(account)
    }

    /// Returns true if a deactivation reaches only the memberships and invitations in the directory's root.
    pub(super) fn reaches_only_root(&self, account: &user::Model) -> bool {
        let is_managed = account.is_bound_to(self.directory.id) && account.is_in_use();
        self.directory.root_id.is_some() && !(is_managed && account.is_at(self.domains))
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

    /// Has a person's memberships and invitations in the root suspended. Event: `identity.user.changed.v1`.
    pub(super) async fn report_root_leaver(&self, account: Uuid) -> Result<(), Refusal> {
        let fields = vec![api::ROOT_LEAVER.to_owned()];
        let by = Some(self.actor());
        Ok(publish_as(self.call.identity, self.tx, UserChange::Updated, account, fields, by)
            .await?)
    }

    /// Returns true for somebody's account that a root's own directory has not bound.
    pub(super) fn is_foreign(&self, account: &user::Model) -> bool {
        let is_stand_in = is_placeholder(&account.email) && !account.is_in_use();
        self.directory.root_id.is_some() && !is_stand_in && !account.is_bound_to(self.directory.id)
    }
}
