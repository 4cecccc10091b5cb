use api::organisation::v1::{RemoveMembershipRequest, RemoveMembershipResponse};

use super::{changes, parse_own_or_other_key, rules::Rules};
use crate::{
    Organisations, call::Call, domain::permission::Permission, error::Error,
    invitations::settlement,
};

/// Removes a member from an organisation. If there is no such membership, it succeeds without a change.
///
/// The member loses their roles and their access to applications there. Their pending invitations and access
/// requests at the organisation and below it end, too. The account stays.
///
/// Needs `members.remove` at the organisation and every permission of the member's roles. Members can always
/// leave, except for the last owner of a root. Event: `organisation.membership.removed.v1`.
pub(crate) async fn remove(
    service: &Organisations,
    call: &Call,
    request: RemoveMembershipRequest,
) -> Result<RemoveMembershipResponse, Error> {
    let RemoveMembershipRequest { organisation_id, user_id, request_id: _ } = request;
    let (organisation, subject) = parse_own_or_other_key(call, &organisation_id, &user_id)?;
    let is_leaving = call.is_about_caller(subject);

    let change = service.begin(call).await?;
    let rights = service.rights(call, &*change, organisation).await?;
    if !is_leaving {
        rights.require(Permission::MembersRemove)?;
    }
    settlement::lock_offered_below(&change, subject, organisation).await?;
    if let Some((found, roles)) =
        changes::lock_membership_and_roles(&change, subject, organisation).await?
    {
        Rules { call, rights: &rights, member: &found, roles: &roles, now: change.now }.remove()?;
        if !changes::end(&change, &found, &roles).await? {
            return Err(Error::LastOwner);
        }
    }
    change.commit(RemoveMembershipResponse {}).await
}
