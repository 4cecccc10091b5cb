//! Writes records into the audit log.

use api::organisation::v1::ErrorReason;
use db::Transaction;
use kernel::{AuditAction, AuditDetail, Time, Uuid};
use sea_orm::{
    DbErr, EntityName as _, EntityTrait, IdenStatic as _, Iterable as _, ModelTrait,
    QueryTrait as _, sea_query::OnConflict,
};
use service::CallerKind;

pub(crate) use crate::entity::audit_record::ActorKind;
use crate::{Organisations, entity::audit_record, foundation::call::Call};

/// The kind of target in the removal of a person who is no member any more.
pub(crate) const FORMER_MEMBER: &str = "former_member";
/// The kind of target in the removal of a person who was only invited. The log does not name their account.
pub(crate) const INVITEE: &str = "invitee";
/// The kind of target in a change of a person's access to an application.
pub(crate) const ACCESS: &str = "application_access";

/// The detail of a withdrawal of access that only waited. Its target may be a mere invitee, too.
pub(crate) const OFFERED: AuditDetail = AuditDetail::State("offered");

/// The content of a record about a change, without its author and time. It names people only by identifier.
#[derive(Clone, Debug, Default)]
pub(crate) struct Record {
    action: Option<AuditAction>,
    organisation: Option<Uuid>,
    target: (&'static str, Option<Uuid>),
    invitation: Option<Uuid>,
    access_request: Option<Uuid>,
    details: Vec<AuditDetail>,
}

impl Record {
    /// Creates a record about the thing that was changed and its organisation.
    pub(crate) fn of(kind: &'static str, id: Uuid, organisation: Uuid) -> Self {
        Self { organisation: Some(organisation), target: (kind, Some(id)), ..Default::default() }
    }

    /// Names another action than that of the change.
    pub(crate) fn action(self, action: AuditAction) -> Self {
        Self { action: Some(action), ..self }
    }

    /// Adds the invitation that the change belongs to.
    pub(crate) fn invitation(self, id: Uuid) -> Self {
        Self { invitation: Some(id), ..self }
    }

    /// Adds the access request that the change belongs to.
    pub(crate) fn access_request(self, id: Uuid) -> Self {
        Self { access_request: Some(id), ..self }
    }

    /// Adds a detail of the change.
    pub(crate) fn detail(self, detail: AuditDetail) -> Self {
        self.details([detail])
    }

    /// Adds several details of the change, or an optional one.
    pub(crate) fn details(mut self, details: impl IntoIterator<Item = AuditDetail>) -> Self {
        self.details.extend(details);
        self
    }

    /// Adds the names of the settings that differ between two versions of a row, without their values.
    ///
    /// The mask of an update does not tell this: a form sends all its fields.
    pub(crate) fn settings<M: ModelTrait>(self, before: &M, after: &M) -> Self {
        let columns = <M::Entity as EntityTrait>::Column::iter();
        let changed = columns.filter(|it| before.get(*it) != after.get(*it)).map(|it| it.as_str());
        let is_setting = |name: &&str| !["version", "updated_at", "search_name"].contains(name);
        self.detail(AuditDetail::Settings(changed.filter(is_setting).collect()))
    }
}

/// Writes a refusal to the audit log, outside the refused transaction, which is rolled back.
pub(crate) async fn record_refusal(
    service: &Organisations,
    call: &Call,
    reason: ErrorReason,
) -> Result<(), DbErr> {
    let record = Record { organisation: call.organisation(), ..Default::default() };
    let mut row = caller_row(service, call, record, service.clock.now());
    row.refusal = reason.to_string();
    insert(service.database.write(), vec![row]).await
}

/// An action at another service, which has reported it in an event.
#[derive(Clone)]
pub(crate) struct RemoteAction {
    /// The actor; the nil UUID stands for Usher itself.
    pub actor: (Uuid, ActorKind),
    pub action: AuditAction,
    pub at: Time,
    pub organisation: Uuid,
    /// The kind of the target, and its id if it has one.
    pub target: (&'static str, Option<Uuid>),
    pub details: Vec<AuditDetail>,
}

/// Writes an action at another service into the audit log.
pub(crate) async fn record_remote_action(
    service: &Organisations,
    tx: &Transaction,
    remote: RemoteAction,
) -> Result<(), DbErr> {
    let RemoteAction { actor, action, at, organisation, target, details } = remote;
    let record = Record { organisation: Some(organisation), target, details, ..Default::default() };
    let row = audit_record::Model {
        actor_id: Some(actor.0).filter(|id| !id.is_nil()),
        actor_kind: if actor.0.is_nil() { ActorKind::Usher } else { actor.1 },
        ..usher_row(service, action, record, at)
    };
    insert(tx, vec![row]).await
}

/// Returns the row for an action of a caller.
pub(crate) fn caller_row(
    service: &Organisations,
    call: &Call,
    record: Record,
    now: Time,
) -> audit_record::Model {
    if call.is_usher() {
        return usher_row(service, call.action, record, now);
    }
    let actor_kind = match call.kind {
        CallerKind::Person { .. } => ActorKind::Person,
        CallerKind::Service { .. } => ActorKind::ServiceAccount,
    };
    let record = record.details(call.application.map(AuditDetail::ByApplication));
    audit_record::Model {
        actor_id: Some(call.subject),
        actor_kind,
        on_behalf_of: call.on_behalf_of,
        ..usher_row(service, call.action, record, now)
    }
}

/// Returns the row for an action of a directory.
pub(crate) fn directory_row(
    service: &Organisations,
    directory: Uuid,
    action: AuditAction,
    record: Record,
    now: Time,
) -> audit_record::Model {
    audit_record::Model {
        actor_id: Some(directory),
        // The audit log has no kind of actor for a directory.
        actor_kind: ActorKind::ServiceAccount,
        ..usher_row(service, action, record, now)
    }
}

/// Returns the row for an action of Usher itself.
pub(crate) fn usher_row(
    service: &Organisations,
    action: AuditAction,
    record: Record,
    now: Time,
) -> audit_record::Model {
    audit_record::Model {
        id: service.clock.new_id(),
        sequence: None,
        at: now,
        actor_id: None,
        actor_kind: ActorKind::Usher,
        on_behalf_of: None,
        action: record.action.unwrap_or(action).as_str().to_owned(),
        refusal: String::new(),
        organisation_id: record.organisation,
        target_kind: record.target.0.to_owned(),
        target_id: record.target.1,
        invitation_id: record.invitation,
        access_request_id: record.access_request,
        details: Vec::from_iter(record.details.iter().map(AuditDetail::to_string)).join("\n"),
        previous_hash: None,
        hash: None,
        has_facts: true,
    }
}

/// Inserts rows into the audit log.
pub(crate) async fn insert(
    connection: &db::Connection,
    rows: Vec<audit_record::Model>,
) -> Result<(), DbErr> {
    for rows in rows.chunks(db::ROWS_PER_INSERT) {
        let rows = Vec::from_iter(rows.iter().cloned().map(audit_record::ActiveModel::from));
        let known = OnConflict::new().do_nothing().to_owned();
        let insert = audit_record::Entity::insert_many(rows).on_conflict(known).into_query();
        connection.defer(audit_record::Entity.table_name(), insert).await?;
    }
    Ok(())
}
