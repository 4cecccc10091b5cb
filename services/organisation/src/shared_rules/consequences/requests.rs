//! Settles the access requests that a change of rights has answered, or made impossible.

use kernel::AuditReason;
use sea_orm::{ExprTrait as _, QuerySelect as _, entity::prelude::*};

use crate::{
    entity::{
        access_request::{Column, Entity, Model, State},
        ancestor, application_access, invitation, membership, role,
    },
    foundation::{change::Change, grants::MemberKey},
    shared_rules::approvals::lifecycle::{Decision, conclude},
};

/// Requests that one transaction withdraws when a platform application is removed. Each takes several statements.
pub(crate) const WITHDRAWAL_BATCH: usize = 100;

/// Withdraws one batch of the requests for an application that is being removed. Returns false if fewer are left.
pub(crate) async fn withdraw_batch(change: &Change<'_>, application: Uuid) -> Result<bool, DbErr> {
    let batch = Entity::find()
        .filter(Column::ApplicationId.eq(application))
        .filter(Column::State.eq(State::Pending))
        // An expired request cannot be withdrawn, so it would be in every batch.
        .filter(Column::ExpiresAt.gt(change.now));
    let batch = batch.limit(WITHDRAWAL_BATCH as u64).all(change.connection()).await?;
    let is_full = batch.len() == WITHDRAWAL_BATCH;
    if is_full {
        withdraw_each(change, &batch, AuditReason::ApplicationRemoved).await?;
    }
    Ok(is_full)
}

/// Withdraws the pending requests that match a condition. `cause` goes into the audit log.
pub(crate) async fn withdraw(
    change: &Change<'_>,
    which: Expr,
    cause: AuditReason,
) -> Result<(), DbErr> {
    withdraw_each(change, &pending(change, which).await?, cause).await
}

pub(super) async fn withdraw_each(
    change: &Change<'_>,
    requests: &[Model],
    cause: AuditReason,
) -> Result<(), DbErr> {
    for request in requests {
        conclude(change, request, State::Withdrawn, Decision::because(cause)).await?;
    }
    Ok(())
}

/// Withdraws the pending requests that only an ended membership allowed.
pub(super) async fn withdraw_of_former_member(
    change: &Change<'_>,
    member: MemberKey,
) -> Result<(), DbErr> {
    // Invitees are not members yet, so their requests stay.
    for request in pending(change, is_below(member).and(Column::InvitationId.is_null())).await? {
        if !lock_requester(change, &request).await? {
            let decision = Decision::because(AuditReason::MembershipEnded);
            conclude(change, &request, State::Withdrawn, decision).await?;
        }
    }
    Ok(())
}

/// Locks the requester's membership. Returns true if they may still ask for this.
///
/// They must be a member of the organisation or of one above it. For an application they must be a member of
/// the organisation itself, because the access depends on it.
pub(crate) async fn lock_requester(change: &Change<'_>, request: &Model) -> Result<bool, DbErr> {
    let Model { requester_id, organisation_id, .. } = *request;
    let is_for_application = request.requested_application().is_some();
    let rights = membership::lock_rights(change, requester_id, organisation_id, change.now).await?;
    Ok(rights.held.iter().any(|held| held.distance == 0 || !is_for_application))
}

/// Closes the pending requests of a locked member, at the organisation and below it, that ask for nothing new.
pub(super) async fn close_granted(change: &Change<'_>, member: MemberKey) -> Result<(), DbErr> {
    for request in pending(change, is_below(member)).await? {
        close(change, &request).await?;
    }
    Ok(())
}

/// Marks a request as approved, by nobody, if it asks for nothing new. Returns false if nothing changed.
pub(crate) async fn close(change: &Change<'_>, request: &Model) -> Result<bool, DbErr> {
    Ok(is_granted(change, request).await?
        && conclude(change, request, State::Approved, Decision::because(AuditReason::Granted))
            .await?)
}

/// Returns the condition that a request is a member's, at the organisation or below it.
pub(crate) fn is_below((requester, organisation): MemberKey) -> Expr {
    let is_inside = Column::OrganisationId.in_subquery(ancestor::subtree(organisation));
    Column::RequesterId.eq(requester).and(is_inside)
}

/// Returns the application of a request, or that of its invitation.
pub(crate) async fn application_of(
    connection: &db::Connection,
    request: &Model,
) -> Result<Option<Uuid>, DbErr> {
    let Some(id) = request.invitation_id else { return Ok(request.application_id) };
    let offer = invitation::Entity::find_by_id(id).one(connection).await?;
    Ok(offer.and_then(|offer| offer.application_id))
}

async fn pending(change: &Change<'_>, which: Expr) -> Result<Vec<Model>, DbErr> {
    let pending = Entity::find().filter(which).filter(Column::State.eq(State::Pending));
    pending.all(change.connection()).await
}

/// Returns true if an active membership gives the requester all that the request asks for.
async fn is_granted(change: &Change<'_>, request: &Model) -> Result<bool, DbErr> {
    let Model { requester_id, organisation_id, .. } = *request;
    let mut held =
        membership::rights(change, requester_id, organisation_id, change.now).await?.held;
    // As when a request is created, an inherited role counts only for people who have asked for it themselves.
    if request.proposed_by.or(request.application_id).or(request.invitation_id).is_some() {
        held.retain(|it| it.distance == 0);
    }
    if held.is_empty() {
        return Ok(false);
    }
    if let Some(id) = request.invitation_id {
        let offer = invitation::Entity::find_by_id(id).one(change.connection()).await?;
        let Some(offer) = offer else { return Ok(false) };
        return invitation::has_offered_roles(change, &offer, change.now).await;
    }
    let among = match request.application_id {
        Some(application) => role::of_application(application),
        None => role::assignable_at(organisation_id),
    };
    let Some(roles) = role::find_stored(change, among, &request.roles).await? else {
        return Ok(false);
    };
    let Some(application) = request.application_id else {
        return Ok(roles.iter().all(|role| held.iter().any(|it| it.role == role.id)));
    };
    let place = (requester_id, organisation_id, application);
    let access = application_access::held(change, &[place]).await?;
    Ok(application_access::includes(&access, place, &roles))
}
