//! The requests of organisations' administrators for a member's MFA reset.
//!
//! Each is a [`Purpose::KeepFactors`] ticket with a requester, whose link is never sent. So it ends with the reset.
//! It stays out of the user's row, where a request counts without a check.

use api::{
    identity::v1::FactorResetProposal,
    organisation::v1::{
        FindAccountAdministratorsRequest, membership_service_client::MembershipServiceClient,
    },
};
use kernel::Time;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::{
    Identity,
    entity::{
        ticket::{self, Column, Purpose},
        user,
    },
    error::Error,
};

/// Requests of organisations for one person's MFA reset that are shown and can count.
const MAX_PROPOSALS: u64 = 10;

/// Selects the requests that wait for a user, the newest first.
pub(super) fn waiting(user: Uuid, now: Time) -> Select<ticket::Entity> {
    ticket::Entity::find()
        .filter(Column::UserId.eq(user))
        .filter(Column::Purpose.eq(Purpose::KeepFactors))
        .filter(Column::RequesterId.is_not_null())
        .filter(Column::UsedAt.is_null())
        .filter(Column::ExpiresAt.gt(now))
        .order_by_desc(Column::Id)
}

/// Returns the waiting requests, each with whether it counts now. No transaction may be open.
///
/// Only the platform's staff may see this, because it tells whether the person belongs to another tenant.
pub(super) async fn evaluate(
    identity: &Identity,
    user: Uuid,
) -> Result<Vec<FactorResetProposal>, Error> {
    let database = identity.database.read();
    let rows = waiting(user, identity.clock.now()).limit(MAX_PROPOSALS).all(database).await?;
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let requesters = user::Entity::find()
        .filter(user::Column::Id.is_in(rows.iter().filter_map(|it| it.requester_id)))
        .filter(user::Column::Status.eq(user::Status::Active));
    let requesters = requesters.all(database).await?;

    let auth = identity.own_auth("clients.read")?;
    let mut memberships = MembershipServiceClient::new(identity.peers.organisation(auth));
    let request = FindAccountAdministratorsRequest {
        user_id: user.to_string(),
        candidate_ids: requesters.iter().map(|it| it.id.to_string()).collect(),
    };
    let answer = memberships.find_account_administrators(request).await;
    let answer = answer.map_err(|status| Error::Peer(Box::new(status)))?;
    let administrators = answer.into_inner().administrator_ids;
    let describe = |row: ticket::Model| {
        let requester = requesters.iter().find(|it| Some(it.id) == row.requester_id)?;
        let requester_id = requester.id.to_string();
        Some(FactorResetProposal {
            counts: administrators.contains(&requester_id),
            requester_id,
            requester_email: requester.email.clone(),
            organisation_display_name: row.organisation_name,
            created_at: Some(api::timestamp(row.created_at)),
        })
    };
    Ok(rows.into_iter().filter_map(describe).collect())
}

/// Returns a requester who counts as the first administrator if `second` agrees.
pub(super) fn first_administrator(proposals: &[FactorResetProposal], second: Uuid) -> Option<Uuid> {
    let counting = proposals.iter().filter(|it| it.counts);
    counting.filter_map(|it| it.requester_id.parse().ok()).find(|id| *id != second)
}
