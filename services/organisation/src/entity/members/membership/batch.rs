use std::collections::{HashMap, HashSet};

use kernel::{Time, Uuid};
use sea_orm::{
    ExprTrait as _, FromQueryResult, JoinType, QuerySelect as _, QueryTrait,
    entity::prelude::*,
    sea_query::{Query, UnionType},
};

use super::{
    Column,
    inherited_permissions::{HeldRoleRow, collect, columns, join_held_roles, join_membership},
};
use crate::{
    domain::rights::Rights,
    entity::{ancestor, membership_role, organisation, person},
};

#[derive(FromQueryResult)]
struct SubjectRoleRow {
    subject_id: Uuid,
    organisation_id: Uuid,
    #[sea_orm(nested)]
    held: HeldRoleRow,
}

/// Returns the rights for many pairs of subject and organisation at a given time, with one query.
///
/// Pairs without any rights are not in the result. Each pair costs what [`super::rights`] costs, however many
/// memberships its subject has.
pub(crate) async fn rights_of_all(
    connection: &db::Connection,
    pairs: &[(Uuid, Uuid)],
    now: Time,
) -> Result<HashMap<(Uuid, Uuid), Rights>, DbErr> {
    read_rights_of_all(connection, pairs, now, true).await
}

/// Returns the rights for many pairs. [`super::read_rights`] describes `with_origins`.
pub(crate) async fn read_rights_of_all(
    connection: &db::Connection,
    pairs: &[(Uuid, Uuid)],
    now: Time,
    with_origins: bool,
) -> Result<HashMap<(Uuid, Uuid), Rights>, DbErr> {
    let Some(keys) = db::key_table(connection, pairs.iter().copied()) else {
        return Ok(HashMap::new());
    };
    let subject = Expr::col(("keys", "column1"));
    let organisation = (ancestor::Entity, ancestor::Column::OrganisationId);
    let mut above = ancestor::Entity::find();
    QueryTrait::query(&mut above)
        .inner_join(keys, Expr::col(("keys", "column2")).equals(organisation));
    let above = above.join(JoinType::InnerJoin, organisation::of_ancestor_row());
    let rows = columns(join_held_roles(connection, above, subject, now), with_origins)
        .column(membership_role::Column::SubjectId)
        .column(ancestor::Column::OrganisationId)
        .into_model::<SubjectRoleRow>()
        .all(connection)
        .await?;
    let mut held = HashMap::<_, Vec<HeldRoleRow>>::new();
    for row in rows {
        let SubjectRoleRow { subject_id, organisation_id, held: role } = row;
        held.entry((subject_id, organisation_id)).or_default().push(role);
    }
    Ok(held.into_iter().map(|(pair, rows)| (pair, collect(rows))).collect())
}

/// Returns the roles for many pairs of subject and organisation, with one query.
///
/// Only roles given at exactly that organisation are included, also those of memberships that are suspended
/// or begin later. Roles of ended memberships are not, because such a person may be invited again.
pub(crate) async fn roles_not_ended(
    connection: &db::Connection,
    pairs: &[(Uuid, Uuid)],
    now: Time,
) -> Result<HashMap<(Uuid, Uuid), HashSet<Uuid>>, DbErr> {
    Ok(lock_invitees_and_read_roles(connection, &[], pairs, now).await?.roles)
}

/// The memberships of invitees that have not ended, by subject and organisation.
#[derive(Default)]
pub(crate) struct InvitedMembers {
    pub roles: HashMap<(Uuid, Uuid), HashSet<Uuid>>,
    pub ends: HashMap<(Uuid, Uuid), Time>,
}

/// Returns [`roles_not_ended`], with their ends. The same statement keeps a root's deletion from erasing the invitees.
///
/// Errors: one of them is being erased already.
pub(crate) async fn lock_invitees_and_read_roles(
    connection: &db::Connection,
    invitees: &[Uuid],
    pairs: &[(Uuid, Uuid)],
    now: Time,
) -> Result<InvitedMembers, DbErr> {
    let key = [membership_role::Column::SubjectId, membership_role::Column::OrganisationId];
    let held = db::by_keys::<membership_role::Entity, _>(connection, &key, pairs.iter().copied())
        .filter(Column::ExpiresAt.is_null().or(Column::ExpiresAt.gt(now)));
    let null = || Expr::cust("NULL");
    let mut rows = join_membership(connection, held)
        .select_only()
        .columns(key)
        .column(membership_role::Column::RoleId)
        .column(Column::ExpiresAt);
    if !invitees.is_empty() {
        // PostgreSQL allows a lock in a union only inside a subquery.
        let marks = Query::select()
            .exprs([null(), null(), null()])
            .column(person::Column::ErasingUntil)
            .from_subquery(person::lock_against_erasure(invitees).into_query(), "invitees")
            .take();
        QueryTrait::query(&mut rows).union(UnionType::All, marks);
    }
    let rows = rows.into_tuple::<(Option<Uuid>, Option<Uuid>, Option<Uuid>, Option<Time>)>();
    let mut held = InvitedMembers::default();
    for (subject, organisation, role, until) in rows.all(connection).await? {
        match subject.zip(organisation) {
            Some(pair) => {
                held.roles.entry(pair).or_default().extend(role);
                held.ends.extend(until.map(|end| (pair, end)));
            }
            None => person::require_not_erasing(until, now)?,
        }
    }
    Ok(held)
}
