//! The questions that rules ask about the past.

use std::{
    collections::{BTreeSet, HashMap, HashSet},
    ops::RangeInclusive,
};

use kernel::Time;
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QueryTrait, entity::prelude::*, sea_query::UnionType,
};

use super::{Kind, LOSSES, Scope, released};
use crate::{
    entity::{
        ancestor,
        fact::{Column, Entity},
        organisation,
    },
    foundation::grants::MemberKey,
};

/// Returns true if, after the identifier `since` was made, a person was added to an organisation or changed there,
/// or was suspended or removed there or above.
pub(crate) async fn has_changed_member(
    connection: &db::Connection,
    person: Uuid,
    organisation: Uuid,
    since: Uuid,
) -> Result<bool, DbErr> {
    let chain = organisation::chain(connection, organisation).await?;
    let is_excluded_above = Column::Kind
        .eq(Kind::MemberExcluded.key())
        .and(Column::OrganisationId.is_in(chain.iter().map(|it| it.id)));
    let changes = about(connection, &[person], &[Kind::MemberSet, Kind::MemberExcluded])
        .filter(Column::OrganisationId.eq(organisation).or(is_excluded_above))
        .filter(Column::Id.gt(since));
    Ok(changes.one(connection).await?.is_some())
}

/// Returns true if a member has ever lost the role with this key. Ask only about a role that they lack now.
pub(crate) async fn has_lost_role(
    connection: &db::Connection,
    (person, organisation): MemberKey,
    key: &str,
) -> Result<bool, DbErr> {
    let losses = about(connection, &[person], &[Kind::RoleLost(key)]);
    Ok(losses.filter(Column::OrganisationId.eq(organisation)).one(connection).await?.is_some())
}

/// Returns true if, after the identifier `since` was made, a member's access to an application was withdrawn.
pub(crate) async fn has_withdrawn_access(
    connection: &db::Connection,
    person: Uuid,
    organisation: Uuid,
    application: Uuid,
    since: Uuid,
) -> Result<bool, DbErr> {
    let withdrawals = about(connection, &[person], &[Kind::AccessWithdrawn(application)])
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::Id.gt(since));
    Ok(withdrawals.one(connection).await?.is_some())
}

/// Returns where the access of these people to an application was ever withdrawn.
pub(crate) async fn withdrawals(
    connection: &db::Connection,
    people: &[Uuid],
    application: Uuid,
) -> Result<HashSet<MemberKey>, DbErr> {
    let found = about(connection, people, &[Kind::AccessWithdrawn(application)]);
    Ok(found.all(connection).await?.iter().map(|it| (it.subject_id, it.organisation_id)).collect())
}

/// Returns those of the organisations that were moved after the identifier `since` was made, alone or with a parent.
pub(crate) async fn moved_since(
    connection: &db::Connection,
    organisations: BTreeSet<Uuid>,
    since: Uuid,
) -> Result<HashSet<Uuid>, DbErr> {
    let chains = organisation::chains(connection, organisations).await?;
    let places = Vec::from_iter(chains.values().flatten().map(|place| place.id));
    let moves = about(connection, &places, &[Kind::OrganisationMoved]).filter(Column::Id.gt(since));
    let moves = moves.all(connection).await?;
    let has_moved = |place: &organisation::Model| moves.iter().any(|it| it.subject_id == place.id);
    Ok(chains.iter().filter(|(_, chain)| chain.iter().any(has_moved)).map(|(id, _)| *id).collect())
}

/// Returns true if, after the identifier `since` was made, a grant has taken a role in an application from a member.
pub(crate) async fn has_reduced_access(
    connection: &db::Connection,
    person: Uuid,
    organisation: Uuid,
    application: Uuid,
    since: Uuid,
) -> Result<bool, DbErr> {
    let reductions = about(connection, &[person], &[Kind::AccessReduced(application)])
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::Id.gt(since));
    // In this order, a record that is pruned in between is not missed.
    Ok(released::last_reduction(connection, person, organisation, application).await? > Some(since)
        || reductions.one(connection).await?.is_some())
}

