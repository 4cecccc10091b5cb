//! The list of members and invited people.

mod query;
mod row;

use api::organisation::v1::{
    ListMembershipsRequest, ListMembershipsResponse, Membership, MembershipState, PeopleCount,
};
use db::{DbErr, PageRequest};
use kernel::{Fields, Malformed, SearchTerm, Time, Uuid, parse_id};
use sea_orm::{
    Condition, ExprTrait as _, JoinType, QuerySelect as _, QueryTrait as _, Select, Value,
    entity::prelude::*,
    sea_query::{Expr, SelectStatement, SimpleExpr},
};

use self::{
    query::{Query, find_role},
    row::{LAST_NAME, Row, as_membership},
};
use crate::{
    Organisations,
    directory_groups::groups::origins,
    domain::{
        permission::Permission,
        rights::Denied,
        role::{Role, RoleKey},
    },
    entity::{
        application_access, invitation, invitation_word, membership, membership_role,
        organisation::{self, PLATFORM},
        people_count, person, reach,
    },
    error::Error,
    foundation::call::Call,
    members::memberships::view,
};

/// Lists the members of an organisation together with the people who have a pending invitation.
/// With `recursive`, the list has those of the organisations below, too.
///
/// Needs `members.read` at the organisation. A search without an organisation finds people wherever the caller
/// has that permission.
///
/// One query reads a page of members, and another a page of invitations in the same order. Two more queries
/// read the roles and names of the members. Each order has its indexes: `memberships_organisation` and
/// `invitations_waiting`, or both tables' `…_name` or `…_last_name`. A filter that most rows pass uses the
/// same indexes. Filters that few rows pass have their own:
///
/// - state: `memberships_suspended`, `memberships_bounded` (begins later) and `memberships_due` (has ended;
///   the timer removes these within a second);
/// - application: `application_access_users`;
/// - role: `membership_roles_holders`, if the planner sees that the role is rare;
/// - words of a name: `person_words` for members, `invitation_words` for invitations;
/// - address: `people_search_email` for members, `invitation_words` for invitations;
/// - user: the primary key.
///
/// The filters for sign-ins and MFA look up the person of each membership.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListMembershipsRequest,
) -> Result<ListMembershipsResponse, Error> {
    let ListMembershipsRequest {
        organisation_id,
        page_size,
        page_token,
        state,
        role,
        query,
        order_by,
        show_total,
        recursive,
        show_applications,
        application_id,
        user_id,
        inactive_days,
        without_mfa,
        without_application_id,
        exclude_invited,
        show_diagnoses,
    } = request;
    let mut fields = Fields::default();
    let query = Query::of(&query);
    let is_everywhere = organisation_id.is_empty()
        && role.is_empty()
        && query.is_some()
        && call.acts_only_in.is_none();
    let organisation = match is_everywhere {
        true => Some(None),
        false => fields.read("organisation_id", parse_id(&organisation_id)).map(Some),
    };
    let keys = &["display_name", LAST_NAME];
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, &order_by, keys);
    let state = MembershipState::try_from(state).map_err(|_| Malformed("a membership's state"));
    let state = fields.read("state", state);
    let key = fields.read_optional("role", &role, RoleKey::parse);
    let application = fields.read_optional("application_id", &application_id, parse_id);
    let lacked = fields.read_optional("without_application_id", &without_application_id, parse_id);
    let user = fields.read_optional("user_id", &user_id, parse_id);
    let days = Some(inactive_days).filter(|days| (0..=3_650).contains(days));
    let days = fields.read("inactive_days", days.ok_or(Malformed("at most 3650 days")));
    // An application must not learn who uses the others.
    let names_application = !application_id.is_empty() || !without_application_id.is_empty();
    call.require_no_other_application(application.flatten())?;
    call.require_no_other_application(lacked.flatten())?;
    if call.acts_only_in.is_some() && !call.manages && (show_applications || names_application) {
        return Err(Denied::Missing(Permission::ApplicationsGrant).into());
    }
    let Some(organisation) = organisation else { return Err(Error::Invalid(fields)) };
    let database = service.database.read();
    let now = service.clock.now();
    let mut may_diagnose = false;
    let place = match organisation {
        Some(id) => {
            let rights = service.rights(call, database, id).await?;
            rights.require(Permission::MembersRead)?;
            may_diagnose = rights.allow(Permission::InvitationsRead);
            match recursive && call.acts_below() {
                true => OrganisationFilter::Below(id),
                false => OrganisationFilter::One(id),
            }
        }
        None => {
            let needed = [Permission::OrganisationsRead, Permission::MembersRead];
            let at_platform = membership::rights(database, call.subject, PLATFORM, now).await?;
            let having = |permission| reach::of(database, call.subject, permission, now);
            match needed.into_iter().all(|permission| at_platform.allow(permission)) {
                true => OrganisationFilter::Below(PLATFORM),
                false => OrganisationFilter::All(Box::new(needed.map(having))),
            }
        }
    };
    let role = match (organisation, key) {
        (Some(id), Some(Some(key))) => find_role(database, id, &key, &mut fields).await?.map(Some),
        (_, key) => key.map(|_| None),
    };
    let (Some(page), Some(state), Some(role), Some(application), Some(user), Some(days)) =
        (page, state, role, application, user, days)
    else {
        return Err(Error::Invalid(fields));
    };
    let Some(lacked) = lacked else { return Err(Error::Invalid(fields)) };
    let access = application_access::is_to(database, application).await?;
    let of_members = [
        application_access::is_lacking(database, lacked).await?,
        user.map(|id| membership::Column::SubjectId.eq(id)),
        (days > 0).then(|| membership::is_inactive(days, now)),
        without_mfa.then(membership::lacks_mfa),
    ];
    let of_members = of_members.into_iter().flatten().collect();
    let filter =
        Filter { call, place, state, role, access, of_members, exclude_invited, query, now };
    let planned = match filter.role.is_some() || filter.query.is_some() || application.is_some() {
        true => service.database.read_with_custom_plans(),
        false => database,
    };
    let rows = filter.rows(planned, &page).await?;
    let (total_size, people) = if show_total { filter.count(planned).await? } else { (0, None) };
    let page = page.cut_ordered(rows, |row| row.place(&page));
    let places: Vec<_> = page.rows.iter().map(Row::organisation).collect();
    let members: Vec<_> = page.rows.iter().filter_map(Row::member).cloned().collect();
    let mut applications = match show_applications {
        true => view::applications_of(database, &members).await?.into_iter(),
        false => Vec::new().into_iter(),
    };
    let members = view::build_protos(database, members, now).await?.into_iter();
    let mut members = members.map(|member| {
        let mut applications = applications.next().unwrap_or_default();
        applications.retain(|it| call.sees_application(&it.id));
        Membership { applications, ..member }
    });
    let mut diagnoses = match show_diagnoses && may_diagnose {
        true => row::diagnoses(service, database, &page.rows, now).await?.into_iter(),
        false => Vec::new().into_iter(),
    };
    let mut offered = match show_applications {
        true => row::offered_applications(database, &page.rows).await?.into_iter(),
        false => Vec::new().into_iter(),
    };
    let shown = page.rows.into_iter().filter_map(|row| match row {
        Row::Member(_) => members.next(),
        Row::Invited(invitation) => {
            Some(as_membership(*invitation, diagnoses.next(), offered.next().flatten()))
        }
    });
    let mut memberships: Vec<_> = shown.collect();
    let mut approval_organisation_ids = Vec::new();
    if show_diagnoses {
        approval_organisation_ids = row::requiring_approval(database, &places).await?;
        origins::add_to_memberships(database, call, &mut memberships).await?;
    }
    if is_everywhere || recursive {
        view::add_time_zones(database, &mut memberships).await?;
        let names = organisation::names(database, &places).await?;
        for (membership, place) in memberships.iter_mut().zip(places) {
            membership.organisation_display_name = names.get(&place).cloned().unwrap_or_default();
        }
    }
    Ok(ListMembershipsResponse {
        memberships,
        next_page_token: page.next_page_token,
        total_size,
        people,
        approval_organisation_ids,
    })
}

