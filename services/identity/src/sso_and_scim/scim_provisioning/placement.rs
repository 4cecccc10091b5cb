//! The account that a SCIM user gets.
//!
//! | The user | Its place |
//! |---|---|
//! | is deactivated | where it is |
//! | is on an account in use | there. After a reactivation or with another identifier, it needs a binding again |
//! | has a [binding](crate::foundation::bindings) to an account without an active user | that account |
//! | is, by a decision, the same person as an account's bound user | that account, in place of that user |
//! | waits for an account in use that has no active user | there, even after a rename |
//! | has a free address, or that of an unused account without an active user | a new account, or that one |
//! | has the address of any other account | it waits |
//!
//! A root's own directory also waits for each account that [is closed](Update::is_closed) to it. Its user leaves no
//! unused account that another tenant has invited.

use kernel::EmailAddress;
use sea_orm::EntityTrait as _;

use super::{
    outcome::Refusal,
    user_writes::{Update, Write},
};
use crate::{
    domain::identifiers::{are_equal, differ, stable},
    entity::{
        directory_conflict::vouches,
        domain_claim, scim_user,
        user::{self, Status},
    },
    foundation::bindings::{Candidate, find_identified},
};

pub(super) enum Place {
    At(Candidate),
    New,
    /// The user has no binding to this account, which it wants.
    Waiting(Candidate),
}

