//! What binds an account to a directory: its SSO subject and its provisioning.
//!
//! The account's row must be locked. A caller that passes it as `&mut` stores it, with its own changes.

use db::Transaction;
use kernel::Time;
use sea_orm::entity::prelude::*;

use crate::{
    domain::identifiers,
    entity::{
        scim_user::{exact_hash, hashes},
        user::{self, Cause, Column, Status},
    },
};

/// The beginning of `directory_subject` in a link without a subject. No token's subject has a control character.
pub(crate) const NO_SUBJECT: char = '\t';

impl user::Model {
    /// Returns true once somebody has enrolled or signed in, or the account was imported, suspended by staff, or
    /// deactivated with direct rights. Any other account is only an offer to its address.
    ///
    /// Every release stores the times that this rests on, so it also holds after a rollback.
    pub(crate) fn is_in_use(&self) -> bool {
        let was_suspended = self.suspended_at.is_some() || self.status == Status::Suspended;
        let is_vacant = self.vacated_at.is_some() && self.vacated_at == self.suspended_at;
        !self.is_new() || was_suspended && !is_vacant
    }

    /// Returns the subject under which the person signs in at the directory of their link.
    pub(crate) fn subject(&self) -> Option<&str> {
        let subject = self.directory_subject.as_str();
        (self.directory_id.is_some() && !subject.starts_with(NO_SUBJECT)).then_some(subject)
    }

    pub(crate) fn subject_at(&self, directory: Uuid) -> Option<&str> {
        self.subject().filter(|_| self.directory_id == Some(directory))
    }

    /// Returns true if the account signs in at this directory, or that provisions it.
    pub(crate) fn is_bound_to(&self, directory: Uuid) -> bool {
        [self.directory_id, self.provisioned_by].contains(&Some(directory))
    }

    /// Returns true if an active user of this directory is bound to the account.
    pub(crate) fn is_active_at(&self, directory: Uuid) -> bool {
        self.provisioned_by == Some(directory) && !self.has_cause(Cause::Directory)
    }

    /// Returns true if this directory has deactivated the account, and still provisions it.
    pub(crate) fn is_deactivated_by(&self, directory: Uuid) -> bool {
        self.provisioned_by == Some(directory) && self.has_cause(Cause::Directory)
    }

    /// Returns true if the account had this `externalId` at its last deactivation, and nobody has signed in since.
    pub(crate) fn has_left_as(&self, external_id: &str) -> bool {
        self.leaver_external_id_hash.as_ref().is_some_and(|hash| hashes(external_id).contains(hash))
    }
}

/// Ends the links of the accounts with this property, and returns them. It locks their rows.
pub(crate) async fn unlink(
    tx: &Transaction,
    property: Expr,
    now: Time,
) -> Result<Vec<user::Model>, DbErr> {
    user::Entity::update_many()
        .col_expr(Column::DirectoryId, Expr::value(None::<Uuid>))
        .col_expr(Column::DirectorySubject, Expr::value(""))
        .col_expr(Column::DirectoryName, Expr::value(""))
        .col_expr(Column::PasswordlessSince, Expr::value(None::<Time>))
        .col_expr(Column::UpdatedAt, user::updated_at(now))
        .filter(property)
        .filter(Column::DirectoryId.is_not_null())
        .exec_with_returning(&**tx)
        .await
}

/// Keeps an account SSO-only until a sign-in brings its subject.
pub(crate) fn link_without_subject(account: &mut user::Model, directory: Uuid) {
    account.directory_id = Some(directory);
    account.directory_subject = format!("{NO_SUBJECT}{}", account.id);
}

/// Ends a subject that is an address, because that address is about to pass on.
pub(crate) fn end_address_subject(account: &mut user::Model, directory: Uuid) {
    if account.subject_at(directory).is_some_and(identifiers::is_address) {
        link_without_subject(account, directory);
    }
}

/// Makes a directory the one that provisions an account.
pub(crate) fn provision(account: &mut user::Model, directory: Uuid, now: Time) {
    // An imported account may never have had a password. It must stay in use.
    if account.is_in_use() && !account.has_password {
        account.password_changed_at.get_or_insert(now);
    }
    // The deactivation by a domain's earlier directory passes to this one. Any other suspension from before is not
    // this directory's to lift: without its bit, it counts as an administrator's.
    if !account.has_cause(Cause::Directory) {
        account.suspension_causes &= Cause::Administrator as i32;
    }
    account.is_held = false;
    account.provisioned_by = Some(directory);
}

/// Ends the provisioning of an account. One that signs in only with SSO stays so.
pub(crate) fn release(account: &mut user::Model) {
    if let Some(directory) = account.provisioned_by
        && account.is_provisioned_for_sso()
        && account.directory_id.is_none()
    {
        link_without_subject(account, directory);
    }
    account.provisioned_by = None;
}

/// Ends the provisioning of these accounts of a deleted directory.
pub(crate) async fn release_all(tx: &Transaction, ids: &[Uuid], now: Time) -> Result<(), DbErr> {
    let update = user::Entity::update_many()
        .col_expr(Column::ProvisionedBy, Expr::value(None::<Uuid>))
        .col_expr(Column::UpdatedAt, user::updated_at(now));
    update.filter(Column::Id.is_in(ids.iter().copied())).exec(&**tx).await.map(drop)
}

/// Notes a leaver's stable `externalId`, by which they can return after their SCIM user was deleted.
pub(crate) fn note_leaver(account: &mut user::Model, stable_id: Option<&str>) {
    account.leaver_external_id_hash = stable_id.map(exact_hash);
}
