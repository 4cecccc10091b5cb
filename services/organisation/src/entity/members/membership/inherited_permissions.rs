//! The rights of one subject at one organisation. Permissions apply downwards, so they come from the roles that the
//! subject holds there and above.

use db::lateral_join;
use kernel::{Time, Uuid};
use sea_orm::{
    Condition, ExprTrait as _, FromQueryResult, JoinType, QuerySelect as _, QueryTrait,
    entity::prelude::*,
    sea_query::{Expr, LockType},
};

use super::{Column, Entity, is_active};
use crate::{
    domain::{
        permission::Permissions,
        rights::{HeldRole, ReservedRoles, Rights},
    },
    entity::{ancestor, membership_role, organisation, role},
};

/// A row of the query for rights: a role from an active membership.
#[derive(FromQueryResult)]
pub(super) struct HeldRoleRow {
    distance: i32,
    role_id: Uuid,
    is_from_group: bool,
    permissions: i64,
    expires_at: Option<DateTimeUtc>,
    archived_by: Option<Uuid>,
    is_suspended: bool,
    user_permissions: Option<i64>,
    reserved_roles: Option<String>,
    depth: i32,
}

/// Returns the rights of a subject at an organisation, with the origins of the roles. See [`read_rights`].
pub(crate) async fn rights(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
    now: Time,
) -> Result<Rights, DbErr> {
    read_rights(connection, subject, organisation, now, true).await
}

/// Returns the rights of a subject at an organisation at a given time. They are empty if the organisation
/// does not exist.
///
/// One query looks up the subject's roles at each of at most nine ancestors. Its cost does not depend on how
/// many other roles the subject holds. This is its plan on PostgreSQL 15 with 6,000 organisations and
/// 1,000,000 memberships. It reads 19 blocks at depth 1 and 40 at depth 8. `cargo xtask bench` prints it:
///
/// ```text
/// Nested Loop
///   Index Scan using organisations_pkey              (id = …)
///   Index Scan using organisation_ancestors_pkey     (organisation_id = …)
///     Index Only Scan using membership_roles_pkey    (subject_id = …, organisation_id = ancestor_id)
///     Seq Scan on roles
///     Index Scan using memberships_pkey              (subject_id = …, organisation_id = ancestor_id)
/// ```
///
/// For each role that it finds, it also looks for the root's own `user`, in the index `roles_key`.
///
/// `with_origins` also reads each role's row in the table, and the root's reserved roles. Only grants need that:
/// without it, no role counts as direct or as reserved.
pub(crate) async fn read_rights(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
    now: Time,
    with_origins: bool,
) -> Result<Rights, DbErr> {
    let held = columns(held(connection, subject, organisation, now), with_origins);
    Ok(collect(held.into_model().all(connection).await?))
}

/// Returns [`rights`] and [`organisation::chain_with_platform`], with one query.
pub(crate) async fn rights_and_chain(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
    now: Time,
) -> Result<(Rights, Vec<organisation::Model>), DbErr> {
    let roles = columns(held(connection, subject, organisation, now), true).into_query();
    let is_there = ancestor::Column::Distance.into_expr().equals(("held", "distance"));
    let mut query = organisation::up_to_platform(organisation).into_query();
    query.join_subquery(JoinType::LeftJoin, roles, "held", is_there);
    let fields = "distance role_id is_from_group permissions expires_at archived_by user_permissions \
        reserved_roles depth is_suspended";
    for field in fields.split(' ') {
        query.expr_as(Expr::col(("held", field)), format!("held_{field}"));
    }
    let mut roles = Vec::new();
    let mut chain = Vec::new();
    for row in connection.query_all(&query).await? {
        chain.push(organisation::Model::from_query_result(&row, "")?);
        if row.try_get::<Option<Uuid>>("held_", "role_id")?.is_some() {
            roles.push(HeldRoleRow::from_query_result(&row, "held_")?);
        }
    }
    chain.dedup_by_key(|node| node.id);
    Ok((collect(roles), chain))
}

