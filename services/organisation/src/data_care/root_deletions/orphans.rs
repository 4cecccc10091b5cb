//! The accounts that go with a deleted root: those of its members, and of its invitees who never enrolled.

use std::collections::BTreeSet;

use kernel::{Time, parse_id};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
    sea_query::Query,
};
use service::batch;

use crate::{
    Organisations,
    entity::{
        ancestor,
        invitation::{self, Column as Invitation},
        membership::{self, Column as Member},
        orphaned_account::{self, Column as Orphan},
        person::{self, Column::UserId},
        root_deletion,
    },
    error::Error,
    shared_rules::exclusive_accounts::{Ownership, fetch_exclusive, has_place_elsewhere},
};

/// The most members, and the most invitees, whose usage one call checks. [`check_batch`] reaches everybody.
const CHECKED_ACCOUNTS: u64 = 10_000;
/// The accounts that one turn of a deletion checks.
pub(super) const ACCOUNTS_PER_TURN: usize = batch::MAX_REQUESTS;

/// Selects the memberships of a tree.
pub(super) fn members(root: Uuid) -> Select<membership::Entity> {
    membership::Entity::find().filter(ancestor::is_within(Member::OrganisationId, root))
}

/// Selects the members who have no place in another tree. Their applications and directories are not checked.
fn candidates(root: Uuid) -> Select<person::Entity> {
    let consenting = members(root)
        .filter(Member::IsServiceAccount.eq(false))
        // Adding a stranger does not make their account the tenant's.
        .filter(Member::LacksConsent.eq(false))
        .select_only()
        .column(Member::SubjectId);
    person::Entity::find()
        .filter(UserId.in_subquery(consenting.into_query()))
        .filter(has_place_elsewhere(root, &UserId.into_expr()).not())
}

/// Finds the members who belong only to this tree. No transaction may be open.
pub(super) async fn find_members(
    service: &Organisations,
    root: Uuid,
) -> Result<Select<person::Entity>, Error> {
    let database = service.database.read();
    let ownership = Ownership::read(database, root).await?;
    let ids = candidates(root).select_only().column(UserId).order_by_asc(UserId);
    let ids: Vec<Uuid> = ids.limit(CHECKED_ACCOUNTS).into_tuple().all(database).await?;
    let spared = find_spared(service, &ownership, &ids).await?;
    Ok(candidates(root).filter(UserId.is_not_in(spared)))
}

/// Counts the invitees who never enrolled and belong only to this tree. No transaction may be open.
pub(super) async fn count_invitees(service: &Organisations, root: Uuid) -> Result<u64, Error> {
    let database = service.database.read();
    let ownership = Ownership::read(database, root).await?;
    let newest = invitee_ids(root).order_by_desc(Invitation::InviteeId);
    let ids: Vec<Uuid> = newest.limit(CHECKED_ACCOUNTS).into_tuple().all(database).await?;
    Ok(find_invitees(service, &ownership, &ids).await?.len() as u64)
}

/// Stores the members, so that nobody is erased who loses another membership after the confirmation.
pub(super) async fn store(
    tx: &db::Transaction,
    root: Uuid,
    members: Select<person::Entity>,
) -> Result<(), DbErr> {
    let rows = members
        .select_only()
        .expr(Expr::value(root))
        .column(UserId)
        .expr(Expr::value(0))
        .column(person::Column::ProvisionedBy);
    let insert = Query::insert()
        .into_table(orphaned_account::Entity)
        .columns([Orphan::OrganisationId, Orphan::UserId, Orphan::Attempts, Orphan::ProvisionedBy])
        .select_from(rows.into_query())
        .map_err(|error| DbErr::Custom(error.to_string()))?
        .to_owned();
    tx.execute(&insert).await.map(drop)
}

/// Checks the next stored accounts again, and adds the next invitees. Returns true once everybody is checked.
///
/// This precedes the deletion, since only the whole tree tells its directories and invitees. The confirmation may have
/// had too many people to check, or release 0.4.0 may have handled it.
pub(super) async fn check_batch(
    service: &Organisations,
    deletion: &root_deletion::Model,
) -> Result<bool, Error> {
    let database = &service.database;
    let root = deletion.organisation_id;
    let ownership = Ownership::read(database.read(), root).await?;
    let (stored, invited) = find_unchecked(database.read(), deletion).await?;
    let Some(last) = stored.iter().chain(&invited).max().copied() else { return Ok(true) };
    let is_complete = stored.len() + invited.len() < ACCOUNTS_PER_TURN;
    let spared = find_spared(service, &ownership, &stored).await?;
    let invitees = find_invitees(service, &ownership, &invited).await?;

    let tx = database.begin().await?;
    if !root_deletion::advance_check(&tx, deletion, last).await? {
        return Ok(false);
    }
    orphaned_account::Entity::delete_many()
        .filter(Orphan::OrganisationId.eq(root))
        .filter(Orphan::UserId.is_in(spared))
        .exec(&*tx)
        .await?;
    let invitees = Vec::from_iter(invitees.into_iter().map(orphaned_account::ActiveModel::from));
    db::insert_all(&tx, invitees).await?;
    orphaned_account::Entity::update_many()
        .col_expr(Orphan::HasMappedDirectory, Expr::value(true))
        .filter(Orphan::OrganisationId.eq(root))
        .filter(Orphan::UserId.is_in(stored.into_iter().chain(invited)))
        .filter(Orphan::ProvisionedBy.is_in(ownership.directories))
        .exec(&*tx)
        .await?;
    tx.commit().await?;
    Ok(is_complete)
}

