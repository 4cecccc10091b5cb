use api::organisation::v1::{
    OrganisationChanged, RestoreOrganisationRequest, RestoreOrganisationResponse,
};
use kernel::{Fields, parse_id};
use service::Event;

use super::view::find_proto;
use crate::{
    Organisations,
    directory_groups::group_mappings::moved_subtree,
    domain::{permission::Permission, rights::Denied},
    entity::{organisation, root_deletion},
    error::Error,
    foundation::{audit::write::Record, call::Call, writers},
    shared_rules::consequences,
};

/// Restores an archived organisation, and all below it that were archived with it. If it is not archived,
/// nothing changes.
///
/// Needs `organisations.archive` at the organisation. It is refused while an organisation above is archived, or
/// the root is being deleted. The members of mapped groups then get the roles that have waited.
/// Event: `organisation.organisation.restored.v1`.
pub(crate) async fn restore(
    service: &Organisations,
    call: &Call,
    request: RestoreOrganisationRequest,
) -> Result<RestoreOrganisationResponse, Error> {
    let RestoreOrganisationRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    organisation::require_not_platform(id)?;

    let change = service.begin(call).await?;
    service.rights(call, &change, id).await?.require(Permission::OrganisationsArchive)?;
    moved_subtree::lock_directories(&change, id).await?;
    organisation::lock_trees(&change, &[id]).await?;
    let rights = service.rights(call, &change, id).await?;
    rights.require(Permission::OrganisationsArchive)?;
    if root_deletion::covers(&change, id).await? {
        return Err(Error::DeletionScheduled);
    }
    let mut chain = organisation::chain(&change, id).await?.into_iter();
    let found = chain.next().ok_or(Error::OrganisationNotFound)?;
    if chain.any(|above| above.archived_by.is_some()) {
        return Err(Denied::Archived.into());
    }
    if found.archived_by.is_none() {
        let answer = find_proto(&change, id, &rights).await?;
        return change.commit(RestoreOrganisationResponse { organisation: Some(answer) }).await;
    }
    let outdated = writers::organisations::restore(&change, id, change.now).await?;
    moved_subtree::queue_members(&change, id).await?;
    let event = OrganisationChanged { organisation_id: id.to_string() };
    change.publish([Event::optional(api::events::ORGANISATION_RESTORED, id, &event)]).await?;
    consequences::notify(&change, outdated).await?;
    change.record(Record::of("organisation", id, id)).await?;
    // The caller has their full rights again.
    let rights = service.rights(call, &change, id).await?;
    let answer = find_proto(&change, id, &rights).await?;
    change.commit(RestoreOrganisationResponse { organisation: Some(answer) }).await
}
