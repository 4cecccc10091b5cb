//! Shared code of the use cases that change a membership.

use kernel::Uuid;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::LockType};

use crate::{
    access_requests::leaving,
    access_webhooks,
    announcements::announce,
    audit::write::Record,
    change::Change,
    consequences::settlement,
    domain::role::Roles,
    entity::{
        membership::{self, Column, Entity, Model},
        removal,
    },
    grants::{
        ownership::{lock_and_check_owner, lock_if_owner_is_needed},
        withdrawal,
    },
};

/// Does what [`lock_and_check_owner`] does, but before a membership ends.
pub(super) async fn lock_and_check_other_owner(
    change: &Change<'_>,
    found: &Model,
    roles: &Roles,
) -> Result<bool, DbErr> {
    if !lock_if_owner_is_needed(change, found, roles, change.now).await? {
        return Ok(true);
    }
    let others = membership::permanent_owners(change, found.organisation_id, change.now)
        .filter(Column::SubjectId.ne(found.subject_id));
    Ok(others.one(change.connection()).await?.is_some())
}

/// Ends a locked membership, with the pending invitations and access requests of the member. Returns false if
/// that takes the last owner away from an organisation that needs one.
///
/// Event: `organisation.membership.removed.v1`.
pub(crate) async fn end(change: &Change<'_>, found: &Model, roles: &Roles) -> Result<bool, DbErr> {
    let subject = found.subject_id;
    let organisation = found.organisation_id;
    access_webhooks::about_member(change, subject, organisation).await?;
    withdrawal::delete(change, found, change.now).await?;
    // An earlier removal must not bring back a membership from before this one.
    removal::Entity::delete_by_id((subject, organisation)).exec(change.connection()).await?;
    revoke_pending(change, subject, organisation).await?;
    let has_owner = lock_and_check_owner(change, found, roles, change.now).await?;
    announce(change, "organisation.membership.removed.v1", subject, organisation).await?;
    let record = Record::of("membership", subject, organisation);
    change.record(record.detail(format!("roles={roles}"))).await?;
    Ok(has_owner)
}

/// Ends all memberships of a user, and revokes their pending invitations. Returns the organisations that lose
/// their last owner.
pub(crate) async fn end_all(change: &Change<'_>, subject: Uuid) -> Result<Vec<Uuid>, DbErr> {
    settlement::revoke_all_offered(change, subject).await?;
    let held = Entity::find().filter(Column::SubjectId.eq(subject));
    let held = held.order_by_asc(Column::OrganisationId).lock(LockType::NoKeyUpdate);
    let mut ownerless = Vec::new();
    for found in held.all(change.connection()).await? {
        let roles = membership::roles(change, subject, found.organisation_id).await?;
        if !end(change, &found, &roles).await? {
            ownerless.push(found.organisation_id);
        }
    }
    Ok(ownerless)
}

/// Revokes the pending invitations that a subject has received, and withdraws their access requests, at an
/// organisation and below it.
///
/// Call it when somebody removes or suspends a membership. If a membership ends by itself, the invitations
/// stay pending.
pub(crate) async fn revoke_pending(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    settlement::revoke_offered(change, subject, organisation).await?;
    leaving::withdraw_all(change, subject, organisation).await
}
