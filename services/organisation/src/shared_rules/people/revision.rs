//! Replaces the whole copy of an account by the account's state.

use api::identity::v1::{SuspensionCause, User, UserStatus};
use kernel::{Time, fold, parse_id};
use sea_orm::{ActiveValue::NotSet, IntoActiveModel as _, entity::prelude::*};

use super::sign_in;
use crate::{
    entity::{
        group_queue,
        person::{ActiveModel, Column, Entity, Model, WORDS},
    },
    foundation::{change::Change, grants::bookkeeping},
    shared_rules::consequences::AccountEffect,
};

/// A copy as it is, and as it should be.
pub(crate) struct Revision {
    pub before: Model,
    pub after: Model,
    /// True if the directory has deactivated the person since `before`. It may have reactivated them, too.
    pub is_deactivation: bool,
    /// The time of that deactivation, if they are reactivated.
    deactivated_at: Option<Time>,
}

impl Revision {
    /// Compares a copy with its account.
    ///
    /// The provisioning ends only with `may_release`. Otherwise the directory may have been deleted, which leaves the
    /// roles.
    pub(crate) fn new(before: Model, user: &User, may_release: bool, now: Time) -> Self {
        let as_of = user.updated_at.as_ref().and_then(api::time).unwrap_or(now);
        let is_suspended = user.status() == UserStatus::Suspended;
        let suspended_at = user.suspended_at.as_ref().and_then(api::time).max(before.suspended_at);
        let mut after = Model {
            email: user.email.clone(),
            display_name: user.display_name.clone(),
            given_name: user.given_name.clone(),
            family_name: user.family_name.clone(),
            name_version: before.name_version + i32::from(before.display_name != user.display_name),
            search_email: fold(&user.email).into_bytes(),
            as_of,
            is_suspended,
            suspended_at: suspended_at.filter(|_| is_suspended),
            suspension_as_of: Some(as_of),
            is_email_unverified: sign_in::is_unverified(user).unwrap_or(before.is_email_unverified),
            ..sign_in::apply(before.clone(), user, now)
        };
        // Both times are values of the account's `updated_at`, which never goes back.
        let deactivated_at = user.deactivated_at.as_ref().and_then(api::time);
        let is_missed = deactivated_at > before.suspension_as_of;
        let directory = parse_id(&user.provisioned_by_id).ok();
        if directory.is_some() || may_release || user.status() == UserStatus::Disposed {
            after.provisioned_by = directory;
            after.is_deactivated =
                user.suspension_causes().any(|it| it == SuspensionCause::Directory);
        } else if is_missed && before.provisioned_by.is_some() {
            // Without its directory, the account no longer names the cause.
            after.is_deactivated = after.is_suspended;
        }
        let is_deactivation = is_missed && directory.or(before.provisioned_by).is_some()
            || after.is_deactivated && !before.is_deactivated;
        let deactivated_at = deactivated_at.filter(|_| !after.is_deactivated);
        Self { before, after, is_deactivation, deactivated_at }
    }

    /// Leaves a copy as it is, except that a missing or suspended account suspends it.
    pub(crate) fn of_conflict(before: Model, user: &User) -> Self {
        let is_out = matches!(user.status(), UserStatus::Unspecified | UserStatus::Suspended);
        let after = Model { is_suspended: before.is_suspended || is_out, ..before.clone() };
        Self { before, after, is_deactivation: false, deactivated_at: None }
    }

    /// Returns the fields of the account in which the copy differs, except those of the sign-in.
    pub(crate) fn fields(&self) -> Vec<&'static str> {
        let Self { before, after, is_deactivation, .. } = self;
        let fields = [
            ("email", before.email != after.email),
            ("display_name", before.display_name != after.display_name),
            ("given_name", before.given_name != after.given_name),
            ("family_name", before.family_name != after.family_name),
            ("email_unverified", before.is_email_unverified != after.is_email_unverified),
            ("status", before.is_suspended != after.is_suspended),
            ("provisioned_by_id", before.provisioned_by != after.provisioned_by),
            ("suspension_causes", before.is_deactivated != after.is_deactivated),
            ("deactivated_at", *is_deactivation),
        ];
        fields.into_iter().filter_map(|(name, differs)| differs.then_some(name)).collect()
    }

    /// Writes the locked copy, and what its memberships repeat of it.
    pub(crate) async fn write(&self, change: &Change<'_>) -> Result<AccountEffect, DbErr> {
        let Self { before, after, .. } = self;
        let id = after.user_id;
        super::remember_mailbox(change, before, &after.email).await?;
        let row = ActiveModel { user_id: NotSet, ..after.clone().into_active_model().reset_all() };
        let update = Entity::update_many().set(row).filter(Column::UserId.eq(id));
        update.exec(change.connection()).await?;

        if before.display_name != after.display_name {
            WORDS.replace(change, id, &after.display_name).await?;
        }
        if before.family_name != after.family_name && after.family_name.is_empty() {
            bookkeeping::clear_last_name_keys(change, vec![id]).await?;
        }
        let mut effect = AccountEffect::None;
        if before.is_email_unverified != after.is_email_unverified {
            effect = AccountEffect::of_restriction(after.is_email_unverified);
        } else if !before.has(&after.email, &after.name()) {
            effect = AccountEffect::Claims;
        }
        if effect != AccountEffect::None {
            bookkeeping::copy_name(change, id, &after.name(), change.now).await?;
        }
        if before.is_suspended != after.is_suspended
            && bookkeeping::copy_suspension(change, id, after.is_suspended, change.now).await?
        {
            effect = effect.max(AccountEffect::of_restriction(after.is_suspended));
        }
        Ok(effect)
    }

    /// Queues the change of the roles that groups give.
    ///
    /// Returns the directory if its change should not wait for the timer. A joiner's can.
    pub(crate) async fn queue_roles(&self, change: &Change<'_>) -> Result<Option<Uuid>, DbErr> {
        let Self { before, after, is_deactivation, deactivated_at } = self;
        let id = after.user_id;
        let directory = after.provisioned_by;
        let mut urgent = None;
        if (before.provisioned_by, before.is_deactivated) != (directory, after.is_deactivated) {
            if let Some(former) = before.provisioned_by.filter(|it| Some(*it) != directory) {
                group_queue::add(change, former, &[id], change.now).await?;
            }
            match directory {
                Some(by) if before.is_active_at(by) => {
                    group_queue::add_leaver(change, by, id, change.now).await?;
                }
                Some(by) => group_queue::add(change, by, &[id], change.now).await?,
                None => {}
            }
            urgent = before.provisioned_by;
        }
        if let Some(by) = directory.or(before.provisioned_by).filter(|_| *is_deactivation) {
            group_queue::add_deactivated(change, by, id, *deactivated_at, change.now).await?;
            urgent = Some(by);
        }
        Ok(urgent)
    }
}
