//! The changes that a manager's decision makes to an account.

use db::Transaction;
use kernel::{EmailAddress, Uuid};
use sea_orm::{QuerySelect as _, sea_query::LockType};
use service::Caller;

use crate::{
    Identity,
    accounts::users::suspension::{add_cause, lift_cause},
    authentication::{
        authenticators::sign_in_methods::remove_links, factors::reset_state,
        passwords::hashing::random_hash,
    },
    domain::identifiers::{are_equal, differ},
    entity::{
        directory, directory_binding,
        directory_conflict::{self, vouches},
        scim_user,
        user::{self, Cause, Status},
    },
    error::Error,
    foundation::{
        bindings::{self, Candidate},
        directory_managers::Manager,
        email_addresses::{free_address, placeholder},
        events::Actor,
        links::revocation,
    },
    sso_and_scim::scim_provisioning::waiting_users,
};

/// The changes of a locked account.
pub(super) struct Change<'a> {
    identity: &'a Identity,
    tx: &'a Transaction,
    by: Actor<'a>,
    manager: Manager,
    directory: Uuid,
    requires_equal_ids: bool,
    pub account: user::Model,
    /// The sessions that have ended.
    ended: Vec<Uuid>,
}

impl<'a> Change<'a> {
    /// Locks the directory and then the account, as SCIM does. Returns `None` if one of them is gone.
    pub(super) async fn lock(
        identity: &'a Identity,
        tx: &'a Transaction,
        (caller, manager): (&'a Caller, Manager),
        directory: Uuid,
        account: Uuid,
    ) -> Result<Option<Self>, Error> {
        let found = directory::by_id(directory).lock(LockType::KeyShare).one(&**tx).await?;
        let Some((found, account)) = found.zip(user::lock(tx, account).await?) else {
            return Ok(None);
        };
        let requires_equal_ids = found.requires_equal_ids();
        let by = Actor::Caller(caller);
        Ok(Some(Self {
            identity,
            tx,
            by,
            manager,
            directory,
            requires_equal_ids,
            account,
            ended: Vec::new(),
        }))
    }

    /// Records the decision, and returns the sessions that have ended.
    pub(super) async fn finish(mut self) -> Result<Vec<Uuid>, Error> {
        self.save("directory_conflict").await?;
        Ok(self.ended)
    }

    /// Opens the account to the person, or the address, that has this hash.
    pub(super) async fn vouch(&mut self, hash: Vec<u8>) -> Result<(), Error> {
        let Self { identity, tx, directory, .. } = *self;
        let id = self.account.id;
        // Anybody could register an unverified address in the old system, so the password may be a stranger's.
        if self.account.is_email_unverified {
            self.account.remove_password(random_hash()?, identity.clock.now());
            self.account.phone.clear();
            remove_links(identity, tx, &self.account, Some(self.by)).await?;
            self.save("has_password").await?;
            self.account.is_email_unverified = false;
            self.save("email_verified").await?;
            revocation::end_all(tx, id, identity.clock.now()).await?;
            self.ended.extend(reset_state::remove_all(identity, tx, self.account.clone()).await?);
            self.account = user::lock(tx, id).await?.ok_or(Error::UserNotFound)?;
        }
        let is_by_customer = self.manager == Manager::Customer;
        Ok(vouches::store(tx, &identity.clock, directory, id, hash, is_by_customer).await?)
    }

    /// Opens the account to the sign-in that has this hash, and ends its earlier subject.
    pub(super) async fn vouch_for_subject(&mut self, hash: Vec<u8>) -> Result<(), Error> {
        let Self { identity, tx, directory, .. } = *self;
        self.vouch(hash).await?;
        // The domain's earlier directory can no longer lift its deactivation. Only SSO signs in afterwards.
        if self.account.has_cause(Cause::Directory)
            && !self.account.is_deactivated_by(directory)
            && !directory_conflict::has_deactivation(tx, self.account.id).await?
        {
            self.account.remove_password(random_hash()?, identity.clock.now());
            self.save("has_password").await?;
            lift_cause(identity, tx, &mut self.account, Actor::Directory(directory)).await?;
            self.release().await?;
        }
        self.end_subject().await
    }

    /// Opens the account to the SCIM user that has this hash, and ends a subject that contradicts its `externalId`.
    pub(super) async fn vouch_for_user(
        &mut self,
        hash: Vec<u8>,
        external_id: &str,
    ) -> Result<(), Error> {
        self.vouch(hash).await?;
        let known =
            Candidate::read(self.tx, self.directory, self.account.clone()).await?.stable_id()?;
        let subject = self.account.subject_at(self.directory);
        let has_equal_ids = self.requires_equal_ids || are_equal(subject, known.as_deref());
        if has_equal_ids && differ(subject, Some(external_id)) {
            self.end_subject().await?;
        }
        Ok(())
    }

    async fn end_subject(&mut self) -> Result<(), Error> {
        if self.account.subject_at(self.directory).is_none() {
            return Ok(());
        }
        directory_binding::link_without_subject(&mut self.account, self.directory);
        self.ended.extend(self.identity.end_directory_sessions(self.tx, &[self.account.id]).await?);
        self.save("directory_id").await
    }

    /// Ends the suspension or the hold that a deactivation at the account's address has caused.
    pub(super) async fn free(&mut self) -> Result<(), Error> {
        let Self { identity, tx, directory, by, .. } = *self;
        self.account.is_held = false;
        if self.account.has_cause(Cause::Directory) {
            lift_cause(identity, tx, &mut self.account, Actor::Directory(directory)).await?;
        } else if self.account.suspension_causes & Cause::Administrator as i32 == 0 {
            // Without a provisioning, the directory's suspension counts as an administrator's.
            lift_cause(identity, tx, &mut self.account, by).await?;
        }
        Ok(())
    }

    /// Suspends the account, frees its address, and deletes its SCIM user and its linked identities.
    ///
    /// An active user that is not bound to it moves to a stand-in instead, which this returns.
    pub(super) async fn retire(
        &mut self,
        wanted: &Candidate,
        claimant_id: &str,
    ) -> Result<Option<Uuid>, Error> {
        let Self { identity, tx, directory, by, .. } = *self;
        // A leaver keeps their identifier, by which the directory can bring them back.
        if !self.account.has_cause(Cause::Directory) {
            directory_binding::note_leaver(&mut self.account, wanted.stable_id()?.as_deref());
        }
        // The account's user may be the claimant's, whose identifier must never lead here again.
        if self.account.has_left_as(claimant_id) {
            directory_binding::note_leaver(&mut self.account, None);
        }
        let earlier_causes = self.account.causes();
        self.suspend().await?;
        match self.account.provisioned_by {
            // The holder may only have been renamed. As a leaver, they return with the directory's next request.
            Some(id) if id == directory => {
                self.account.suspension_causes = earlier_causes | Cause::Directory as i32;
            }
            // A placeholder has no domain, so the domain's earlier directory would reach the account again.
            Some(_) => self.release().await?,
            None => {}
        }
        // The provider has given the claimant this subject.
        if self.account.subject_at(directory) == Some(claimant_id) {
            self.end_subject().await?;
        }
        // The domain's earlier directory would also reach it by its link.
        if self.account.directory_id.is_some_and(|linked| linked != directory) {
            directory_binding::link_without_subject(&mut self.account, directory);
            self.save("directory_id").await?;
        }
        remove_links(identity, tx, &self.account, Some(by)).await?;
        self.give_up_address(None).await?;
        directory_conflict::settle_leaver(tx, self.account.id).await?;
        let now = identity.clock.now();
        scim_user::delete_all(tx, directory, &[self.account.id], now).await?;
        let is_waiting = wanted.has_active_user() && !wanted.account.is_active_at(directory);
        let Some(record) = wanted.record.clone().filter(|_| is_waiting) else { return Ok(None) };
        Ok(Some(waiting_users::move_to_stand_in(tx, record, now).await?))
    }

    /// Suspends an account in use in the caller's name, so that no directory can lift that.
    pub(super) async fn keep_suspended(&mut self) -> Result<(), Error> {
        if self.account.is_in_use() {
            self.ended.extend(add_cause(self.identity, self.tx, &mut self.account, self.by).await?);
        }
        Ok(())
    }

    pub(super) async fn suspend(&mut self) -> Result<(), Error> {
        if self.account.status != Status::Suspended {
            self.ended.extend(add_cause(self.identity, self.tx, &mut self.account, self.by).await?);
        }
        Ok(())
    }

    /// Moves the account to its new address if that is free, and otherwise to a placeholder. So two accounts can swap.
    pub(super) async fn give_up_address(
        &mut self,
        new: Option<&EmailAddress>,
    ) -> Result<(), Error> {
        let Self { identity, tx, directory, by, .. } = *self;
        let mut email = placeholder(self.account.id);
        if let Some(new) = new {
            match free_address(identity, tx, new, self.account.id).await {
                Ok(()) => email = new.to_string(),
                Err(Error::EmailTaken) => {}
                Err(error) => return Err(error),
            }
        }
        directory_binding::end_address_subject(&mut self.account, directory);
        Ok(bindings::set_address(identity, tx, &mut self.account, email, Some(by)).await?)
    }

    async fn release(&mut self) -> Result<(), Error> {
        directory_binding::release(&mut self.account);
        self.save("provisioned_by_id").await
    }

    async fn save(&mut self, field: &str) -> Result<(), Error> {
        Ok(bindings::save(self.identity, self.tx, &mut self.account, &[field], Some(self.by))
            .await?)
    }
}
