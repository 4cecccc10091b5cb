//! Authorisation: who may manage accounts and the platform.

use kernel::{Fields, Uuid, parse_id};
use sea_orm::EntityTrait as _;
use service::Caller;

use crate::{Identity, entity::user, error::Error};

/// The permission at the platform to manage the accounts of other people.
const MANAGE: &str = "users.manage";

/// Requires the permission `users.manage` at the platform. The organisation service knows who has it.
pub(crate) async fn require_manager(identity: &Identity, caller: &Caller) -> Result<(), Error> {
    let may = identity.peers.allow(caller, Uuid::nil(), MANAGE).await;
    let may = may.map_err(|status| Error::Peer(Box::new(status)))?;
    if may { Ok(()) } else { Err(Error::PermissionMissing(MANAGE)) }
}

/// Reads the user of a request: the caller if it is empty. Another user needs `users.manage` at the platform.
pub(crate) async fn own_or_managed(
    identity: &Identity,
    caller: &Caller,
    user_id: &str,
) -> Result<Uuid, Error> {
    let id = match user_id {
        "" => caller.subject,
        id => Fields::only("user_id", parse_id(id))?,
    };
    if id != caller.subject || !caller.is_person() {
        require_manager(identity, caller).await?;
    }
    Ok(id)
}

/// Requires the platform owner.
pub(crate) async fn require_owner(identity: &Identity, caller: &Caller) -> Result<(), Error> {
    let user = user::Entity::find_by_id(caller.subject).one(identity.database.read()).await?;
    let is_owner = user.is_some_and(|user| {
        caller.is_person() && user.is_platform_owner && user.status == user::Status::Active
    });
    if is_owner { Ok(()) } else { Err(Error::ScopeMissing("platform owner")) }
}
