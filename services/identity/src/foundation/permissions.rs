//! Authorisation: who may manage accounts and the platform.

use kernel::{Fields, Permission, Uuid, parse_id};
use sea_orm::EntityTrait as _;
use service::Caller;

use crate::{Identity, entity::user, error::Error};

/// The permission at the platform to manage the accounts of other people.
const MANAGE: &str = Permission::UsersManage.as_str();
/// The permission at the platform to read accounts, and to help people sign in.
const SUPPORT: &str = Permission::UsersSupport.as_str();

/// Requires a permission at the platform. The organisation service knows who has it.
pub(crate) async fn require(
    identity: &Identity,
    caller: &Caller,
    permission: &'static str,
) -> Result<(), Error> {
    if caller.is_usher() {
        return Ok(());
    }
    let may = identity.peers.allow(caller, Uuid::nil(), permission).await;
    let may = may.map_err(|status| Error::Peer(Box::new(status)))?;
    if may { Ok(()) } else { Err(Error::PermissionMissing(permission)) }
}

/// Requires a scope, or else that another check passes. The refusal of a service account names the scope.
pub(crate) async fn require_scope_or(
    caller: &Caller,
    scope: &'static str,
    otherwise: impl Future<Output = Result<(), Error>>,
) -> Result<(), Error> {
    if caller.has_scope(scope) {
        return Ok(());
    }
    otherwise.await.map_err(|error| match error {
        error if caller.is_person() => error,
        Error::PermissionMissing(permission) => {
            Error::PermissionAndScopeMissing { permission, scope }
        }
        // A service account cannot become the platform owner.
        Error::ScopeMissing(_) => Error::ScopeMissing(scope),
        error => error,
    })
}

/// Requires the permission `users.manage` at the platform.
pub(crate) async fn require_manager(identity: &Identity, caller: &Caller) -> Result<(), Error> {
    require(identity, caller, MANAGE).await
}

/// Requires the permission `users.support` or `users.manage` at the platform.
pub(crate) async fn require_support(identity: &Identity, caller: &Caller) -> Result<(), Error> {
    match require_manager(identity, caller).await {
        Err(Error::PermissionMissing(_)) => require(identity, caller, SUPPORT).await,
        answer => answer,
    }
}

/// Reads the user of a request that changes nothing, as [`own_or_managed`] does. `users.support` is enough.
pub(crate) async fn own_or_supported(
    identity: &Identity,
    caller: &Caller,
    user_id: &str,
) -> Result<Uuid, Error> {
    let (id, is_own) = read_user(caller, user_id)?;
    if !is_own {
        require_support(identity, caller).await?;
    }
    Ok(id)
}

/// Reads the user of a request: the caller if it is empty. Another user needs `users.manage` at the platform.
pub(crate) async fn own_or_managed(
    identity: &Identity,
    caller: &Caller,
    user_id: &str,
) -> Result<Uuid, Error> {
    let (id, is_own) = read_user(caller, user_id)?;
    if !is_own {
        require_manager(identity, caller).await?;
    }
    Ok(id)
}

/// Returns the user of a request, and true if that is the calling person.
fn read_user(caller: &Caller, user_id: &str) -> Result<(Uuid, bool), Error> {
    let id = match user_id {
        "" => caller.subject,
        id => Fields::only("user_id", parse_id(id))?,
    };
    Ok((id, id == caller.subject && caller.is_person()))
}

pub(crate) fn require_organisation_service(caller: &Caller) -> Result<(), Error> {
    if caller.is_organisation_service() { Ok(()) } else { Err(Error::ScopeMissing("users.invite")) }
}

/// Requires the operator: a platform owner or the provisioning account.
pub(crate) async fn require_operator(identity: &Identity, caller: &Caller) -> Result<(), Error> {
    if caller.is_provisioning() { Ok(()) } else { require_owner(identity, caller).await }
}

/// Requires a platform owner.
pub(crate) async fn require_owner(identity: &Identity, caller: &Caller) -> Result<(), Error> {
    match is_owner(identity, caller, Permission::OwnersManage).await? {
        true => Ok(()),
        false => Err(Error::ScopeMissing("platform owner")),
    }
}

/// Returns true for a person who has a permission at the platform that only the role `owner` gives there.
///
/// The first account needs no role, so that nobody can lock it out.
pub(crate) async fn is_owner(
    identity: &Identity,
    caller: &Caller,
    permission: Permission,
) -> Result<bool, Error> {
    if !caller.is_person() {
        return Ok(caller.is_usher());
    }
    let user = user::Entity::find_by_id(caller.subject).one(identity.database.read()).await?;
    let Some(user) = user.filter(|user| user.status == user::Status::Active) else {
        return Ok(false);
    };
    if user.is_platform_owner {
        return Ok(true);
    }
    let may = identity.peers.allow(caller, Uuid::nil(), permission.as_str()).await;
    may.map_err(|status| Error::Peer(Box::new(status)))
}
