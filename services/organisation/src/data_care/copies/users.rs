//! Makes the copy of a user follow the account, with all consequences.

use std::collections::BTreeSet;

use api::identity::v1::{
    BatchGetUsersRequest, GetUserRequest, User, UserStatus, user_service_client::UserServiceClient,
};
use kernel::{AuditAction, AuditDetail, AuditReason};
use sea_orm::{IntoActiveModel as _, QueryOrder as _, entity::prelude::*};

use super::{
    conflict_error, directories, find_user, identity, lost_suspensions, peer_error, removed,
    repair_record, require_same_platform,
};
use crate::{
    Organisations,
    directory_groups::groups::{cleanup, reconciler},
    entity::{
        directory, invitation, person,
        repair::{self, Kind},
    },
    foundation::{
        audit::write::{RemoteAction, record_remote_action},
        change::Change,
        facts,
    },
    shared_rules::{
        consequences::{AccountEffect, settlement},
        people::{revision::Revision, sign_in},
    },
};

/// How often an account is read if other writers of its copy keep coming between.
const READS: usize = 8;

/// The actions that can change the claims of a person. They count even if the copy stays as it is, because an
/// earlier release may have updated it without a webhook while the event was queued.
const CHANGE_CLAIMS: [AuditAction; 7] = [
    AuditAction::UsersProvision,
    AuditAction::UsersUpdate,
    AuditAction::UsersChangeEmail,
    AuditAction::UsersVerifyEmail,
    AuditAction::UsersCorrectEmail,
    AuditAction::UsersSuspend,
    AuditAction::UsersResume,
];

/// The actions whose event proves that a missing account was removed.
const REMOVALS: [AuditAction; 2] = [AuditAction::UsersErase, AuditAction::UsersDispose];

/// The reason why an account is read.
#[derive(Clone, Copy)]
pub(crate) enum Trigger<'a> {
    Event(&'a UserEvent),
    /// The event of a difference is probably on its way, and will record it.
    Refresh,
    FullSync,
}

/// An event about a change of an account.
pub(crate) struct UserEvent {
    pub queue: &'static str,
    pub id: Uuid,
    pub record: RemoteAction,
    /// The user who now has the address.
    pub replaced_by: Option<Uuid>,
    /// True if the replaced address may have been another person's.
    pub was_address_foreign: bool,
}

/// Updates the copies of up to 100 people. One failure does not skip the others.
pub(crate) async fn refresh(
    service: &Organisations,
    ids: &[Uuid],
    trigger: Trigger<'_>,
) -> Result<(), DbErr> {
    let mut outcome = Ok(());
    for id in compare(service, ids, false).await? {
        // A conflict has queued its own repair.
        if let Err(error) = follow(service, id, trigger).await
            && error != conflict_error()
        {
            outcome = Err(error);
        }
    }
    outcome
}

