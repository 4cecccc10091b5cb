use api::organisation::v1::{MembershipBelow, RemoveMembershipRequest, RemoveMembershipResponse};
use kernel::Time;
use sea_orm::{IntoActiveModel as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{parse_own_or_other_key, rules::Rules};
use crate::{
    Organisations,
    call::Call,
    change::Change,
    consequences::{Cause, endings, settlement},
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{
        ancestor,
        membership::{self, Column},
        organisation, removal,
    },
    error::Error,
    grants::{Holding, Member, ownership},
};

/// Memberships in sub-organisations that one removal lists or ends.
const MAX_MEMBERSHIPS_BELOW: usize = 100;

/// Removes a member from an organisation. If there is no such membership, it succeeds without a change.
///
/// The member loses their roles and their access to applications there. Their pending invitations and access
/// requests at the organisation and below it end, too. The account stays. For a day, a removal by
/// another person can be undone.
///
/// With `recursive`, the memberships below end too, except those whose own removal would be refused.
///
/// Needs `members.remove` at the organisation and every permission of the member's roles. Members can
/// leave, except for the last owner of a root. Only a group ends a membership in which it gives a role.
///
/// Event for each membership: `organisation.membership.removed.v1`.
pub(crate) async fn remove(
    service: &Organisations,
    call: &Call,
    request: RemoveMembershipRequest,
) -> Result<RemoveMembershipResponse, Error> {
    let RemoveMembershipRequest { organisation_id, user_id, request_id: _, recursive } = request;
    let (organisation, subject) = parse_own_or_other_key(call, &organisation_id, &user_id)?;
    let is_leaving = call.is_about_caller(subject);
    // An application has no rights below its organisation.
    let is_application = call.acts_only_in.is_some();

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, organisation).await?;
    if !is_leaving {
        rights.require(Permission::MembersRemove)?;
    }
    if recursive && is_application {
        return Err(Denied::Missing(Permission::MembersRemove).into());
    }
    let mut below = match recursive || (rights.allow(Permission::MembersRead) && !is_application) {
        true => organisations_below(&change, subject, organisation).await?,
        false => Vec::new(),
    };
    let has_more = below.len() > MAX_MEMBERSHIPS_BELOW;
    below.truncate(MAX_MEMBERSHIPS_BELOW);

    let ending = if recursive { below.as_slice() } else { &[] };
    lock(&change, subject, organisation, ending).await?;
    end(call, &change, &rights, subject, organisation).await?;
    let mut names = organisation::names(&change, &below).await?;
    let mut memberships_below = Vec::new();
    for place in below {
        let there = service.rights(call, &change, place).await?;
        let mut entry = MembershipBelow::default();
        if is_leaving || there.allow(Permission::OrganisationsRead) {
            entry.organisation_id = place.to_string();
            entry.organisation_display_name = names.remove(&place).unwrap_or_default();
        }
        if recursive {
            match end(call, &change, &there, subject, place).await {
                Ok(()) => entry.is_removed = true,
                // Rights are inherited, so only archiving hides an organisation below.
                Err(Error::Denied(Denied::Hidden)) => {
                    entry.reason = reason(Denied::Archived.into())?
                }
                Err(error) => entry.reason = reason(error)?,
            }
        }
        memberships_below.push(entry);
    }
    change.commit(RemoveMembershipResponse { memberships_below, has_more }).await
}

/// Returns the organisations below one in which a subject is a member: one more than the limit, if there are more.
async fn organisations_below(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
) -> Result<Vec<Uuid>, DbErr> {
    membership::Entity::find()
        .select_only()
        .column(Column::OrganisationId)
        .filter(Column::SubjectId.eq(subject))
        .filter(Column::OrganisationId.ne(organisation))
        .filter(Column::OrganisationId.in_subquery(ancestor::subtree(organisation)))
        .order_by_asc(Column::OrganisationId)
        .limit(MAX_MEMBERSHIPS_BELOW as u64 + 1)
        .into_tuple()
        .all(change.connection())
        .await
}

/// Locks roles, invitations and memberships, in the [lock order](crate::consequences).
async fn lock(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
    below: &[Uuid],
) -> Result<(), DbErr> {
    // Below the platform, each root has its own roles.
    for place in below.iter().filter(|_| organisation == organisation::PLATFORM) {
        organisation::lock_roles(change, *place, false).await?;
    }
    settlement::lock_offered_below(change, subject, organisation).await?;
    if !below.is_empty() {
        let mut places = [below, &[organisation]].concat();
        places.sort_unstable();
        for place in places {
            membership::lock_membership(change, subject, place).await?;
        }
    }
    Ok(())
}

/// Ends one membership, if there is one. `rights` are the caller's there. A refusal has written nothing.
async fn end(
    call: &Call,
    change: &Change<'_>,
    rights: &Rights,
    subject: Uuid,
    organisation: Uuid,
) -> Result<(), Error> {
    let Some(member) = &Member::lock(change, subject, organisation).await? else { return Ok(()) };
    Rules { call, rights, member, now: change.now }.remove()?;
    let roles = &member.holding().roles;
    if ownership::lock_if_owner_is_needed(change, member.row(), roles, change.now).await? {
        let owners = membership::permanent_owners(change, organisation, change.now);
        let other = owners.filter(Column::SubjectId.ne(subject)).one(change.connection()).await?;
        other.ok_or(Error::LastOwner)?;
    }
    endings::end(change, member.row(), Cause::Removal(roles)).await?;
    if subject != call.subject {
        removal::Entity::insert(describe(call, member, change.now).into_active_model())
            .exec_without_returning(change.connection())
            .await?;
    }
    Ok(())
}

/// Returns the reason of a refusal. Any other error ends the call.
fn reason(error: Error) -> Result<String, Error> {
    error.reason().map(str::to_owned).ok_or(error)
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
