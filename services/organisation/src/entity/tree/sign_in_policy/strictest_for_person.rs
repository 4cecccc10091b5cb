//! The sign-in policies that bind one person.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use api::organisation::v1::ClientAccess;
use kernel::{Time, Uuid, parse_id};
use sea_orm::{
    ExprTrait as _, FromQueryResult, JoinType, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, SelectStatement, TableRef},
};

use super::{SettingsRow, at_each, exceeds, sets_anything, settings_above};
use crate::{
    domain::{permission::Permission, sign_in_policy::SignInPolicy},
    entity::{ancestor, application, membership, organisation},
};

/// The policies of a person's organisations, by organisation. Organisations without a policy are left out.
#[derive(Default)]
pub(crate) struct Demands(BTreeMap<Uuid, Demand>);

/// The policy of one organisation of which a person is an active member, or at which they inherit access.
#[derive(Default)]
struct Demand {
    /// The policy that applies where the person acts for the organisation.
    policy: SignInPolicy,
    /// The part of it that applies to every sign-in.
    everywhere: SignInPolicy,
    name: String,
    root: Uuid,
    is_archived: bool,
    lacks_consent: bool,
}

#[derive(FromQueryResult)]
struct DemandRow {
    #[sea_orm(nested)]
    above: SettingsRow,
    /// The depth of the ancestor that has these settings.
    depth: i32,
    subject_id: Uuid,
    organisation_id: Uuid,
    root_id: Uuid,
    lacks_consent: bool,
    display_name: String,
    archived_by: Option<Uuid>,
}

/// Returns the policies of the organisations in which a person is an active member. It usually makes one query.
///
/// An archived organisation binds only those who can restore it. A membership without consent binds only where the
/// person acts for that organisation. If the person has no other kind in its root, the root's own policy binds them
/// everywhere: otherwise leaving one organisation would free them from it.
pub(crate) async fn of_person(
    connection: &db::Connection,
    user: Uuid,
    now: Time,
) -> Result<Demands, DbErr> {
    static QUERY: db::CachedQuery = db::CachedQuery::new(|_, keys, now| select_demands(keys, now));
    let rows = QUERY.all(connection, BTreeSet::from([user]), now).await?;
    Ok(of_rows(connection, rows, now).await?.remove(&user).unwrap_or_default())
}

/// Selects the rows for [`of_rows`]. The first column of `keys` has the people.
pub(crate) fn select_demands(keys: TableRef, now: Time) -> SelectStatement {
    let mut rows = membership_demand_rows().filter(membership::is_active(now)).into_query();
    let subject = membership::Column::SubjectId.as_column_ref();
    rows.clear_order_by().inner_join(keys, Expr::col(("keys", "column1")).equals(subject));
    rows
}

/// Returns the demands on each person from the rows of [`select_demands`], which may be repeated and in any order.
pub(crate) async fn of_rows(
    connection: &db::Connection,
    rows: Vec<QueryResult>,
    now: Time,
) -> Result<HashMap<Uuid, Demands>, DbErr> {
    let mut sorted = BTreeMap::new();
    for row in rows {
        let row = DemandRow::from_query_result(&row, "")?;
        sorted.insert((row.depth, row.subject_id, row.organisation_id), row);
    }
    collect(connection, sorted.into_values().collect(), now).await
}

