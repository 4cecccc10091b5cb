use api::organisation::v1::{SuspendMembershipRequest, SuspendMembershipResponse};

use super::{departure, parse_key, view};
use crate::{
    Organisations, domain::permission::Permission, error::Error, foundation::call::Call,
    shared_rules::consequences::settlement,
};

/// Suspends a membership: it gives no rights until it is resumed. If it is already suspended, nothing
/// changes.
///
/// The member's pending invitations are revoked and their access requests withdrawn, at the organisation and
/// below it.
///
/// Needs `members.suspend` at the organisation and every permission of the member's roles. The last owner of
/// a root cannot be suspended. Event: `organisation.membership.suspended.v1`.
pub(crate) async fn suspend(
    service: &Organisations,
    call: &Call,
    request: SuspendMembershipRequest,
) -> Result<SuspendMembershipResponse, Error> {
    let SuspendMembershipRequest { organisation_id, user_id, request_id: _ } = request;
    let (organisation, subject) = parse_key(&organisation_id, &user_id)?;

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, organisation).await?;
    rights.require(Permission::MembersSuspend)?;
    settlement::lock_offered_below(&change, subject, organisation).await?;
    departure::suspend(call, &change, &rights, subject, organisation).await?;
    let membership = view::find_proto(&change, subject, organisation, change.now).await?;
    change.commit(SuspendMembershipResponse { membership }).await
}
