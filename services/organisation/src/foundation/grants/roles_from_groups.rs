//! The origin of roles: granted directly, or by a directory's group.

use std::collections::BTreeSet;

use kernel::{Time, Uuid};
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, SelectStatement},
};

use super::{Difference, Holding, Member};
use crate::{
    domain::{rights::Denied, role::Roles},
    entity::{
        application_access::{self, Column as Access},
        membership_role::{self, Column as HeldRole},
        person,
    },
};

impl Holding {
    /// Returns the holding with the directly granted roles, and what the groups give instead of what they gave.
    pub(crate) fn following(&self, due: &Self) -> Self {
        let direct = |roles: &Roles| -> Roles {
            roles.iter().filter(|role| !self.from_groups.contains(&role.id)).cloned().collect()
        };
        let mut kept = Self { roles: direct(&self.roles), ..self.clone() };
        for access in kept.access.values_mut() {
            access.roles = direct(&access.roles);
        }
        let from_groups = &due.role_ids() - &kept.role_ids();
        let mut after = Self { from_groups, ..kept.plus(due) };
        after.access.retain(|_, access| !access.roles.is_empty());
        after
    }

    /// Returns true if groups give all roles of the membership, so that it would end without them.
    pub(crate) fn rests_on_groups(&self) -> bool {
        !self.roles.is_empty() && self.roles.iter().all(|role| self.from_groups.contains(&role.id))
    }

    /// Returns the holding after an offer was accepted. The offered roles never count for longer than offered.
    ///
    /// All roles share the dates of the membership, so a membership with more time refuses the offer. One that rests on
    /// groups ends with the offer instead, and then returns with the roles of the groups. A later start would take
    /// those away, so such an offer is refused until it begins.
    pub(super) fn accepting(&self, offer: &Self, now: Time) -> Result<Self, Denied> {
        let mut after = self.plus(offer);
        if after == *self || !self.validity.exceeds(offer.validity, now) {
            return Ok(after);
        }
        if !self.rests_on_groups() {
            return Err(Denied::OutlastsOffer);
        }
        if offer.validity.valid_from > Ord::max(self.validity.valid_from, Some(now)) {
            return Err(Denied::LaterThanGroup);
        }
        after.validity.expires_at = offer.validity.expires_at;
        Ok(after)
    }
}

impl Member {
    /// Returns the roles that nobody can remove, because a group gives them: also those that were granted directly.
    pub(crate) fn bound_roles(&self) -> BTreeSet<Uuid> {
        let Holding { from_groups, .. } = self.holding();
        let held = self.holding().role_ids().into_iter();
        held.filter(|id| is_bound(from_groups.contains(id), self.due().contains(id))).collect()
    }

    /// Refuses a change that takes away what a group gives: one of its roles, or some of the time.
    pub(super) fn require_to_keep_groups(&self, after: &Holding) -> Result<(), Denied> {
        let before = self.holding();
        let kept = &after.from_groups | &(self.due() & &before.role_ids());
        let gets_end = after.validity.expires_at.is_some() && before.validity.expires_at.is_none();
        let is_shorter = gets_end || after.validity.valid_from > before.validity.valid_from;
        if !kept.is_subset(&after.role_ids()) || is_shorter && !kept.is_empty() {
            return Err(Denied::FromGroup);
        }
        Ok(())
    }
}

/// Returns true if nobody can remove a held role: a group has granted it, or gives it now.
pub(crate) fn is_bound(is_from_group: bool, is_due: bool) -> bool {
    is_from_group || is_due
}

/// Makes these roles of these subjects at an organisation count as given by a group, which must give them.
pub(crate) async fn attach(
    tx: &db::Connection,
    subjects: SelectStatement,
    organisation: Uuid,
    roles: &BTreeSet<Uuid>,
) -> Result<Difference, DbErr> {
    let (direct_roles, direct_access) = are_direct(organisation, roles);
    membership_role::Entity::update_many()
        .col_expr(HeldRole::IsFromGroup, Expr::value(true))
        .filter(HeldRole::SubjectId.in_subquery(subjects.clone()))
        .filter(direct_roles)
        .exec(tx)
        .await?;
    application_access::Entity::update_many()
        .col_expr(Access::IsFromGroup, Expr::value(true))
        .filter(Access::SubjectId.in_subquery(subjects))
        .filter(direct_access)
        .exec(tx)
        .await?;
    Ok(Difference::default())
}

/// Returns the condition that a person holds one of these roles directly at an organisation.
pub(crate) fn holds_directly(organisation: Uuid, roles: &BTreeSet<Uuid>) -> Expr {
    let (direct_roles, direct_access) = are_direct(organisation, roles);
    let with_role = membership_role::Entity::find().select_only().column(HeldRole::SubjectId);
    let with_access = application_access::Entity::find().select_only().column(Access::SubjectId);
    person::Column::UserId
        .in_subquery(with_role.filter(direct_roles).into_query())
        .or(person::Column::UserId.in_subquery(with_access.filter(direct_access).into_query()))
}

/// Returns the conditions for direct grants of these roles: in memberships, and in applications.
fn are_direct(organisation: Uuid, roles: &BTreeSet<Uuid>) -> (Expr, Expr) {
    let in_memberships = HeldRole::OrganisationId
        .eq(organisation)
        .and(HeldRole::RoleId.is_in(roles.iter().copied()))
        .and(HeldRole::IsFromGroup.eq(false));
    let in_applications = Access::OrganisationId
        .eq(organisation)
        .and(Access::RoleId.is_in(roles.iter().copied()))
        .and(Access::IsFromGroup.eq(false));
    (in_memberships, in_applications)
}

/// Makes all roles of these subjects count as granted directly, because their directory is gone.
pub(crate) async fn detach(
    tx: &db::Connection,
    subjects: SelectStatement,
) -> Result<Difference, DbErr> {
    membership_role::Entity::update_many()
        .col_expr(HeldRole::IsFromGroup, Expr::value(false))
        .filter(HeldRole::SubjectId.in_subquery(subjects.clone()))
        .filter(HeldRole::IsFromGroup.eq(true))
        .exec(tx)
        .await?;
    application_access::Entity::update_many()
        .col_expr(Access::IsFromGroup, Expr::value(false))
        .filter(Access::SubjectId.in_subquery(subjects))
        .filter(Access::IsFromGroup.eq(true))
        .exec(tx)
        .await?;
    Ok(Difference::default())
}
