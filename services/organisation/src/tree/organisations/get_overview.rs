use std::collections::{BTreeMap, HashMap};

use api::organisation::v1::{
    GetOrganisationOverviewRequest, GetOrganisationOverviewResponse, InvitationBacklog,
    InvitationDeliveryState, InvitationState, OrganisationCounts, OrganisationName,
};
use kernel::{Fields, Malformed, Time, Uuid, parse_id};
use sea_orm::{
    Condition, ExprTrait as _, JoinType, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Asterisk, Expr, Func, Query, SelectStatement},
};

use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights, role::BuiltIn},
    entity::{access_request, ancestor, invitation, membership, membership_role, organisation},
    error::Error,
    foundation::call::Call,
};

/// Members, invitations or access requests that are counted for one figure of an organisation's overview.
const MAX_OVERVIEW_COUNT: u64 = 10_000;

/// Sub-organisations that one overview counts separately.
const MAX_OVERVIEW_ROWS: usize = 100;

/// The days without a sign-in after which the overview counts a member as inactive.
const INACTIVE_DAYS: i32 = 90;

/// Counts members, invitations and access requests at an organisation and below it.
///
/// Needs `organisations.read` there, and for each count the permission to read what it counts. The number of
/// queries does not depend on the number of sub-organisations.
pub(crate) async fn get_overview(
    service: &Organisations,
    call: &Call,
    request: GetOrganisationOverviewRequest,
) -> Result<GetOrganisationOverviewResponse, Error> {
    let GetOrganisationOverviewRequest { id, sub_organisation_ids, count_people } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let below: Result<Vec<_>, _> = match sub_organisation_ids.len() {
        ..=MAX_OVERVIEW_ROWS => sub_organisation_ids.iter().map(|it| parse_id(it)).collect(),
        _ => Err(Malformed("at most 100 organisations")),
    };
    let (Some(id), Some(below)) = (id, fields.read("sub_organisation_ids", below)) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    let now = service.clock.now();
    let rights = service.rights(call, database, id).await?;
    rights.require(Permission::OrganisationsRead)?;

    let counts = count_each(database, &rights, id, below, count_people, now).await?;
    let mut answer = GetOrganisationOverviewResponse { counts, ..Default::default() };
    if rights.allow(Permission::MembersRead) {
        use membership::Column::OrganisationId;
        let own = membership::Entity::find().filter(OrganisationId.eq(id));
        let counted = database.query_one(&count(capped(own.clone(), OrganisationId))).await?;
        answer.own_members = counted.map_or(Ok(0), |row| number(&row, 0))?;
        answer.only_administrators = without_administrators(own).one(database).await?.is_none();
        // These counts look at every member, however few match.
        let members = answer.counts.get(&id.to_string()).map_or(0, |it| it.members);
        if u64::from(members.unsigned_abs()) < MAX_OVERVIEW_COUNT {
            let inactive = membership::is_inactive(INACTIVE_DAYS, now);
            answer.inactive_members = count_matching(database, id, inactive, count_people).await?;
            answer.members_without_mfa =
                count_matching(database, id, membership::lacks_mfa(), count_people).await?;
        }
    }
    if rights.allow(Permission::InvitationsRead) {
        use InvitationDeliveryState::{Queued, Sent};
        let is_waiting = Condition::all()
            .add(invitation::in_delivery_states(&[Queued, Sent]))
            .add(invitation::is_in_state(InvitationState::Pending, now));
        answer.waiting = backlog(database, id, is_waiting).await?;
        answer.undelivered = backlog(database, id, invitation::is_undelivered(now)).await?;
        let is_below =
            invitation::Column::OrganisationId.in_subquery(organisation::open_subtree(id));
        let limit = service.mail_queue.delayed_before(now);
        let delayed = invitation::delayed(database, limit, now).filter(is_below);
        answer.has_delayed_emails = delayed.one(database).await?.is_some();
        answer.expired = backlog(database, id, invitation::is_left_expired(now)).await?;
    }
    Ok(answer)
}

/// Counts the subtrees of an organisation and of some below it, with one query.
async fn count_each(
    connection: &db::Connection,
    rights: &Rights,
    id: Uuid,
    below: Vec<Uuid>,
    count_people: bool,
    now: Time,
) -> Result<HashMap<String, OrganisationCounts>, DbErr> {
    let top = || Expr::col(("counted", ancestor::Column::OrganisationId));
    let may = |permission| Expr::value(rights.allow(permission));
    let members = membership::Entity::find().filter(may(Permission::MembersRead));
    let invitations = invitation::Entity::find()
        .filter(may(Permission::InvitationsRead))
        .filter(invitation::is_in_state(InvitationState::Pending, now));
    let requests = access_request::Entity::find()
        .filter(may(Permission::RequestsRead))
        .filter(access_request::is_pending(now));
    let members = in_subtree(connection, members, membership::Column::OrganisationId, top());
    let counted = [
        in_subtree(connection, invitations, invitation::Column::OrganisationId, top()),
        in_subtree(connection, requests, access_request::Column::OrganisationId, top()),
    ];
    let query = Query::select()
        .expr(top())
        .expr(Expr::from(count_members(members, count_people)))
        .exprs(counted.map(|rows| Expr::from(count(rows))))
        .from_as(ancestor::Entity, "counted")
        .and_where(Expr::col(("counted", ancestor::Column::AncestorId)).eq(id))
        .and_where(top().is_in(below.into_iter().chain([id])))
        .to_owned();
    let read = |row: &QueryResult| -> Result<_, DbErr> {
        let counts = OrganisationCounts {
            members: number(row, 1)?,
            invitations: number(row, 2)?,
            access_requests: number(row, 3)?,
        };
        Ok((row.try_get_by_index::<Uuid>(0)?.to_string(), counts))
    };
    connection.query_all(&query).await?.iter().map(read).collect()
}

