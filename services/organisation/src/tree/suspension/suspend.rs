use api::organisation::v1::{SuspendOrganisationRequest, SuspendOrganisationResponse};
use kernel::{Fields, parse_id};

use super::{authorise, write_suspension};
use crate::{
    Organisations, domain::note::Note, entity::organisation, error::Error, foundation::call::Call,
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
    write_suspension(&change, id, &message).await?;
    let answer = find_proto_for_billing(&change, id, &rights).await?;
    change.commit(SuspendOrganisationResponse { organisation: Some(answer) }).await
}
