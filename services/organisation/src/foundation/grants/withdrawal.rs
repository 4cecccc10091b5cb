//! Takes rights away. The use case decides who may do that.

use std::collections::{BTreeMap, BTreeSet};

use kernel::Time;
use sea_orm::{
    QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, UnionType},
};

use super::{
    Difference, Effect,
    bookkeeping::{is_row, update},
};
use crate::{
    domain::role::{Role, Roles},
    entity::{
        application_access, feed_queue, group_queue, lapsed_membership,
        membership::{Column, Entity, Model, State},
        membership_role, role,
    },
    error::Error,
};

/// Suspends a membership. Fails if another call has changed it since it was read.
pub(crate) async fn suspend(
    tx: &db::Transaction,
    member: &Model,
    now: Time,
) -> Result<Difference, Error> {
    feed_queue::add_members(tx, is_row(member), None).await?;
    let suspended = update(member, now).col_expr(Column::State, Expr::value(State::Suspended));
    let is_written = suspended.exec(&**tx).await?.rows_affected == 1;
    if is_written {
        Ok(Difference::of(member, Effect::Suspended))
    } else {
        Err(Error::EtagMismatch)
    }
}

/// Deletes a locked membership, with its roles and its access to applications. Only `consequences` calls it.
///
/// If a group gives the member roles there, the membership returns with those, its suspension and its attributes.
pub(crate) async fn delete(
    tx: &db::Transaction,
    member: &Model,
    directory: Option<Uuid>,
    now: Time,
) -> Result<Difference, DbErr> {
    feed_queue::add_members(tx, is_row(member), directory).await?;
    if group_queue::add_if_provisioned(tx, member.subject_id, now).await? {
        let lapsed = lapsed_membership::Model {
            subject_id: member.subject_id,
            organisation_id: member.organisation_id,
            is_suspended: member.state == State::Suspended,
            application_roles: String::new(),
            attributes: member.attributes.clone(),
            ended_at: now,
        };
        lapsed.keep(tx).await?;
    }
    let held = all_roles(member).all(&**tx).await?.into_iter();
    let (access, roles): (Vec<_>, Vec<_>) = held.partition(|role| role.is_application_role);
    let roles = roles.iter().map(role::Model::role).collect();
    let access = group(access.iter().map(|role| (role.owner_id, role.role())));
    Entity::delete_by_id((member.subject_id, member.organisation_id)).exec(&**tx).await?;
    Ok(Difference::of(member, Effect::Ended { roles, access }))
}

/// Deletes a batch of the memberships of an organisation that is being deleted. Returns true if there may be more.
///
/// The organisation's own entry in the change feed stands for them.
pub(crate) async fn purge(tx: &db::Transaction, organisation: Uuid) -> Result<bool, DbErr> {
    db::prune_batch(tx, Entity::find().filter(Column::OrganisationId.eq(organisation))).await
}

/// Deletes the access to applications that has this property.
pub(crate) async fn delete_access(
    tx: &db::Transaction,
    property: Expr,
) -> Result<Difference, DbErr> {
    feed_queue::add_access(tx, property.clone(), None).await?;
    let delete = application_access::Entity::delete_many().filter(property);
    let rows = delete.exec_with_returning(&**tx).await?;
    let roles = role::by_id(tx, BTreeSet::from_iter(rows.iter().map(|row| row.role_id))).await?;
    let lost = group(rows.iter().filter_map(|row| {
        let role = roles.iter().find(|role| role.id == row.role_id)?;
        Some((((row.subject_id, row.organisation_id), row.application_id), role.clone()))
    }));
    let effects =
        lost.into_iter().map(|((key, id), lost)| (key, Effect::AccessWithdrawn(id, lost)));
    Ok(Difference(effects.collect()))
}

/// Deletes all access to an application of a root that is being deleted, where nobody would read a record.
pub(crate) async fn delete_all_access(tx: &db::Transaction, id: Uuid) -> Result<Difference, DbErr> {
    let is_to_it = application_access::Column::ApplicationId.eq(id);
    feed_queue::add_access(tx, is_to_it.clone(), None).await?;
    application_access::Entity::delete_many().filter(is_to_it).exec(&**tx).await?;
    Ok(Difference::default())
}

/// Selects the roles of a membership, with those in applications.
fn all_roles(member: &Model) -> Select<role::Entity> {
    let own = membership_role::Entity::find()
        .select_only()
        .column(membership_role::Column::RoleId)
        .filter(membership_role::Column::SubjectId.eq(member.subject_id))
        .filter(membership_role::Column::OrganisationId.eq(member.organisation_id));
    let access = application_access::Entity::find()
        .select_only()
        .column(application_access::Column::RoleId)
        .filter(application_access::Column::SubjectId.eq(member.subject_id))
        .filter(application_access::Column::OrganisationId.eq(member.organisation_id));
    let ids = own.into_query().union(UnionType::All, access.into_query()).take();
    role::Entity::find().filter(role::Column::Id.in_subquery(ids))
}

fn group<K: Ord>(roles: impl Iterator<Item = (K, Role)>) -> BTreeMap<K, Roles> {
    let mut groups = BTreeMap::<K, Vec<Role>>::new();
    for (key, role) in roles {
        groups.entry(key).or_default().push(role);
    }
    groups.into_iter().map(|(key, roles)| (key, Roles::from_iter(roles))).collect()
}
