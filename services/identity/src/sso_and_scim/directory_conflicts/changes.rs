//! The changes that the decision of a conflict makes.

use api::identity::v1::{
    ConflictDecision, DirectoryConflictKind as Kind, IdentifierRelation, UserChange,
};
use db::Transaction;
use kernel::{EmailAddress, Uuid};
use sea_orm::{
    ActiveModelTrait as _, ColumnTrait as _, EntityTrait as _, IntoActiveModel as _,
    QuerySelect as _,
};
use service::Caller;

use super::decisions;
use crate::{
    Identity,
    accounts::users::suspension::{add_cause, lift_cause},
    authentication::{
        authenticators::sign_in_methods::remove_links, factors::reset_state,
        passwords::hashing::random_hash,
    },
    entity::{
        directory,
        directory_binding::{self, Grounds},
        directory_conflict::{self, Entity, Model},
        former_address,
        former_user::{RemovalReason, remove_user},
        scim_user::{self, given_up_addresses},
        user::{self, Cause, Status},
    },
    error::Error,
    foundation::{
        email_addresses::{free_address, placeholder},
        events::{Actor, publish_change, publish_names},
        links::revocation,
    },
    sso_and_scim::directories,
};

/// Accounts that swap their addresses in one decision about a directory's conflict.
const MAX_SWAP_ACCOUNTS: usize = 10;

/// The changes of a locked account.
pub(super) struct Change<'a> {
    pub identity: &'a Identity,
    pub tx: &'a Transaction,
    pub caller: &'a Caller,
    pub is_same: bool,
    pub account: user::Model,
    /// The sessions that have ended.
    pub ended: Vec<Uuid>,
}

