//! The approval that an acceptance waits for, where the organisation requires one.

use kernel::{Time, Uuid};
use sea_orm::entity::prelude::*;

use crate::{
    Organisations,
    domain::{
        access_request::{Deadlines, Reason, Target},
        permission::Permission,
        role::Roles,
    },
    entity::invitation,
    error::Error,
    foundation::{change::Change, writers::Update},
    shared_rules::approvals::lifecycle::{self, NewAccessRequest},
};

/// Creates the access request that an acceptance waits for, and returns its id. Its approval fulfils the
/// invitation.
///
/// Returns `None` if the invitee would be the first person who can approve: otherwise nobody could ever join.
/// The invitation can then be fulfilled at once.
pub(crate) async fn request_approval(
    service: &Organisations,
    change: &Change<'_>,
    found: &invitation::Model,
    roles: &Roles,
) -> Result<Option<Uuid>, Error> {
    if is_first_approver(change, found, roles, change.now).await? {
        return Ok(None);
    }
    let deadlines = Deadlines::starting_at(change.now, service.request_periods);
    let new = access_request(service.clock.new_id(), found, roles, deadlines);
    // An invitation is accepted once, so it has at most one request.
    let opened = lifecycle::open(change, new).await?;
    let id = opened.map_or_else(|pending| pending, |opened| opened.id);
    // The acceptance has added the invitation to the feed.
    let update = Update::keeping_etag(invitation::Entity, invitation::Column::Id.eq(found.id));
    update.set(invitation::Column::AccessRequestId, id).exec_without_feed(change).await?;
    Ok(Some(id))
}

/// Returns true if the invitee would be the first person who can approve. That needs no approval.
pub(crate) async fn is_first_approver(
    connection: &db::Connection,
    found: &invitation::Model,
    roles: &Roles,
    now: Time,
) -> Result<bool, DbErr> {
    // Nobody has chosen the visitor of a join link.
    if found.join_link_id.is_some() || !roles.permissions().contains(Permission::RequestsDecide) {
        return Ok(false);
    }
    let deadlines = Deadlines { remind_at: now, due_at: now, expires_at: now };
    let request = access_request(Uuid::nil(), found, roles, deadlines);
    let approvers = request.approvers(connection, now).await?;
    // The provisioning account counts as the operator, so the platform has agreed already.
    let is_from_platform = found.inviter_id == kernel::PROVISIONING_ID;
    Ok(approvers.people.is_empty() || approvers.none_near && is_from_platform)
}

fn access_request(
    id: Uuid,
    found: &invitation::Model,
    roles: &Roles,
    deadlines: Deadlines,
) -> NewAccessRequest {
    NewAccessRequest {
        id,
        organisation_id: found.organisation_id,
        requester_id: found.invitee_id,
        proposed_by: None,
        roles: roles.clone(),
        target: Target::Invitation(found.id),
        reason: Reason::default(),
        deadlines,
    }
}
