use api::identity::v1::{
    ConflictDecision, DirectoryConflictKind as Kind, IdentifierRelation,
    ResolveDirectoryConflictRequest, ResolveDirectoryConflictResponse, UserChange,
};
use db::{
    Connection, Transaction,
    migration::{Feature, is_blocked},
};
use kernel::{EmailAddress, Fields, Malformed, Uuid, parse_id};
use sea_orm::{
    ActiveModelTrait as _, ColumnTrait as _, EntityTrait as _, IntoActiveModel as _,
    QueryFilter as _, QuerySelect as _,
};
use service::Caller;

use super::decisions;
use crate::{
    Identity,
    accounts::users::suspension::add_cause,
    authentication::{
        authenticators::sign_in_methods::remove_links, factors::reset_state,
        passwords::hashing::random_hash,
    },
    entity::{
        directory, directory_binding,
        directory_conflict::{Column, Entity, Model},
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
        permissions::require_owner,
    },
    sso_and_scim::{directories, scim_provisioning},
};

/// Accounts that swap their addresses in one decision about a directory's conflict.
const MAX_SWAP_ACCOUNTS: usize = 10;

/// Decides a conflict, so that the next attempt of the directory or the person succeeds.
///
/// The refused request is not repeated: the person may have left since, and the directory could not have said so.
///
/// Only the platform owner may do this. Events: `identity.user.changed.v1`, `identity.session.logout.v1`, or
/// `identity.directory.changed.v1`.
pub(crate) async fn resolve(
    identity: &Identity,
    caller: &Caller,
    request: ResolveDirectoryConflictRequest,
) -> Result<ResolveDirectoryConflictResponse, Error> {
    let decision = request.decision();
    let ResolveDirectoryConflictRequest { id, decision: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    if decision == ConflictDecision::Unspecified {
        let expected =
            Malformed("same_person, different_person, separate_identifiers or new_identifiers");
        return Err(Fields::rejected("decision", expected).into());
    }
    let is_same = decision == ConflictDecision::SamePerson;
    require_owner(identity, caller).await?;
    let database = identity.database.read();
    let found = Entity::find_by_id(id).one(database).await?.ok_or(Error::ConflictNotFound)?;
    let Model { directory_id, account_id, .. } = found;
    let account = user::Entity::find_by_id(account_id).one(database).await?;
    let account = account.ok_or(Error::ConflictNotFound)?;
    let effect = effect_of(database, &found, &account, decision).await?;

    if matches!(effect, Effect::ChangeDirectory | Effect::TakeRecord(_))
        && is_blocked(database, Feature::ConflictDecisions).await?
    {
        return Err(Error::UpgradeInProgress);
    }
    if effect == Effect::Deactivate {
        let deactivated =
            scim_provisioning::people::deactivate(identity, directory_id, account_id).await;
        deactivated.map_err(|error| Error::Internal(error.detail.to_owned()))?;
    }
    // The groups go first: any failure then leaves the conflict open, and repeating the decision completes it.
    if matches!(effect, Effect::Retire { has_record: true }) {
        scim_provisioning::leave_groups(identity, directory_id, account_id).await?;
    }
    if let Effect::TakeRecord(from) = effect {
        scim_provisioning::copy_groups(identity, directory_id, from, account_id).await?;
    }

    let tx = identity.database.begin().await?;
    let directory = directory::lock(&tx, directory_id).await?.ok_or(Error::ConflictNotFound)?;
    let account = user::lock(&tx, account_id).await?.ok_or(Error::ConflictNotFound)?;
    let conflict = Entity::find_by_id(id).lock_exclusive().one(&*tx).await?;
    let conflict = conflict.ok_or(Error::ConflictNotFound)?;
    // A deactivation has ended the conflict's cause by now.
    if effect != Effect::Deactivate
        && effect != effect_of(&tx, &conflict, &account, decision).await?
    {
        return Err(Error::ConflictNotResolved);
    }
    let mut change = Change { identity, tx: &tx, caller, is_same, account, ended: Vec::new() };
    match effect {
        Effect::ChangeDirectory => {
            change.change_directory(directory, &conflict, decision).await?;
            tx.commit().await?;
            return Ok(ResolveDirectoryConflictResponse {});
        }
        Effect::HandOver => change.same_person(&directory, &conflict).await?,
        Effect::TakeRecord(from) => {
            change.same_person(&directory, &conflict).await?;
            change.take_record(&directory, from).await?;
        }
        Effect::Move(email) => change.take_address(email).await?,
        Effect::Retire { .. } => change.retire(directory_id).await?,
        Effect::Deactivate | Effect::Keep => {}
    }
    change.save(UserChange::Updated, "directory_conflict").await?;
    let ended = change.ended;
    let decided = Model {
        is_same_person: Some(is_same),
        claimant_name: String::new(),
        claimant_email: String::new(),
        claimant_id: String::new(),
        account_email: String::new(),
        attempted_at: identity.clock.now(),
        ..conflict
    };
    // A conflict has gone with its `own_account`, if that was removed.
    let update = Entity::update_many().set(decided.into_active_model().reset_all());
    update.filter(Column::Id.eq(id)).exec(&*tx).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(ResolveDirectoryConflictResponse {})
}

/// The effect of a decision on the account in question.
#[derive(PartialEq, Eq)]
enum Effect {
    HandOver,
    /// It is handed over, and gets the SCIM record of this unused account.
    TakeRecord(Uuid),
    /// The decision is about all accounts of the directory.
    ChangeDirectory,
    Keep,
    Move(EmailAddress),
    Retire {
        has_record: bool,
    },
    Deactivate,
}

/// Returns the effect of a decision. Fails if the conflict is not open, or does not allow the decision.
async fn effect_of(
    connection: &Connection,
    conflict: &Model,
    account: &user::Model,
    decision: ConflictDecision,
) -> Result<Effect, Error> {
    if !conflict.is_open(connection, account).await? {
        return Err(Error::ConflictNotFound);
    }
    if !decisions::offered(connection, conflict, account).await?.contains(&decision) {
        return Err(Error::ConflictNotResolved);
    }
    let is_same = match decision {
        ConflictDecision::SamePerson => true,
        ConflictDecision::DifferentPerson => false,
        _ => return Ok(Effect::ChangeDirectory),
    };
    let new_address = match (conflict.kind(), is_same) {
        (Kind::LateDelete, true) => return Ok(Effect::Deactivate),
        (_, true) => {
            return Ok(conflict.own_account_id.map_or(Effect::HandOver, Effect::TakeRecord));
        }
        (Kind::Alias | Kind::LateDelete, false) => return Ok(Effect::Keep),
        (_, false) if conflict.is_predecessor(account) => return Ok(Effect::Keep),
        // A colleague who was only renamed stays in.
        (Kind::FormerAddress, false) => scim_user::new_address(connection, account).await?,
        (_, false) => None,
    };
    let record = scim_user::Entity::find_by_id((account.id, conflict.directory_id));
    let has_record = record.one(connection).await?.is_some();
    Ok(new_address.map_or(Effect::Retire { has_record }, Effect::Move))
}

/// The changes of a locked account.
struct Change<'a> {
    identity: &'a Identity,
    tx: &'a Transaction,
    caller: &'a Caller,
    is_same: bool,
    account: user::Model,
    /// The sessions that have ended.
    ended: Vec<Uuid>,
}

