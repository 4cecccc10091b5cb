use api::organisation::v1::{ResumeMembershipRequest, ResumeMembershipResponse};

use super::{parse_key, view, who_may_change::Rules};
use crate::{
    Organisations,
    domain::permission::Permission,
    error::Error,
    foundation::{call::Call, grants::Member},
    shared_rules::consequences::{self, Cause, settlement},
};

/// Makes a suspended membership active again. If it is not suspended, nothing changes.
///
/// Needs `members.suspend` at the organisation. The grant ceiling applies as if the caller granted the roles and the
/// access to applications again. Nobody can resume themselves. Event: `organisation.membership.resumed.v1`.
pub(crate) async fn resume(
    service: &Organisations,
    call: &Call,
    request: ResumeMembershipRequest,
) -> Result<ResumeMembershipResponse, Error> {
    let ResumeMembershipRequest { organisation_id, user_id, request_id: _ } = request;
    let (organisation, subject) = parse_key(&organisation_id, &user_id)?;

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, organisation).await?;
    rights.require(Permission::MembersSuspend)?;
    let offered = settlement::lock_offered(&change, subject, organisation).await?;
    let member = Member::lock(&change, subject, organisation).await?;
    let member = &member.ok_or(Error::MembershipNotFound)?;
    let grant = Rules { call, rights: &rights, member, now: change.now }.resume()?;
    if member.holding().is_suspended {
        consequences::apply(&change, change.write(&grant).await?, Cause::Grant(offered)).await?;
    }
    let membership = view::find_proto(&change, subject, organisation, change.now).await?;
    change.commit(ResumeMembershipResponse { membership }).await
}
