//! Makes one membership follow the groups of its member.

use std::collections::BTreeSet;

use kernel::{AuditAction, Time};
use sea_orm::{QuerySelect as _, entity::prelude::*};

use crate::{
    domain::role::{BuiltIn, Role, Roles},
    entity::{
        application_access,
        lapsed_membership::{self, GrantTimes},
    },
    error::Error,
    foundation::{
        change::Change,
        grants::{Grant, Grantor, Holding, Member, bookkeeping},
    },
    shared_rules::consequences::{self, Cause, endings},
};

/// A provisioned person at one organisation.
pub(super) struct Place {
    pub directory: Uuid,
    pub subject: Uuid,
    pub organisation: Uuid,
    /// True if the person is no longer active at the directory, or has just been deactivated and reactivated.
    pub is_leaver: bool,
    /// The time of that deactivation, if the person is active again.
    pub deactivated_at: Option<Time>,
    /// True if the organisation is archived or suspended. Groups then take rights away, but give none.
    pub is_frozen: bool,
    /// The mapped roles that only the platform's staff grant.
    pub reserved: BTreeSet<Uuid>,
}

/// The most that a member has lost.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Loss {
    Nothing,
    Role,
    Ownership,
}

impl Place {
    /// Replaces what groups gave by what is due. The membership begins with its first role, and ends with its last.
    pub(super) async fn follow(
        &self,
        change: &mut Change<'_>,
        due: &Holding,
    ) -> Result<Loss, Error> {
        let member = Member::lock(change, self.subject, self.organisation).await?;
        let Some(member) = member else {
            self.begin(change, due).await?;
            return Ok(Loss::Nothing);
        };
        let before = member.holding();
        let due = &if self.is_frozen { due.within(before) } else { due.clone() };
        let after = before.following(&self.without_reserved(due, &before.roles));
        if after.roles.is_empty() || self.is_leaver && before.rests_on_groups() {
            self.end(change, &member).await?;
            self.begin(change, due).await?;
        } else if after != *before {
            let grant = Grantor::of_operator().change(&member, after.clone(), change.now)?;
            self.write(change, &grant).await?;
        }
        let lost = &before.role_ids() - &after.role_ids();
        Ok(if lost.contains(&BuiltIn::Owner.id()) {
            Loss::Ownership
        } else if lost.is_empty() {
            Loss::Nothing
        } else {
            Loss::Role
        })
    }

    /// Returns what is due, without the reserved roles that the person would gain.
    fn without_reserved(&self, due: &Holding, held: &Roles) -> Holding {
        let stays = |role: &&Role| held.contains(role.id) || !self.reserved.contains(&role.id);
        Holding { roles: due.roles.iter().filter(stays).cloned().collect(), ..due.clone() }
    }

    async fn begin(&self, change: &mut Change<'_>, due: &Holding) -> Result<(), Error> {
        let due = &self.without_reserved(due, &Roles::default());
        if due.roles.is_empty() || self.is_frozen {
            return Ok(());
        }
        let (lapsed, times) = self.take_lapsed(change).await?;
        let new = change.new_member(self.subject, self.organisation);
        self.write(change, &Grantor::of_operator().admit(new, lapsed.following(due))?).await?;
        let key = (self.subject, self.organisation);
        Ok(bookkeeping::restore_grant_times(change.connection(), key, times).await?)
    }

    async fn write(&self, change: &mut Change<'_>, grant: &Grant) -> Result<(), Error> {
        let difference = grant.write(change, Some(self.directory), change.now).await?;
        // The records of the requests that this closes need an action, too.
        if let Some((_, effect)) = difference.0.last() {
            change.act_as(self.directory, consequences::action_of(effect));
        }
        Ok(consequences::apply(change, difference, Cause::Groups).await?)
    }

    /// Returns what an earlier membership had besides the roles of groups, and forgets it.
    async fn take_lapsed(&self, change: &Change<'_>) -> Result<(Holding, GrantTimes), DbErr> {
        let key = (self.subject, self.organisation);
        // The lock waits for a withdrawal that takes access from this row.
        let found = lapsed_membership::Entity::find_by_id(key).lock_exclusive();
        let Some(lapsed) = found.one(change.connection()).await? else {
            return Ok(Default::default());
        };
        lapsed_membership::Entity::delete_by_id(key).exec(change.connection()).await?;
        let holding = Holding::of_lapsed(change, &lapsed, change.now).await?;
        Ok((holding, lapsed.returning_roles(change.now)))
    }

    /// Ends the membership, and keeps what returns with it.
    async fn end(&self, change: &mut Change<'_>, member: &Member) -> Result<(), DbErr> {
        let Self { subject, organisation, .. } = *self;
        let holding = member.holding();
        let returning = self.returning_roles(change, member).await?;
        change.act_as(self.directory, AuditAction::MembersRemove);
        endings::end(change, member.row(), Cause::GroupsLeft(&holding.roles)).await?;
        let lapsed = lapsed_membership::Model {
            subject_id: subject,
            organisation_id: organisation,
            is_suspended: holding.is_suspended,
            application_roles: lapsed_membership::format_roles(&returning),
            attributes: if self.is_leaver { String::new() } else { holding.attributes.to_stored() },
            ended_at: change.now,
        };
        lapsed.keep(change).await
    }

    /// Returns the direct application roles that may return. A leaver keeps only those granted after the deactivation.
    async fn returning_roles(
        &self,
        change: &Change<'_>,
        member: &Member,
    ) -> Result<GrantTimes, DbErr> {
        use application_access::{Column, Entity};
        let holding = member.holding();
        // Access that had an end must not return without one.
        if holding.validity.expires_at.is_some()
            || holding.role_ids().is_subset(&holding.from_groups)
        {
            return Ok(GrantTimes::new());
        }
        let rows = Entity::find()
            .filter(Column::SubjectId.eq(self.subject))
            .filter(Column::OrganisationId.eq(self.organisation));
        let rows = rows.all(change.connection()).await?;
        let mut roles = GrantTimes::new();
        for row in rows.iter().filter(|it| !it.is_from_group) {
            // Release 0.3.0 stores no grant time. Access that began with the membership may come from an earlier one.
            let began_at = Some(row.created_at).filter(|it| *it > member.row().created_at);
            let granted_at = row.granted_at.or(began_at).unwrap_or(Time::UNIX_EPOCH);
            if !self.is_leaver || self.deactivated_at.is_some_and(|it| granted_at > it) {
                roles.insert(row.role_id, granted_at);
            }
        }
        Ok(roles)
    }
}
