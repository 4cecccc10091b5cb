use api::identity::v1::{EraseInviteeRequest, EraseInviteeResponse, UserChange};
use kernel::{EmailAddress, Fields};
use sea_orm::IntoActiveModel as _;
use service::Caller;

use super::erasure::{erase_account, erase_mentions, erase_waiting_users, remove_memberships};
use crate::{
    Identity,
    entity::{former_address, former_user, user},
    error::Error,
    foundation::{events::publish_change, permissions::require_manager},
};

/// Erases a person who was only ever invited, by their address.
///
/// Several tenants may have invited them, so it needs `users.manage` at the platform. Event:
/// `identity.user.changed.v1`.
pub(crate) async fn erase_invitee(
    identity: &Identity,
    caller: &Caller,
    request: EraseInviteeRequest,
) -> Result<EraseInviteeResponse, Error> {
    let EraseInviteeRequest { email } = request;
    let email = Fields::only("email", EmailAddress::parse(&email))?;
    require_manager(identity, caller).await?;
    let holders = user::of_any_email(&email).all(identity.database.read()).await?;
    holders.iter().try_for_each(require_unused)?;
    if let Some(holder) = holders.first() {
        remove_memberships(identity, caller, holder.id).await?;
    }

    let tx = identity.database.begin().await?;
    if let Some(holder) = holders.first()
        && let Some(holder) = user::lock(&tx, holder.id).await?
    {
        require_unused(&holder)?;
        erase_account(identity, tx, &holder, caller).await?;
        return Ok(EraseInviteeResponse {});
    }
    // Removed accounts have no address. A new identifier stands for the person, in the queue and in the audit log.
    let id = identity.clock.new_id();
    let now = identity.clock.now();
    let former = former_user::Model {
        id,
        created_at: now,
        removed_at: now,
        is_erased: true,
        replaced_by: None,
        erased_at: None,
        clear_at: Some(now),
    };
    db::insert_all(&tx, vec![former.into_active_model()]).await?;
    former_address::record(&tx, id, email.as_str(), now).await?;
    erase_waiting_users(identity, &tx, email.as_str(), false, caller).await?;
    erase_mentions(&tx, id, vec![email.into()]).await?;
    publish_change(identity, &tx, id, UserChange::Erased, Some(caller), None).await?;
    tx.commit().await?;
    Ok(EraseInviteeResponse {})
}

fn require_unused(holder: &user::Model) -> Result<(), Error> {
    if holder.status != user::Status::Invited {
        let why = "belongs to an account that was used; erase that account by its ID";
        return Err(Fields::rejected("email", why).into());
    }
    Ok(())
}