/// The filter of the list.
struct Filter<'a> {
    call: &'a Call,
    place: OrganisationFilter,
    /// `Unspecified` matches every state.
    state: MembershipState,
    role: Option<Role>,
    /// The condition on application access. Only members have access, so with it no invited person matches.
    access: Option<Expr>,
    /// The conditions on the account. With one of them, no invited person matches.
    of_members: Vec<Expr>,
    exclude_invited: bool,
    query: Option<Query>,
    now: Time,
}

/// The organisations whose people are listed.
enum OrganisationFilter {
    One(Uuid),
    /// An organisation, and those below it that are not archived.
    Below(Uuid),
    /// The organisations that both queries select.
    All(Box<[SelectStatement; 2]>),
}

impl OrganisationFilter {
    fn contains(&self, organisation: impl ColumnTrait) -> Expr {
        match self {
            Self::One(id) => organisation.eq(*id),
            Self::Below(id) => organisation.in_subquery(organisation::open_subtree(*id)),
            Self::All(both) => organisation
                .in_subquery(both[0].clone())
                .and(organisation.in_subquery(both[1].clone())),
        }
    }
}

impl Filter<'_> {
    /// Returns the entries of a page in its order, and at least one more if there are more.
    async fn rows(
        &self,
        connection: &db::Connection,
        page: &PageRequest,
    ) -> Result<Vec<Row>, DbErr> {
        let mut rows = Vec::new();
        if self.state != MembershipState::Invited {
            let key = page.key().map(row::member_key);
            let members = match (&self.query, key) {
                (Some(_), Some(_)) => db::filter_first(connection, self.members()),
                _ => self.members(),
            };
            let members = page.apply(members, key, membership::Column::Id);
            rows.extend(members.all(connection).await?.into_iter().map(Row::Member));
        }
        if self.has_invited() {
            let key = page.key().map(row::invitation_key);
            let invited = page.apply(self.invited(connection), key, invitation::Column::Id);
            rows.extend(invited.all(connection).await?.into_iter().map(Box::new).map(Row::Invited));
        }
        rows.sort_by_cached_key(|row| row.place(page));
        if page.descending() {
            rows.reverse();
        }
        Ok(rows)
    }

    /// Counts the entries and the people on all pages.
    async fn count(
        &self,
        connection: &db::Connection,
    ) -> Result<(i32, Option<PeopleCount>), DbErr> {
        let members = (self.state != MembershipState::Invited).then(|| self.members());
        let invited = self.has_invited().then(|| self.invited(connection));
        let spans_organisations = !matches!(self.place, OrganisationFilter::One(_));
        people_count::of(connection, members, invited, spans_organisations).await
    }

    fn has_invited(&self) -> bool {
        matches!(self.state, MembershipState::Invited | MembershipState::Unspecified)
            && !self.exclude_invited
            && self.access.is_none()
            && self.of_members.is_empty()
    }

    fn members(&self) -> Select<membership::Entity> {
        use membership::{Column, Entity};
        let mut rows = Entity::find()
            .filter(self.place.contains(Column::OrganisationId))
            .filter(self.call.acts_at(Column::OrganisationId))
            .filter(self.in_state());
        rows = self.of_members.iter().cloned().fold(rows, QueryFilter::filter);
        if let Some(role) = &self.role {
            let held = Entity::belongs_to(membership_role::Entity)
                .from((Column::SubjectId, Column::OrganisationId))
                .to((membership_role::Column::SubjectId, membership_role::Column::OrganisationId));
            rows = rows
                .join(JoinType::InnerJoin, held.into())
                .filter(membership_role::Column::RoleId.eq(role.id));
        }
        if let Some(access) = &self.access {
            use application_access::Column as Access;
            let with_access = application_access::Entity::find()
                .select_only()
                .columns([Access::SubjectId, Access::OrganisationId])
                .filter(access.clone())
                .filter(self.place.contains(Access::OrganisationId));
            let key = Expr::tuple([Column::SubjectId, Column::OrganisationId].map(column));
            rows = rows.filter(key.in_subquery(with_access.into_query()));
        }
        match &self.query {
            None => rows,
            Some(Query::Name(words)) => words.iter().fold(rows, |rows, word| {
                rows.filter(Column::SubjectId.in_subquery(person::WORDS.owners_with(word)))
            }),
            Some(Query::Address(address)) => {
                let person = Entity::belongs_to(person::Entity)
                    .from(Column::SubjectId)
                    .to(person::Column::UserId);
                rows.join(JoinType::InnerJoin, person.into()).filter(person::has_address(address))
            }
        }
    }

    /// Returns the condition for the state. Values that partial indexes are restricted to are written as
    /// constants, so that the planner can use these indexes.
    fn in_state(&self) -> Condition {
        use membership::{Column, State};
        let now = self.now;
        let active = Condition::all()
            .add(Column::State.eq(State::Active))
            .add(Column::IsAccountSuspended.eq(false));
        match self.state {
            MembershipState::Unspecified | MembershipState::Invited => Condition::all(),
            MembershipState::Active => membership::is_active(now),
            MembershipState::Suspended => Condition::any()
                .add(column(Column::State).eq(constant("suspended")))
                .add(column(Column::IsAccountSuspended)),
            MembershipState::NotYetValid => {
                active.add(Column::NextChangeAt.is_not_null()).add(Column::ValidFrom.gt(now))
            }
            MembershipState::Expired => {
                active.add(Column::NextChangeAt.lte(now)).add(Column::ExpiresAt.lte(now))
            }
        }
    }

    /// Selects the pending invitations of people who are not members.
    fn invited(&self, connection: &db::Connection) -> Select<invitation::Entity> {
        use invitation::{Column, Entity};
        let membership = membership::Entity::find()
            .select_only()
            .column(membership::Column::Id)
            .filter(column(membership::Column::SubjectId).eq(column(Column::InviteeId)))
            .filter(column(membership::Column::OrganisationId).eq(column(Column::OrganisationId)))
            .into_query();
        let mut rows = Entity::find()
            .filter(self.place.contains(Column::OrganisationId))
            .filter(column(Column::State).eq(constant("pending")))
            .filter(invitation::is_unexpired(self.now))
            .filter(self.call.sees_invitation())
            .filter(Expr::exists(membership).not());
        if let Some(Role { key, .. }) = &self.role {
            rows = rows.filter(invitation::offers_role(Column::Roles, key));
        }
        let found = |rows: Select<Entity>, term: &SearchTerm| {
            let here = self.place.contains(invitation_word::Column::OrganisationId);
            rows.filter(db::among(
                connection,
                Column::Id,
                invitation_word::invitations_with(term, here),
            ))
        };
        match &self.query {
            None => rows,
            Some(Query::Name(words)) => words.iter().fold(rows, found),
            Some(Query::Address(address)) => found(rows, address),
        }
    }
}

fn column(column: impl ColumnTrait) -> Expr {
    Expr::col(column.as_column_ref())
}

fn constant(text: &str) -> SimpleExpr {
    SimpleExpr::Constant(Value::from(text))
}
