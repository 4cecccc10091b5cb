//! Works off the identity service's queue of erasures, here and in the notification service.
//!
//! The event of an erasure ends the person's rights. Only the queue has their addresses, and the erasures that earlier
//! releases have handled.

use std::collections::BTreeSet;

use api::{
    descriptors::{descriptor, without_actor},
    identity::v1::{
        ClaimErasureRequest, FinishErasureRequest, copy_service_client::CopyServiceClient,
    },
    notification::v1::{EraseDeliveriesRequest, delivery_service_client::DeliveryServiceClient},
    operations::v1::{Erasure, HeldAddress},
    organisation::v1::{
        CreateAccessRequestResponse, CreateInvitationImportResponse, CreateInvitationResponse,
        OnboardOrganisationResponse,
    },
};
use kernel::{Duration, Time};
use sea_orm::{ExprTrait as _, QuerySelect as _, entity::prelude::*};
use service::Timer;

use super::{identity, peer_error};
use crate::{
    Organisations,
    entity::{
        access_request,
        invitation::{Column, Entity, State},
    },
    foundation::facts,
    shared_rules::{
        consequences::erasure::{
            erase_address, erase_user, exclude_earlier_holders, find_corrected,
        },
        people::invited,
    },
};

/// The most invitations that one call to the notification service names, as the person's or as those of others.
const BATCH_SIZE: usize = 2_000;

pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.erasures", service, |it| Box::pin(advance(it)))
        .every(std::time::Duration::from_secs(2))
        .with_probation(std::time::Duration::from_secs(120))
}

/// Carries out one erasure. Returns false if none is due, or if it must wait.
async fn advance(service: &Organisations) -> Result<bool, DbErr> {
    let mut queue = CopyServiceClient::new(identity(service).await?);
    let claimed = queue.claim_erasure(ClaimErasureRequest {}).await.map_err(peer_error)?;
    let Some(erasure) = claimed.into_inner().erasure else { return Ok(false) };
    let mut found = clear(service, &erasure).await?;
    if let Some(found) = &mut found
        && !erase_deliveries(service, &erasure, found).await?
    {
        return Ok(false);
    }
    let request = FinishErasureRequest {
        user_id: erasure.user_id,
        is_erased: found.is_some(),
        earlier_user_ids: found.into_iter().flat_map(|it| it.earlier_users).collect(),
    };
    queue.finish_erasure(request).await.map(|_| true).map_err(peer_error)
}

/// The invitations of an erased person, and those of other accounts to the same addresses.
#[derive(Default)]
struct FoundInvitations {
    /// The person's addresses, excluding the periods in which others held them earlier.
    addresses: Vec<HeldAddress>,
    own: Vec<String>,
    of_others: Vec<String>,
    /// The other accounts that were invited or emailed while the address counts as the person's, or by mistake.
    earlier_users: BTreeSet<String>,
}