/// Returns where each of these people has lost a right or time, after the identifier `since` was made.
pub(crate) async fn losses_since(
    connection: &db::Connection,
    people: Vec<Uuid>,
    since: Uuid,
) -> Result<HashSet<MemberKey>, DbErr> {
    let later = db::by_keys::<Entity, _>(connection, &[Column::SubjectId], people);
    let mut facts = later.filter(Column::Id.gt(since)).all(connection).await?;
    facts.retain(|fact| LOSSES.iter().any(|loss| fact.kind.starts_with(loss)));
    Ok(facts.iter().map(|fact| (fact.subject_id, fact.organisation_id)).collect())
}

/// Returns true if a right that a rejected request asks for was taken away since.
pub(crate) async fn is_overruled(
    connection: &db::Connection,
    request: Uuid,
) -> Result<bool, DbErr> {
    Ok(about(connection, &[request], &[Kind::RequestOverruled]).one(connection).await?.is_some())
}

/// Returns those of the roles, applications and organisations that a caller has [shaped](Kind::ShapedBy).
pub(crate) async fn shaped_by(
    connection: &db::Connection,
    caller: Uuid,
    subjects: &[Uuid],
) -> Result<HashSet<Uuid>, DbErr> {
    let found = about(connection, subjects, &[Kind::ShapedBy(caller)]).all(connection).await?;
    Ok(found.iter().map(|fact| fact.subject_id).collect())
}

/// Returns true if a person has left an organisation, or one below it.
pub(crate) async fn has_left(
    connection: &db::Connection,
    person: Uuid,
    top: Uuid,
) -> Result<bool, DbErr> {
    let departures = about(connection, &[person], &[Kind::MemberLeft])
        .filter(ancestor::is_within(Column::OrganisationId, top));
    Ok(departures.one(connection).await?.is_some())
}

/// Returns the memberships of these subjects that have ended. It may also return some that exist now.
pub(crate) async fn ended_memberships(
    connection: &db::Connection,
    subjects: &[Uuid],
) -> Result<HashSet<MemberKey>, DbErr> {
    let ends = about(connection, subjects, &[Kind::MembershipEnded]).all(connection).await?;
    Ok(ends.iter().map(|it| (it.subject_id, it.organisation_id)).collect())
}

/// The states of some service accounts on which their invitations depend.
#[derive(Default)]
pub(crate) struct AccountStates {
    /// Those that are disabled or deleted.
    pub stopped: HashSet<Uuid>,
    /// Those that have the scope `administrators.appoint`.
    pub appointing: HashSet<Uuid>,
}

/// Returns the states of service accounts.
///
/// The time of the event decides, because events can change places. A full sync adds the facts of lost events.
pub(crate) async fn account_states(
    connection: &db::Connection,
    accounts: &[Uuid],
) -> Result<AccountStates, DbErr> {
    use Kind::{AccountEnabled, AccountStopped, AppointingGained, AppointingLost};
    let mut states = AccountStates::default();
    if accounts.is_empty() {
        return Ok(states);
    }
    let kinds = [AccountStopped, AccountEnabled, AppointingGained, AppointingLost];
    let changes = about(connection, accounts, &kinds);
    for change in changes.order_by_asc(Column::At).order_by_asc(Column::Id).all(connection).await? {
        let account = change.subject_id;
        match kinds.into_iter().find(|kind| kind.key() == change.kind) {
            Some(AccountStopped) => states.stopped.insert(account),
            Some(AccountEnabled) => states.stopped.remove(&account),
            Some(AppointingGained) => states.appointing.insert(account),
            _ => states.appointing.remove(&account),
        };
    }
    Ok(states)
}

/// Returns the earliest known time in a period by which a user had changed their email address.
pub(crate) async fn email_changed_at(
    connection: &db::Connection,
    user: Uuid,
    period: RangeInclusive<Time>,
) -> Result<Option<Time>, DbErr> {
    let (since, until) = period.into_inner();
    let changes = about(connection, &[user], &[Kind::EmailChanged])
        .filter(Column::At.between(since, until))
        .order_by_asc(Column::At);
    if let Some(first) = changes.one(connection).await? {
        return Ok(Some(first.at));
    }
    let pruned_at = released::last_pruned_at(connection, user).await?;
    Ok(pruned_at.filter(|at| *at >= since).map(|at| Ord::min(at, until)))
}

