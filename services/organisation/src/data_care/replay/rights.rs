//! Repeats the losses of a member's roles and access.

use std::collections::BTreeSet;

use kernel::{AuditAction, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use tonic::{Code, Status};

use super::{Replay, plan::Entry};
use crate::{
    domain::{
        rights::Denied,
        role::{BuiltIn, Roles},
    },
    entity::{ancestor, organisation, removal},
    error::Error,
    foundation::{
        facts,
        grants::{Member, MemberKey},
    },
    shared_rules::consequences::{
        endings, settlement,
        waiting::{self, Scope},
    },
};

impl Replay {
    /// Takes away all that a member has lost, in the original order. So an undo of their removal returns no more.
    pub(super) async fn repeat_losses(
        &self,
        (id, organisation): MemberKey,
        entry: &Entry,
    ) -> Result<bool, Status> {
        let mut has_changed = false;
        if let Some(earlier) = entry.before_end.as_ref().filter(|_| entry.is_removed()) {
            has_changed = match self.remove_rights(id, organisation, earlier).await {
                // A refusal must not stop the removal. It has either suspended the member, or will refuse that too.
                Err(status) if is_refusal(&status) => false,
                outcome => outcome?,
            };
        }
        Ok(self.remove_rights(id, organisation, entry).await? || has_changed)
    }

    /// Takes away all that a member has lost. If one part is refused, the others still go.
    async fn remove_rights(
        &self,
        id: Uuid,
        organisation: Uuid,
        entry: &Entry,
    ) -> Result<bool, Status> {
        let Some(member) = self.member(id, organisation).await? else {
            return Ok(self.withdraw_awaited((id, organisation), entry).await?);
        };
        let holding = member.holding();
        let bound = member.bound_roles();
        let mut is_kept_by_group = false;
        let mut outcome = Ok(false);
        let access = holding.access.iter().filter(|(id, _)| !self.would_remove_application(**id));
        let access = Vec::from_iter(access.map(|(id, access)| (Some(*id), &access.roles)));
        for (application, held) in [vec![(None, &holding.roles)], access].concat() {
            let mut kept = Vec::new();
            for role in held.iter() {
                let is_lost = !entry.keeps(application, &role.key);
                is_kept_by_group |= is_lost && bound.contains(&role.id);
                kept.extend((!is_lost || bound.contains(&role.id)).then(|| role.key.clone()));
            }
            if kept.len() == held.iter().count() {
                continue;
            }
            let is_last = application.is_none() && kept.is_empty();
            let step = if !is_last || entry.is_removed() {
                self.set_roles(id, organisation, application, kept).await.map_err(Status::from)
            } else if is_promoted(held, entry) {
                continue;
            } else {
                // A membership needs a role, and none may be granted.
                let why = "all roles were replaced, so the member is suspended: set the new roles, and resume them";
                self.suspend(id, organisation)
                    .await
                    .map_err(Status::from)
                    .and(Err(Status::failed_precondition(why)))
            };
            match step {
                Ok(()) if is_last => return Ok(true),
                Err(status) if !is_refusal(&status) => return Err(status),
                step => outcome = outcome.and(step).map(|()| true),
            }
        }
        // The roles of a deactivated person's groups go when the services start.
        if is_kept_by_group && !self.is_dry_run && !self.export.plan.is_deactivated(id) {
            return outcome.and(Err(Error::from(Denied::FromGroup).into()));
        }
        outcome
    }

    /// Repeats the removal of a person who is no member, unless they have lost a right there since the restore.
    pub(super) async fn exclude(
        &self,
        key @ (id, place): MemberKey,
        entry: &Entry,
    ) -> Result<bool, Error> {
        let database = self.service.database.read();
        let losses = facts::losses_since(database, vec![id], self.export.plan.last_id).await?;
        let member = Member::read(database, id, place).await?;
        let has_expired =
            |member: Member| member.row().expires_at.is_some_and(|end| end <= entry.at);
        let is_due = !losses.contains(&key)
            && member.is_none_or(has_expired)
            && organisation::Entity::find_by_id(place).one(database).await?.is_some();
        if is_due && !self.is_dry_run {
            let change = self.service.begin_as_usher(AuditAction::MembersRemove).await?;
            settlement::lock_offered_below(&change, id, place).await?;
            endings::exclude(&change, key).await?;
            // The record does not say which undos have ended with it, and a repeated removal is dated now. So all end.
            let undos = removal::Entity::delete_many()
                .filter(removal::Column::SubjectId.eq(id))
                .filter(ancestor::is_within(removal::Column::OrganisationId, place));
            undos.exec(change.connection()).await?;
            change.commit_as_usher().await?;
        }
        Ok(is_due)
    }

    /// Repeats the withdrawals from a person who is no member in the backup. Returns false if no such access waits.
    async fn withdraw_awaited(&self, member: MemberKey, entry: &Entry) -> Result<bool, Error> {
        let database = self.service.database.read();
        let now = self.service.clock.now();
        let awaited = waiting::read(database, Scope::At(member), None, now).await?;
        let applications = awaited.iter().flat_map(|right| right.holding.access.keys().copied());
        let withdrawn = BTreeSet::from_iter(applications.filter(|id| entry.has_withdrawn(*id)));
        for application in &withdrawn {
            self.set_roles(member.0, member.1, Some(*application), Vec::new()).await?;
        }
        Ok(!withdrawn.is_empty())
    }
}

/// Returns true if each role is a built-in one that has given way to another with all its permissions.
fn is_promoted(held: &Roles, entry: &Entry) -> bool {
    held.iter().all(|role| {
        let mut new = BuiltIn::ALL.into_iter().filter(|built_in| entry.keeps(None, built_in.key()));
        BuiltIn::of(role.id).is_some()
            && new.any(|built_in| role.permissions.is_subset_of(built_in.permissions()))
    })
}

/// Returns true for an error that every further run would meet too.
fn is_refusal(status: &Status) -> bool {
    use Code::{FailedPrecondition, InvalidArgument, NotFound, PermissionDenied};
    matches!(status.code(), FailedPrecondition | InvalidArgument | NotFound | PermissionDenied)
}