/// Returns the rights of a subject at an organisation, and locks the memberships that they come from.
///
/// Nobody can take away the roles of these memberships before the transaction ends.
pub(crate) async fn lock_rights(
    tx: &db::Transaction,
    subject: Uuid,
    organisation: Uuid,
    now: Time,
) -> Result<Rights, DbErr> {
    // Only these two tables say what the subject holds. Lock the membership first, in the same order as the
    // calls that change a membership.
    let mut locked = columns(held(tx, subject, organisation, now), true);
    let tables = [Entity.table_ref(), membership_role::Entity.table_ref()];
    QueryTrait::query(&mut locked).lock_with_tables(LockType::Share, tables);
    Ok(collect(locked.into_model().all(&**tx).await?))
}

fn held(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
    now: Time,
) -> Select<ancestor::Entity> {
    let above = ancestor::Entity::find()
        .join(JoinType::InnerJoin, organisation::of_ancestor_row())
        .filter(ancestor::Column::OrganisationId.eq(organisation));
    join_held_roles(connection, above, subject, now)
}

/// Joins a subject's active roles to rows of ancestors, at the organisation of each ancestor.
pub(crate) fn join_held_roles(
    connection: &db::Connection,
    above: Select<ancestor::Entity>,
    subject: impl Into<Expr>,
    now: Time,
) -> Select<ancestor::Entity> {
    let subject = subject.into();
    let there = Expr::col((ancestor::Entity, ancestor::Column::AncestorId));
    let membership = is_active(now)
        .add(Expr::col((Entity, Column::SubjectId)).eq(subject.clone()))
        .add(there.clone().equals((Entity, Column::OrganisationId)));
    let role = Condition::all()
        .add(Expr::col((membership_role::Entity, membership_role::Column::SubjectId)).eq(subject))
        .add(there.equals((membership_role::Entity, membership_role::Column::OrganisationId)));
    let rows = lateral_join(connection, above, Entity, membership);
    lateral_join(connection, rows, membership_role::Entity, role)
        .join(JoinType::InnerJoin, membership_role::Relation::Role.def())
}

/// Joins each held role with the membership that it belongs to.
pub(crate) fn join_membership<E: EntityTrait>(
    connection: &db::Connection,
    held: Select<E>,
) -> Select<E> {
    lateral_join(connection, held, Entity, is_of_held_role())
}

/// Returns the condition that a membership is the one to which a held role belongs.
pub(crate) fn is_of_held_role() -> Condition {
    let column = |column| Expr::col((membership_role::Entity, column));
    Condition::all()
        .add(column(membership_role::Column::SubjectId).equals((Entity, Column::SubjectId)))
        .add(
            column(membership_role::Column::OrganisationId)
                .equals((Entity, Column::OrganisationId)),
        )
}

/// Selects the columns of [`HeldRoleRow`].
pub(super) fn columns<E: EntityTrait>(rows: Select<E>, with_origins: bool) -> Select<E> {
    let origin = membership_role::Column::IsFromGroup.into_expr();
    let reserved = match with_origins {
        true => organisation::reserved_roles::of_root(organisation::Column::RootId.into_expr()),
        false => Expr::Constant("".into()),
    };
    rows.select_only()
        .column(ancestor::Column::Distance)
        .column(membership_role::Column::RoleId)
        .expr_as(if with_origins { origin } else { Expr::Constant(true.into()) }, "is_from_group")
        .column(role::Column::Permissions)
        .column(Column::ExpiresAt)
        .column(organisation::Column::ArchivedBy)
        .column(organisation::Column::IsSuspended)
        .expr_as(role::user_bits(), "user_permissions")
        .expr_as(reserved, "reserved_roles")
        .column(organisation::Column::Depth)
}

pub(super) fn collect(rows: Vec<HeldRoleRow>) -> Rights {
    let archived = rows.iter().any(|row| row.archived_by.is_some());
    let suspended = rows.iter().any(|row| row.is_suspended);
    let user_permissions = rows.first().and_then(|row| row.user_permissions).unwrap_or_default();
    let reserved = rows.first().and_then(|row| row.reserved_roles.clone()).unwrap_or_default();
    let depth = rows.first().map_or(0, |row| row.depth);
    let held = rows.into_iter().map(|row| HeldRole {
        distance: row.distance,
        role: row.role_id,
        permissions: role::permissions_of(row.role_id, row.permissions),
        until: row.expires_at,
        is_from_group: row.is_from_group,
    });
    Rights {
        held: held.collect(),
        archived,
        suspended,
        is_action_paused: false,
        is_taking_away: false,
        missing_strength: None,
        reserved: ReservedRoles(reserved),
        depth,
        user_permissions: Permissions::from_bits(user_permissions),
    }
}
