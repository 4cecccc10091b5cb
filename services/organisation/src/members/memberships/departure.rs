//! Ends or suspends a membership, or withdraws its access. An ended one is kept for an undo or a move.
//!
//! All checks come before the first write, so the transaction can continue after a refusal.

use std::collections::BTreeMap;

use kernel::{Attributes, Fields, Malformed, Time, parse_id};
use sea_orm::{ExprTrait as _, IntoActiveModel as _, entity::prelude::*};

use super::who_may_change::Rules;
use crate::{
    domain::{
        rights::{Denied, Rights},
        role::Role,
        validity::Validity,
    },
    entity::{
        application, application_access::Column as Access, group_queue, membership::State,
        organisation::PLATFORM, removal, role,
    },
    error::Error,
    foundation::{
        call::Call,
        change::Change,
        grants::{Holding, Member, MemberKey, last_owner::require_other_owner, withdrawal},
    },
    shared_rules::consequences::{
        self, Cause, endings,
        waiting::{self, Scope},
    },
};

/// Removes a member from one organisation. Returns false if the subject is not a member of it.
///
/// `rights` are the caller's rights at that organisation.
pub(crate) async fn end(
    call: &Call,
    change: &Change<'_>,
    rights: &Rights,
    subject: Uuid,
    organisation: Uuid,
    moved_to: Option<Uuid>,
) -> Result<bool, Error> {
    let Some(member) = &Member::lock(change, subject, organisation).await? else {
        return Ok(false);
    };
    Rules { call, rights, member, now: change.now }.remove()?;
    let roles = &member.holding().roles;
    require_other_owner(change, member, change.now).await?;
    let cause = if moved_to.is_some() { Cause::MemberMove(roles) } else { Cause::Removal(roles) };
    endings::end(change, member.row(), cause).await?;
    if subject == call.subject {
        removal::delete_after_leaving(change, member.row()).await?;
    } else {
        let removal = removal::Model { moved_to, ..describe(call, member, change.now) };
        removal::Entity::insert(removal.into_active_model())
            .exec_without_returning(change.connection())
            .await?;
    }
    Ok(true)
}

/// Suspends a membership, unless it is suspended already.
pub(crate) async fn suspend(
    call: &Call,
    change: &Change<'_>,
    rights: &Rights,
    subject: Uuid,
    organisation: Uuid,
) -> Result<(), Error> {
    let member = Member::lock(change, subject, organisation).await?;
    let member = &member.ok_or(Error::MembershipNotFound)?;
    Rules { call, rights, member, now: change.now }.suspend()?;
    if !member.holding().is_suspended {
        require_other_owner(change, member, change.now).await?;
        let difference = withdrawal::suspend(change, member.row(), change.now).await?;
        consequences::apply(change, difference, Cause::Suspension).await?;
    }
    Ok(())
}

/// Withdraws a person's access to an application, and all that would bring it back. Returns false if they had
/// none, and none waited for them.
///
/// The caller has locked their open invitations, and their membership if they have one.
pub(crate) async fn withdraw_access(
    change: &Change<'_>,
    (subject, organisation): MemberKey,
    member: Option<&Member>,
    application: Uuid,
) -> Result<bool, Error> {
    let mut holding = member.map(|member| member.holding().clone()).unwrap_or_default();
    if member.is_none() {
        let scope = Scope::At((subject, organisation));
        for right in waiting::read(change, scope, None, change.now).await? {
            holding = holding.plus(&right.holding);
        }
    }
    let roles = holding.access.remove(&application).map(|access| access.roles).unwrap_or_default();
    if member.is_some_and(|member| member.bound_roles().iter().any(|id| roles.contains(*id))) {
        return Err(Denied::FromGroup.into());
    }
    let held = Access::SubjectId
        .eq(subject)
        .and(Access::OrganisationId.eq(organisation))
        .and(Access::ApplicationId.eq(application));
    let difference = withdrawal::delete_access(change, held).await?;
    if !difference.0.is_empty() {
        group_queue::add_if_provisioned(change, subject, change.now).await?;
    }
    let cause = Cause::Withdrawal((subject, organisation), application, &roles);
    consequences::apply(change, difference, cause).await?;
    Ok(!roles.is_empty())
}

/// Returns all that undoing the removal needs.
pub(super) fn describe(call: &Call, member: &Member, now: Time) -> removal::Model {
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
        attributes: member.attributes.clone(),
        valid_from: member.valid_from,
        expires_at: member.expires_at,
        joined_at: member.created_at,
        removed_by: call.subject,
        removed_at: now,
        moved_to: None,
    }
}

/// Refuses the platform as either end of a move. There, the same roles give rights over all tenants.
pub(super) fn require_tenants(from: Uuid, to: Uuid) -> Result<(), Error> {
    for (field, id) in [("organisation_id", from), ("new_organisation_id", to)] {
        if id == PLATFORM {
            let expected = Malformed("an organisation other than the platform");
            return Err(Fields::rejected(field, expected).into());
        }
    }
    Ok(())
}

/// Returns the result of [`find_holding`], and locks its applications against removal.
pub(super) async fn lock_holding(
    change: &Change<'_>,
    found: &removal::Model,
) -> Result<Holding, Error> {
    let mut holding = find_holding(change, found).await?;
    for id in Vec::from_iter(holding.access.keys().copied()) {
        if !application::lock_against_removal(change, id).await? {
            holding.access.remove(&id);
        }
    }
    Ok(holding)
}

/// Returns all that the member had.
///
/// Applications that the organisation cannot use are left out, and so are deleted roles.
pub(super) async fn find_holding(
    connection: &db::Connection,
    found: &removal::Model,
) -> Result<Holding, Error> {
    let organisation = found.organisation_id;
    let roles =
        role::find_stored(connection, role::assignable_at(organisation), &found.roles).await?;
    let validity = Validity { valid_from: found.valid_from, expires_at: found.expires_at };
    let mut holding = Holding::new(roles.ok_or(Error::RoleNotFound)?, validity);
    holding.is_suspended = found.state == State::Suspended;
    holding.attributes = Attributes::from_stored(&found.attributes);
    let ids = found.application_roles.split_whitespace().filter_map(|id| parse_id(id).ok());
    let mut by_application = BTreeMap::<Uuid, Vec<Role>>::new();
    for row in role::Entity::find().filter(role::Column::Id.is_in(ids)).all(connection).await? {
        by_application.entry(row.owner_id).or_default().push(row.role());
    }
    for (id, roles) in by_application {
        if let Some(usable) = application::find_usable(connection, id, organisation).await? {
            holding = holding.with_access(&usable, roles.into_iter().collect());
        }
    }
    Ok(holding)
}
