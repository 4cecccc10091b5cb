use api::organisation::v1::{RemoveMembershipRequest, RemoveMembershipResponse};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{changes, parse_own_or_other_key, rules::Rules};
use crate::{
    Organisations,
    call::Call,
    change::Change,
    domain::{permission::Permission, role::Roles},
    entity::{application_access, membership, removal},
    error::Error,
    invitations::settlement,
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
    let rights = service.rights(call, &*change, organisation).await?;
    if !is_leaving {
        rights.require(Permission::MembersRemove)?;
    }
    settlement::lock_offered_below(&change, subject, organisation).await?;
    if let Some((found, roles)) =
        changes::lock_membership_and_roles(&change, subject, organisation).await?
    {
        Rules { call, rights: &rights, member: &found, roles: &roles, now: change.now }.remove()?;
        let removal = describe(&change, call, &found, &roles).await?;
        if !changes::end(&change, &found, &roles).await? {
            return Err(Error::LastOwner);
        }
        if subject != call.subject {
            removal::Entity::insert(removal.into_active_model())
                .exec_without_returning(&*change)
                .await?;
        }
    }
    change.commit(RemoveMembershipResponse {}).await
}

/// Returns all that undoing the removal needs.
async fn describe(
    change: &Change<'_>,
    call: &Call,
    member: &membership::Model,
    roles: &Roles,
) -> Result<removal::Model, DbErr> {
    let access = application_access::Entity::find()
        .filter(application_access::Column::SubjectId.eq(member.subject_id))
        .filter(application_access::Column::OrganisationId.eq(member.organisation_id));
    let access = access.all(&**change).await?;
    let application_roles: Vec<_> = access.iter().map(|row| row.role_id.to_string()).collect();
    Ok(removal::Model {
        subject_id: member.subject_id,
        organisation_id: member.organisation_id,
        state: member.state,
        is_service_account: member.is_service_account,
        roles: roles.to_string(),
        application_roles: application_roles.join(" "),
        valid_from: member.valid_from,
        expires_at: member.expires_at,
        joined_at: member.created_at,
        removed_by: call.subject,
        removed_at: change.now,
    })
}
