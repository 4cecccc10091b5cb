use api::organisation::v1::{WithdrawAccessRequestRequest, WithdrawAccessRequestResponse};
use kernel::{Fields, parse_id};

use super::{already_settled, reload, require_pending};
use crate::{
    Organisations,
    entity::access_request::State,
    error::Error,
    foundation::call::Call,
    requests_and_reviews::access_requests,
    shared_rules::approvals::lifecycle::{self, Decision},
};

/// Withdraws a pending request. Withdrawing twice has the same effect as withdrawing once.
///
/// Only the requester and the person who proposed it can withdraw. The other one and the possible approvers
/// get emails. Event: `organisation.access_request.withdrawn.v1`.
pub(crate) async fn withdraw(
    service: &Organisations,
    call: &Call,
    request: WithdrawAccessRequestRequest,
) -> Result<WithdrawAccessRequestResponse, Error> {
    let WithdrawAccessRequestRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    let visible = access_requests::find_visible_to(&change, id, call, change.now).await?;
    let found = visible.ok_or(Error::AccessRequestNotFound)?;
    if !found.people().any(|it| it == call.subject) {
        return Err(Error::RequesterRequired);
    }
    if found.state != State::Withdrawn {
        require_pending(&found, change.now)?;
        let decision = Decision { by: Some(call.subject), reason: "", ..Default::default() };
        if !lifecycle::conclude(&change, &found, State::Withdrawn, decision).await? {
            return Err(already_settled(&change, &found).await?);
        }
    }
    let access_request = Some(reload(&change, &found).await?);
    change.commit(WithdrawAccessRequestResponse { access_request }).await
}
