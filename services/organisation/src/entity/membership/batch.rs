use std::collections::{HashMap, HashSet};

use kernel::{Time, Uuid};
use sea_orm::{
    ExprTrait as _, FromQueryResult, JoinType, QuerySelect as _, QueryTrait, entity::prelude::*,
};

use super::{
    Column,
    rights::{HeldRoleRow, collect, columns, join_held_roles, join_membership},
};
use crate::{
    domain::rights::Rights,
    entity::{ancestor, membership_role, organisation},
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
    let key = [membership_role::Column::SubjectId, membership_role::Column::OrganisationId];
    let held = db::by_keys::<membership_role::Entity, _>(connection, &key, pairs.iter().copied())
        .filter(Column::ExpiresAt.is_null().or(Column::ExpiresAt.gt(now)));
    let rows = join_membership(connection, held).all(connection).await?;
    let mut held = HashMap::<_, HashSet<_>>::new();
    for row in rows {
        held.entry((row.subject_id, row.organisation_id)).or_default().insert(row.role_id);
    }
    Ok(held)
}
