//! A deactivation or deletion suspends the leaver's account, which ends its sessions in the same transaction.

use api::identity::v1::{DirectoryConflictKind, UserChange};
use db::Transaction;
use kernel::Uuid;

use super::{
    Call,
    account_updates::Update,
    outcome::{Refusal, Reply},
};
use crate::{
    accounts::users::suspension::add_cause,
    authentication::{
        authenticators::sign_in_methods::remove_links, passwords::hashing::random_hash,
    },
    entity::{
        directory_binding, directory_conflict, domain_claim,
        scim_user::addresses_at,
        user::{self, Cause, Status},
    },
    error::Error,
    foundation::{candidates::Candidates, email_addresses::free_address, events::Actor},
};

impl Update<'_> {
    /// Suspends the account of an inactive record. Returns the sessions that have ended.
    pub(super) async fn deactivate(&self, account: &mut user::Model) -> Result<Vec<Uuid>, Refusal> {
        let Call { identity, directory, .. } = *self.call;
        if !account.has_cause(Cause::Directory) || self.before.is_none() {
            let before = account.clone();
            directory_binding::note_leaver(account, Some(self.row))?;
            user::save(self.tx, &before, account).await?;
        }
        // Invitations at the leaver's further addresses were meant for them. They pass to the account, and end with it.
        let until_now = self.before.into_iter().filter(|before| before.active);
        let addresses =
            Vec::from_iter(until_now.flat_map(|before| addresses_at(before, self.domains)));
        for email in addresses.iter().filter(|email| Some(*email) != addresses.first()) {
            match free_address(identity, self.tx, email, account.id).await {
                Err(Error::EmailTaken) => {}
                freed => freed?,
            }
        }
        let ended = add_cause(identity, self.tx, account, Actor::Directory(directory)).await?;
        if self.deletes {
            self.close(account).await?;
        }
        Ok(ended)
    }

    /// Ends a leaver's own ways into their account.
    pub(super) async fn close(&self, account: &mut user::Model) -> Result<(), Refusal> {
        let by = Some(Actor::Directory(self.call.directory));
        remove_links(self.call.identity, self.tx, account, by).await?;
        if account.has_own_way_in() || !account.recovery_email.is_empty() {
            account.remove_password(random_hash()?, self.call.identity.clock.now());
            self.save(account, UserChange::Updated, "has_password").await?;
        }
        Ok(())
    }
}

/// Refuses a new user. An inactive one still reports a leaver, so the accounts that may be theirs are suspended.
pub(super) async fn refuse(
    call: &Call<'_>,
    tx: Transaction,
    candidates: &Candidates,
    mut refusal: Refusal,
) -> Result<Reply, Refusal> {
    let leavers = Vec::from_iter(candidates.possible_leavers(&[]));
    if !candidates.claimant.is_active
        && let Some(ended) = suspend_all(call, &tx, &leavers).await?
    {
        tx.commit().await?;
        call.identity.mark_ended(&ended).await;
        refusal.error.detail = if refusal.listed.is_some() {
            "An account that may belong to this inactive user is now suspended, and only an administrator \
            can resume it. The conflict is listed on the directory's page in Usher."
        } else {
            "This inactive user has no address at the domains. The account with their externalId is \
            now suspended, and only an administrator can resume it."
        };
    }
    Err(refusal)
}

/// Returns the second accounts in those of these conflicts that are open.
pub(super) async fn listed_twins(
    tx: &Transaction,
    conflicts: &[directory_conflict::Model],
) -> Result<Vec<Uuid>, Refusal> {
    let mut twins = Vec::new();
    for conflict in
        conflicts.iter().filter(|conflict| conflict.kind() == DirectoryConflictKind::Twins)
    {
        if let Some(account) = user::lock(tx, conflict.account_id).await?
            && account.provisioned_by != Some(conflict.directory_id)
            && conflict.is_open(tx, &account).await?
        {
            twins.push(account.id);
        }
    }
    Ok(twins)
}

/// Suspends accounts that may be a leaver's. Returns the sessions that have ended, or `None`
/// if it suspends nobody.
///
/// Nobody provisions them, so an administrator can resume them.
pub(super) async fn suspend_all(
    call: &Call<'_>,
    tx: &Transaction,
    accounts: &[Uuid],
) -> Result<Option<Vec<Uuid>>, Refusal> {
    let mut ended: Option<Vec<Uuid>> = None;
    for id in accounts {
        if let Some(mut user) = user::lock(tx, *id).await?
            && user.status == Status::Active
            && !user.is_platform_owner
            && domain_claim::may_act(tx, call.directory, &user).await?
        {
            ended.get_or_insert_default().extend(
                add_cause(call.identity, tx, &mut user, Actor::Directory(call.directory)).await?,
            );
        }
    }
    Ok(ended)
}
