//! Closes access requests when the requester has got the roles in another way.

use kernel::Uuid;
use sea_orm::entity::prelude::*;

use super::leaving::pending_below;
use crate::{
    approvals::lifecycle::{Decision, conclude},
    change::Change,
    consequences::settlement,
    entity::{
        access_request::{Model, State},
        application_access, invitation, membership, role,
    },
};

/// Closes the pending requests of a user at an organisation and below it that ask for nothing new.
///
/// Call it after the user has gained roles or access there, while their membership is locked.
pub(crate) async fn close_all(
    change: &Change<'_>,
    requester: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    for request in pending_below(requester, organisation).all(change.connection()).await? {
        close(change, &request).await?;
    }
    Ok(())
}

/// Marks a request as approved, by nobody, if it asks for nothing new. Returns false if nothing changed.
pub(super) async fn close(change: &Change<'_>, request: &Model) -> Result<bool, DbErr> {
    Ok(is_granted(change, request).await?
        && conclude(change, request, State::Approved, Decision::because("granted")).await?)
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
        return Ok(!settlement::offers_more(change, &offer).await?);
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
