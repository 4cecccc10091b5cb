//! Keeps the copies of users, service accounts and directories in sync with the identity service.
//!
//! An older state never replaces a newer one. The copy is read first, then its original, and the copy is written only
//! if it is still as it was read.
//!
//! An original that is missing or older than its copy is a [conflict](crate::entity::repair::confirm_conflict): the identity
//! service may be on an outdated database by mistake. Until it is confirmed, it can only suspend an account.
//! It is confirmed after a day, or by `usher after-restore`.

pub(crate) mod deleted_directories;
pub(crate) mod directories;
pub(crate) mod erasures;
pub(crate) mod full_sync;
mod lost_suspensions;
mod removed;
mod repairs;
pub(crate) mod sign_ins;
pub(crate) mod users;

use api::identity::v1::{GetUserRequest, User, user_service_client::UserServiceClient};
use kernel::{AuditDetail, AuditReason};
use sea_orm::{QueryOrder as _, entity::prelude::*};
use service::Peer;
use tonic::{Code, Response, Status};

use crate::{
    Organisations,
    entity::{membership, organisation::PLATFORM},
    foundation::audit::write::Record,
};

async fn identity(service: &Organisations) -> Result<Peer, DbErr> {
    Ok(service.peers.identity(service.peers.own().await.map_err(peer_error)?))
}

fn peer_error(status: Status) -> DbErr {
    DbErr::Custom(format!("the identity service answered {:?}", status.code()))
}

/// Returns `None` only if the identity service says that there is no such thing.
fn found<T>(answer: Result<Response<T>, Status>) -> Result<Option<T>, DbErr> {
    match answer {
        Err(status) if status.code() == Code::NotFound => Ok(None),
        answer => Ok(Some(answer.map_err(peer_error)?.into_inner())),
    }
}

async fn find_user(service: &Organisations, id: Uuid) -> Result<Option<User>, DbErr> {
    let mut client = UserServiceClient::new(identity(service).await?);
    let answer =
        found(client.get_user(GetUserRequest { id: id.to_string(), ..Default::default() }).await)?;
    answer.map(|it| it.user.ok_or_else(|| DbErr::Custom("GetUser: no user".to_owned()))).transpose()
}

/// Fails unless the identity service knows the platform's first member. Call it before an absence has consequences.
///
/// An identity service with an empty or a foreign database knows nobody. That must not end all memberships.
async fn require_same_platform(service: &Organisations) -> Result<(), DbErr> {
    let first = membership::Entity::find()
        .filter(membership::Column::OrganisationId.eq(PLATFORM))
        .filter(membership::Column::IsServiceAccount.eq(false))
        .order_by_asc(membership::Column::Id);
    if let Some(first) = first.one(service.database.read()).await?
        && find_user(service, first.subject_id).await?.is_some()
    {
        return Ok(());
    }
    let text = "the identity service does not know the platform's first member: check its database";
    Err(DbErr::Custom(text.to_owned()))
}

/// Returns the failure of a repair whose conflict is not confirmed yet.
fn conflict_error() -> DbErr {
    let text = "the original is missing or older: check the identity service's database. If that is the \
        right one, wait a day or run `usher after-restore`. Repeat a lost suspension yourself";
    DbErr::Custom(text.to_owned())
}

/// Returns the audit record that stands in for that of a lost event.
fn repair_record(kind: &'static str, id: Uuid) -> Record {
    Record::of(kind, id, PLATFORM).detail(AuditDetail::Reason(AuditReason::FullSync))
}

#[cfg(test)]
mod tests;
