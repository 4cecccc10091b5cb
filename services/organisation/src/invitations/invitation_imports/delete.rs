use api::organisation::v1::{DeleteInvitationImportRequest, DeleteInvitationImportResponse};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;

use super::lock_visible_to;
use crate::{
    Organisations,
    entity::invitation_import::Entity,
    error::Error,
    foundation::{audit::write::Record, call::Call},
};

/// Deletes an import with its rows. Its invitations stay. Needs `invitations.create`.
pub(crate) async fn delete(
    service: &Organisations,
    call: &Call,
    request: DeleteInvitationImportRequest,
) -> Result<DeleteInvitationImportResponse, Error> {
    let DeleteInvitationImportRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    let import = lock_visible_to(service, &change, id, call).await?;
    Entity::delete_by_id(id).exec(change.connection()).await?;
    change.record(Record::of("invitation_import", id, import.organisation_id)).await?;
    change.commit(DeleteInvitationImportResponse {}).await
}
