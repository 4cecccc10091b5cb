use api::organisation::v1::{RemoveMembershipRequest, RemoveMembershipResponse};
use kernel::Time;
use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{changes, parse_own_or_other_key, rules::Rules};
use crate::{
    Organisations,
    call::Call,
    domain::permission::Permission,
    entity::removal,
    error::Error,
    grants::{Holding, Member},
    offers::settlement,
};

/// Removes a member from an organisation. If there is no such membership, it succeeds without a change.
///
/// The member loses their roles and their access to applications there. Their pending invitations and access
/// requests at the organisation and below it end, too. The account stays. For a day, a removal by
/// another person can be undone.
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
    let rights = service.rights(call, &change, organisation).await?;
    if !is_leaving {
        rights.require(Permission::MembersRemove)?;
    }
    settlement::lock_offered_below(&change, subject, organisation).await?;
    if let Some(member) = &Member::lock(&change, subject, organisation).await? {
        Rules { call, rights: &rights, member, now: change.now }.remove()?;
        if !changes::end(&change, member.row(), &member.holding().roles).await? {
            return Err(Error::LastOwner);
        }
        if subject != call.subject {
            removal::Entity::insert(describe(call, member, change.now).into_active_model())
                .exec_without_returning(change.connection())
                .await?;
        }
    }
    change.commit(RemoveMembershipResponse {}).await
}

/// Returns all that undoing the removal needs.
fn describe(call: &Call, member: &Member, now: Time) -> removal::Model {
    let Holding { roles, access, .. } = member.holding();
    let application_roles = access.values().flat_map(|access| access.roles.iter());
    let application_roles: Vec<_> = application_roles.map(|role| role.id.to_string()).collect();
    let member = member.row();
    removal::Model {
        subject_id: member.subject_id,
        organisation_id: member.organisation_id,
        state: member.state,
        is_service_account: member.is_service_account,
        lacks_consent: member.lacks_consent,
        roles: roles.to_string(),
        application_roles: application_roles.join(" "),
        valid_from: member.valid_from,
        expires_at: member.expires_at,
        joined_at: member.created_at,
        removed_by: call.subject,
        removed_at: now,
    }
}
