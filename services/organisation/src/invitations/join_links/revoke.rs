use api::organisation::v1::{RevokeJoinLinkRequest, RevokeJoinLinkResponse};
use kernel::{Fields, parse_id};
use sea_orm::ColumnTrait as _;

use super::{find_visible_to, open_offers::end_invitations, view::build_protos};
use crate::{
    Organisations,
    domain::permission::Permission::InvitationsRevoke,
    entity::join_link,
    error::Error,
    foundation::{audit::write::Record, call::Call},
    invitations::inviters_own,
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
        // Somebody else may have become the inviter of one.
        let may_end =
            |inviter| inviters_own::or_require(call, &rights, inviter, InvitationsRevoke).is_ok();
        end_invitations(&change, id, may_end).await?;
    }
    let join_link = build_protos(service, &change, vec![link], call, &rights).await?.pop();
    change.commit(RevokeJoinLinkResponse { join_link }).await
}
