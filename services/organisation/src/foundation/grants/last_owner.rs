//! The rule that a root keeps a permanent owner.

use api::organisation::v1 as proto;
use kernel::{Time, Uuid};
use sea_orm::{ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _, QuerySelect as _};

use super::Member;
use crate::{
    domain::{
        role::{BuiltIn, Roles},
        validity::Validity,
    },
    entity::{
        membership::{self, Column, Model},
        membership_role, organisation,
    },
    error::Error,
};

/// Returns true if the organisation still has the permanent owner that it needs after a change to a
/// membership.
///
/// Root organisations and the platform need one. `before` and `roles` are the membership and its roles before
/// the change. If it was the membership of a permanent owner, the organisation stays locked until the
/// transaction ends. If two owners leave at the same time, the second waits here for the first, and then sees
/// that they are the last one.
pub(crate) async fn lock_and_check_owner(
    tx: &db::Transaction,
    before: &Model,
    roles: &Roles,
    now: Time,
) -> Result<bool, DbErr> {
    if !lock_if_owner_is_needed(tx, before, roles, now).await? {
        return Ok(true);
    }
    membership::has_permanent_owner(tx, before.organisation_id, now).await
}

/// Returns true if this is a permanent owner of an organisation that needs one.
async fn lock_if_owner_is_needed(
    tx: &db::Transaction,
    member: &Model,
    roles: &Roles,
    now: Time,
) -> Result<bool, DbErr> {
    if !member.is_permanent_owner(roles, now) {
        return Ok(false);
    }
    let node = organisation::lock_organisation(tx, member.organisation_id).await?;
    Ok(node.as_ref().is_some_and(needs_owner))
}

fn needs_owner(node: &organisation::Model) -> bool {
    node.depth <= 1
}

/// Refuses to remove the last permanent owner of a root.
pub(crate) async fn require_other_owner(
    tx: &db::Transaction,
    member: &Member,
    now: Time,
) -> Result<(), Error> {
    let row = member.row();
    if lock_if_owner_is_needed(tx, row, &member.holding().roles, now).await? {
        let owners = membership::permanent_owners(tx, row.organisation_id, now);
        let others = owners.filter(Column::SubjectId.ne(row.subject_id));
        others.one(&**tx).await?.ok_or(Error::LastOwner)?;
    }
    Ok(())
}

/// Returns true if [`require_other_owner`] would refuse now. It takes no lock.
pub(crate) async fn is_last_owner(
    connection: &db::Connection,
    member: &Member,
    now: Time,
) -> Result<bool, DbErr> {
    let row = member.row();
    if !row.is_permanent_owner(&member.holding().roles, now) {
        return Ok(false);
    }
    let node = organisation::Entity::find_by_id(row.organisation_id).one(connection).await?;
    let Some(node) = node else { return Ok(false) };
    Ok(find_last_owner(connection, &node, now).await? == Some(row.subject_id))
}

/// Returns the only permanent owner of an organisation that needs one.
pub(crate) async fn find_last_owner(
    connection: &db::Connection,
    node: &organisation::Model,
    now: Time,
) -> Result<Option<Uuid>, DbErr> {
    if !needs_owner(node) {
        return Ok(None);
    }
    let owners = membership::permanent_owners(connection, node.id, now)
        .select_only()
        .column(membership_role::Column::SubjectId)
        .limit(2);
    let owners: Vec<Uuid> = owners.into_tuple().all(connection).await?;
    Ok(owners.first().copied().filter(|_| owners.len() == 1))
}

impl Model {
    /// Returns true if the subject is a permanent owner: the membership is active, has no end, and has the
    /// role `owner`. A suspended account counts, because it can be resumed.
    fn is_permanent_owner(&self, roles: &Roles, now: Time) -> bool {
        let validity = Validity { valid_from: self.valid_from, expires_at: self.expires_at };
        let active = self.state.at(now, validity) == proto::MembershipState::Active;
        active && self.expires_at.is_none() && roles.contains(BuiltIn::Owner.id())
    }
}