/// Reads up to 100 accounts, and stores their sign-ins. Returns those that may need [`follow`].
pub(super) async fn compare(
    service: &Organisations,
    ids: &[Uuid],
    is_full_sync: bool,
) -> Result<BTreeSet<Uuid>, DbErr> {
    if ids.is_empty() {
        return Ok(BTreeSet::new());
    }
    let copies = person::of(service.database.read(), ids).await?;
    // The timer reads a person who gets a copy later.
    if copies.is_empty() && !is_full_sync {
        return Ok(BTreeSet::new());
    }
    let requests =
        ids.iter().map(|id| GetUserRequest { id: id.to_string(), ..Default::default() }).collect();
    let mut client = UserServiceClient::new(identity(service).await?);
    let answer = client.batch_get_users(BatchGetUsersRequest { requests }).await;
    let mut answers = answer.map_err(peer_error)?.into_inner().responses;

    let now = service.clock.now();
    let mut suspects = BTreeSet::new();
    let mut sign_ins = Vec::new();
    for (index, id) in (0..).zip(ids) {
        let user = answers.remove(&index).and_then(|it| it.user).unwrap_or_default();
        let copy = copies.get(id);
        let differs = match (copy, user.status()) {
            // A service account is no user, and its copy has no address.
            (Some(copy), UserStatus::Unspecified) => !copy.email.is_empty(),
            (Some(copy), _) => {
                !Revision::new(copy.clone(), &user, is_full_sync, now).fields().is_empty()
            }
            // Others get their copy with their first membership.
            (None, status) => status == UserStatus::Suspended || !user.provisioned_by_id.is_empty(),
        };
        if differs || removed::has_remains(service.database.read(), *id, &user).await? {
            suspects.insert(*id);
        }
        // The sign-in of a removed account stays for `follow`, as the proof that it was used.
        let is_kept = |copy: &person::Model| {
            differs && user.email.is_empty() && copy.sign_in_as_of != person::UNREAD
        };
        let copy = copy.filter(|copy| !is_kept(copy));
        sign_ins.extend(copy.map(|copy| (copy, user)));
    }
    // All transactions write in the same order, so that they cannot deadlock.
    sign_ins.sort_by_key(|(copy, _)| copy.user_id);
    let stored = async {
        let tx = service.database.begin().await?;
        for (copy, user) in &sign_ins {
            if !sign_in::store(&tx, copy, user, now).await? {
                suspects.insert(copy.user_id);
            }
        }
        tx.commit().await
    };
    if stored.await.is_err() {
        // One by one, a row that fails holds up no other.
        suspects.extend(copies.keys());
    }
    Ok(suspects)
}

/// Applies the current state of an account. Returns true if anything but the sign-in has differed.
pub(crate) async fn follow(
    service: &Organisations,
    id: Uuid,
    trigger: Trigger<'_>,
) -> Result<bool, DbErr> {
    for _ in 0..READS {
        let Some(read) = AccountRead::new(service, id, trigger).await? else { return Ok(false) };
        // The successor gets the account's invitations. Their own earlier deactivation must not revoke those later.
        if let Some(successor) = read.successor() {
            Box::pin(follow(service, successor, Trigger::Refresh)).await?;
        }
        if let Some(has_differed) = Box::pin(read.store(service)).await? {
            if read.is_removed() {
                cleanup::after_account(service, id, read.successor()).await?;
            }
            return if read.is_unconfirmed { Err(conflict_error()) } else { Ok(has_differed) };
        }
    }
    Err(DbErr::Custom("the copy of an account keeps changing".to_owned()))
}

/// An account, and its copy from just before the account was read.
pub(super) struct AccountRead<'a> {
    id: Uuid,
    trigger: Trigger<'a>,
    copy: Option<person::Model>,
    user: User,
    /// See [`Revision::new`].
    may_release: bool,
    /// True if the account is missing or older, and must not replace the copy.
    is_conflict: bool,
    /// True if a full sync has found the conflict, and must report it.
    is_unconfirmed: bool,
}

impl<'a> AccountRead<'a> {
    /// Returns `None` if there is nothing to store.
    pub(super) async fn new(
        service: &Organisations,
        id: Uuid,
        trigger: Trigger<'a>,
    ) -> Result<Option<Self>, DbErr> {
        let copy = person::Entity::find_by_id(id).one(service.database.read()).await?;
        let is_person = copy.as_ref().is_some_and(|it| !it.email.is_empty());
        let mut user = match (find_user(service, id).await?, trigger) {
            (Some(user), _) => lost_suspensions::repeat(service, copy.as_ref(), user).await?,
            (None, Trigger::Refresh) => return Ok(None),
            (None, Trigger::FullSync) if !is_person => return Ok(None),
            // An account exists before its copy and its events. So the identity service's database has gone back.
            (None, _) => require_same_platform(service).await.map(|()| User::default())?,
        };
        let is_missing = user.status() == UserStatus::Unspecified;
        let copied_at = copy.as_ref().and_then(|it| it.suspension_as_of);
        let is_older = user.status() != UserStatus::Disposed
            && user.updated_at.as_ref().and_then(api::time).is_some_and(|it| Some(it) < copied_at);
        let is_trusted = match trigger {
            _ if !is_missing && !is_older => true,
            Trigger::Event(event) => is_missing && REMOVALS.contains(&event.record.action),
            Trigger::Refresh => false,
            Trigger::FullSync => {
                let now = service.clock.now();
                repair::confirm_conflict(&service.database, Kind::User, id, now).await?
            }
        };
        if is_missing && is_trusted {
            user.set_status(UserStatus::Disposed);
        }
        let is_resumed = user.status() != UserStatus::Suspended
            && copy.as_ref().is_some_and(|it| it.is_suspended);
        let is_conflict = !is_trusted || is_older && is_resumed;
        // An account that is only invited again cannot be suspended. That follows with its enrolment.
        let awaits_enrolment = is_resumed && user.status() == UserStatus::Invited;
        let is_unconfirmed =
            is_conflict && !awaits_enrolment && matches!(trigger, Trigger::FullSync);
        let may_release = match (trigger, copy.as_ref().and_then(|it| it.provisioned_by)) {
            (Trigger::Event(event), _) => event.record.action == AuditAction::UsersProvision,
            (Trigger::FullSync, Some(former)) if user.provisioned_by_id.is_empty() => {
                directories::exists(service, former).await?
            }
            _ => false,
        };
        Ok(Some(Self { id, trigger, copy, user, may_release, is_conflict, is_unconfirmed }))
    }

