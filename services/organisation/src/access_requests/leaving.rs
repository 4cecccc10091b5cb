//! Withdraws access requests when the requester's membership ends.

use kernel::Uuid;
use sea_orm::entity::prelude::*;

use crate::{
    approvals::lifecycle::{Decision, conclude},
    change::Change,
    entity::{
        access_request::{Column, Entity, Model, State},
        ancestor, membership,
    },
};

/// Withdraws the pending requests of a user whose membership has ended or is no longer active.
///
/// This applies to requests at the organisation and below it, unless another membership still allows them.
/// Call it after the membership was changed.
pub(crate) async fn withdraw_of_former_member(
    change: &Change<'_>,
    requester: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    // Invitees are not members yet, so their requests stay.
    let pending = pending_below(requester, organisation).filter(Column::InvitationId.is_null());
    for request in pending.all(change.connection()).await? {
        if !lock_requester(change, &request).await? {
            conclude(change, &request, State::Withdrawn, Decision::because("membership_ended"))
                .await?;
        }
    }
    Ok(())
}

/// Withdraws all pending requests of a user at an organisation and below it.
///
/// Use it when the membership there was removed or suspended.
pub(crate) async fn withdraw_all(
    change: &Change<'_>,
    requester: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    for request in pending_below(requester, organisation).all(change.connection()).await? {
        conclude(change, &request, State::Withdrawn, Decision::because("membership_ended")).await?;
    }
    Ok(())
}

/// Selects the pending requests of a user at an organisation and below it.
pub(super) fn pending_below(requester: Uuid, organisation: Uuid) -> Select<Entity> {
    Entity::find()
        .filter(Column::RequesterId.eq(requester))
        .filter(Column::State.eq(State::Pending))
        .filter(Column::OrganisationId.in_subquery(ancestor::subtree(organisation)))
}

/// Locks the requester's membership. Returns true if they may still ask for this.
///
/// They must be a member of the organisation or of one above it. For an application they must be a member of
/// the organisation itself, because the access depends on it. The lock lasts until the end of the
/// transaction, so that the membership ends before or after it.
pub(crate) async fn lock_requester(change: &Change<'_>, request: &Model) -> Result<bool, DbErr> {
    let Model { requester_id, organisation_id, .. } = *request;
    let is_for_application = request.requested_application().is_some();
    let rights = membership::lock_rights(change, requester_id, organisation_id, change.now).await?;
    Ok(rights.held.iter().any(|held| held.distance == 0 || !is_for_application))
}
