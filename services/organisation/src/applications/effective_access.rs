//! The access that a person has to an application now. Tokens and back ends both get it from here.

use std::collections::{HashMap, HashSet};

use api::organisation::v1::{ClientAccess, SignInPolicy};
use kernel::{Time, Uuid, parse_id};
use sea_orm::{
    Condition, ExprTrait as _, JoinType, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Query, SelectStatement, TableRef},
};

use crate::entity::{
    ancestor::{self, Column as Ancestor},
    application,
    application_access::{self, Column as Access},
    applies_below,
    organisation::{self, Column as Organisation},
    role,
    sign_in_policy::Demands,
};

/// Sorts organisations by name, with those first at which some access is held directly.
pub(crate) fn direct_first(
    places: Select<organisation::Entity>,
    whose: Expr,
    now: Time,
) -> Select<organisation::Entity> {
    let held_at = application_access::held_at(whose, now).into_query();
    places
        .order_by_desc(Organisation::Id.in_subquery(held_at))
        .order_by_asc(Organisation::SearchName)
        .order_by_asc(Organisation::Id)
}

/// Returns the access of a person at those of some organisations where they have any.
pub(super) async fn access_at(
    connection: &db::Connection,
    application: &application::Model,
    user: Uuid,
    at: Select<organisation::Entity>,
    now: Time,
) -> Result<Vec<ClientAccess>, DbErr> {
    let whose = application_access::is_of(user, application.id);
    Ok(of_all(connection, whose, at, now).await?.into_values().next().unwrap_or_default())
}

/// The access of each pair of person and application: the direct entries by name, and then the inherited ones.
pub(crate) type AccessByPair = HashMap<(Uuid, Uuid), Vec<ClientAccess>>;

/// Returns the entries that some access gives at some organisations, with one query.
pub(crate) async fn of_all(
    connection: &db::Connection,
    whose: Expr,
    at: Select<organisation::Entity>,
    now: Time,
) -> Result<AccessByPair, DbErr> {
    let places = at.select_only().column(Organisation::Id).into_query();
    let above =
        ancestor::Entity::find().filter(db::among(connection, Ancestor::OrganisationId, places));
    let roles = applies_below::join_roles(connection, above, whose)
        .filter(application_access::is_active(now));
    group(&connection.query_all(&select_roles(roles, Ancestor::Distance.into_expr())).await?)
}

/// Selects a [`Row`] for each role. The aliases keep names unique in a larger query.
fn select_roles<E: EntityTrait>(roles: Select<E>, distance: Expr) -> SelectStatement {
    let max_sign_in_hours = Query::select()
        .column(("root", Organisation::MaxSignInHours))
        .from_as(organisation::Entity, "root")
        .and_where(
            Expr::col(("root", Organisation::Id)).equals(Organisation::RootId.as_column_ref()),
        )
        .take();
    roles
        .select_only()
        .column_as(Access::SubjectId, "access_subject_id")
        .column(Access::ApplicationId)
        .column(Organisation::SearchName)
        .column_as(Organisation::Id, "access_organisation_id")
        .column_as(Organisation::RootId, "access_root_id")
        .column_as(Organisation::DisplayName, "access_display_name")
        .column(Organisation::ExternalId)
        .expr_as(distance, "access_distance")
        .column_as(Access::OrganisationId, "access_held_at")
        .column_as(role::Column::Key, "access_key")
        .column(role::Column::ApplicationPermissions)
        .expr_as(Expr::from(max_sign_in_hours), "access_max_sign_in_hours")
        .into_query()
}

/// The direct access of the people in a batch.
pub(super) struct DirectAccess {
    pub by_pair: AccessByPair,
    /// The pairs that also inherit access. They can have thousands of entries, for which a batch must not wait.
    pub incomplete: HashSet<(Uuid, Uuid)>,
}

const ROW_LIMIT: usize = 1000;

