//! Account matching: a directory reaches an account in use only through a binding.
//!
//! A binding is a subject or a SCIM user that is stored on the account. It comes from an equal stable identifier, from
//! the holder's proof, or from a manager's vouch. An address opens only an unused account, and names decide
//! nothing. `docs/admin/account-matching.md` has the rules for operators.

use std::collections::BTreeSet;

use api::identity::v1::UserChange;
use db::{Connection, DbErr, Transaction, by_keys};
use kernel::{EmailAddress, Time, Uuid};
use sea_orm::{
    ActiveModelTrait as _, ColumnTrait as _, ConnectionTrait as _, EntityTrait as _,
    IntoActiveModel as _, QuerySelect as _, QueryTrait as _, Select,
    sea_query::{LockType, UnionType},
};

use super::{
    email_addresses::is_placeholder,
    events::{Actor, publish_as},
    links::revocation,
};
use crate::{
    Identity,
    domain::identifiers::{self, are_equal, differ, spellings},
    entity::{
        directory, directory_binding,
        directory_conflict::{self, Claimant, vouches},
        domain_claim, former_address,
        scim_user::{self, Column as Record, hashes},
        user::{self, Column, Status},
    },
};

/// The most accounts that are read for one identifier.
const MAX_IDENTIFIED: usize = 10;

/// An account, with its SCIM user at one directory.
#[derive(Clone)]
pub(crate) struct Candidate {
    pub account: user::Model,
    pub record: Option<scim_user::Model>,
}

impl Candidate {
    pub(crate) async fn read(
        connection: &Connection,
        directory: Uuid,
        account: user::Model,
    ) -> Result<Self, DbErr> {
        let record = scim_user::Entity::find_by_id((account.id, directory)).one(connection).await?;
        Ok(Self { account, record })
    }

    /// Locks the selected account, and reads its user.
    pub(crate) async fn lock(
        tx: &Transaction,
        directory: Uuid,
        account: Select<user::Entity>,
    ) -> Result<Option<Self>, DbErr> {
        match account.lock(LockType::NoKeyUpdate).one(&**tx).await? {
            Some(account) => Self::read(tx, directory, account).await.map(Some),
            None => Ok(None),
        }
    }

    /// Returns true if the account has an active user, bound or waiting. It cannot get a second one.
    pub(crate) fn has_active_user(&self) -> bool {
        self.record.as_ref().is_some_and(|record| record.is_active)
    }

    /// Returns true for an unused account without an address. It only holds a SCIM user that has no account.
    pub(crate) fn is_stand_in(&self) -> bool {
        is_placeholder(&self.account.email) && !self.account.is_in_use()
    }

    /// Returns the stable `externalId` under which the account's user was last bound.
    pub(crate) fn stable_id(&self) -> Result<Option<String>, DbErr> {
        let Some(record) = &self.record else { return Ok(None) };
        if let Some(bound) = &record.bound_external_id {
            return Ok(identifiers::stable(bound));
        }
        // Releases up to 0.5.0 store only the latest value, which may be a successor's unless the user is bound.
        let is_bound = record.is_active && self.account.is_active_at(record.directory_id);
        let latest = record.parse_record()?.external_id;
        Ok(latest
            .filter(|latest| is_bound || self.account.has_left_as(latest))
            .and_then(|latest| identifiers::stable(&latest)))
    }

    /// Returns true if the account is only an offer, which a sign-in with its address and this subject may take.
    ///
    /// An offer is closed once the directory has said anything that shows another person at its address.
    pub(crate) async fn is_open_to(
        &self,
        connection: &Connection,
        directory: &directory::Model,
        domains: &[String],
        subject: &str,
    ) -> Result<bool, DbErr> {
        let is_other =
            directory.requires_equal_ids() && differ(self.stable_id()?.as_deref(), Some(subject));
        let account = &self.account;
        Ok(!account.is_in_use()
            && !account.is_held
            && account.status != Status::Suspended
            && !is_other
            && self.new_address(domains)?.is_none()
            && !directory_conflict::names(connection, account).await?)
    }

