//! The one way in which a SCIM user is stored: find its [place](super::placement), and then bind it or let it wait.
//!
//! A write locks the directory and then the account. So the requests for one user run one after another, and the
//! domains cannot change in between.

use db::Transaction;
use kernel::Uuid;
use scim::UserChange;
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QuerySelect as _, sea_query::LockType,
};

use super::{
    Call, deactivation, groups,
    outcome::{Refusal, UNAUTHENTICATED},
    placement::Place,
};
use crate::{
    entity::{
        directory,
        directory_conflict::{self, Claimant},
        directory_domain,
        scim_user::{self, Column, Model, caseless_hash},
        user,
    },
    foundation::{bindings::Candidate, events::Actor, standings::Standings},
};

const USER_NAME_TAKEN: scim::Error = scim::Error::uniqueness("Another user has this userName.");

#[derive(Clone, Copy)]
pub(super) enum Write<'a> {
    Create(&'a scim::User),
    Change(Uuid, &'a UserChange),
    Deactivate(Uuid),
    /// Deactivates the user, and ends the account's own ways in. The caller then deletes the record.
    Close(Uuid),
    /// Looks for the user's account again.
    Match(Uuid),
    /// Binds the user to the account whose holder has signed in with the user's address.
    Bind {
        user: Uuid,
        account: Uuid,
    },
}

/// A record that is being stored.
pub(super) struct Update<'a> {
    pub call: &'a Call<'a>,
    pub tx: &'a Transaction,
    pub directory: &'a directory::Model,
    pub domains: &'a [String],
    /// For a root's own directory: the standings of the accounts that this write may take.
    pub standings: &'a Standings,
    pub write: Write<'a>,
    /// `None` for a new user.
    pub before: Option<&'a scim::User>,
    pub after: &'a scim::User,
}

/// The result of a write.
#[derive(Default)]
pub(super) struct Written {
    pub row: Model,
    /// The sessions that have ended.
    pub ended: Vec<Uuid>,
    /// For the request log: what was left unchanged, or else what has happened to the account.
    pub detail: &'static str,
    /// The conflict that the user has from now on.
    pub conflict: Option<directory_conflict::Model>,
    /// The address that the account has given up.
    pub freed: Option<String>,
    /// The account as the deactivation has left it, if it was unused until then.
    pub unused_leaver: Option<user::Model>,
}

/// The end of one transaction.
enum Attempt {
    Done(Box<Written>),
    /// This account still has the groups of an earlier user, which the provider would never remove.
    Ungroup(Uuid),
    /// The write needs the standings of these accounts in this root.
    Ask(Uuid, Vec<Uuid>),
    /// Another request has just created the account.
    Again,
}

/// Stores a user, all or nothing.
pub(super) async fn run(call: &Call<'_>, write: Write<'_>) -> Result<Written, Refusal> {
    let mut ungrouped = None;
    let mut standings = Standings::default();
    for _ in 0..6 {
        let tx = call.identity.database.begin().await?;
        match Box::pin(attempt(call, &tx, write, ungrouped, &standings)).await? {
            Attempt::Done(mut written) => {
                tx.commit().await?;
                call.identity.mark_ended(&written.ended).await;
                if let Some(leaver) = &written.unused_leaver
                    && deactivation::vacate(call.identity, leaver).await?
                {
                    written.freed = Some(leaver.email.clone());
                }
                return Ok(*written);
            }
            Attempt::Ungroup(account) => {
                drop(tx);
                groups::leave_groups(call.identity, call.directory, account).await?;
                ungrouped = Some(account);
            }
            Attempt::Ask(root, accounts) => {
                drop(tx);
                standings.add(call.identity, root, &accounts).await?;
            }
            Attempt::Again => {}
        }
    }
    Err(scim::Error::new(503, "The account keeps changing. Try again later.").into())
}