/// Returns the time at which an import from a source last recorded each of these users.
pub(crate) async fn import_times(
    connection: &db::Connection,
    users: &[Uuid],
    source: &str,
) -> Result<HashMap<Uuid, Time>, DbErr> {
    let imports = about(connection, users, &[Kind::UserImported(source)]).order_by_asc(Column::At);
    Ok(imports.all(connection).await?.iter().map(|it| (it.subject_id, it.at)).collect())
}

/// Returns true if a full sync has repaired the copy of a user after this time.
pub(crate) async fn is_repaired_since(
    connection: &db::Connection,
    user: Uuid,
    since: Time,
) -> Result<bool, DbErr> {
    let repairs = about(connection, &[user], &[Kind::UserRepaired]).filter(Column::At.gt(since));
    Ok(repairs.one(connection).await?.is_some())
}

pub(crate) async fn was_erased(connection: &db::Connection, user: Uuid) -> Result<bool, DbErr> {
    Ok(about(connection, &[user], &[Kind::UserErased]).one(connection).await?.is_some())
}

/// Returns true if a present or former member is an API credential.
pub(crate) async fn is_api_credential(
    connection: &db::Connection,
    subject: Uuid,
) -> Result<bool, DbErr> {
    Ok(about(connection, &[subject], &[Kind::CredentialAdded]).one(connection).await?.is_some())
}

/// Returns the condition that an API credential was ever bound to an organisation.
pub(crate) fn has_had_credentials(organisation: Uuid) -> Expr {
    let added = Entity::find()
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::Kind.eq(Kind::CredentialAdded.key()));
    Expr::exists(added.into_query())
}

/// Returns the applications that an organisation has removed.
pub(crate) async fn removed_applications(
    connection: &db::Connection,
    organisation: Uuid,
) -> Result<Vec<Uuid>, DbErr> {
    let removals =
        select(connection, Scope::Organisation(organisation), &[Kind::ApplicationRemoved]);
    let removals = removals.order_by_asc(Column::SubjectId).all(connection).await?;
    let mut applications = Vec::from_iter(removals.iter().map(|it| it.subject_id));
    applications.dedup();
    Ok(applications)
}

/// Returns the newest webhook about a person's access to an application, if one was published since a time.
pub(crate) async fn newest_access_webhook(
    connection: &db::Connection,
    person: Uuid,
    application: Uuid,
    since: Time,
) -> Result<Option<Uuid>, DbErr> {
    let webhooks = about(connection, &[person], &[Kind::AccessWebhook(application)])
        .filter(Column::At.gt(since))
        .order_by_desc(Column::Id);
    Ok(webhooks.one(connection).await?.map(|it| it.id))
}

/// Returns true if an identifier is the subject of any fact.
pub(crate) async fn is_used(connection: &db::Connection, id: Uuid) -> Result<bool, DbErr> {
    Ok(Entity::find().filter(Column::SubjectId.eq(id)).one(connection).await?.is_some()
        || about(connection, &[id], &[Kind::IdUsed]).one(connection).await?.is_some())
}

pub(super) fn about(
    connection: &db::Connection,
    subjects: &[Uuid],
    kinds: &[Kind<'_>],
) -> Select<Entity> {
    select(connection, Scope::Subjects(subjects), kinds)
}

/// Selects the stored facts and those of earlier releases as one table, in which a key can have several rows.
///
/// It is one statement, so it misses no record that is being pruned.
fn select(connection: &db::Connection, scope: Scope<'_>, kinds: &[Kind<'_>]) -> Select<Entity> {
    let mut rows = scope
        .rows::<Entity>(connection, Column::SubjectId, Column::OrganisationId)
        .filter(Column::Kind.is_in(kinds.iter().map(|it| it.key())))
        .into_query();
    for part in kinds.iter().flat_map(|kind| released::select(connection, scope, *kind)) {
        rows.union(UnionType::All, part);
    }
    let mut all = Entity::find();
    QueryTrait::query(&mut all).from_clear().from_subquery(rows, Entity.table_name());
    all
}
