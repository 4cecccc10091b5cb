use api::organisation::v1::{GetRootDeletionRequest, GetRootDeletionResponse};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;

use crate::{
    Organisations,
    entity::root_deletion::Entity,
    error::Error,
    foundation::{call::Call, resource_keys::require_operator},
};

/// Returns the state of a deletion. Only the platform owner may do this.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetRootDeletionRequest,
) -> Result<GetRootDeletionResponse, Error> {
    let GetRootDeletionRequest { organisation_id } = request;
    let id = Fields::only("organisation_id", parse_id(&organisation_id))?;
    let database = service.database.read();
    require_operator(database, call, service.clock.now()).await?;
    let found = Entity::find_by_id(id).one(database).await?.ok_or(Error::DeletionNotFound)?;
    Ok(GetRootDeletionResponse { root_deletion: Some(found.to_proto()) })
}