/// Returns enough of [`of_person`] for [`Demands::policy`] and [`Demands::name_of_strictest`].
///
/// The creator of thousands of roots is a member of each. So after the first few memberships, it reads only those
/// at or below an organisation that demands more than is known so far. For most people, it makes one query.
pub(crate) async fn strictest_of(
    database: &db::Database,
    user: Uuid,
    now: Time,
) -> Result<Demands, DbErr> {
    use membership::Column::{LacksConsent, OrganisationId, SubjectId};
    let own = membership::Entity::find()
        .select_only()
        .columns([SubjectId, OrganisationId, LacksConsent])
        .filter(SubjectId.eq(user))
        .filter(membership::is_active(now))
        .order_by_desc(OrganisationId);
    let mut demands = Demands::default();
    let mut connection = database.read();
    let mut unread = own.clone();
    let mut limit: usize = 20;
    loop {
        let mut rows = demand_rows();
        sea_orm::QueryTrait::query(&mut rows).join_subquery(
            JoinType::InnerJoin,
            unread.limit(limit as u64).into_query(),
            "memberships",
            OrganisationId.into_expr().eq(ancestor::Column::OrganisationId.into_expr()),
        );
        let rows = rows.into_model::<DemandRow>().all(connection).await?;
        let ids: BTreeSet<_> = rows.iter().map(|row| row.organisation_id).collect();
        let found = collect(database.read(), rows, now).await?.remove(&user);
        demands.0.extend(found.unwrap_or_default().0);
        let Some(&last) = ids.first().filter(|_| ids.len() == limit) else { return Ok(demands) };

        let stricter = organisation::Entity::find()
            .select_only()
            .column(organisation::Column::Id)
            .filter(exceeds(demands.policy()));
        let below = ancestor::Entity::find()
            .select_only()
            .column(ancestor::Column::OrganisationId)
            .filter(ancestor::Column::AncestorId.in_subquery(stricter.into_query()));
        unread = own
            .clone()
            .filter(OrganisationId.lt(last))
            .filter(OrganisationId.in_subquery(below.into_query()));
        connection = database.read_with_custom_plans();
        // Exceptions can loosen what these demand. Then growing steps keep the queries few.
        limit *= 4;
    }
}

/// Selects a [`DemandRow`] for each membership, and each organisation at or above it that has a policy.
fn membership_demand_rows() -> Select<organisation::Entity> {
    let to_membership = ancestor::Entity::belongs_to(membership::Entity)
        .from(ancestor::Column::OrganisationId)
        .to(membership::Column::OrganisationId);
    demand_rows().join(JoinType::InnerJoin, to_membership.into()).filter(sets_anything())
}

/// Selects a [`DemandRow`] for each row of [`ancestor`]. The caller joins `memberships`.
fn demand_rows() -> Select<organisation::Entity> {
    settings_above()
        .column(ancestor::Column::OrganisationId)
        .column(organisation::Column::Depth)
        .columns([membership::Column::SubjectId, membership::Column::LacksConsent])
        .expr_as(Expr::col(("own", organisation::Column::RootId)), "root_id")
        .expr(Expr::col(("own", organisation::Column::DisplayName)))
        .expr(Expr::col(("own", organisation::Column::ArchivedBy)))
        .join_as(JoinType::InnerJoin, organisation::of_ancestor_row(), "own")
}

/// Combines rows, the farthest ancestor first, into the demands on each person.
async fn collect(
    connection: &db::Connection,
    mut rows: Vec<DemandRow>,
    now: Time,
) -> Result<HashMap<Uuid, Demands>, DbErr> {
    rows.retain(|row| row.above.sets_anything());
    let mut people = HashMap::<_, Demands>::new();
    for row in rows {
        let Demands(demands) = people.entry(row.subject_id).or_default();
        let demand = demands.entry(row.organisation_id).or_insert(Demand {
            policy: SignInPolicy::default(),
            everywhere: SignInPolicy::default(),
            name: row.display_name,
            root: row.root_id,
            is_archived: row.archived_by.is_some(),
            lacks_consent: row.lacks_consent,
        });
        demand.policy = demand.policy.below(row.above.settings());
        if !row.lacks_consent || row.depth <= 1 {
            demand.everywhere = demand.policy;
        }
    }
    for (user, demands) in &mut people {
        apply_exemptions(connection, *user, demands, now).await?;
    }
    Ok(people)
}

/// Loosens the demands of archived organisations, and of memberships without consent. Only those need a query.
async fn apply_exemptions(
    connection: &db::Connection,
    user: Uuid,
    Demands(demands): &mut Demands,
    now: Time,
) -> Result<(), DbErr> {
    let archived = demands.iter().filter(|(_, it)| it.is_archived).map(|(id, _)| (user, *id));
    let rights = membership::rights_of_all(connection, &Vec::from_iter(archived), now).await?;
    let can_read = |id: Uuid| {
        rights.get(&(user, id)).is_some_and(|it| it.allow(Permission::OrganisationsArchive))
    };
    demands.retain(|id, demand| !demand.is_archived || can_read(*id));

    if demands.values().any(|demand| demand.lacks_consent) {
        let roots = roots_with_consent(connection, user, now).await?;
        for demand in demands.values_mut().filter(|demand| demand.lacks_consent) {
            demand.everywhere = match roots.contains(&demand.root) {
                true => SignInPolicy::default(),
                false => demand.everywhere.loosest(demand.policy),
            };
        }
    }
    Ok(())
}

