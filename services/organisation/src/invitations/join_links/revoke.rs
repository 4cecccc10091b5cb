use api::organisation::v1::{RevokeJoinLinkRequest, RevokeJoinLinkResponse};
use kernel::{AuditReason, Fields, parse_id};
use sea_orm::{QueryOrder as _, entity::prelude::*};

use super::{find_visible_to, view::build_protos};
use crate::{
    Organisations,
    domain::{permission::Permission::InvitationsRevoke, rights::Rights},
    entity::{
        access_request,
        invitation::{self, State},
        join_link,
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, change::Change},
    invitations::inviters_own,
    shared_rules::consequences::{requests, settlement},
};

/// Ends a link, and its open invitations unless the caller keeps them. That also works for a link that has ended.
///
/// Needs `invitations.revoke` at its organisation, unless it is the caller's own.
/// Event for each invitation: `organisation.invitation.settled.v1`.
pub(crate) async fn revoke(
    service: &Organisations,
    call: &Call,
    request: RevokeJoinLinkRequest,
) -> Result<RevokeJoinLinkResponse, Error> {
    let RevokeJoinLinkRequest { id, revoke_invitations, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    let (mut link, rights) = find_visible_to(service, &change, id, call).await?;
    inviters_own::or_require(call, &rights, link.creator_id, InvitationsRevoke)?;
    // The update waits for a use that has locked the link, so the query below finds its invitation.
    if join_link::revoke(&change, join_link::Column::Id.eq(id), change.now).await? {
        link.revoked_at = Some(change.now);
        let record = Record::of("join_link", id, link.organisation_id);
        change.record(crate::invitations::with_offer(record, &link.offer())).await?;
    }
    if revoke_invitations.unwrap_or(true) {
        end_invitations(&change, call, &rights, id).await?;
    }
    let join_link = build_protos(service, &change, vec![link], call, &rights).await?.pop();
    change.commit(RevokeJoinLinkResponse { join_link }).await
}

/// Revokes the pending invitations of a link, and withdraws the access requests of the accepted ones.
async fn end_invitations(
    change: &Change<'_>,
    call: &Call,
    rights: &Rights,
    link: Uuid,
) -> Result<(), DbErr> {
    let all = invitation::Entity::find()
        .filter(invitation::Column::JoinLinkId.eq(link))
        .filter(invitation::Column::State.is_in([State::Pending, State::Accepted]))
        .order_by_asc(invitation::Column::Id);
    let mut offers = all.all(change.connection()).await?;
    // Somebody else may have become the inviter of one.
    offers.retain(|offer| {
        inviters_own::or_require(call, rights, offer.inviter_id, InvitationsRevoke).is_ok()
    });
    let approvals = offers.iter().filter_map(|offer| offer.access_request_id);
    let approvals = access_request::Column::Id.is_in(approvals);
    offers.retain(|offer| offer.state == State::Pending);
    settlement::revoke_each(change, offers, AuditReason::JoinLinkRevoked).await?;
    requests::withdraw(change, approvals, AuditReason::JoinLinkRevoked).await
}
