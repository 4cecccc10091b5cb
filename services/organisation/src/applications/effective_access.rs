//! The access that a person has to an application now. Tokens and back ends both get it from here.

use std::collections::{BTreeSet, HashMap};

use api::organisation::v1::{ClientAccess, SignInPolicy};
use kernel::{Time, Uuid, parse_id};
use sea_orm::{
    Condition, ExprTrait as _, JoinType, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{SelectStatement, TableRef},
};

use crate::entity::{
    ancestor, application,
    application_access::{self, Column as Access},
    membership::{self, Column as Membership},
    organisation::{self, Column as Organisation},
    role,
    sign_in_policy::Demands,
};

/// Selects the organisations at which a person has access to an application.
///
/// Only active memberships count, at organisations that are not archived and can still use the application.
pub(crate) fn organisations(
    application: &application::Model,
    user: Uuid,
    now: Time,
) -> Select<organisation::Entity> {
    let granted_at = granted(application, user).select_only().column(Access::OrganisationId);
    let member_at = membership::Entity::find()
        .select_only()
        .column(Membership::OrganisationId)
        .filter(Membership::SubjectId.eq(user))
        .filter(membership::is_active(now));
    let only = (!application.for_organisations_below).then_some(application.organisation_id);
    organisation::Entity::find()
        .filter(Organisation::Id.in_subquery(granted_at.into_query()))
        .filter(Organisation::Id.in_subquery(member_at.into_query()))
        .filter(ancestor::is_within(Organisation::Id, application.organisation_id))
        .filter(Organisation::ArchivedBy.is_null())
        .apply_if(only, |rows, id| rows.filter(Organisation::Id.eq(id)))
}

fn granted(application: &application::Model, user: Uuid) -> Select<application_access::Entity> {
    application_access::Entity::find()
        .filter(Access::SubjectId.eq(user))
        .filter(Access::ApplicationId.eq(application.id))
}

/// Returns the access of a person at some of their [`organisations`], in the order of the names.
pub(super) async fn access_at(
    connection: &db::Connection,
    application: &application::Model,
    user: Uuid,
    at: Select<organisation::Entity>,
) -> Result<Vec<ClientAccess>, DbErr> {
    let to_organisation = application_access::Entity::belongs_to(organisation::Entity)
        .from(Access::OrganisationId)
        .to(Organisation::Id);
    let places = at.select_only().column(Organisation::Id).into_query();
    let rows = granted(application, user)
        .join(JoinType::InnerJoin, to_organisation.into())
        .filter(Access::OrganisationId.in_subquery(places));
    let rows = connection.query_all(&select_roles(rows)).await?;
    Ok(group(&rows)?.into_values().next().unwrap_or_default())
}

/// The access of each pair of person and application.
pub(crate) type AccessByPair = HashMap<(Uuid, Uuid), Vec<ClientAccess>>;

const ROW_LIMIT: usize = 1000;

/// Returns the access of many pairs of person and application, with one query, in the order of the names.
///
/// Returns `None` if they hold more than 1,000 roles together. So nobody has more organisations than a token lists.
pub(crate) async fn of_all(
    connection: &db::Connection,
    pairs: &[(Uuid, Uuid)],
    now: Time,
) -> Result<Option<AccessByPair>, DbErr> {
    static QUERY: db::CachedQuery = db::CachedQuery::new(|_, keys, now| select_access(keys, now));
    let pairs = BTreeSet::from_iter(pairs.iter().copied());
    of_rows(QUERY.all(connection, pairs, now).await?)
}

/// Selects a [`Row`] for each role. The aliases keep names unique in a larger query.
fn select_roles<E: EntityTrait>(access: Select<E>) -> SelectStatement {
    access
        .select_only()
        .column_as(Access::SubjectId, "access_subject_id")
        .column(Access::ApplicationId)
        .column(Organisation::SearchName)
        .column_as(Access::OrganisationId, "access_organisation_id")
        .column_as(Organisation::RootId, "access_root_id")
        .column_as(Organisation::DisplayName, "access_display_name")
        .column(Organisation::ExternalId)
        .column_as(role::Column::Key, "access_key")
        .column(role::Column::ApplicationPermissions)
        .join(JoinType::InnerJoin, application_access::Relation::Role.def())
        .into_query()
}

/// Selects a [`Row`] for each role of the pairs in `keys`.
pub(super) fn select_access(keys: TableRef, now: Time) -> SelectStatement {
    let mut rows = select_roles(application_access::active(now).limit(ROW_LIMIT as u64 + 1));
    let is_asked_for = Condition::all()
        .add(Expr::col(("keys", "column1")).equals(Access::SubjectId.as_column_ref()))
        .add(Expr::col(("keys", "column2")).equals(Access::ApplicationId.as_column_ref()));
    rows.inner_join(keys, is_asked_for);
    rows
}

/// Returns the result of [`of_all`] from rows that begin with the columns of [`select_access`].
pub(super) fn of_rows(rows: Vec<QueryResult>) -> Result<Option<AccessByPair>, DbErr> {
    (rows.len() <= ROW_LIMIT).then(|| group(&rows)).transpose()
}

/// Notes in each access the second factor that its organisation demands.
pub(super) fn add_factors(access: &mut [ClientAccess], demands: &Demands) {
    for access in access {
        let policy = demands.policy_at(parse_id(&access.organisation_id).unwrap_or_default());
        access.sign_in_factor = SignInPolicy::from(policy).sign_in_factor;
    }
}

/// Returns the access of a person at the application's own organisation: one entry, or none.
pub(super) async fn own_access(
    connection: &db::Connection,
    application: &application::Model,
    user: Uuid,
    now: Time,
) -> Result<Vec<ClientAccess>, DbErr> {
    let own = organisations(application, user, now)
        .filter(Organisation::Id.eq(application.organisation_id));
    access_at(connection, application, user, own).await
}

/// A person, an application, an organisation (sort key, identifier, root, name and external identifier), and a role
/// with its permissions.
type Row = (Uuid, Uuid, Vec<u8>, Uuid, Uuid, String, String, String, String);

/// Groups the roles at each organisation, and sorts organisations, roles and permissions.
fn group(rows: &[QueryResult]) -> Result<AccessByPair, DbErr> {
    let rows = rows.iter().map(QueryResult::try_get_many_by_index::<Row>);
    let mut rows = rows.collect::<Result<Vec<_>, _>>()?;
    rows.sort();
    let mut held = AccessByPair::new();
    for (user, application, _, organisation, root, name, external_id, role, permissions) in rows {
        let access = held.entry((user, application)).or_default();
        let organisation_id = organisation.to_string();
        if access.last().is_none_or(|last| last.organisation_id != organisation_id) {
            access.push(ClientAccess {
                organisation_id,
                root_id: root.to_string(),
                organisation_display_name: name,
                organisation_external_id: external_id,
                ..Default::default()
            });
        }
        if let Some(last) = access.last_mut() {
            last.roles.push(role);
            last.permissions.extend(permissions.split_whitespace().map(str::to_owned));
        }
    }
    for at in held.values_mut().flatten() {
        at.permissions.sort();
        at.permissions.dedup();
    }
    Ok(held)
}