impl Change<'_> {
    /// Stores a decision about all identifiers of a locked directory. The conflicts that it covers lose their cause.
    async fn change_directory(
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
            let have_both_changed = decisions::have_both_changed(conflict, known);
            directory.subject_generation += i32::from(have_both_changed || conflict.is_sso);
            directory.external_id_generation += i32::from(have_both_changed || !conflict.is_sso);
            "new_identifiers"
        };
        Entity::delete_by_id(conflict.id).exec(&**tx).await?;
        Ok(directories::save_change(identity, tx, caller, directory, field).await?)
    }

    /// Removes the unused account `from`, and gives this one its SCIM record. The directory has sent that as active.
    async fn take_record(&mut self, directory: &directory::Model, from: Uuid) -> Result<(), Error> {
        let Self { identity, tx, caller, .. } = *self;
        let id = self.account.id;
        let now = identity.clock.now();
        let unused = user::lock(tx, from).await?;
        let stored = scim_user::Entity::find_by_id((from, directory.id)).one(&**tx).await?;
        let (unused, stored) = unused.zip(stored).ok_or(Error::ConflictNotFound)?;
        remove_user(tx, &unused, RemovalReason::ReplacedBy(id), now).await?;
        publish_change(identity, tx, from, UserChange::Disposed, Some(caller), Some(id)).await?;

        let record = scim::User { active: true, ..stored.parse_record()? };
        let row =
            scim_user::Model { user_id: id, updated_at: now, ..stored }.with_record(&record)?;
        directory_binding::provision(&mut self.account, directory.id, now);
        directory_binding::save_record(tx, directory, &self.account, None, &row).await?;
        self.save(UserChange::Updated, "provisioned_by_id").await
    }

    async fn same_person(
        &mut self,
        directory: &directory::Model,
        conflict: &Model,
    ) -> Result<(), Error> {
        let Self { identity, tx, .. } = *self;
        let id = self.account.id;
        self.account.given_up_email = None;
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
        let has_old_link = conflict.is_sso || conflict.kind() == Kind::Successor;
        if has_old_link && self.account.subject_at(directory.id).is_some() {
            if conflict.is_sso {
                directory_binding::link(
                    tx,
                    directory,
                    &mut self.account,
                    &conflict.claimant_id,
                    true,
                )
                .await?;
            } else {
                // The person may have a new subject too. Their next sign-in links them again.
                let unlinked =
                    directory_binding::unlink(tx, user::Column::Id.eq(id), identity.clock.now());
                self.account = unlinked.await?.pop().ok_or(Error::UserNotFound)?;
            }
            self.save(UserChange::Updated, "directory_id").await?;
            self.ended.extend(identity.end_directory_sessions(tx, &[id]).await?);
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

    /// Suspends the account, frees its address, and deletes its SCIM record and its linked identities.
    async fn retire(&mut self, directory: Uuid) -> Result<(), Error> {
        let id = self.account.id;
        // A leaver keeps their identifier, by which the directory can bring them back.
        if !self.account.has_cause(Cause::Directory) {
            directory_binding::note_leaver(&mut self.account, None)?;
        }
        self.suspend().await?;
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
    async fn take_address(&mut self, email: EmailAddress) -> Result<(), Error> {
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

    async fn save(&mut self, change: UserChange, field: &str) -> Result<(), Error> {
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
