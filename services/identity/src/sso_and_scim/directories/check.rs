use api::identity::v1::{CheckDirectoryRequest, CheckDirectoryResponse};
use service::Caller;

use super::{find_for_owner, findings};
use crate::{Identity, error::Error};

/// Tests a directory for the platform owner. It changes nothing.
pub(crate) async fn check(
    identity: &Identity,
    caller: &Caller,
    request: CheckDirectoryRequest,
) -> Result<CheckDirectoryResponse, Error> {
    let CheckDirectoryRequest { id } = request;
    let row = find_for_owner(identity, caller, &id).await?;
    Ok(CheckDirectoryResponse { findings: findings::examine(identity, &row).await })
}
