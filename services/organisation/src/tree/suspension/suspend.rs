use api::organisation::v1::{
    OrganisationChanged, SuspendOrganisationRequest, SuspendOrganisationResponse,
};
use kernel::{Fields, parse_id};
use sea_orm::ColumnTrait as _;
use service::Event;

use super::authorise;
use crate::{
    Organisations,
    domain::note::Note,
    entity::organisation::{self, Column, Entity},
    error::Error,
    foundation::{
        audit::write::Record,
        call::Call,
        writers::{self, Update},
    },
    shared_rules::consequences,
    tree::organisations::view::find_proto_for_billing,
};

/// Suspends a root and all below it. If it is already suspended, only the message changes.
///
/// Needs `organisations.update` at the platform, or the billing scope.
/// Event: `organisation.organisation.suspended.v1`.
pub(crate) async fn suspend(
    service: &Organisations,
    call: &Call,
    request: SuspendOrganisationRequest,
) -> Result<SuspendOrganisationResponse, Error> {
    let SuspendOrganisationRequest { id, message, request_id: _, message_only } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let message = fields.read("message", Note::parse(&message)).map(String::from);
    let (Some(id), Some(message)) = (id, message) else { return Err(Error::Invalid(fields)) };

    let change = service.begin(call).await?;
    authorise(&change, call, id).await?;
    organisation::lock_trees(&change, &[id]).await?;
    let rights = authorise(&change, call, id).await?;
    if message_only {
        let found = find_proto_for_billing(&change, id, &rights).await?;
        if !found.suspended {
            return change.commit(SuspendOrganisationResponse { organisation: Some(found) }).await;
        }
    }
    let outdated = writers::organisations::set_suspended(&change, id, true, change.now).await?;
    let has_new_message = Update::keeping_etag(Entity, Column::Id.eq(id))
        .filter(Column::SuspensionMessage.ne(message.as_str()))
        .set(Column::SuspensionMessage, message.as_str())
        .exec_without_feed(&change)
        .await?;
    if outdated.is_some() || has_new_message {
        change.record(Record::of("organisation", id, id)).await?;
    }
    if let Some(outdated) = outdated {
        let event = OrganisationChanged { organisation_id: id.to_string() };
        change.publish([Event::optional(api::events::ORGANISATION_SUSPENDED, id, &event)]).await?;
        consequences::notify(&change, outdated).await?;
    }
    let answer = find_proto_for_billing(&change, id, &rights).await?;
    change.commit(SuspendOrganisationResponse { organisation: Some(answer) }).await
}