/// Returns the roots in which a person has an active membership with consent, at an organisation that is open.
async fn roots_with_consent(
    connection: &db::Connection,
    user: Uuid,
    now: Time,
) -> Result<Vec<Uuid>, DbErr> {
    let own = membership::Entity::find()
        .select_only()
        .column(membership::Column::OrganisationId)
        .filter(membership::Column::SubjectId.eq(user))
        .filter(membership::Column::LacksConsent.eq(false))
        .filter(membership::is_active(now));
    let roots = organisation::Entity::find()
        .select_only()
        .column(organisation::Column::RootId)
        .distinct()
        .filter(organisation::Column::Id.in_subquery(own.into_query()))
        .filter(organisation::Column::ArchivedBy.is_null());
    roots.into_tuple().all(connection).await
}

impl Demands {
    /// Adds the policies of the inherited entries. They bind the person only where they act for that organisation.
    pub(crate) async fn add_inherited(
        &mut self,
        connection: &db::Connection,
        access: &[ClientAccess],
    ) -> Result<(), DbErr> {
        let inherited = access.iter().filter(|it| !it.inherited_from.is_empty());
        let ids = Vec::from_iter(inherited.filter_map(|it| parse_id(&it.organisation_id).ok()));
        for (id, policy) in at_each(connection, ids).await? {
            self.0.entry(id).or_default().policy = policy;
        }
        Ok(())
    }

    /// The policy for every sign-in of the person: the strictest.
    pub(crate) fn policy(&self) -> SignInPolicy {
        self.0
            .values()
            .map(|it| it.everywhere)
            .fold(SignInPolicy::default(), SignInPolicy::strictest)
    }

    /// The part of [`Self::policy`] that comes from one root.
    pub(crate) fn policy_in(&self, root: Uuid) -> SignInPolicy {
        let own = self.0.values().filter(|demand| demand.root == root);
        own.map(|demand| demand.everywhere).fold(SignInPolicy::default(), SignInPolicy::strictest)
    }

    /// The policy of one of the person's organisations. It applies where they act for that organisation.
    pub(crate) fn policy_at(&self, organisation: Uuid) -> SignInPolicy {
        self.0.get(&organisation).map(|it| it.policy).unwrap_or_default()
    }

    /// Returns the policy for a sign-in to an application.
    ///
    /// An organisation's policy also counts if the application is its own, or if the person cannot sign in on behalf of a
    /// looser one.
    pub(crate) fn policy_for(
        &self,
        application: &application::Model,
        access: &[ClientAccess],
        is_chosen: bool,
    ) -> SignInPolicy {
        let policy = self.policy().strictest(self.policy_at(application.organisation_id));
        if application.is_open && !application.is_organisation_needed && !is_chosen {
            return policy;
        }
        let organisations = access.iter().filter_map(|it| parse_id(&it.organisation_id).ok());
        let loosest = organisations.map(|id| self.policy_at(id)).reduce(SignInPolicy::loosest);
        policy.strictest(loosest.unwrap_or_default())
    }

    /// Returns true if the policy of any of the organisations meets a condition.
    pub(crate) fn any(&self, condition: fn(SignInPolicy) -> bool) -> bool {
        self.0.values().any(|it| condition(it.policy))
    }

    /// Keeps only the policies of these organisations.
    pub(crate) fn retain(&mut self, organisations: &[Uuid]) {
        self.0.retain(|id, _| organisations.contains(id));
    }

    /// The name of the organisation that demands most of one setting. Empty if none demands anything.
    pub(crate) fn name_of_strictest(&self, level: fn(&SignInPolicy) -> i32) -> String {
        let strictest = self.0.values().max_by_key(|it| level(&it.everywhere));
        let demanding =
            strictest.filter(|it| level(&it.everywhere) > level(&SignInPolicy::default()));
        demanding.map(|it| it.name.clone()).unwrap_or_default()
    }
}
