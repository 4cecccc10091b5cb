use std::collections::{BTreeSet, HashMap};

use api::organisation::v1::{GetOwnTasksRequest, GetOwnTasksResponse, OrganisationTasks};
use kernel::{Fields, Malformed, Time, Uuid, parse_id};
use sea_orm::{
    Condition, ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
};

use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights},
    entity::{
        ancestor, invitation, membership,
        organisation::{self, Column, PLATFORM},
        reach,
    },
    error::Error,
    foundation::call::Call,
    invitations::orphans,
    requests_and_reviews::access_reviews::{tasks::ReviewTasks, who_may_review::rights_at_each},
};

/// Organisations of one person that the start page checks for tasks, each with all its sub-organisations.
const MAX_TASK_ORGANISATIONS: usize = 100;

/// Memberships of one person among which the start page chooses the highest organisations.
const MAX_TASK_MEMBERSHIPS: u64 = 500;

/// Expired invitations, and undelivered ones, that the start page counts.
const MAX_TASK_INVITATIONS: usize = 10_000;

/// Returns the reviews and the failed invitations that the caller can act on.
///
/// The number of queries does not depend on the number of organisations.
pub(crate) async fn get_own_tasks(
    service: &Organisations,
    call: &Call,
    request: GetOwnTasksRequest,
) -> Result<GetOwnTasksResponse, Error> {
    let GetOwnTasksRequest { organisation_ids } = request;
    let mut fields = Fields::default();
    let further: Result<Vec<_>, _> = match organisation_ids.len() {
        ..=MAX_TASK_ORGANISATIONS => organisation_ids.iter().map(|it| parse_id(it)).collect(),
        _ => Err(Malformed("at most 100 organisations")),
    };
    let further = fields.read("organisation_ids", further).ok_or(Error::Invalid(fields))?;

    let database = service.database.read();
    let now = service.clock.now();
    let unarchived = Condition::all()
        .add(Column::Id.into_expr().equals(membership::Column::OrganisationId.as_column_ref()))
        .add(Column::ArchivedBy.is_null());
    // The creator of all roots is a member of each.
    let own =
        db::lateral_join(database, membership::Entity::find(), organisation::Entity, unarchived)
            .select_only()
            .column(membership::Column::OrganisationId)
            .filter(membership::Column::SubjectId.eq(call.subject))
            .filter(membership::is_active(now))
            .order_by_asc(membership::Column::OrganisationId)
            .limit(MAX_TASK_MEMBERSHIPS);
    let is_named = Column::Id.is_in(further);
    let is_visible = reach::row(database, call.subject, Permission::OrganisationsRead, now);
    let is_own = db::among(database, Column::Id, own.into_query());
    let places = organisation::Entity::find()
        .filter(Condition::any().add(is_own).add(is_named))
        .filter(Column::Id.ne(PLATFORM))
        .filter(Column::ArchivedBy.is_null())
        .filter(is_visible)
        .order_by_asc(Column::Depth)
        .order_by_asc(Column::SearchName)
        .limit(MAX_TASK_ORGANISATIONS as u64)
        .all(database)
        .await?;
    let mut ids = Vec::from_iter(places.iter().map(|it| it.id));
    let rights = rights_at_each(database, call, &ids, now).await?;
    let mut reviews = ReviewTasks::find(service, call, &rights).await?;
    ids.retain(|id| manages_invitations(&rights[id]));
    let (mut counts, has_more_invitations) = count_invitations(service, &ids, now).await?;

    let has_more =
        places.len() == MAX_TASK_ORGANISATIONS || reviews.has_more || has_more_invitations;
    let organisations = Vec::from_iter(places.iter().map(|place| OrganisationTasks {
        organisation_id: place.id.to_string(),
        organisation_display_name: place.display_name.clone(),
        may_read_members: rights[&place.id].allow(Permission::MembersRead),
        reviews: reviews.waiting.remove(&place.id).unwrap_or_default(),
        ..counts.remove(&place.id).unwrap_or_default()
    }));
    Ok(GetOwnTasksResponse { organisations, overdue_reviews: reviews.overdue, has_more })
}

/// Returns true if the caller can do something about a failed invitation. An auditor only reads them.
fn manages_invitations(rights: &Rights) -> bool {
    let remedies = [
        Permission::InvitationsCreate,
        Permission::InvitationsReissue,
        Permission::InvitationsUpdate,
    ];
    rights.allow(Permission::InvitationsRead) && remedies.into_iter().any(|it| rights.allow(it))
}

/// Counts each failed invitation at the highest managed organisation above it. Also returns whether there may be more.
async fn count_invitations(
    service: &Organisations,
    managed: &[Uuid],
    now: Time,
) -> Result<(HashMap<Uuid, OrganisationTasks>, bool), DbErr> {
    use invitation::Column::OrganisationId;
    let mut counts = HashMap::<Uuid, OrganisationTasks>::new();
    if managed.is_empty() {
        return Ok((counts, false));
    }
    let database = service.database.read_with_custom_plans();
    let is_managed = db::among(database, OrganisationId, organisation::open_subtrees(managed));
    let all = invitation::Entity::find().filter(is_managed);
    let locate = |condition: Condition| {
        let rows = all.clone().filter(condition).select_only().column(OrganisationId);
        // The order makes PostgreSQL use the organisation's index.
        rows.order_by_asc(OrganisationId).limit(MAX_TASK_INVITATIONS as u64).into_tuple::<Uuid>()
    };
    let undelivered = locate(invitation::is_undelivered(now)).all(database).await?;
    let expired = locate(invitation::is_left_expired(now)).all(database).await?;
    let (orphaned, has_more) = orphans::locate(database, all.clone(), now).await?;

    let found = BTreeSet::from_iter(orphaned.iter().chain(&undelivered).chain(&expired).copied());
    let highest = find_highest(database, found, managed).await?;
    for top in orphaned.iter().filter_map(|it| highest.get(it)) {
        counts.entry(*top).or_default().orphaned_invitations += 1;
    }
    for top in undelivered.iter().filter_map(|it| highest.get(it)) {
        counts.entry(*top).or_default().undelivered_invitations += 1;
    }
    for top in expired.iter().filter_map(|it| highest.get(it)) {
        counts.entry(*top).or_default().expired_invitations += 1;
    }
    Ok((counts, has_more || [undelivered.len(), expired.len()].contains(&MAX_TASK_INVITATIONS)))
}

/// Returns for each organisation the highest of the managed ones at or above it.
async fn find_highest(
    connection: &db::Connection,
    organisations: BTreeSet<Uuid>,
    managed: &[Uuid],
) -> Result<HashMap<Uuid, Uuid>, DbErr> {
    if organisations.is_empty() {
        return Ok(HashMap::new());
    }
    let rows = ancestor::Entity::find()
        .filter(ancestor::Column::OrganisationId.is_in(organisations))
        .filter(ancestor::Column::AncestorId.is_in(managed.iter().copied()))
        .order_by_asc(ancestor::Column::Distance)
        .all(connection)
        .await?;
    // A later row replaces an earlier one.
    Ok(rows.into_iter().map(|it| (it.organisation_id, it.ancestor_id)).collect())
}
