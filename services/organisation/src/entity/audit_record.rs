use std::collections::{BTreeMap, BTreeSet};

use api::organisation::v1 as proto;
use kernel::{AuditAction, AuditDetail, DetailKind};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait, entity::prelude::*,
    sea_query::UnionType,
};

use super::audit_fact::{self, Column as Fact, Kind};

/// A record of the audit log: something that was done or refused. It names people only by identifier.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "audit_records")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// The record's place in the chain, from 1. `None` until it gets one.
    pub sequence: Option<i64>,
    pub at: DateTimeUtc,
    /// The person or service account that acted. `None` if Usher acted by itself.
    pub actor_id: Option<Uuid>,
    pub actor_kind: ActorKind,
    pub on_behalf_of: Option<Uuid>,
    /// The action, as `noun.verb`.
    pub action: String,
    /// The reason of a refusal. Empty if the action was done.
    pub refusal: String,
    pub organisation_id: Option<Uuid>,
    pub target_kind: String,
    pub target_id: Option<Uuid>,
    pub invitation_id: Option<Uuid>,
    pub access_request_id: Option<Uuid>,
    /// The details of the change, one on each line.
    pub details: String,
    pub previous_hash: Option<Vec<u8>>,
    pub hash: Option<Vec<u8>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum ActorKind {
    Person,
    ServiceAccount,
    Usher,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Converts the record to its protobuf form. Its hash is calculated from the same form.
    pub(crate) fn into_proto(self) -> proto::AuditRecord {
        let id = |id: Option<Uuid>| id.map(|id| id.to_string()).unwrap_or_default();
        let actor_kind = match self.actor_kind {
            ActorKind::Person => proto::ActorKind::Person,
            ActorKind::ServiceAccount => proto::ActorKind::ServiceAccount,
            ActorKind::Usher => proto::ActorKind::Usher,
        };
        // Keep the row's exact text, so that the hash covers all of it.
        let details = match self.details.as_str() {
            "" => Vec::new(),
            lines => lines.split('\n').map(str::to_owned).collect(),
        };
        proto::AuditRecord {
            sequence: self.sequence.unwrap_or_default(),
            id: self.id.to_string(),
            at: Some(api::timestamp(self.at)),
            actor_id: id(self.actor_id),
            actor_kind: actor_kind.into(),
            on_behalf_of_id: id(self.on_behalf_of),
            action: self.action,
            refusal: self.refusal,
            organisation_id: id(self.organisation_id),
            target_kind: self.target_kind,
            target_id: id(self.target_id),
            invitation_id: id(self.invitation_id),
            access_request_id: id(self.access_request_id),
            details,
            previous_hash: self.previous_hash.unwrap_or_default(),
            hash: self.hash.unwrap_or_default(),
        }
    }
}

/// Returns the number of records before the first stored one.
pub(crate) async fn count_pruned(connection: &db::Connection) -> Result<i64, DbErr> {
    let first = Entity::find().filter(Column::Sequence.gt(0)).order_by_asc(Column::Sequence);
    Ok(first.one(connection).await?.and_then(|it| it.sequence).map_or(0, |it| it - 1))
}

/// Returns the time at which an action was last done to a target in an organisation.
pub(crate) async fn last_time(
    connection: &db::Connection,
    action: AuditAction,
    target: Uuid,
    organisation: Uuid,
) -> Result<Option<DateTimeUtc>, DbErr> {
    let records = Entity::find()
        .filter(Column::TargetId.eq(target))
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::Action.eq(action.as_str()))
        .filter(Column::Refusal.eq(""));
    Ok(records.order_by_desc(Column::Id).one(connection).await?.map(|record| record.at))
}

/// Returns those of the service accounts that are disabled or deleted.
///
/// Only the audit log has this fact here, and every release writes it. The time of the event decides, because events
/// can change places. A full sync adds the records of lost events.
pub(crate) async fn stopped_accounts(
    connection: &db::Connection,
    accounts: BTreeSet<Uuid>,
) -> Result<Vec<Uuid>, DbErr> {
    use AuditAction::{ServiceAccountsDelete, ServiceAccountsDisable, ServiceAccountsEnable};
    if accounts.is_empty() {
        return Ok(Vec::new());
    }
    let actions = [ServiceAccountsDelete, ServiceAccountsDisable, ServiceAccountsEnable];
    let pruned = audit_fact::about(accounts.clone())
        .filter(Fact::Kind.is_in([Kind::AccountStopped, Kind::AccountEnabled]))
        .select_only()
        .columns([Fact::At, Fact::RecordId, Fact::TargetId])
        .expr(Fact::Kind.eq(Kind::AccountStopped));
    let mut changes = Entity::find()
        .filter(Column::TargetId.is_in(accounts))
        .filter(Column::Action.is_in(actions.map(|it| it.as_str())))
        .filter(Column::TargetKind.eq("service_account"))
        .select_only()
        .columns([Column::At, Column::Id, Column::TargetId])
        .expr(Column::Action.ne(ServiceAccountsEnable.as_str()));
    QueryTrait::query(&mut changes).union(UnionType::All, pruned.into_query());
    let mut changes =
        changes.into_tuple::<(DateTimeUtc, Uuid, Uuid, bool)>().all(connection).await?;
    changes.sort_unstable();
    let latest =
        BTreeMap::from_iter(changes.into_iter().map(|(.., id, is_stopped)| (id, is_stopped)));
    Ok(latest.into_iter().filter_map(|(id, is_stopped)| is_stopped.then_some(id)).collect())
}

