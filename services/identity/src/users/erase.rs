use api::{
    identity::v1::{EraseUserRequest, EraseUserResponse, UserChange},
    organisation::v1::{
        RemoveAllMembershipsRequest, membership_service_client::MembershipServiceClient,
    },
};
use kernel::{Fields, Uuid, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use service::Caller;
use tonic::Status;
use tonic_types::StatusExt as _;

use crate::{
    Identity,
    device::network::ClientNetwork,
    entity::{directory_conflict, former_user, scim_request, scim_user, session, ticket, user},
    error::Error,
    events::publish_change,
    passwords::current::lock_own,
    permissions::require_manager,
    sign_in::step_up::require_recent_factor,
};

/// Removes an account for good. Only its identifier is kept, for the audit log.
///
/// The organisation service first ends all memberships, and refuses that for the last owner of an organisation. The
/// call is idempotent.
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
            return former.map(|_| EraseUserResponse {}).ok_or(Error::UserNotFound);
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
    let ended = identity.end_sessions(&tx, id, None).await?;
    session::clear_device_names(&tx, id).await?;
    // A link to create an account can have the address without belonging to the user.
    ticket::Entity::delete_many()
        .filter(ticket::Column::Purpose.eq(ticket::Purpose::SignUp))
        .filter(ticket::Column::Address.eq(&user.email))
        .exec(&*tx)
        .await?;
    // So can a conflict or a refused SCIM request.
    let records = scim_user::records_of(&tx, id).await?;
    let mut names = Vec::from_iter(records.iter().map(|it| it.user_name.to_lowercase()));
    names.push(user.email.clone());
    scim_request::erase_names(&tx, id, &names).await?;
    directory_conflict::Entity::delete_many()
        .filter(directory_conflict::Column::ClaimantEmail.is_in(names))
        .exec(&*tx)
        .await?;
    former_user::remove_user(&tx, &user, former_user::RemovalReason::Erased, now).await?;
    publish_change(identity, &tx, id, UserChange::Erased, Some(caller), None).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(EraseUserResponse {})
}

async fn remove_memberships(identity: &Identity, caller: &Caller, id: Uuid) -> Result<(), Error> {
    let mut client = MembershipServiceClient::new(identity.peers.organisation(caller.auth()));
    let request = RemoveAllMembershipsRequest { user_id: id.to_string() };
    let removed = client.remove_all_memberships(request).await;
    removed.map(|_| ()).map_err(of_peer)
}

fn of_peer(status: Status) -> Error {
    match status.get_details_error_info() {
        Some(mut info) if info.reason == "LAST_OWNER" => {
            let organisation = info.metadata.remove("organisation").unwrap_or_default();
            Error::LastOwner { organisation }
        }
        _ => Error::Peer(Box::new(status)),
    }
}
