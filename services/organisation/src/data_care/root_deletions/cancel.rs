use api::organisation::v1::{CancelRootDeletionRequest, CancelRootDeletionResponse};
use kernel::{Fields, parse_id};
use sea_orm::entity::prelude::*;

use crate::{
    Organisations,
    entity::root_deletion::{Column, Entity},
    error::Error,
    foundation::{audit::write::Record, call::Call, resource_keys::require_operator},
};

/// Cancels a deletion before its first batch. Only the platform owner may do this.
pub(crate) async fn cancel(
    service: &Organisations,
    call: &Call,
    request: CancelRootDeletionRequest,
) -> Result<CancelRootDeletionResponse, Error> {
    let CancelRootDeletionRequest { organisation_id, request_id: _ } = request;
    let id = Fields::only("organisation_id", parse_id(&organisation_id))?;

    let change = service.begin(call).await?;
    require_operator(&change, call, change.now).await?;
    let waiting = Entity::delete_many()
        .filter(Column::OrganisationId.eq(id))
        .filter(Column::AttemptedAt.is_null());
    if waiting.exec(change.connection()).await?.rows_affected == 0 {
        let found = Entity::find_by_id(id).one(change.connection()).await?;
        return Err(found.map_or(Error::DeletionNotFound, |_| Error::DeletionStarted));
    }
    change.record(Record::of("organisation", id, id)).await?;
    change.commit(CancelRootDeletionResponse {}).await
}
