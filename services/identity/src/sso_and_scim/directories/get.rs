use api::identity::v1::{GetDirectoryRequest, GetDirectoryResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use super::show;
use crate::{Identity, error::Error, foundation::directory_managers::find_managed_or_provisioned};

/// Returns a directory to a manager, without its secrets.
pub(crate) async fn get(
    identity: &Identity,
    caller: &Caller,
    request: GetDirectoryRequest,
) -> Result<GetDirectoryResponse, Error> {
    let GetDirectoryRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let (row, _) = find_managed_or_provisioned(identity, caller, id).await?;
    Ok(GetDirectoryResponse {
        directory: Some(show(identity, identity.database.read(), row).await?),
    })
}