    /// Stores the state. Returns what [`follow`] does, or `None` if the account must be read again.
    pub(super) async fn store(&self, service: &Organisations) -> Result<Option<bool>, DbErr> {
        let Self { id, ref user, .. } = *self;
        let event = if let Trigger::Event(event) = self.trigger { Some(event) } else { None };
        let reported = event.map(|it| it.record.action);
        let mut change =
            service.begin_as_usher(reported.unwrap_or(AuditAction::UsersUpdate)).await?;
        if let Some(event) = event
            && !db::inbox::claim(&change, event.queue, event.id, change.now).await?
        {
            return Ok(Some(false));
        }
        let Some(revision) = self.lock(&change).await? else { return Ok(None) };
        let Revision { before, after, .. } = &revision;
        let has_differed = !revision.fields().is_empty()
            || event.is_none() && removed::has_remains(&change, id, user).await?;

        let mut effect = revision.write(&change).await?;
        let directory = revision.queue_roles(&change).await?;
        if let Some(successor) = self.successor() {
            settlement::reassign(&change, id, successor).await?;
        }
        if self.is_removed() {
            let is_erased = user.erased || reported == Some(AuditAction::UsersErase);
            removed::end_user(&mut change, id, is_erased || self.was_enrolled()).await?;
        } else {
            // The event may be lost, or come from 0.6.0. So the copy's own address counts, too.
            let domain = before.email.rsplit('@').next().unwrap_or_default();
            let is_corrected = before.is_email_unverified && before.email != after.email;
            let has_left = before.email != after.email
                && !before.is_email_unverified
                && !domain.is_empty()
                && directory::has_domain(&change, domain).await?;
            let was_foreign = has_left || event.map_or(is_corrected, |it| it.was_address_foreign);
            if !self.is_conflict && was_foreign {
                revoke_sent_elsewhere(&change, id, &user.email).await?;
            }
            if effect == AccountEffect::None && self.needs_webhook(&change, &revision).await? {
                effect = AccountEffect::Claims;
            }
            effect.apply(&change, id).await?;
        }
        match self.trigger {
            Trigger::Event(event) => {
                let mut record = event.record.clone();
                let is_released = user.provisioned_by_id.is_empty() && !self.is_removed();
                if record.action == AuditAction::UsersProvision && is_released {
                    record.action = AuditAction::UsersUpdate;
                }
                if record.action == AuditAction::UsersChangeEmail {
                    facts::write(&change, &[facts::Kind::EmailChanged.about(id, record.at)])
                        .await?;
                }
                record_remote_action(service, &change, record).await?;
            }
            Trigger::FullSync if has_differed => self.record_repair(&mut change, &revision).await?,
            Trigger::FullSync | Trigger::Refresh => {}
        }
        change.commit_as_usher().await?;
        if let Some(directory) = directory {
            reconciler::run_now(service, directory, &[id]).await;
        }
        Ok(Some(has_differed))
    }