    /// Returns the address to which SCIM has renamed the account's bound user, if the account has another one.
    pub(crate) fn new_address(&self, domains: &[String]) -> Result<Option<EmailAddress>, DbErr> {
        let bound =
            self.record.as_ref().filter(|record| self.account.is_active_at(record.directory_id));
        let Some(record) = bound else { return Ok(None) };
        let address = scim_user::address_of(&record.parse_record()?, domains);
        Ok(address.filter(|address| address.as_str() != self.account.email))
    }
}

/// Returns the accounts that a directory knows under a stable identifier: as the subject, as the `externalId` of their
/// user, or as that of a deleted leaver. Those in use come first.
pub(crate) async fn find_identified(
    connection: &Connection,
    directory: Uuid,
    identifier: &str,
) -> Result<Vec<Candidate>, DbErr> {
    if identifiers::stable(identifier).is_none() {
        return Ok(Vec::new());
    }
    let texts = || spellings(identifier).into_iter();
    let subject = [Column::DirectoryId, Column::DirectorySubject];
    let bound = [Record::BoundExternalId, Record::DirectoryId];
    let latest = [Record::ExternalIdHash, Record::DirectoryId];
    let accounts = [
        by_keys::<user::Entity, _>(connection, &subject, texts().map(|text| (directory, text))),
        by_keys(connection, &[Column::LeaverExternalIdHash], hashes(identifier)),
    ];
    let records = [
        by_keys::<scim_user::Entity, _>(connection, &bound, texts().map(|text| (text, directory))),
        by_keys(connection, &latest, hashes(identifier).into_iter().map(|hash| (hash, directory))),
    ];
    // Each key has a `SELECT` of its own. For keys that are joined by `OR`, SQLite reads all users.
    let [mut lookup, leavers] =
        accounts.map(|query| query.select_only().column(Column::Id).into_query());
    let records = records.map(|query| query.select_only().column(Record::UserId).into_query());
    lookup.unions([leavers].into_iter().chain(records).map(|query| (UnionType::All, query)));
    let rows = connection.query_all(&lookup).await?;
    let ids = rows.iter().map(|row| row.try_get_by_index(0));

    let mut found = Vec::new();
    for id in ids.collect::<Result<BTreeSet<Uuid>, _>>()?.into_iter().take(MAX_IDENTIFIED) {
        let Some(account) = user::Entity::find_by_id(id).one(connection).await? else { continue };
        let candidate = Candidate::read(connection, directory, account).await?;
        let Candidate { account, record } = &candidate;
        let is_identified = are_equal(account.subject_at(directory), Some(identifier))
            || are_equal(candidate.stable_id()?.as_deref(), Some(identifier))
            || record.is_none()
                && account.is_deactivated_by(directory)
                && account.has_left_as(identifier);
        if is_identified
            && (candidate.is_stand_in()
                || domain_claim::may_identify(connection, directory, account).await?)
        {
            found.push(candidate);
        }
    }
    found.sort_by_key(|found| {
        (
            !found.account.is_in_use(),
            found.is_stand_in(),
            !found.has_active_user(),
            found.account.created_at,
        )
    });
    Ok(found)
}

/// Returns the account to which a sign-in with a new subject is bound: by a vouch, or by an equal stable identifier.
pub(crate) async fn find_for_subject(
    connection: &Connection,
    claimant: &Claimant,
    now: Time,
) -> Result<Option<user::Model>, DbErr> {
    let identified = find_identified(connection, claimant.directory, &claimant.id).await?;
    let first =
        identified.into_iter().find(|found| !found.is_stand_in()).map(|found| found.account);
    let unlinked = first.filter(|account| account.subject_at(claimant.directory).is_none());
    match unlinked {
        Some(account) if account.is_in_use() => Ok(Some(account)),
        unused => Ok(vouches::find_account(connection, claimant, now).await?.or(unused)),
    }
}

