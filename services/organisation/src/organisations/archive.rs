use api::organisation::v1::{
    ArchiveOrganisationRequest, ArchiveOrganisationResponse, OrganisationChanged,
};
use kernel::{Fields, parse_id};
use sea_orm::{ExprTrait as _, entity::prelude::*};
use service::Event;

use super::view::find_proto;
use crate::{
    Organisations,
    audit::write::Record,
    call::Call,
    domain::permission::Permission,
    entity::{
        ancestor,
        organisation::{self, Column, Entity},
    },
    error::Error,
    webhooks,
    writers::Update,
};

/// Archives an organisation and all below it. If it was already archived on its own, nothing changes.
///
/// Needs `organisations.archive` at the organisation. An organisation that was archived on its own stays
/// archived when one above it is restored. Event: one `organisation.organisation.archived.v1`, for the named
/// organisation.
pub(crate) async fn archive(
    service: &Organisations,
    call: &Call,
    request: ArchiveOrganisationRequest,
) -> Result<ArchiveOrganisationResponse, Error> {
    let ArchiveOrganisationRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    organisation::require_not_platform(id)?;

    let change = service.begin(call).await?;
    organisation::lock_tree(&change, true).await?;
    let rights = service.rights(call, &change, id).await?;
    rights.require(Permission::OrganisationsArchive)?;
    let found = Entity::find_by_id(id).one(change.connection()).await?;
    let found = found.ok_or(Error::OrganisationNotFound)?;
    if found.archived_by == Some(id) {
        let answer = find_proto(&change, id, &rights).await?;
        return change.commit(ArchiveOrganisationResponse { organisation: Some(answer) }).await;
    }
    // Change only organisations with the same `archived_by` as this one. Those below it that were archived on
    // their own keep theirs.
    let same_state = match found.archived_by {
        None => Column::ArchivedBy.is_null(),
        Some(above) => Column::ArchivedBy.eq(above),
    };
    let archived = Column::Id.in_subquery(ancestor::subtree(id)).and(same_state);
    Update::new(Entity, archived, change.now).set(Column::ArchivedBy, id).exec(&change).await?;
    let event = OrganisationChanged { organisation_id: id.to_string() };
    change.publish([Event::optional(api::events::ORGANISATION_ARCHIVED, id, &event)]).await?;
    webhooks::access::about_subtree(&change, id).await?;
    change.record(Record::of("organisation", id, id)).await?;
    let answer = find_proto(&change, id, &rights).await?;
    change.commit(ArchiveOrganisationResponse { organisation: Some(answer) }).await
}
