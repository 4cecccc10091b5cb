//! The direct grant of roles in an application.

use kernel::Uuid;

use super::{
    consequences::{self, Cause, settlement::Offered},
    credential_approval,
};
use crate::{
    domain::{rights::Rights, role::Roles},
    entity::{
        application::{self, UsableApplication},
        organisation,
    },
    error::Error,
    foundation::{
        call::Call,
        change::Change,
        grants::{Holding, Member},
    },
};

/// Replaces the roles that a locked member has in an application. The use case has required `applications.grant`.
///
/// [`crate::foundation::grants::Grantor::require`] has the rules for the roles that are added. The member's present
/// roles need no check. If the organisation requires approvals, a person must request further roles
/// instead.
pub(crate) async fn set_roles(
    change: &Change<'_>,
    call: &Call,
    rights: &Rights,
    member: &Member,
    usable: &UsableApplication,
    roles: &Roles,
    offered: Offered,
) -> Result<(), Error> {
    let row = member.row();
    let after = member.holding().clone().with_access(usable, roles.clone());
    let grant = call.grantor(rights, row.subject_id).change(member, after, change.now)?;
    let held = member.holding().access.get(&usable.application.id);
    // Nobody could approve anything in a suspended root, so a demotion to the default role needs no approval there.
    let is_exempt = |role: Uuid| rights.suspended && role == usable.application.default_role_id;
    let is_held = |role: Uuid| held.is_some_and(|held| held.roles.contains(role));
    let gains = roles.iter().any(|role| !is_held(role.id) && !is_exempt(role.id));
    if gains
        && !row.is_service_account
        && organisation::invitation_policy(change, row.organisation_id).await?.approval_required()
    {
        rights.require_active()?;
        return Err(Error::ApprovalRequired);
    }
    if gains {
        credential_approval::require_for(change, rights, row).await?;
    }
    if !application::lock_against_removal(change, usable.application.id).await? {
        return Err(Error::ApplicationNotFound);
    }
    let grant = grant.naming(Holding::default().with_access(usable, roles.clone()));
    Ok(consequences::apply(change, change.write(&grant).await?, Cause::Grant(offered)).await?)
}
