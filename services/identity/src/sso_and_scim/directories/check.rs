use api::identity::v1::{CheckDirectoryRequest, CheckDirectoryResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use super::findings;
use crate::{Identity, error::Error, foundation::directory_managers::find_managed};

/// Tests a directory for a manager. It changes nothing.
pub(crate) async fn check(
    identity: &Identity,
    caller: &Caller,
    request: CheckDirectoryRequest,
) -> Result<CheckDirectoryResponse, Error> {
    let CheckDirectoryRequest { id } = request;
    let (row, manager) = find_managed(identity, caller, Fields::only("id", parse_id(&id))?).await?;
    manager.take_step(identity, &row).await?;
    Ok(CheckDirectoryResponse { findings: findings::examine(identity, &row).await })
}