/// Selects the changes of a member's access to an application.
fn of_access(person: Uuid, organisation: Uuid, application: Uuid) -> Select<Entity> {
    Entity::find()
        .filter(Column::TargetId.eq(person))
        .filter(Column::TargetKind.eq("application_access"))
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::Details.starts_with(AuditDetail::Application(application).to_string()))
        .filter(Column::Refusal.eq(""))
}

/// Returns true if, after the identifier `since` was made, a member's access to an application was withdrawn. Pruned
/// records do not count.
pub(crate) async fn has_withdrawn_access(
    connection: &db::Connection,
    person: Uuid,
    organisation: Uuid,
    application: Uuid,
    since: Uuid,
) -> Result<bool, DbErr> {
    let records = of_access(person, organisation, application)
        .filter(Column::Id.gt(since))
        .filter(Column::Action.eq(AuditAction::ApplicationsWithdrawAccess.as_str()));
    Ok(records.one(connection).await?.is_some())
}

/// Returns true if, after the identifier `since` was made, a member has lost a role in an application.
///
/// A record names only the new roles, so it is compared with the earlier ones. Pruned records do not count.
pub(crate) async fn has_reduced_access(
    connection: &db::Connection,
    person: Uuid,
    organisation: Uuid,
    application: Uuid,
    since: Uuid,
) -> Result<bool, DbErr> {
    const RECORDS: u64 = 1_000;
    let replacing = [AuditAction::ApplicationsGrantAccess, AuditAction::ApplicationsWithdrawAccess];
    let latest = of_access(person, organisation, application).order_by_desc(Column::Id);
    let latest = latest.limit(RECORDS).all(connection).await?;
    let mut held = BTreeSet::new();
    for record in latest.iter().rev() {
        let roles = DetailKind::Roles.find(record.details.lines());
        let roles = BTreeSet::from_iter(roles.unwrap_or_default().split_whitespace());
        // An acceptance or an approval only adds roles.
        if replacing.iter().any(|it| it.as_str() == record.action) {
            if record.id > since && !held.is_subset(&roles) {
                return Ok(true);
            }
            held.clear();
        }
        held.extend(roles);
    }
    Ok(false)
}

/// Returns true if, after the identifier `since` was made, a person was added to an organisation or changed there,
/// or was suspended or removed there or above.
pub(crate) async fn has_changed_member(
    connection: &db::Connection,
    person: Uuid,
    organisation: Uuid,
    since: Uuid,
) -> Result<bool, DbErr> {
    let chain = super::organisation::chain(connection, organisation).await?;
    let places = Vec::from_iter(chain.iter().map(|it| it.id).chain([organisation]));
    let is_ended = Column::Action
        .is_in([AuditAction::MembersRemove.as_str(), AuditAction::MembersSuspend.as_str()])
        .and(Column::OrganisationId.is_in(places.clone()));
    let is_set = Column::Action
        .is_in([AuditAction::MembersCreate.as_str(), AuditAction::MembersUpdate.as_str()])
        .and(Column::OrganisationId.eq(organisation));
    let records = Entity::find()
        .filter(Column::TargetId.eq(person))
        .filter(Column::Id.gt(since))
        .filter(is_ended.or(is_set))
        .filter(Column::Refusal.eq(""));
    let was_ended = Fact::Kind.eq(Kind::MemberEnded).and(Fact::OrganisationId.is_in(places));
    let was_set = Fact::Kind.eq(Kind::MemberSet).and(Fact::OrganisationId.eq(organisation));
    let pruned =
        audit_fact::about([person]).filter(Fact::RecordId.gt(since)).filter(was_ended.or(was_set));
    Ok(records.one(connection).await?.is_some() || pruned.one(connection).await?.is_some())
}
