use api::identity::v1::{DisposeUnusedUsersRequest, DisposeUnusedUsersResponse};
use service::Caller;

use super::disposal;
use crate::{Identity, error::Error, foundation::permissions::require_manager};

/// Removes the accounts that were never used, or only lists them ([`disposal`]).
///
/// Needs `users.manage` at the platform. Events: `identity.account.mail.v1`, `identity.user.changed.v1`.
pub(crate) async fn dispose_unused(
    identity: &Identity,
    caller: &Caller,
    request: DisposeUnusedUsersRequest,
) -> Result<DisposeUnusedUsersResponse, Error> {
    let DisposeUnusedUsersRequest { dry_run } = request;
    require_manager(identity, caller).await?;
    let done = disposal::run(identity, dry_run).await?;
    Ok(DisposeUnusedUsersResponse {
        disposed: done.removed.into_iter().map(Into::into).collect(),
        mailed: done.mailed.into_iter().map(Into::into).collect(),
    })
}
