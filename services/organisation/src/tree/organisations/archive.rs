use api::organisation::v1::{
    ArchiveOrganisationRequest, ArchiveOrganisationResponse, OrganisationChanged,
};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;
use service::Event;

use super::view::find_proto;
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        join_link,
        organisation::{self, Entity},
        root_deletion,
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, resource_keys::protection, writers},
    shared_rules::consequences,
};

/// Archives an organisation and all below it. If it was already archived on its own, nothing changes.
///
/// Needs `organisations.archive` at the organisation. An organisation that was archived on its own stays
/// archived when one above it is restored. Event: one `organisation.organisation.archived.v1`, for the named
/// organisation.
///
/// Their join links end for good. If anything in it is protected, the permission is needed at the platform.
pub(crate) async fn archive(
    service: &Organisations,
    call: &Call,
    request: ArchiveOrganisationRequest,
) -> Result<ArchiveOrganisationResponse, Error> {
    let ArchiveOrganisationRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    organisation::require_not_platform(id)?;

    let change = service.begin(call).await?;
    service.rights(call, &change, id).await?.require(Permission::OrganisationsArchive)?;
    organisation::lock_trees(&change, &[id]).await?;
    let rights = service.rights(call, &change, id).await?;
    rights.require(Permission::OrganisationsArchive)?;
    let found = Entity::find_by_id(id).one(change.connection()).await?;
    let found = found.ok_or(Error::OrganisationNotFound)?;
    if found.archived_by == Some(id) {
        let answer = find_proto(&change, id, &rights).await?;
        return change.commit(ArchiveOrganisationResponse { organisation: Some(answer) }).await;
    }
    if root_deletion::covers(&change, id).await? {
        return Err(Error::DeletionScheduled);
    }
    let needed = Permission::OrganisationsArchive;
    if protection::refuses(&change, call, protection::in_subtree(id), needed, change.now).await? {
        return Err(Error::ResourceProtected);
    }
    let outdated = writers::organisations::archive(&change, &found, change.now).await?;
    join_link::revoke_below(&change, id, change.now).await?;
    let event = OrganisationChanged { organisation_id: id.to_string() };
    change.publish([Event::optional(api::events::ORGANISATION_ARCHIVED, id, &event)]).await?;
    consequences::notify(&change, outdated).await?;
    change.record(Record::of("organisation", id, id)).await?;
    let answer = find_proto(&change, id, &rights).await?;
    change.commit(ArchiveOrganisationResponse { organisation: Some(answer) }).await
}