impl Update<'_> {
    /// Chooses the place, and locks its account. `own` is the account that holds the user so far.
    pub(super) async fn find_place(&self, own: Option<&Candidate>) -> Result<Place, Refusal> {
        Ok(match self.choose_place(own).await? {
            Place::At(target) if self.is_closed(&target.account).await? => Place::Waiting(target),
            place => place,
        })
    }

    async fn choose_place(&self, own: Option<&Candidate>) -> Result<Place, Refusal> {
        let stay = || own.cloned().map_or(Place::New, Place::At);
        if let Some(own) = own {
            if !self.after.active {
                return Ok(stay());
            }
            self.require_reach(own).await?;
            if own.account.is_in_use() || self.is_closed_by_identifier(own)? {
                let is_bound = self.keeps_binding(own)? || self.is_granted(own).await?;
                return Ok(if is_bound { stay() } else { Place::Waiting(own.clone()) });
            }
            if self.is_invited_elsewhere(&own.account) {
                return Ok(stay());
            }
        }
        if let Some(bound) = self.find_bound(own).await? {
            return refuse_owner(&bound).map(|()| Place::At(bound));
        }
        if own.is_some_and(|own| !own.is_stand_in()) {
            return Ok(stay());
        }
        if let Some(record) = own.and_then(|own| own.record.as_ref())
            && let Some(Ok(awaited)) = record.waits_for.as_deref().map(EmailAddress::parse)
            && let Some(wanted) = self.lock_holder(&awaited).await?
            && wanted.account.is_in_use()
            && !wanted.has_active_user()
            && domain_claim::may_act(self.tx, self.directory.id, &wanted.account).await?
        {
            return Ok(Place::Waiting(wanted));
        }
        let Some(holder) = self.lock_holder(&self.address()?).await? else { return Ok(stay()) };
        // A root's directory must not learn which address is the owner's.
        if self.is_closed(&holder.account).await?
            || self.directory.root_id.is_some() && !self.after.active
        {
            return Ok(Place::Waiting(holder));
        }
        refuse_owner(&holder)?;
        Ok(match holder.account.status {
            // The account may be a successor's, so an inactive user gets none by its address.
            _ if !self.after.active => Place::Waiting(holder),
            _ if holder.account.is_in_use() || holder.has_active_user() => Place::Waiting(holder),
            // A stand-in takes the invitations over instead, and so keeps its `id`.
            Status::Invited if own.is_some() => stay(),
            Status::Invited | Status::Active => Place::At(holder),
            // An unused leaver's account gives way, so that no two users share an `id`.
            Status::Suspended => stay(),
        })
    }

    /// Returns the address for the account, or the refusal of a record without one.
    pub(super) fn address(&self) -> Result<EmailAddress, Refusal> {
        let detail = "Neither an email nor the userName is a valid address at one of the domains.";
        let address = scim_user::address_of(self.after, self.domains);
        Ok(address.ok_or(scim::Error::invalid_value(detail))?)
    }

    pub(super) async fn lock_holder(
        &self,
        email: &EmailAddress,
    ) -> Result<Option<Candidate>, Refusal> {
        Ok(Candidate::lock(self.tx, self.directory.id, user::of_email(email)).await?)
    }

    /// Refuses an account that is another directory's by now, or that stays outside the domains.
    async fn require_reach(&self, own: &Candidate) -> Result<(), Refusal> {
        if own.account.is_at(self.domains)
            || own.is_stand_in()
            || self.address().is_ok()
                && domain_claim::may_act(self.tx, self.directory.id, &own.account).await?
        {
            return Ok(());
        }
        let detail = "The account's email address is no longer at the directory's domains. \
            Stop provisioning this user, or have the platform owner add its domain again.";
        Err(scim::Error::new(403, detail).into())
    }

    fn is_closed_by_identifier(&self, own: &Candidate) -> Result<bool, Refusal> {
        let is_other = differ(own.stable_id()?.as_deref(), self.after.external_id.as_deref());
        Ok(is_other && self.directory.requires_equal_ids() && !own.is_stand_in())
    }

    /// Returns true if the user has the account's stable identifier, or is bound and has not changed it.
    fn keeps_binding(&self, own: &Candidate) -> Result<bool, Refusal> {
        let sent = self.after.external_id.as_deref();
        let bound = own.stable_id()?;
        let subject = own.account.subject_at(self.directory.id);
        let has_changed = match (&bound, sent) {
            (Some(bound), Some(sent)) => stable(sent).as_ref() != Some(bound),
            _ => self.directory.requires_equal_ids() && differ(subject, sent),
        };
        Ok(are_equal(bound.as_deref(), sent)
            || are_equal(subject, sent)
            || own.has_active_user() && own.account.is_active_at(self.directory.id) && !has_changed)
    }

    /// Returns true if the holder or a manager has said that this account is the user's.
    async fn is_granted(&self, own: &Candidate) -> Result<bool, Refusal> {
        Ok(self.find_granted().await? == Some(own.account.id))
    }

    pub(super) async fn find_granted(&self) -> Result<Option<kernel::Uuid>, Refusal> {
        if let Write::Bind { account, .. } = self.write {
            return Ok(Some(account));
        }
        let now = self.call.identity.clock.now();
        Ok(vouches::find_account(self.tx, &self.claimant(), now).await?.map(|account| account.id))
    }

    /// Locks another account to which the user has a binding, and that has room for it.
    async fn find_bound(&self, own: Option<&Candidate>) -> Result<Option<Candidate>, Refusal> {
        let directory = self.directory.id;
        let sent = self.after.external_id.as_deref().unwrap_or_default();
        let identified = find_identified(self.tx, directory, sent).await?;
        let identified =
            identified.iter().filter(|found| !found.is_stand_in()).map(|found| found.account.id);
        let mut others = Vec::from_iter(self.find_granted().await?.into_iter().chain(identified));
        others.retain(|id| own.is_none_or(|own| own.account.id != *id));
        for id in others {
            let locked = Candidate::lock(self.tx, directory, user::Entity::find_by_id(id)).await?;
            if let Some(found) = locked
                && (!found.has_active_user() || self.replaces_user_of(&found.account).await?)
            {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    /// Returns true if a manager has said that this user and the account's bound one are the same person.
    ///
    /// A provider that has created a user again may never send the earlier one, not even to deactivate it.
    async fn replaces_user_of(&self, account: &user::Model) -> Result<bool, Refusal> {
        let now = self.call.identity.clock.now();
        Ok(account.is_active_at(self.directory.id)
            && vouches::is_for_person(self.tx, &self.claimant(), account.id, now).await?)
    }
}

fn refuse_owner(Candidate { account, .. }: &Candidate) -> Result<(), Refusal> {
    if account.is_platform_owner {
        let error = scim::Error::new(403, "SCIM cannot provision the platform owner.");
        return Err(Refusal::because_of(account.id, error));
    }
    Ok(())
}