async fn attempt(
    call: &Call<'_>,
    tx: &Transaction,
    write: Write<'_>,
    ungrouped: Option<Uuid>,
    standings: &Standings,
) -> Result<Attempt, Refusal> {
    let (directory, domains) = lock_directory(tx, call.directory).await?;
    let (own, before, mut after) = match write {
        Write::Create(record) => (None, None, record.clone()),
        Write::Change(id, change) => {
            let (own, before) = lock_user(call, tx, id).await?;
            let after = change.apply(&before)?;
            (Some(own), Some(before), after)
        }
        Write::Deactivate(id) | Write::Close(id) => {
            let (own, before) = lock_user(call, tx, id).await?;
            (Some(own), Some(before.clone()), scim::User { active: false, ..before })
        }
        Write::Match(id) | Write::Bind { user: id, .. } => {
            let (own, before) = lock_user(call, tx, id).await?;
            (Some(own), Some(before.clone()), before)
        }
    };
    let keeps_user_name = require_user_name(call, tx, before.as_ref(), &mut after).await?;
    let before = before.as_ref();
    let domains = &domains;
    let update = Update {
        call,
        tx,
        directory: &directory,
        domains,
        standings,
        write,
        before,
        after: &after,
    };
    let unasked = update.find_unasked(own.as_ref()).await?;
    if let Some(root) = directory.root_id.filter(|_| !unasked.is_empty()) {
        return Ok(Attempt::Ask(root, unasked));
    }

    let mut written = match update.find_place(own.as_ref()).await? {
        Place::Waiting(wanted) => update.wait(own.clone(), &wanted).await?,
        Place::New => {
            let Some(new) = update.create_account().await? else { return Ok(Attempt::Again) };
            update.bind(None, new).await?
        }
        Place::At(target) => {
            let id = target.account.id;
            let is_new_there = own.as_ref().is_none_or(|own| own.account.id != id);
            let had_user =
                target.record.is_some() || target.account.provisioned_by == Some(call.directory);
            if is_new_there && had_user && ungrouped != Some(id) {
                return Ok(Attempt::Ungroup(id));
            }
            update.bind(own.clone(), target).await?
        }
    };
    if !after.active && before.is_none_or(|before| before.active) {
        let ended = update.reach_addresses(written.row.user_id, own).await?;
        written.ended.extend(ended);
    }
    let claimant = update.claimant();
    let earlier = before.map(|before| Claimant::of_record(call.directory, domains, before));
    if let Some(earlier) = earlier.filter(|earlier| earlier.hash() != claimant.hash()) {
        // A vouch for the earlier address is not this user's to use up.
        directory_conflict::settle(tx, &Claimant { is_active: false, ..earlier }, None).await?;
    }
    directory_conflict::settle(tx, &claimant, written.conflict.take()).await?;
    if keeps_user_name {
        written.detail = "The user is inactive, and keeps their userName: the new one is taken.";
    }
    Ok(Attempt::Done(Box::new(written)))
}

/// Refuses a `userName` that another user has. A deactivation must not be lost, so it keeps the earlier one instead,
/// and this returns true.
async fn require_user_name(
    call: &Call<'_>,
    tx: &Transaction,
    before: Option<&scim::User>,
    after: &mut scim::User,
) -> Result<bool, Refusal> {
    let hash = caseless_hash(&after.user_name);
    if before.is_some_and(|before| caseless_hash(&before.user_name) == hash) {
        return Ok(false);
    }
    let holder = scim_user::of(call.directory).filter(Column::UserNameHash.eq(hash));
    match (holder.one(&**tx).await?, before) {
        (None, _) => Ok(false),
        (Some(_), Some(before)) if !after.active => {
            after.user_name.clone_from(&before.user_name);
            Ok(true)
        }
        (Some(holder), _) => Err(Refusal::because_of(holder.user_id, USER_NAME_TAKEN)),
    }
}

/// Returns a directory with its domains. Until the end of the transaction, nobody changes these, or deletes it.
pub(super) async fn lock_directory(
    tx: &Transaction,
    id: Uuid,
) -> Result<(directory::Model, Vec<String>), Refusal> {
    let found = directory::by_id(id).lock(LockType::KeyShare).one(&**tx).await?;
    Ok((found.ok_or(UNAUTHENTICATED)?, directory_domain::of(tx, id).await?))
}

async fn lock_user(
    call: &Call<'_>,
    tx: &Transaction,
    id: Uuid,
) -> Result<(Candidate, scim::User), Refusal> {
    let own = Candidate::lock(tx, call.directory, user::Entity::find_by_id(id)).await?;
    let own = own.ok_or(scim::Error::not_found())?;
    let record = own.record.as_ref().ok_or(scim::Error::not_found())?.parse_record()?;
    Ok((own, record))
}

impl Update<'_> {
    pub(super) fn claimant(&self) -> Claimant {
        Claimant::of_record(self.directory.id, self.domains, self.after)
    }

    pub(super) fn actor(&self) -> Actor<'static> {
        Actor::Directory(self.directory.id)
    }

    /// Returns the row that stores the record for an account. `stored` is the user's row so far.
    pub(super) fn row(&self, stored: Option<&Model>, account: Uuid) -> Result<Model, Refusal> {
        let clock = &self.call.identity.clock;
        let blank = || Model::new(clock, self.directory.id, account);
        let mut row = stored.cloned().unwrap_or_else(blank).with_record(self.after)?;
        if self.before != Some(self.after) {
            row.updated_at = clock.now();
        }
        Ok(Model { user_id: account, waits_for: None, ..row })
    }
}
