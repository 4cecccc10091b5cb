use api::organisation::v1::{SuspendMembershipRequest, SuspendMembershipResponse};

use super::{parse_key, rules::Rules, view};
use crate::{
    Organisations,
    call::Call,
    consequences::{self, Cause, settlement},
    domain::permission::Permission,
    error::Error,
    grants::{Member, ownership, withdrawal},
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
    let member = Member::lock(&change, subject, organisation).await?;
    let member = &member.ok_or(Error::MembershipNotFound)?;
    Rules { call, rights: &rights, member, now: change.now }.suspend()?;
    if !member.holding().is_suspended {
        let difference = withdrawal::suspend(&change, member.row(), change.now).await?;
        let roles = &member.holding().roles;
        if !ownership::lock_and_check_owner(&change, member.row(), roles, change.now).await? {
            return Err(Error::LastOwner);
        }
        consequences::apply(&change, difference, Cause::Suspension).await?;
    }
    let membership = view::find_proto(&change, subject, organisation, change.now).await?;
    change.commit(SuspendMembershipResponse { membership }).await
}
