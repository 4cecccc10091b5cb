use api::organisation::v1::{DeleteGroupMappingRequest, DeleteGroupMappingResponse};
use kernel::{Fields, parse_id};

use super::store;
use crate::{
    Organisations,
    directory_groups::managers::{directory_of, require_to_change},
    error::Error,
    foundation::call::Call,
};

/// Deletes a mapping. The members of its group lose what only it gave. Needs a manager.
pub(crate) async fn delete(
    service: &Organisations,
    call: &Call,
    request: DeleteGroupMappingRequest,
) -> Result<DeleteGroupMappingResponse, Error> {
    let DeleteGroupMappingRequest { id, etag, validate_only } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    require_to_change(&change, call, directory_of(&change, id).await?).await?;
    let mut found = store::lock(&change, id).await?.ok_or(Error::GroupMappingNotFound)?;
    if !db::etag_matches(&etag, found.row.version) {
        return Err(Error::EtagMismatch);
    }
    let impact = store::remove(&change, &mut found).await?;
    store::keep_for_undo(service, &change, found, true, impact).await?;
    change.commit_unless(validate_only, DeleteGroupMappingResponse { impact: Some(impact) }).await
}