/// Ends an earlier directory's binding to an unused account that `directory` opens. It may be another person's.
///
/// Returns true if there was one. The caller then ends or replaces the provisioning.
pub(crate) async fn end_earlier_binding(
    identity: &Identity,
    tx: &Transaction,
    account: &user::Model,
    directory: Uuid,
) -> Result<bool, DbErr> {
    let earlier = account.provisioned_by.filter(|earlier| *earlier != directory);
    let Some(earlier) = earlier.filter(|_| !account.is_in_use()) else { return Ok(false) };
    scim_user::delete_all(tx, earlier, &[account.id], identity.clock.now()).await.map(|()| true)
}

/// Ends all that binds a locked account to a root's own directory. Its holder can then set a password by email.
///
/// Event: `identity.user.changed.v1`.
pub(crate) async fn unbind(
    identity: &Identity,
    tx: &Transaction,
    account: &user::Model,
    directory: Uuid,
) -> Result<(), DbErr> {
    vouches::withdraw(tx, account.id).await?;
    keep_leaver_out(identity, tx, account).await?;
    let mut account = account.clone();
    if account.directory_id == Some(directory) {
        let is_account = Column::Id.eq(account.id);
        let unlinked = directory_binding::unlink(tx, is_account, identity.clock.now()).await?.pop();
        account = unlinked.unwrap_or(account);
        save(identity, tx, &mut account, &["directory_id"], Some(Actor::Directory(directory)))
            .await?;
    }
    if account.provisioned_by.take_if(|by| *by == directory).is_some() {
        let by = Some(Actor::Directory(directory));
        save(identity, tx, &mut account, &["provisioned_by_id"], by).await?;
    }
    Ok(())
}

/// Prepares the release of an account that a root's own directory has deactivated. Staff may then resume it for its
/// other tenants, which must not bring the leaver back into that root.
pub(crate) async fn keep_leaver_out(
    identity: &Identity,
    tx: &Transaction,
    account: &user::Model,
) -> Result<(), DbErr> {
    let by = account.provisioned_by.or(account.directory_id).filter(|_| account.is_leaver());
    let Some(id) = by else { return Ok(()) };
    let found = directory::by_id(id).one(&**tx).await?;
    if found.is_some_and(|row| row.root_id.is_some()) {
        report_root_leaver(identity, tx, account, id).await?;
    }
    Ok(())
}

/// Has a leaver's memberships and invitations stopped in the root of a directory, and withdraws the account's vouches.
///
/// Event: `identity.user.changed.v1`.
pub(crate) async fn report_root_leaver(
    identity: &Identity,
    tx: &Transaction,
    account: &user::Model,
    directory: Uuid,
) -> Result<(), DbErr> {
    vouches::withdraw(tx, account.id).await?;
    let field = if account.is_in_use() { api::ROOT_LEAVER } else { api::UNUSED_ROOT_LEAVER };
    let by = Some(Actor::Directory(directory));
    publish_as(identity, tx, UserChange::Updated, account.id, vec![field.to_owned()], by).await
}

/// Stores a locked account, and publishes the change of these fields. Event: `identity.user.changed.v1`.
pub(crate) async fn save(
    identity: &Identity,
    tx: &Transaction,
    account: &mut user::Model,
    fields: &[&str],
    by: Option<Actor<'_>>,
) -> Result<(), DbErr> {
    account.updated_at = account.next_update(identity.clock.now());
    former_address::record_lost(tx, account, identity.clock.now()).await?;
    account.clone().into_active_model().reset_all().update(&**tx).await?;
    let change = if fields.contains(&"email") { UserChange::Email } else { UserChange::Updated };
    let fields = fields.iter().map(|field| (*field).to_owned()).collect();
    publish_as(identity, tx, change, account.id, fields, by).await
}

/// Gives a locked account a free address. The earlier one is the employer's, so its links and invitations end.
pub(crate) async fn set_address(
    identity: &Identity,
    tx: &Transaction,
    account: &mut user::Model,
    email: String,
    by: Option<Actor<'_>>,
) -> Result<(), DbErr> {
    revocation::end_sent_to(tx, account.id, &account.email, identity.clock.now()).await?;
    account.email = email;
    account.email_verified_at = None;
    save(identity, tx, account, &["email", "reassigned_email"], by).await
}
