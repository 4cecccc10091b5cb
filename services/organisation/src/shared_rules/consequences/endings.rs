//! The end of a membership, and of all that an account has.

use kernel::{AuditAction, AuditReason, Time};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
    sea_query::LockType,
};

use super::{Cause, apply, requests, settlement};
use crate::{
    entity::{
        access_request, invitation,
        membership::{self, Column, Entity, Model},
        organisation::PLATFORM,
        removal,
    },
    foundation::{
        change::Change,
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

/// Ends a person's pending invitations and access requests at an organisation and below it.
pub(crate) async fn end_pending_below(change: &Change<'_>, member: MemberKey) -> Result<(), DbErr> {
    settlement::revoke_offered(change, member.0, member.1).await?;
    requests::withdraw(change, requests::is_below(member), AuditReason::MembershipEnded).await
}

/// Ends a member's open invitations and requests for an application, which would bring withdrawn access back.
///
/// The caller has locked the invitations.
pub(super) async fn end_offers_of_access(
    change: &Change<'_>,
    (subject, organisation): MemberKey,
    application: Uuid,
) -> Result<(), DbErr> {
    use access_request::Column as Request;
    use invitation::Column as Invitation;
    let theirs = invitation::Entity::find()
        .filter(Invitation::InviteeId.eq(subject))
        .filter(Invitation::OrganisationId.eq(organisation));
    let open = theirs.clone().filter(invitation::offers_application(application));
    let open = open.order_by_asc(Invitation::Id).all(change.connection()).await?;
    settlement::revoke_each(change, open, AuditReason::AccessWithdrawn).await?;

    // The request of an accepted invitation does not name the application itself.
    let offers = theirs
        .filter(Invitation::ApplicationId.eq(application))
        .select_only()
        .column(Invitation::Id);
    let is_for_it = Request::ApplicationId
        .eq(application)
        .or(Request::InvitationId.in_subquery(offers.into_query()));
    let is_theirs = Request::RequesterId.eq(subject).and(Request::OrganisationId.eq(organisation));
    requests::withdraw(change, is_theirs.and(is_for_it), AuditReason::AccessWithdrawn).await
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
