use api::organisation::v1::{RejectAccessRequestRequest, RejectAccessRequestResponse};
use kernel::{Fields, parse_id};

use super::{already_settled, kind_for_rejection, reload, require_pending, require_to_decide};
use crate::{
    Organisations,
    domain::access_request::Reason,
    entity::{access_request::State, membership},
    error::Error,
    foundation::call::Call,
    requests_and_reviews::access_requests,
    shared_rules::approvals::lifecycle::{self, Decision},
};

/// Rejects an access request, with a reason.
///
/// Needs the same rights as approving. The requested role or application need not exist any more. Event:
/// `organisation.access_request.rejected.v1`. The requester and the other possible approvers get emails.
pub(crate) async fn reject(
    service: &Organisations,
    call: &Call,
    request: RejectAccessRequestRequest,
) -> Result<RejectAccessRequestResponse, Error> {
    let RejectAccessRequestRequest { id, reason, request_id: _ } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let reason = fields.read("reason", Reason::parse_required(&reason));
    let (Some(id), Some(reason)) = (id, reason) else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let visible = access_requests::find_visible_to(&change, id, call, change.now).await?;
    let found = visible.ok_or(Error::AccessRequestNotFound)?;
    let at = found.organisation_id;
    let rights = membership::lock_rights(&change, call.subject, at, change.now).await?;
    let rights = call.usable(&change, rights, at).await?;
    require_to_decide(&change, call, &found, &rights, kind_for_rejection(call)).await?;
    require_pending(&found, change.now)?;
    let decision =
        Decision { by: Some(call.subject), reason: reason.as_str(), ..Default::default() };
    if !lifecycle::conclude(&change, &found, State::Rejected, decision).await? {
        return Err(already_settled(&change, &found).await?);
    }
    let access_request = Some(reload(&change, &found).await?);
    change.commit(RejectAccessRequestResponse { access_request }).await
}
