use kernel::AuditReason;
use sea_orm::{QueryOrder as _, entity::prelude::*};

use crate::{
    entity::{
        access_request,
        invitation::{self, State},
    },
    foundation::change::Change,
    shared_rules::consequences::{requests, settlement},
};

/// Revokes the pending invitations of a link, and withdraws the access requests of the accepted ones.
pub(super) async fn end_invitations(
    change: &Change<'_>,
    link: Uuid,
    may_end: impl Fn(Uuid) -> bool,
) -> Result<(), DbErr> {
    let all = invitation::Entity::find()
        .filter(invitation::Column::JoinLinkId.eq(link))
        .filter(invitation::Column::State.is_in([State::Pending, State::Accepted]))
        .order_by_asc(invitation::Column::Id);
    let mut offers = all.all(change.connection()).await?;
    offers.retain(|offer| may_end(offer.inviter_id));
    let approvals = offers.iter().filter_map(|offer| offer.access_request_id);
    let approvals = access_request::Column::Id.is_in(approvals);
    offers.retain(|offer| offer.state == State::Pending);
    settlement::revoke_each(change, offers, AuditReason::JoinLinkRevoked).await?;
    requests::withdraw(change, approvals, AuditReason::JoinLinkRevoked).await
}