    /// Returns the user who has taken the address of a removed account.
    fn successor(&self) -> Option<Uuid> {
        let reported =
            if let Trigger::Event(event) = self.trigger { event.replaced_by } else { None };
        kernel::parse_id(&self.user.replaced_by_id).ok().or(reported)
    }

    /// Locks the copy. Returns `None` if it has got another state meanwhile, which may be the newer one.
    async fn lock(&self, change: &Change<'_>) -> Result<Option<Revision>, DbErr> {
        let blank = person::Model { user_id: self.id, ..Default::default() };
        if self.copy.is_none() {
            db::insert_all(change, vec![blank.clone().into_active_model()]).await?;
        }
        let Some(copy) = person::lock(change, self.id).await? else { return Ok(None) };
        let is_unchanged = copy == *self.copy.as_ref().unwrap_or(&blank);
        let mut revision = if self.is_conflict {
            Revision::of_conflict(copy, &self.user)
        } else {
            Revision::new(copy, &self.user, self.may_release, change.now)
        };
        // Release 0.3.0 stored no time of a deactivation. Then only its event tells that the consequences are due.
        if let Trigger::Event(UserEvent { record, .. }) = self.trigger
            && record.action == AuditAction::UsersSuspend
            && self.user.provisioned_by_id == record.actor.0.to_string()
        {
            revision.is_deactivation |=
                revision.after.is_deactivated || self.user.deactivated_at.is_none();
        }
        Ok((is_unchanged || revision.before.has_state_of(&revision.after)).then_some(revision))
    }

    /// Returns true if applications get a webhook although no claim in the copy changes.
    async fn needs_webhook(&self, change: &Change<'_>, revision: &Revision) -> Result<bool, DbErr> {
        match self.trigger {
            Trigger::Event(UserEvent { record, .. }) if CHANGE_CLAIMS.contains(&record.action) => {
                // A full sync that has read the account after this event has already sent the webhook.
                let is_current =
                    revision.before.suspension_as_of == revision.after.suspension_as_of;
                Ok(!(is_current && facts::is_repaired_since(change, self.id, record.at).await?))
            }
            // A repair sends the webhook of the event that it replaces or overtakes.
            Trigger::FullSync => Ok(!revision.fields().is_empty()),
            Trigger::Event(_) | Trigger::Refresh => Ok(false),
        }
    }

    /// Records a repair under the action of the lost event, as far as the states tell it.
    async fn record_repair(
        &self,
        change: &mut Change<'_>,
        revision: &Revision,
    ) -> Result<(), DbErr> {
        let Revision { before, after, .. } = revision;
        let action =
            |is_out| if is_out { AuditAction::UsersSuspend } else { AuditAction::UsersResume };
        if let Some(directory) = after.provisioned_by
            && before.is_deactivated != after.is_deactivated
        {
            change.act_as(directory, action(after.is_deactivated));
        } else if before.is_suspended != after.is_suspended && !self.is_removed() {
            change.act_as_usher(action(after.is_suspended));
        }
        facts::write(change, &[facts::Kind::UserRepaired.about(self.id, change.now)]).await?;
        let fields =
            revision.fields().into_iter().map(|field| AuditDetail::Field(field.to_owned()));
        change.record(repair_record("user", self.id).details(fields)).await
    }

    fn is_removed(&self) -> bool {
        self.user.status() == UserStatus::Disposed
    }

    fn was_enrolled(&self) -> bool {
        self.copy.as_ref().is_some_and(|it| it.observed_since.is_some())
    }
}

/// Revokes the open invitations to a replaced, foreign address. They were meant for the reader of that mailbox.
async fn revoke_sent_elsewhere(change: &Change<'_>, user: Uuid, email: &str) -> Result<(), DbErr> {
    use invitation::{Column, Entity, State};
    let offered = Entity::find()
        .filter(Column::InviteeId.eq(user))
        .filter(Column::Email.ne(email))
        .filter(Column::State.is_in([State::Pending, State::Expired]))
        .order_by_asc(Column::Id);
    let offered = offered.all(change.connection()).await?;
    settlement::revoke_each(change, offered, AuditReason::AddressReplaced).await
}