/// Selects a [`Row`] for each role that the pairs in `keys` hold, and whether an organisation inherits it.
pub(super) fn select_direct(keys: TableRef, now: Time) -> SelectStatement {
    let roles = application_access::active(now)
        .join(JoinType::InnerJoin, application_access::Relation::Role.def())
        .limit(ROW_LIMIT as u64 + 1);
    let below = ancestor::Entity::find()
        .select_only()
        .column(Ancestor::OrganisationId)
        .filter(Ancestor::AncestorId.into_expr().eq(Access::OrganisationId.into_expr()))
        .filter(Ancestor::Distance.gt(0));
    // `EXISTS` could read the whole tree.
    let has_children = Expr::from(below.limit(1).into_query()).is_not_null();
    let is_asked_for = Condition::all()
        .add(Expr::col(("keys", "column1")).equals(Access::SubjectId.as_column_ref()))
        .add(Expr::col(("keys", "column2")).equals(Access::ApplicationId.as_column_ref()));
    select_roles(roles, Expr::Constant(0.into()))
        .expr_as(applies_below::passes_down().and(has_children), "is_inherited")
        .inner_join(keys, is_asked_for)
        .take()
}

/// Reads rows that begin with the columns of [`select_direct`].
///
/// Returns `None` if there are more than 1,000. So nobody has more organisations than a token lists.
pub(super) fn read_direct(rows: &[QueryResult]) -> Result<Option<DirectAccess>, DbErr> {
    if rows.len() > ROW_LIMIT {
        return Ok(None);
    }
    let mut incomplete = HashSet::new();
    for row in rows {
        if row.try_get("", "is_inherited")? {
            incomplete.insert(row.try_get_many_by_index()?);
        }
    }
    Ok(Some(DirectAccess { by_pair: group(rows)?, incomplete }))
}

/// Notes in each access the second factor that its organisation demands.
pub(super) fn add_factors(access: &mut [ClientAccess], demands: &Demands) {
    for access in access {
        let policy = demands.policy_at(parse_id(&access.organisation_id).unwrap_or_default());
        access.sign_in_factor = SignInPolicy::from(policy).sign_in_factor;
    }
}

/// A person, an application, an organisation (sort key, identifier, root, name and external identifier), the place where
/// a role is held (distance and identifier), the role with its permissions, and the root's limit for sign-ins.
type Row = (Uuid, Uuid, Vec<u8>, Uuid, Uuid, String, String, i32, Uuid, String, String, i32);

/// Groups the roles at each organisation, and sorts organisations, roles and permissions.
fn group(rows: &[QueryResult]) -> Result<AccessByPair, DbErr> {
    let rows = rows.iter().map(QueryResult::try_get_many_by_index::<Row>);
    let mut rows = rows.collect::<Result<Vec<_>, _>>()?;
    rows.sort();
    let mut held = AccessByPair::new();
    for (user, application, _, at, root, name, external_id, _, held_at, role, permissions, hours) in
        rows
    {
        let access = held.entry((user, application)).or_default();
        let organisation_id = at.to_string();
        if access.last().is_none_or(|last| last.organisation_id != organisation_id) {
            access.push(ClientAccess {
                organisation_id,
                root_id: root.to_string(),
                organisation_display_name: name,
                organisation_external_id: external_id,
                max_sign_in_hours: hours,
                // The nearest role comes first.
                inherited_from: if held_at == at { String::new() } else { held_at.to_string() },
                ..Default::default()
            });
        }
        if let Some(last) = access.last_mut() {
            last.roles.push(role);
            last.permissions.extend(permissions.split_whitespace().map(str::to_owned));
        }
    }
    for access in held.values_mut() {
        access.sort_by_key(|it| !it.inherited_from.is_empty());
    }
    for at in held.values_mut().flatten() {
        at.roles.sort();
        at.roles.dedup();
        at.permissions.sort();
        at.permissions.dedup();
    }
    Ok(held)
}
