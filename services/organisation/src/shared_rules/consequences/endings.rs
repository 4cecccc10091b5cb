//! The end of a membership, and of all that an account has.

use kernel::{AuditAction, AuditReason, Time};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::LockType,
};

use super::{
    Cause, apply, requests, settlement,
    waiting::{self, Loss},
};
use crate::{
    entity::{
        access_request, ancestor,
        membership::{self, Column, Entity, Model},
        organisation::{self, PLATFORM},
        removal,
    },
    foundation::{
        audit::write::{FORMER_MEMBER, INVITEE, Record},
        change::Change,
        facts::{self, Fact, Kind},
        grants::{MemberKey, last_owner, withdrawal},
    },
    outbound::webhooks,
};

/// Ends a locked membership. There is no other way to end one.
pub(crate) async fn end(
    change: &Change<'_>,
    member: &Model,
    cause: Cause<'_>,
) -> Result<(), DbErr> {
    let Model { subject_id, organisation_id, .. } = *member;
    // The applications are found by the access, which goes with the membership.
    webhooks::access::about_member(change, subject_id, organisation_id).await?;
    let difference = withdrawal::delete(change, member, change.directory(), change.now).await?;
    if let Cause::Removal(_) | Cause::MemberMove(_) | Cause::Erasure(_) | Cause::GroupsLeft(_) =
        cause
    {
        // An earlier removal must not bring back a membership from before this one.
        let earlier = removal::Entity::delete_by_id((subject_id, organisation_id));
        earlier.exec(change.connection()).await?;
    }
    apply(change, difference, cause).await
}

/// Ends all that waits for a person at an organisation and below it.
pub(super) async fn end_pending_below(change: &Change<'_>, member: MemberKey) -> Result<(), DbErr> {
    waiting::take(change, member, &Loss::Membership).await
}

/// Ends all that would make a member one again after their new end.
pub(crate) async fn end_pending_after(
    change: &Change<'_>,
    member @ (subject, organisation): MemberKey,
    end: Time,
) -> Result<(), DbErr> {
    waiting::take(change, member, &Loss::TimeAfter(end)).await?;
    facts::write(change, &[Fact { kind: Kind::TimeLost, subject, organisation, at: change.now }])
        .await
}

/// Removes a person from an organisation where they have no membership. That counts below it like any other removal.
pub(crate) async fn exclude(
    change: &Change<'_>,
    member @ (subject, organisation): MemberKey,
) -> Result<(), DbErr> {
    end_pending_below(change, member).await?;
    let kind = Kind::MemberExcluded;
    facts::write(change, &[Fact { kind, subject, organisation, at: change.now }]).await?;
    let target = if was_member_below(change, member).await? { FORMER_MEMBER } else { INVITEE };
    change.record(Record::of(target, subject, organisation)).await
}

/// Returns true if a membership of a person has ended at an organisation or below it.
pub(crate) async fn was_member_below(
    change: &Change<'_>,
    (subject, top): MemberKey,
) -> Result<bool, DbErr> {
    let ended = facts::ended_memberships(change, &[subject]).await?;
    organisation::Entity::find()
        .filter(organisation::Column::Id.is_in(ended.into_iter().map(|(_, place)| place)))
        .filter(ancestor::is_within(organisation::Column::Id, top))
        .exists(change.connection())
        .await
}

/// Ends all memberships and pending invitations of an account. Returns the organisations that lose their last owner.
pub(crate) async fn end_all(change: &Change<'_>, subject: Uuid) -> Result<Vec<Uuid>, DbErr> {
    settlement::revoke_all_offered(change, subject, None).await?;
    let held = Entity::find().filter(Column::SubjectId.eq(subject));
    let held = held.order_by_asc(Column::OrganisationId).lock(LockType::NoKeyUpdate);
    let mut ownerless = Vec::new();
    for found in held.all(change.connection()).await? {
        let roles = membership::roles(change, subject, found.organisation_id).await?;
        end(change, &found, Cause::Erasure(&roles)).await?;
        if !last_owner::lock_and_check_owner(change, &found, &roles, change.now).await? {
            ownerless.push(found.organisation_id);
        }
    }
    Ok(ownerless)
}

/// Ends the pending invitations and access requests of a person whom their directory has deactivated.
///
/// Those created after `until` stay.
pub(crate) async fn end_pending(
    change: &mut Change<'_>,
    subject: Uuid,
    until: Option<Time>,
) -> Result<(), DbErr> {
    // An organisation that has only invited the person does not learn why.
    change.act_as_usher(AuditAction::InvitationsRevoke);
    settlement::revoke_all_offered(change, subject, until).await?;
    change.act_as_usher(AuditAction::AccessRequestsWithdraw);
    let mut which = requests::is_below((subject, PLATFORM));
    if let Some(until) = until {
        which = which.and(access_request::Column::CreatedAt.lte(until));
    }
    requests::withdraw(change, which, AuditReason::MembershipEnded).await
}
