use api::identity::v1::{GetDirectoryRequest, GetDirectoryResponse};
use service::Caller;

use super::{describe, find_for_owner};
use crate::{Identity, entity::directory_domain, error::Error};

/// Returns a directory to the platform owner, without its secrets.
pub(crate) async fn get(
    identity: &Identity,
    caller: &Caller,
    request: GetDirectoryRequest,
) -> Result<GetDirectoryResponse, Error> {
    let GetDirectoryRequest { id } = request;
    let row = find_for_owner(identity, caller, &id).await?;
    let domains = directory_domain::of(identity.database.read(), row.id).await?;
    Ok(GetDirectoryResponse { directory: Some(describe(identity, row, domains)) })
}
