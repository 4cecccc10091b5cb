//! The name of an account that is only invited. The identity service stores it.

use api::identity::v1::{RenameInvitedUserRequest, user_service_client::UserServiceClient};
use kernel::Uuid;
use sea_orm::{ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _, QueryOrder as _};
use tonic::Status;

use crate::{Organisations, entity::invitation};

/// Removes a revoked invitation's name from the account at its wrong address, if nobody has enrolled with it.
///
/// The address may be another invitee's, so the account gets the name of its first invitation that is not revoked.
pub(crate) async fn reset_name(service: &Organisations, account: Uuid) -> Result<(), DbErr> {
    let named = invitation::Entity::find()
        .filter(invitation::Column::InviteeId.eq(account))
        .filter(invitation::Column::State.ne(invitation::State::Revoked))
        .filter(invitation::Column::DisplayName.ne(""))
        .order_by_asc(invitation::Column::Id);
    let name = named.one(service.database.read()).await?.map(|it| it.display_name);
    let renamed = set_name(service, account, name.unwrap_or_default()).await;
    renamed.map_err(|it| DbErr::Custom(format!("the identity service answered {:?}", it.code())))
}

/// Renames an account, if nobody has enrolled with it.
pub(crate) async fn set_name(
    service: &Organisations,
    account: Uuid,
    display_name: String,
) -> Result<(), Status> {
    let mut users = UserServiceClient::new(service.peers.identity(service.peers.own().await?));
    let request = RenameInvitedUserRequest { id: account.to_string(), display_name };
    users.rename_invited_user(request).await.map(drop)
}
