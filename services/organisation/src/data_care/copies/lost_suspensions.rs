//! Repeats a suspension that the identity service has lost, as in a failover, and that only the copy still has.

use api::identity::v1::{
    RepeatSuspensionRequest, User, UserStatus, copy_service_client::CopyServiceClient,
};
use sea_orm::DbErr;

use super::{identity, peer_error};
use crate::{Organisations, entity::person};

/// Suspends an active account that has never had the suspension of its copy. Returns the account as it is now.
pub(super) async fn repeat(
    service: &Organisations,
    copy: Option<&person::Model>,
    user: User,
) -> Result<User, DbErr> {
    let copied = copy.filter(|it| it.is_suspended).and_then(|it| it.suspended_at);
    if user.status() != UserStatus::Active
        || user.suspended_at.as_ref().and_then(api::time) >= copied
    {
        return Ok(user);
    }
    let directory = copy.filter(|it| it.is_deactivated).and_then(|it| it.provisioned_by);
    let request = RepeatSuspensionRequest {
        directory_id: directory.map(|id| id.to_string()).unwrap_or_default(),
        user_id: user.id.clone(),
        suspended_at: copied.map(api::timestamp),
    };
    let answer = CopyServiceClient::new(identity(service).await?).repeat_suspension(request).await;
    Ok(answer.map_err(peer_error)?.into_inner().user.unwrap_or(user))
}