/// Counts the memberships that meet a condition, at an organisation and below it.
async fn count_matching(
    connection: &db::Connection,
    id: Uuid,
    condition: Expr,
    count_people: bool,
) -> Result<i32, DbErr> {
    let members = membership::Entity::find().filter(condition);
    let rows = in_subtree(connection, members, membership::Column::OrganisationId, Expr::value(id));
    connection
        .query_one(&count_members(rows, count_people))
        .await?
        .map_or(Ok(0), |row| number(&row, 0))
}

/// Counts some invitations at an organisation and below it, and finds the organisation with most of them.
async fn backlog(
    connection: &db::Connection,
    id: Uuid,
    condition: Condition,
) -> Result<Option<InvitationBacklog>, DbErr> {
    use invitation::Column::OrganisationId;
    let rows = invitation::Entity::find().filter(condition);
    let mut groups = count(in_subtree(connection, rows, OrganisationId, Expr::value(id)));
    groups.column(OrganisationId).group_by_col(OrganisationId);
    let mut by_organisation = BTreeMap::<Uuid, i32>::new();
    for row in connection.query_all(&groups).await? {
        by_organisation.insert(row.try_get_by_index(1)?, number(&row, 0)?);
    }
    let Some((&most, &there)) = by_organisation.iter().max_by_key(|(_, count)| **count) else {
        return Ok(None);
    };
    let place = organisation::Entity::find_by_id(most).one(connection).await?;
    let cap = i32::try_from(MAX_OVERVIEW_COUNT).unwrap_or(i32::MAX);
    Ok(Some(InvitationBacklog {
        count: Ord::min(by_organisation.values().sum(), cap),
        organisation: place
            .map(|it| OrganisationName { id: it.id.to_string(), display_name: it.display_name }),
        count_there: Ord::min(there, cap),
    }))
}

/// Leaves out the memberships of owners, administrators and service accounts.
fn without_administrators(members: Select<membership::Entity>) -> Select<membership::Entity> {
    use membership::Column::{IsServiceAccount, OrganisationId, SubjectId};
    use membership_role::Column as Held;
    let administers = membership_role::Entity::find()
        .filter(Held::SubjectId.into_expr().eq(SubjectId.into_expr()))
        .filter(Held::OrganisationId.into_expr().eq(OrganisationId.into_expr()))
        .filter(Held::RoleId.is_in([BuiltIn::Owner.id(), BuiltIn::Admin.id()]));
    members.filter(IsServiceAccount.eq(false)).filter(Expr::exists(administers.into_query()).not())
}

/// Selects the rows to count at an organisation and below it, without archived organisations.
fn in_subtree<E: EntityTrait>(
    connection: &db::Connection,
    rows: Select<E>,
    place: E::Column,
    top: Expr,
) -> SelectStatement {
    let subtree = ancestor::Entity::find()
        .select_only()
        .column(ancestor::Column::OrganisationId)
        .join(JoinType::InnerJoin, organisation::of_ancestor_row())
        .filter(ancestor::Column::AncestorId.into_expr().eq(top))
        .filter(organisation::Column::ArchivedBy.is_null());
    capped(rows.filter(db::among(connection, place, subtree.into_query())), place)
}

/// Selects the organisation of each row to count.
///
/// The order makes PostgreSQL use the organisation's index. With only a limit, it may read the whole table and
/// expect to find enough rows early.
fn capped<E: EntityTrait>(rows: Select<E>, place: E::Column) -> SelectStatement {
    rows.select_only().column(place).order_by_asc(place).limit(MAX_OVERVIEW_COUNT).into_query()
}

/// Counts [`capped`] memberships, or their people. Reaching the cap gives the cap, because more people may follow.
fn count_members(mut rows: SelectStatement, count_people: bool) -> SelectStatement {
    if !count_people {
        return count(rows);
    }
    rows.column(membership::Column::SubjectId.as_column_ref());
    let all = Expr::from(Func::count(Expr::col(Asterisk)));
    let people = Func::count_distinct(Expr::col(membership::Column::SubjectId));
    let number = Expr::case(all.clone().lt(MAX_OVERVIEW_COUNT.cast_signed()), people).finally(all);
    Query::select().expr(number).from_subquery(rows, "found").to_owned()
}

fn count(rows: SelectStatement) -> SelectStatement {
    Query::select().expr(Func::count(Expr::col(Asterisk))).from_subquery(rows, "found").to_owned()
}

fn number(row: &QueryResult, index: usize) -> Result<i32, DbErr> {
    Ok(i32::try_from(row.try_get_by_index::<i64>(index)?).unwrap_or(i32::MAX))
}