/// Returns the stored accounts and the invitees among the next identifiers after the deletion's cursor.
async fn find_unchecked(
    connection: &db::Connection,
    deletion: &root_deletion::Model,
) -> Result<(Vec<Uuid>, Vec<Uuid>), DbErr> {
    let cursor = deletion.last_checked_id.unwrap_or_default();
    let limit = ACCOUNTS_PER_TURN as u64;
    let stored = orphaned_account::Entity::find()
        .select_only()
        .column(Orphan::UserId)
        .filter(Orphan::OrganisationId.eq(deletion.organisation_id))
        .filter(Orphan::UserId.gt(cursor))
        .order_by_asc(Orphan::UserId);
    let stored: Vec<Uuid> = stored.limit(limit).into_tuple().all(connection).await?;
    let invited = invitee_ids(deletion.organisation_id)
        .filter(Invitation::InviteeId.gt(cursor))
        .order_by_asc(Invitation::InviteeId);
    let invited: Vec<Uuid> = invited.limit(limit).into_tuple().all(connection).await?;
    let ids = BTreeSet::from_iter(stored.iter().copied().chain(invited));
    Ok(ids.into_iter().take(ACCOUNTS_PER_TURN).partition(|id| stored.contains(id)))
}

/// Blocks a person from joining and from being invited before `until`. Returns false if they belong elsewhere already.
///
/// The mark expires, so nothing has to clear it after a crash, or if the identity service keeps the account.
pub(super) async fn mark(
    tx: &db::Transaction,
    root: Uuid,
    user: Uuid,
    until: Time,
) -> Result<bool, DbErr> {
    // The lock waits for grants and invitations in progress. Only a later statement sees their rows.
    let copy = person::Entity::find_by_id(user).lock_exclusive().one(&**tx).await?;
    let until = Ord::max(Some(until), copy.and_then(|it| it.erasing_until));
    let mark = person::Entity::update_many()
        .col_expr(person::Column::ErasingUntil, Expr::value(until))
        .filter(UserId.eq(user))
        .filter(has_place_elsewhere(root, &UserId.into_expr()).not());
    Ok(mark.exec(&**tx).await?.rows_affected > 0)
}

async fn find_spared(
    service: &Organisations,
    ownership: &Ownership,
    ids: &[Uuid],
) -> Result<Vec<Uuid>, Error> {
    let mut spared = Vec::new();
    for ids in ids.chunks(batch::MAX_REQUESTS) {
        let exclusive = fetch_exclusive(service, ownership, ids).await?;
        spared.extend(ids.iter().copied().filter(|id| !exclusive.contains_key(id)));
    }
    Ok(spared)
}

/// Selects the identifiers of a tree's invitees who are members nowhere.
fn invitee_ids(root: Uuid) -> Select<invitation::Entity> {
    let memberships = membership::Entity::find()
        .filter(Member::SubjectId.into_expr().eq(Invitation::InviteeId.into_expr()));
    invitation::Entity::find()
        .select_only()
        .column(Invitation::InviteeId)
        .distinct()
        .filter(ancestor::is_within(Invitation::OrganisationId, root))
        .filter(Invitation::State.ne(invitation::State::Accepted))
        .filter(Expr::exists(memberships.into_query()).not())
}

async fn find_invitees(
    service: &Organisations,
    ownership: &Ownership,
    ids: &[Uuid],
) -> Result<Vec<orphaned_account::Model>, Error> {
    let mut invitees = Vec::new();
    for ids in ids.chunks(batch::MAX_REQUESTS) {
        let mut accounts = fetch_exclusive(service, ownership, ids).await?;
        accounts.retain(|_, it| !it.has_enrolled);
        invitees.extend(accounts.into_iter().map(|(user_id, usage)| orphaned_account::Model {
            organisation_id: ownership.root,
            user_id,
            attempts: 0,
            provisioned_by: parse_id(&usage.provisioned_by_id).ok(),
            is_invitee: true,
            has_mapped_directory: false,
        }));
    }
    Ok(invitees)
}