impl Change<'_> {
    /// Stores a decision about all identifiers of a locked directory. The conflicts that it covers lose their cause.
    pub(super) async fn change_directory(
        &self,
        mut directory: directory::Model,
        conflict: &Model,
        decision: ConflictDecision,
    ) -> Result<(), Error> {
        let Self { identity, tx, caller, .. } = *self;
        let field = if decision == ConflictDecision::SeparateIdentifiers {
            directory.identifier_relation = IdentifierRelation::Separate.into();
            "separate_identifiers"
        } else {
            let known = directory_binding::read_identifiers(tx, &directory, &self.account).await?;
            let have_both_changed = directory.identifier_relation() == IdentifierRelation::Same
                || decisions::contradicts_other_kind(conflict, known);
            directory.subject_generation += i32::from(have_both_changed || conflict.is_sso);
            if have_both_changed || !conflict.is_sso {
                directory.external_id_generation += 1;
                scim_user::contests::end_all(tx, directory.id).await?;
            }
            "new_identifiers"
        };
        Entity::delete_by_id(conflict.id).exec(&**tx).await?;
        Ok(directories::save_change(identity, tx, caller, directory, field).await?)
    }

    /// Removes the unused account `from`, and gives this one its SCIM record, as active as it was last sent.
    pub(super) async fn take_record(
        &mut self,
        directory: &directory::Model,
        from: Uuid,
        active: bool,
    ) -> Result<(), Error> {
        let Self { identity, tx, caller, .. } = *self;
        let id = self.account.id;
        let now = identity.clock.now();
        let unused = user::lock(tx, from).await?;
        let stored = scim_user::Entity::find_by_id((from, directory.id)).one(&**tx).await?;
        let (unused, stored) = unused.zip(stored).ok_or(Error::ConflictNotFound)?;
        remove_user(tx, &unused, RemovalReason::ReplacedBy(id), now).await?;
        publish_change(identity, tx, from, UserChange::Disposed, Some(caller), Some(id)).await?;

        let record = scim::User { active, ..stored.parse_record()? };
        let row =
            scim_user::Model { user_id: id, updated_at: now, ..stored }.with_record(&record)?;
        directory_binding::provision(&mut self.account, directory.id, now);
        directory_binding::save_record(tx, directory, &self.account, None, &row).await?;
        self.save(UserChange::Updated, "provisioned_by_id").await
    }

    pub(super) async fn same_person(
        &mut self,
        directory: &directory::Model,
        conflict: &Model,
    ) -> Result<(), Error> {
        let Self { identity, tx, .. } = *self;
        let id = self.account.id;
        self.account.given_up_email = None;
        self.account.doubted_email_hash = None;
        self.account.contested_email_hash = None;
        // Anybody could register an unverified address in the old system, so the password may be a stranger's.
        if self.account.is_email_unverified {
            self.account.remove_password(random_hash()?, identity.clock.now());
            self.account.phone.clear();
            self.save(UserChange::Updated, "has_password").await?;
            self.account.is_email_unverified = false;
            self.save(UserChange::Updated, "email_verified").await?;
            revocation::end_all(tx, id, identity.clock.now()).await?;
            self.ended.extend(reset_state::remove_all(identity, tx, self.account.clone()).await?);
            self.account = user::lock(tx, id).await?.ok_or(Error::UserNotFound)?;
        }
        if conflict.is_sso {
            self.reactivate_after_hand_over(directory.id).await?;
        }
        if conflict.is_sso || conflict.kind() == Kind::Successor {
            self.replace_subject(directory, conflict).await?;
        }
        let email = match conflict.kind() {
            Kind::Renamed => scim_user::new_address(tx, &self.account).await?,
            Kind::Alias => EmailAddress::parse(&conflict.claimant_email).ok(),
            _ => None,
        };
        if let Some(email) = email {
            self.take_address(email).await?;
        }
        // The provider may never send a leaver again.
        if !conflict.is_claimant_active {
            self.suspend().await?;
        }
        Ok(remove_links(identity, tx, &self.account, Some(Actor::Caller(self.caller))).await?)
    }

    /// Replaces the subject of an account with that of a refused sign-in. After SCIM, the next sign-in brings it.
    async fn replace_subject(
        &mut self,
        directory: &directory::Model,
        conflict: &Model,
    ) -> Result<(), Error> {
        let Self { identity, tx, .. } = *self;
        let id = self.account.id;
        if self.account.subject_at(directory.id).is_none() {
            // The next sign-in links the account. A leaver has none until SCIM has found them, which needs the subject.
            if !(conflict.is_sso && self.account.is_deactivated_by(directory.id)) {
                return Ok(());
            }
            self.account.remove_password(random_hash()?, identity.clock.now());
        }
        if conflict.is_sso {
            let subject = &conflict.claimant_id;
            directory_binding::link(tx, directory, &mut self.account, subject, Grounds::Decision)
                .await?;
            directory_conflict::settle(tx, directory.id, conflict.claimant_hash.clone(), Some(id))
                .await?;
        } else if self.account.provisioned_by.is_none() {
            directory_binding::link_without_subject(&mut self.account, directory.id);
        } else {
            let unlinked =
                directory_binding::unlink(tx, user::Column::Id.eq(id), identity.clock.now());
            self.account = unlinked.await?.pop().ok_or(Error::UserNotFound)?;
        }
        self.ended.extend(identity.end_directory_sessions(tx, &[id]).await?);
        self.save(UserChange::Updated, "directory_id").await
    }

    /// Lifts a deactivation by the domain's earlier directory, which can no longer do so. Only SSO then signs in.
    async fn reactivate_after_hand_over(&mut self, directory: Uuid) -> Result<(), Error> {
        let Self { identity, tx, .. } = *self;
        if !self.account.has_cause(Cause::Directory) || self.account.is_deactivated_by(directory) {
            return Ok(());
        }
        self.account.remove_password(random_hash()?, identity.clock.now());
        self.save(UserChange::Updated, "has_password").await?;
        lift_cause(identity, tx, &mut self.account, Actor::Directory(directory)).await?;
        self.release().await
    }

    async fn release(&mut self) -> Result<(), Error> {
        directory_binding::release(self.tx, &mut self.account).await?;
        self.save(UserChange::Updated, "provisioned_by_id").await
    }

    /// Suspends the account, frees its address, and deletes its SCIM record and its linked identities.
    pub(super) async fn retire(&mut self, directory: Uuid) -> Result<(), Error> {
        let id = self.account.id;
        let record = scim_user::Entity::find_by_id((id, directory)).one(&**self.tx).await?;
        // A leaver keeps their identifier, by which the directory can bring them back.
        if !self.account.has_cause(Cause::Directory) {
            directory_binding::note_leaver(&mut self.account, record.as_ref())?;
        }
        let earlier_causes = self.account.causes();
        self.suspend().await?;
        match self.account.provisioned_by {
            // The holder may only have been renamed. As a leaver, they return with the directory's next request.
            Some(by) if by == directory => {
                self.account.suspension_causes = earlier_causes | Cause::Directory as i32
            }
            // A placeholder has no domain, so the domain's earlier directory would reach the account again.
            Some(_) => self.release().await?,
            None => {}
        }
        // That directory would also reach it by its link.
        if self.account.directory_id.is_some_and(|linked| linked != directory) {
            directory_binding::link_without_subject(&mut self.account, directory);
            self.save(UserChange::Updated, "directory_id").await?;
        }
        remove_links(self.identity, self.tx, &self.account, Some(Actor::Caller(self.caller)))
            .await?;
        self.set_address(placeholder(id)).await?;
        Ok(directory_binding::delete_records(self.tx, directory, &[id]).await?)
    }

    async fn suspend(&mut self) -> Result<(), Error> {
        if self.account.status != Status::Suspended {
            let by = Actor::Caller(self.caller);
            self.ended.extend(add_cause(self.identity, self.tx, &mut self.account, by).await?);
        }
        Ok(())
    }

    /// Moves the account. Accounts that swap addresses with it move too, because none of them could move first.
    pub(super) async fn take_address(&mut self, email: EmailAddress) -> Result<(), Error> {
        let others = self.lock_swap(email.clone()).await?;
        if !others.is_empty() {
            let aside = user::Model { email: placeholder(self.account.id), ..self.account.clone() };
            aside.into_active_model().reset_all().update(&**self.tx).await?;
        }
        for (account, email) in others.into_iter().rev() {
            let mut other = Self { account, is_same: false, ended: Vec::new(), ..*self };
            other.set_address(email.into()).await?;
        }
        free_address(self.identity, self.tx, &email, self.account.id).await?;
        self.set_address(email.into()).await
    }

    /// Returns the holder of `wanted` with their new address, then that one's holder, and so on. Empty unless the last
    /// one gets this account's address.
    async fn lock_swap(
        &self,
        mut wanted: EmailAddress,
    ) -> Result<Vec<(user::Model, EmailAddress)>, Error> {
        let mut others = Vec::new();
        while others.len() + 1 < MAX_SWAP_ACCOUNTS
            && let Some(holder) = user::of_email(&wanted).lock_exclusive().one(&**self.tx).await?
            && !holder.is_disputed()
            && given_up_addresses::is_address_given_up(self.tx, &holder).await?
            && let Some(next) = scim_user::new_address(self.tx, &holder).await?
        {
            others.push((holder, next.clone()));
            if next.as_str() == self.account.email {
                return Ok(others);
            }
            wanted = next;
        }
        Ok(Vec::new())
    }

    async fn set_address(&mut self, email: String) -> Result<(), Error> {
        let now = self.identity.clock.now();
        revocation::end_sent_to(self.tx, self.account.id, &self.account.email, now).await?;
        self.account.email = email;
        self.save(UserChange::Email, "email").await
    }

    pub(super) async fn save(&mut self, change: UserChange, field: &str) -> Result<(), Error> {
        let Self { identity, tx, caller, .. } = *self;
        self.account.updated_at = self.account.next_update(identity.clock.now());
        former_address::record_lost(tx, &self.account, identity.clock.now()).await?;
        self.account.clone().into_active_model().reset_all().update(&**tx).await?;
        let mut fields = vec![field.to_owned()];
        if change == UserChange::Email && !self.is_same {
            fields.push("reassigned_email".to_owned());
        }
        Ok(publish_names(identity, tx, change, self.account.id, fields, Some(caller)).await?)
    }
}
