use api::identity::v1::{GetDirectoryRequest, GetDirectoryResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use super::{describe, find_by_id};
use crate::{Identity, error::Error, foundation::permissions::require_operator};

/// Returns a directory to the operator, without its secrets.
pub(crate) async fn get(
    identity: &Identity,
    caller: &Caller,
    request: GetDirectoryRequest,
) -> Result<GetDirectoryResponse, Error> {
    let GetDirectoryRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    require_operator(identity, caller).await?;
    let row = find_by_id(identity, id).await?;
    let domains = row.domains(identity.database.read()).await?;
    Ok(GetDirectoryResponse { directory: Some(describe(identity, row, domains)) })
}
