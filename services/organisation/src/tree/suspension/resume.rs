use api::organisation::v1::{
    OrganisationChanged, ResumeOrganisationRequest, ResumeOrganisationResponse,
};
use kernel::{Fields, parse_id};
use service::Event;

use super::authorise;
use crate::{
    Organisations,
    directory_groups::group_mappings::moved_subtree,
    entity::organisation,
    error::Error,
    foundation::{audit::write::Record, call::Call, writers},
    shared_rules::consequences,
    tree::organisations::view::find_proto_for_billing,
};

/// Ends the suspension of a root, if it has one. The members of mapped groups get the roles that have waited.
///
/// Needs `organisations.update` at the platform, or the billing scope.
/// Event: `organisation.organisation.resumed.v1`.
pub(crate) async fn resume(
    service: &Organisations,
    call: &Call,
    request: ResumeOrganisationRequest,
) -> Result<ResumeOrganisationResponse, Error> {
    let ResumeOrganisationRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    authorise(&change, call, id).await?;
    moved_subtree::lock_directories(&change, id).await?;
    organisation::lock_trees(&change, &[id]).await?;
    let rights = authorise(&change, call, id).await?;
    let outdated = writers::organisations::set_suspended(&change, id, false, change.now).await?;
    if let Some(outdated) = outdated {
        moved_subtree::queue_members(&change, id).await?;
        let event = OrganisationChanged { organisation_id: id.to_string() };
        change.publish([Event::optional(api::events::ORGANISATION_RESUMED, id, &event)]).await?;
        consequences::notify(&change, outdated).await?;
        change.record(Record::of("organisation", id, id)).await?;
    }
    let answer = find_proto_for_billing(&change, id, &rights).await?;
    change.commit(ResumeOrganisationResponse { organisation: Some(answer) }).await
}