/// Clears this service's rows, and the name at wrong addresses. Returns `None` for an account that was only unused.
async fn clear(
    service: &Organisations,
    erasure: &Erasure,
) -> Result<Option<FoundInvitations>, DbErr> {
    let database = &service.database;
    let user = kernel::parse_id(&erasure.user_id);
    let user = user.map_err(|_| DbErr::Custom("ClaimErasure: no user".to_owned()))?;
    if !erasure.is_certain && !was_erased(database.read(), user).await? {
        return Ok(None);
    }
    let corrected = find_corrected(database.read(), user).await?;
    let tx = database.begin().await?;
    erase_user(&tx, user, service.clock.now()).await?;
    tx.commit().await?;

    let own = Entity::find().select_only().column(Column::Id).filter(Column::InviteeId.eq(user));
    let own: Vec<Uuid> = own.into_tuple().all(database.read()).await?;
    let own =
        Vec::from_iter(own.iter().chain(corrected.iter().map(|it| &it.id)).map(Uuid::to_string));
    let ids = [&own[..], std::slice::from_ref(&erasure.user_id)].concat();
    // A response can have the person's data until the erasure has arrived here.
    let until =
        erasure.erased_at.as_ref().and_then(api::time).unwrap_or_default() + Duration::days(1);
    db::idempotency::erase(database, &ids, Time::UNIX_EPOCH..=until, |action, answer| {
        redact(action, answer, &erasure.user_id)
    })
    .await?;

    let mut addresses = erasure.addresses.clone();
    exclude_earlier_holders(database.read(), user, &mut addresses).await?;
    let mut found = FoundInvitations { addresses, own, ..Default::default() };
    for wrong in &corrected {
        invited::reset_name(service, wrong.invitee_id).await?;
        // With another invitation, the account at the wrong address may have been a stranger's.
        let others = Entity::find()
            .filter(Column::InviteeId.eq(wrong.invitee_id))
            .filter(Column::Id.ne(wrong.id));
        if others.one(database.read()).await?.is_none() {
            found.earlier_users.insert(wrong.invitee_id.to_string());
        }
    }
    for held in &found.addresses {
        let period = held.period();
        erase_address(database.write(), &held.email, period.clone()).await?;
        let others = Entity::find()
            .filter(Column::Email.eq(&held.email))
            .filter(Column::InviteeId.ne(user))
            .filter(Column::CreatedAt.lte(*period.end()))
            .limit((BATCH_SIZE - found.of_others.len()) as u64);
        for other in others.all(database.read()).await? {
            found.of_others.push(other.id.to_string());
            if period.contains(&other.created_at) {
                found.earlier_users.insert(other.invitee_id.to_string());
            }
        }
    }
    Ok(Some(found))
}

/// Returns a stored response without a user who has only acted in it, so that its caller can still retry.
fn redact(action: &str, answer: &[u8], user_id: &str) -> Option<Vec<u8>> {
    // All responses about one kind of resource have it in the same field. Their other fields stay as they are.
    let response = match action.split_once('.')?.0 {
        "access_requests" => descriptor::<CreateAccessRequestResponse>(),
        "invitation_imports" => descriptor::<CreateInvitationImportResponse>(),
        "invitations" => descriptor::<CreateInvitationResponse>(),
        "organisations" => descriptor::<OnboardOrganisationResponse>(),
        _ => return None,
    };
    without_actor(response, answer, user_id)
}

/// Returns true if an earlier release has erased an account. One that was used cannot have been removed otherwise.
async fn was_erased(connection: &db::Connection, user: Uuid) -> Result<bool, DbErr> {
    let invitations = Entity::find()
        .filter(Column::InviteeId.eq(user))
        .filter(Column::State.eq(State::Accepted).or(Column::Email.eq("")));
    let requests = access_request::Entity::find()
        .filter(access_request::Column::RequesterId.eq(user))
        .filter(access_request::Column::ProposedBy.is_null());
    Ok(facts::was_erased(connection, user).await?
        || invitations.one(connection).await?.is_some()
        || requests.one(connection).await?.is_some())
}

/// Returns false if the notification service cannot finish yet.
async fn erase_deliveries(
    service: &Organisations,
    erasure: &Erasure,
    found: &mut FoundInvitations,
) -> Result<bool, DbErr> {
    let auth = service.peers.own().await.map_err(peer_error)?;
    let mut client = DeliveryServiceClient::new(service.peers.notification(auth));
    // A person without invitations needs a call too.
    for start in (0..=found.own.len()).step_by(BATCH_SIZE) {
        let request = EraseDeliveriesRequest {
            erasure: Some(Erasure { addresses: found.addresses.clone(), ..erasure.clone() }),
            invitation_ids: found.own[start..].iter().take(BATCH_SIZE).cloned().collect(),
            other_invitation_ids: found.of_others.clone(),
        };
        match client.erase_deliveries(request).await.map_err(|status| status.code()) {
            Ok(answer) if answer.get_ref().is_done => {
                found.earlier_users.extend(answer.into_inner().other_user_ids);
            }
            Ok(_) => return Ok(false),
            Err(code) => {
                return Err(DbErr::Custom(format!("the notification service answered {code:?}")));
            }
        }
    }
    Ok(true)
}

#[cfg(test)]
mod tests;
