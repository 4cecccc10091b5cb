//! A deactivation always reaches somebody: the user's own account, and once those at the user's addresses.
//!
//! A suspension ends the account's sessions in the same transaction.

use std::{collections::BTreeSet, time::Duration};

use api::identity::v1::DirectoryConflictKind as Kind;
use db::DbErr;
use kernel::Uuid;
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};

use super::{
    outcome::Refusal,
    user_writes::{Update, Write, Written},
};
use crate::{
    Identity,
    accounts::users::{removal::unused_accounts, suspension::add_cause},
    authentication::{
        authenticators::sign_in_methods::remove_links, passwords::hashing::random_hash,
    },
    domain::identifiers::differ,
    entity::{
        directory_binding, directory_conflict, directory_domain, domain_claim,
        scim_user::addresses_at,
        user::{self, Cause, Column},
    },
    foundation::{
        bindings::{Candidate, find_identified},
        links::revocation,
    },
};

/// Internal: time for which the answer to a deactivation waits to learn whether an unused account has direct rights.
const RIGHTS_TIMEOUT: Duration = Duration::from_secs(2);

impl Update<'_> {
    /// Suspends the account to which the inactive user was last bound.
    pub(super) async fn deactivate(
        &self,
        account: &mut user::Model,
        written: &mut Written,
    ) -> Result<(), Refusal> {
        let directory = self.directory.id;
        if self.reaches_only_root(account) {
            written.detail = "The account is not suspended, but has no access to the organisation.";
            // A provider that repeats itself must not overrule an administrator who has resumed them.
            if self.before.is_none_or(|before| before.active) {
                self.give_up_unused(account).await?;
                self.report_root_leaver(account).await?;
            }
            return Ok(());
        }
        if directory_domain::holder(self.tx, account)
            .await?
            .is_some_and(|holder| holder != directory)
        {
            return self.release(account, written).await;
        }
        // Staff have separated an account outside the domains, perhaps to resume it.
        let is_repeated = self.before.is_some_and(|before| !before.active);
        if is_repeated && !account.is_at(self.domains) && account.provisioned_by != Some(directory)
        {
            return Ok(());
        }
        let is_created = account.status == user::Status::Invited;
        let was_unused = !account.is_in_use();
        let was_deactivated = account.has_cause(Cause::Directory);
        if domain_claim::may_act(self.tx, directory, account).await? {
            self.adopt(account).await?;
        }
        // If the identifier has changed, the name is another person's. The account remains the first person's.
        let stable_id = written.row.bound_external_id.as_deref();
        if was_unused && !differ(stable_id, self.after.external_id.as_deref()) {
            self.follow_name(account, true).await?;
        }
        if !was_deactivated || self.before.is_none() {
            written.detail = "The account was deactivated.";
            written.ended = self.suspend_leaver(account, stable_id).await?;
        }
        if is_created {
            let vacant = user::Model { vacated_at: account.suspended_at, ..account.clone() };
            user::save(self.tx, account, &vacant).await?;
        } else if was_unused && !was_deactivated {
            written.unused_leaver = Some(account.clone());
        }
        if let Write::Close(_) = self.write {
            written.detail = "The account is deactivated, and has no password.";
            self.close(account).await?;
        }
        Ok(())
    }

    /// Suspends the account of a user who had this identifier. Returns the sessions that have ended.
    pub(super) async fn suspend_leaver(
        &self,
        account: &mut user::Model,
        stable_id: Option<&str>,
    ) -> Result<Vec<Uuid>, Refusal> {
        let before = account.clone();
        directory_binding::note_leaver(account, stable_id);
        directory_binding::end_address_subject(account, self.directory.id);
        user::save(self.tx, &before, account).await?;
        directory_conflict::settle_leaver(self.tx, account.id).await?;
        Ok(add_cause(self.call.identity, self.tx, account, self.actor()).await?)
    }

    /// Ends a leaver's own ways into their account.
    pub(super) async fn close(&self, account: &mut user::Model) -> Result<(), Refusal> {
        remove_links(self.call.identity, self.tx, account, Some(self.actor())).await?;
        if account.has_own_way_in() || !account.recovery_email.is_empty() {
            account.remove_password(random_hash()?, self.call.identity.clock.now());
            self.save(account, &["has_password"]).await?;
        }
        Ok(())
    }

    /// Ends the provisioning of an account whose domain another directory has, and with it the roles that groups gave.
    ///
    /// The person has either gone with the domain, or left. Only the domain's new directory knows which, so from now on
    /// they get in only through that.
    async fn release(
        &self,
        account: &mut user::Model,
        written: &mut Written,
    ) -> Result<(), Refusal> {
        written.detail = "The account has left the directory's domains, so it is not suspended. \
            Its group roles end, and it signs in only with SSO.";
        // A leaver stays this directory's. Otherwise only an administrator could lift the deactivation, and not the
        // directory that has the domain now.
        if !account.is_active_at(self.directory.id) {
            return Ok(());
        }
        if account.has_own_way_in() {
            self.close(account).await?;
            let identity = self.call.identity;
            revocation::end_all(self.tx, account.id, identity.clock.now()).await?;
            written.ended = identity.end_sessions(self.tx, account.id, None).await?;
        }
        directory_binding::release(account);
        self.save(account, &["provisioned_by_id"]).await
    }

    /// Stops the other accounts that may be the leaver's. `own` holds the user, and `earlier` has held it so far.
    ///
    /// An account in use is suspended, with a conflict. An unused one is held. One that has another active user stays
    /// as it is, and gets a conflict only if the leaver had no account. Returns the sessions that have ended.
    pub(super) async fn reach_addresses(
        &self,
        own: Uuid,
        earlier: Option<Candidate>,
    ) -> Result<Vec<Uuid>, Refusal> {
        let had_no_account = earlier.as_ref().is_some_and(Candidate::is_stand_in);
        let awaited = earlier.and_then(|earlier| earlier.record?.waits_for);
        let directory = self.directory.id;
        let sent = self.after.external_id.as_deref().unwrap_or_default();
        let identified = find_identified(self.tx, directory, sent).await?;
        let mut ids = BTreeSet::from_iter(identified.iter().map(|found| found.account.id));
        let holders = db::by_keys::<user::Entity, _>(
            self.tx,
            &[Column::Email],
            self.addresses().into_iter().chain(awaited),
        );
        ids.extend(holders.all(&**self.tx).await?.iter().map(|account| account.id));
        ids.remove(&own);

        let mut ended = Vec::new();
        for id in ids {
            let locked = Candidate::lock(self.tx, directory, user::Entity::find_by_id(id)).await?;
            let Some(Candidate { mut account, .. }) = locked.filter(|found| !found.is_stand_in())
            else {
                continue;
            };
            if self.reaches_only_root(&account) && !account.is_active_at(directory) {
                self.report_root_leaver(&account).await?;
                continue;
            }
            if account.is_platform_owner
                || account.is_deactivated_by(directory)
                || !domain_claim::may_act(self.tx, directory, &account).await?
            {
                continue;
            }
            if account.is_active_at(directory) {
                if had_no_account {
                    self.ask_whether_left(Kind::LateDelete, &account).await?;
                }
                continue;
            }
            if !account.is_in_use() {
                user::save(self.tx, &account, &user::Model { is_held: true, ..account.clone() })
                    .await?;
                continue;
            }
            ended.extend(self.suspend_leaver(&mut account, None).await?);
            self.ask_whether_left(Kind::Deactivation, &account).await?;
        }
        Ok(ended)
    }

    async fn ask_whether_left(&self, kind: Kind, account: &user::Model) -> Result<(), DbErr> {
        let clock = &self.call.identity.clock;
        let conflict = directory_conflict::Model::of_leaver(clock, kind, &self.claimant(), account);
        directory_conflict::store(self.tx, conflict).await
    }

    /// Frees the unused accounts that are held at the addresses of a user who becomes active.
    pub(super) async fn free_held(&self) -> Result<(), Refusal> {
        if self.before.is_some_and(|before| !before.active) {
            user::Entity::update_many()
                .col_expr(Column::IsHeld, Expr::value(false))
                .filter(Column::Email.is_in(self.addresses()))
                .exec(&**self.tx)
                .await?;
        }
        Ok(())
    }

    /// Returns the user's addresses at the domains, before and after this write. A provider may rename a leaver.
    fn addresses(&self) -> Vec<String> {
        let records = self.before.into_iter().chain([self.after]).cloned();
        let records = Vec::from_iter(records.map(scim::User::with_original_name));
        records
            .iter()
            .flat_map(|record| addresses_at(record, self.domains))
            .map(String::from)
            .collect()
    }
}

/// Lets an account that was unused until its deactivation stay unused, if it has no direct rights. Returns true then.
///
/// Without an answer from the organisation service, the account counts as in use.
pub(super) async fn vacate(identity: &Identity, leaver: &user::Model) -> Result<bool, DbErr> {
    let asked = unused_accounts::lacks_direct_rights(identity, leaver.id);
    if !matches!(tokio::time::timeout(RIGHTS_TIMEOUT, asked).await, Ok(Ok(true))) {
        return Ok(false);
    }
    let update = user::Entity::update_many()
        .col_expr(Column::VacatedAt, Expr::value(leaver.suspended_at))
        .filter(Column::Id.eq(leaver.id));
    update.exec(identity.database.write()).await.map(|_| true)
}
