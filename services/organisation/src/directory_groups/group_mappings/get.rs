use api::organisation::v1::{GetGroupMappingRequest, GetGroupMappingResponse};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;

use super::view;
use crate::{
    Organisations,
    directory_groups::managers::{directory_of, require_manager},
    entity::group_mapping,
    error::Error,
    foundation::call::Call,
};

/// Returns a mapping. Needs a manager.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetGroupMappingRequest,
) -> Result<GetGroupMappingResponse, Error> {
    let GetGroupMappingRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let database = service.database.read();
    require_manager(database, call, directory_of(database, id).await?, service.clock.now()).await?;
    let found = group_mapping::Entity::find_by_id(id).one(database).await?;
    let mapping = view::one(database, found.ok_or(Error::GroupMappingNotFound)?).await?;
    Ok(GetGroupMappingResponse { group_mapping: Some(mapping) })
}
