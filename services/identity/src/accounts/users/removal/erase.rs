use api::identity::v1::{EraseUserRequest, EraseUserResponse};
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _};
use service::Caller;

use super::erasure::{erase_account, erase_removed, remove_memberships};
use crate::{
    Identity,
    authentication::{
        passwords::reauthentication::lock_own,
        sign_in::recent_factor_step_up::require_recent_factor,
    },
    entity::{former_user, user},
    error::Error,
    foundation::{device::network::ClientNetwork, permissions::require_manager},
};

/// Removes an account for good. Only its identifier is kept, for the audit log.
///
/// The organisation service first ends all memberships, and refuses that for the last owner of an organisation. The
/// call is idempotent, and also erases what an account has left that was removed as unused.
///
/// People can erase their own account with their password, or just after an SSO sign-in. A person with a second factor
/// also needs a recent proof of it. They cannot while a directory provisions the account. Others need `users.manage` at
/// the platform. Event: `identity.user.changed.v1`.
pub(crate) async fn erase(
    identity: &Identity,
    caller: &Caller,
    from: ClientNetwork,
    request: EraseUserRequest,
) -> Result<EraseUserResponse, Error> {
    let EraseUserRequest { id, password } = request;
    let mut fields = Fields::default();
    let id = fields.read_optional("id", &id, parse_id).ok_or(Error::Invalid(fields))?;
    let id = id.unwrap_or(caller.subject);
    let mut verified = None;
    if id == caller.subject && caller.is_person() {
        verified = Some(identity.require_presence(caller, from, &password).await?);
        require_recent_factor(identity, caller).await?;
    } else {
        require_manager(identity, caller).await?;
    }
    let database = identity.database.read();
    match user::Entity::find_by_id(id).one(database).await? {
        Some(user) if user.is_platform_owner => return Err(Error::PlatformOwner),
        Some(user) if verified.is_some() && user.provisioned_by.is_some() => {
            return Err(Error::ProvisionedByDirectory);
        }
        Some(_) => {}
        None => {
            let former = former_user::Entity::find_by_id(id).one(database).await?;
            former.ok_or(Error::UserNotFound)?;
            let tx = identity.database.begin().await?;
            let which = former_user::Column::Id.eq(id);
            erase_removed(identity, &tx, which, caller, identity.clock.now()).await?;
            tx.commit().await?;
            return Ok(EraseUserResponse {});
        }
    }
    // After a restore no service runs, and the command has ended the memberships.
    if !caller.is_usher() {
        remove_memberships(identity, caller, id).await?;
    }

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let user = match verified {
        Some(verified) => lock_own(&tx, caller, verified, now).await?,
        None => user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?,
    };
    erase_account(identity, tx, &user, caller).await?;
    Ok(EraseUserResponse {})
}
