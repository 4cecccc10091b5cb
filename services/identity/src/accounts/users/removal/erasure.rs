//! The steps that all erasures share. The other services follow by the [queue](super::erasure_queue).

use api::{
    Reason,
    identity::v1::UserChange,
    organisation::v1::{
        RemoveAllMembershipsRequest, membership_service_client::MembershipServiceClient,
    },
};
use db::Transaction;
use kernel::Time;
use sea_orm::{QuerySelect as _, QueryTrait as _, entity::prelude::*};
use service::Caller;
use tonic::Status;
use tonic_types::StatusExt as _;

use crate::{
    Identity,
    entity::{
        device_login, directory_conflict, former_address, former_user, scim_request, scim_user,
        session, ticket, user,
    },
    error::Error,
    foundation::{email_addresses::is_placeholder, events::publish_change},
};

/// Erases a locked account, and commits. Event: `identity.user.changed.v1`.
pub(crate) async fn erase_account(
    identity: &Identity,
    tx: Transaction,
    user: &user::Model,
    by: &Caller,
) -> Result<(), Error> {
    let id = user.id;
    let now = identity.clock.now();
    let ended = identity.end_sessions(&tx, id, None).await?;
    session::clear_device_names(&tx, id).await?;
    let sessions = session::Entity::find()
        .select_only()
        .column(session::Column::Id)
        .filter(session::Column::UserId.eq(id));
    let is_theirs = device_login::Column::SessionId.in_subquery(sessions.into_query());
    device_login::Entity::delete_many().filter(is_theirs).exec(&*tx).await?;
    if !user.phone.is_empty() {
        delete_tickets(&user.phone).exec(&*tx).await?;
    }
    for email in [&user.email, &user.recovery_email] {
        former_address::record(&tx, id, email, now).await?;
    }
    let records = scim_user::records_of(&tx, id).await?;
    let mut names = Vec::from_iter(records.iter().map(|it| it.user_name.to_lowercase()));
    names.push(user.email.clone());
    erase_mentions(&tx, id, names).await?;
    let has_left = user.status == user::Status::Suspended;
    erase_waiting_users(identity, &tx, &user.email, has_left, by).await?;
    former_user::remove_user(&tx, user, former_user::RemovalReason::Erased, now).await?;
    publish_change(identity, &tx, id, UserChange::Erased, Some(by), None).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(())
}

/// Erases the matching accounts that were removed as unused. Event: `identity.user.changed.v1` for each.
pub(crate) async fn erase_removed(
    identity: &Identity,
    tx: &Transaction,
    which: Expr,
    by: &Caller,
    at: Time,
) -> Result<(), DbErr> {
    for former in former_user::mark_erased(tx, which, at).await? {
        publish_change(identity, tx, former.id, UserChange::Erased, Some(by), None).await?;
    }
    Ok(())
}

/// Erases the SCIM users without an account that have an address, or wait for it.
///
/// If its holder has left, an active user that waits for it is their successor, and stays.
pub(super) async fn erase_waiting_users(
    identity: &Identity,
    tx: &Transaction,
    email: &str,
    has_left: bool,
    by: &Caller,
) -> Result<(), DbErr> {
    let mut users = scim_user::waiting_for(tx, vec![email.to_owned()]).all(&**tx).await?;
    users.retain(|row| !(has_left && row.is_active));
    for column in [scim_user::Column::EmailHash, scim_user::Column::UserNameHash] {
        let replaced = scim_user::Entity::find()
            .filter(column.eq(scim_user::caseless_hash(email)))
            .filter(scim_user::Column::WaitsFor.is_null());
        users.extend(replaced.all(&**tx).await?);
    }
    for row in users {
        // A user that has an account stays. If it waits for the address, it now gets that.
        let account = user::lock(tx, row.user_id).await?;
        if let Some(stand_in) = account.filter(|own| is_placeholder(&own.email) && !own.is_in_use())
        {
            let reason = former_user::RemovalReason::Erased;
            former_user::remove_user(tx, &stand_in, reason, identity.clock.now()).await?;
            publish_change(identity, tx, stand_in.id, UserChange::Erased, Some(by), None).await?;
        }
    }
    Ok(())
}

/// Erases the rows that name a person without belonging to their account. `names` are theirs in directories.
pub(crate) async fn erase_mentions(
    tx: &Transaction,
    id: Uuid,
    names: Vec<String>,
) -> Result<(), DbErr> {
    let addresses = former_address::periods(tx, id).await?;
    for held in &addresses {
        let (since, until) = held.period().into_inner();
        let is_theirs = ticket::Column::CreatedAt.between(since, until);
        delete_tickets(&held.email).filter(is_theirs).exec(&**tx).await?;
        directory_conflict::Entity::delete_many()
            .filter(directory_conflict::Column::ClaimantEmail.eq(&held.email))
            .filter(directory_conflict::Column::AttemptedAt.between(since, until))
            .exec(&**tx)
            .await?;
    }
    scim_request::erase_names(tx, id, &names, &addresses).await?;
    let is_claimant = directory_conflict::Column::ClaimantEmail.is_in(names);
    directory_conflict::Entity::delete_many().filter(is_claimant).exec(&**tx).await.map(drop)
}

/// Returns the statement that deletes the links and codes to an address that belong to no account.
fn delete_tickets(address: &str) -> sea_orm::DeleteMany<ticket::Entity> {
    ticket::Entity::delete_many()
        .filter(ticket::Column::Address.eq(address))
        .filter(ticket::Column::UserId.is_null())
}

/// Ends all memberships and pending invitations. No transaction may be open.
pub(crate) async fn remove_memberships(
    identity: &Identity,
    caller: &Caller,
    id: Uuid,
) -> Result<(), Error> {
    let mut client = MembershipServiceClient::new(identity.peers.organisation(caller.auth()));
    let request = RemoveAllMembershipsRequest { user_id: id.to_string() };
    let removed = client.remove_all_memberships(request).await;
    removed.map(|_| ()).map_err(of_peer)
}

fn of_peer(status: Status) -> Error {
    match status.get_details_error_info() {
        Some(mut info) if Reason::named(&info.reason) == Reason::LastOwner => {
            let organisation = info.metadata.remove("organisation").unwrap_or_default();
            Error::LastOwner { organisation }
        }
        _ => Error::Peer(Box::new(status)),
    }
}

#[cfg(test)]
mod tests;
