use api::organisation::v1::{
    GetMembershipRequest, GetMembershipResponse, MembershipState, SelfGrant,
};
use kernel::Uuid;
use sea_orm::{QueryOrder as _, QuerySelect as _};

use super::{history, parse_own_or_other_key, view, who_may_change::Rules};
use crate::{
    Organisations,
    directory_groups::groups::origins,
    domain::{permission::Permission, role::BuiltIn},
    entity::{organisation, role},
    error::Error,
    foundation::{
        call::Call,
        facts,
        grants::{Holding, Member, last_owner::is_last_owner},
    },
    shared_rules::{credential_approval, self_grant},
};

/// Returns one membership, and on request the changes that the caller may make.
///
/// Needs `members.read` at the organisation. Members can always read their own membership, even if it is
/// suspended or has not begun.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetMembershipRequest,
) -> Result<GetMembershipResponse, Error> {
    let GetMembershipRequest { organisation_id, user_id, show_allowed_changes } = request;
    let (organisation, subject) = parse_own_or_other_key(call, &organisation_id, &user_id)?;
    let database = service.database.read();
    let now = service.clock.now();
    let found = view::find_proto(database, subject, organisation, now).await?;
    let own = call.is_about_caller(subject);
    if !own || found.is_none() {
        let rights = service.rights(call, database, organisation).await?;
        rights.require(if own {
            Permission::OrganisationsRead
        } else {
            Permission::MembersRead
        })?;
    }
    let mut membership = Some(found.ok_or(Error::MembershipNotFound)?);
    origins::add_to_memberships(database, call, membership.as_mut_slice()).await?;
    let allowed = match show_allowed_changes {
        true => allowed_changes(service, call, subject, organisation).await?,
        false => GetMembershipResponse::default(),
    };
    Ok(GetMembershipResponse { membership, ..allowed })
}

/// Internal: roles that are considered for the allowed changes of a membership.
const MAX_ROLES: u64 = 1_000;

/// Returns the part of the answer that `show_allowed_changes` asks for.
async fn allowed_changes(
    service: &Organisations,
    call: &Call,
    subject: Uuid,
    organisation: Uuid,
) -> Result<GetMembershipResponse, Error> {
    let database = service.database.read();
    let (rights, member, assignable, policy) = tokio::try_join!(
        service.rights(call, database, organisation),
        Member::read(database, subject, organisation),
        role::assignable_at(organisation)
            .order_by_asc(role::Column::Id)
            .limit(MAX_ROLES)
            .all(database),
        organisation::invitation_policy(database, organisation),
    )?;
    let member = &member.ok_or(Error::MembershipNotFound)?;
    // An archived organisation allows the changes that take rights away.
    let rights = rights.for_action(kernel::AuditAction::MembersUpdate);
    let rules = Rules { call, rights: &rights, member, now: service.clock.now() };
    let assignable: Vec<_> = assignable.iter().map(role::Model::role).collect();
    let mut allowed = rules.allowed_changes(&assignable, policy.approval_required());
    if member.row().is_service_account && facts::is_api_credential(database, subject).await? {
        let may_give =
            !credential_approval::lacks_approval(database, &rights, organisation).await?;
        allowed.needs_approver = !may_give;
        for keys in [&mut allowed.roles_to_give, &mut allowed.roles_to_confirm] {
            keys.retain(|key| may_give && key != BuiltIn::Owner.key());
        }
    }
    if is_last_owner(database, member, rules.now).await? {
        allowed.is_last_owner = true;
        allowed.may_set_end = false;
        allowed.may_suspend = false;
        allowed.may_remove = false;
        allowed.roles_to_take.retain(|key| key != BuiltIn::Owner.key());
    }
    let creator_access = match member.row().state_at(rules.now) {
        _ if subject != call.subject => SelfGrant::Unspecified,
        MembershipState::Active => {
            self_grant::outcome(call, &rights, &policy, &Holding::of_new_application())
        }
        _ => SelfGrant::Inactive,
    };
    let requested_at = match rights.allow(Permission::MembersUpdate) {
        true => history::last_reset_request(database, subject, organisation, rules.now).await?,
        false => None,
    };
    Ok(GetMembershipResponse {
        factor_reset_requested_at: requested_at.map(api::timestamp),
        membership: None,
        allowed_changes: Some(allowed),
        creator_access: creator_access.into(),
    })
}
