use api::organisation::v1::{GetAccessRequestRequest, GetAccessRequestResponse};
use kernel::{Fields, parse_id};

use super::list_filter;
use crate::{
    Organisations, entity::access_request::State, error::Error, foundation::call::Call,
    requests_and_reviews::access_requests,
    shared_rules::approvals::approver_search::find_approvers,
};

/// Returns one access request, and the reason if the caller may not decide on it.
///
/// Needs `requests.read` at its organisation, unless the caller made or proposed the request. A proposer must
/// still see the organisation.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetAccessRequestRequest,
) -> Result<GetAccessRequestResponse, Error> {
    let GetAccessRequestRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let (database, now) = (service.database.read(), service.clock.now());
    let visible = access_requests::find_visible_to(database, id, call, now).await?;
    let found = visible.ok_or(Error::AccessRequestNotFound)?;
    let mut access_request =
        list_filter::build_protos(database, call, vec![found.clone()], now).await?.pop();
    if let Some(request) = &mut access_request
        && found.state_at(now) == State::Pending
    {
        let approvers = find_approvers(database, &found, now).await?;
        request.no_approvers = approvers.none_near;
        request.undecidable = approvers.people.is_empty();
    }
    Ok(GetAccessRequestResponse { access_request })
}
