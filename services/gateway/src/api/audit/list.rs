use std::collections::BTreeMap;

use api::organisation::v1::{
    ActorKind, AuditFilter, AuditRecord as ProtoAuditRecord, ListAuditRecordsRequest,
};
use axum::{Json, extract::State};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::openapi::{Field, Operation, words},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Id, Query, ensure_valid, word_of},
        problem::Problem,
        timestamp::{Stamp, stamp_of},
    },
};

/// A page of audit records.
#[derive(Serialize, ToSchema)]
pub(super) struct AuditRecords {
    records: Vec<AuditRecord>,
    /// The names of the people, organisations, roles and applications in the records, by their identifiers. An
    /// invitation or access request has the name of its person.
    names: BTreeMap<String, String>,
    /// For each person in the records who is a member: the identifier of the person, and that of one
    /// organisation.
    members: BTreeMap<String, String>,
    /// Empty on the last page.
    next_page_token: String,
}

/// One action that was done or refused.
#[derive(Serialize, ToSchema)]
struct AuditRecord {
    id: String,
    /// The position in the chain. It is `null` for about a second, until a new record gets its position.
    sequence: Option<i64>,
    at: Option<Stamp>,
    /// The user or service account that did it; `null` if Usher did it by itself.
    actor_id: Option<String>,
    #[schema(schema_with = actors)]
    actor_kind: &'static str,
    /// The user on whose behalf a service account says that it acts.
    on_behalf_of_id: Option<String>,
    /// The action, as `noun.verb`.
    action: String,
    /// The reason of the refusal; `null` if the action was done.
    refusal: Option<String>,
    organisation_id: Option<String>,
    /// The kind of thing that was acted on, such as `membership`.
    target_kind: Option<String>,
    target_id: Option<String>,
    invitation_id: Option<String>,
    access_request_id: Option<String>,
    /// The names of what changed, without personal data.
    details: Vec<String>,
    /// The hash of the previous record, in base64.
    previous_hash: String,
    /// The hash of this record, in base64.
    hash: String,
}

const ACTORS: [(&str, ActorKind); 3] = [
    ("person", ActorKind::Person),
    ("service_account", ActorKind::ServiceAccount),
    ("usher", ActorKind::Usher),
];

fn actors() -> utoipa::openapi::Object {
    words(&ACTORS)
}

/// `GET /api/organisations/{id}/audit-records` → 200: lists the history of an organisation and of those below
/// it, newest first.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    query: Query,
) -> Result<Json<AuditRecords>, Problem> {
    read(&gateway, bearer, id, query).await
}

/// `GET /api/audit-records` → 200: lists the history of the whole platform, newest first.
pub(super) async fn list_all(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    query: Query,
) -> Result<Json<AuditRecords>, Problem> {
    read(&gateway, bearer, String::new(), query).await
}

async fn read(
    gateway: &Gateway,
    bearer: Bearer,
    id: String,
    mut query: Query,
) -> Result<Json<AuditRecords>, Problem> {
    let filter = AuditFilter {
        organisation_id: id,
        actor_id: query.text("actor_id"),
        action: query.text("action"),
        target_id: query.text("target_id"),
        invitation_id: query.text("invitation_id"),
        access_request_id: query.text("access_request_id"),
        from: query.time("from"),
        until: query.time("until"),
        refused: query.flag("refused"),
    };
    let request = ListAuditRecordsRequest {
        filter: Some(filter),
        order_by: query.text("order_by"),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
    };
    ensure_valid([query.finish()])?;
    let answer = gateway.audit(bearer.into()).list_audit_records(request).await;
    let answer = answer.map_err(|status| {
        Problem::from(status).renaming("filter.", "").renaming("organisation_id", "id")
    })?;
    let answer = answer.into_inner();
    let records = answer.records.into_iter().map(AuditRecord::from).collect();
    Ok(Json(AuditRecords {
        records,
        names: answer.names.into_iter().collect(),
        members: answer.members.into_iter().collect(),
        next_page_token: answer.next_page_token,
    }))
}

impl From<ProtoAuditRecord> for AuditRecord {
    fn from(record: ProtoAuditRecord) -> Self {
        let given = |text: String| Some(text).filter(|text| !text.is_empty());
        Self {
            actor_kind: word_of(record.actor_kind(), &ACTORS),
            id: record.id,
            sequence: Some(record.sequence).filter(|place| *place > 0),
            at: stamp_of(record.at),
            actor_id: given(record.actor_id),
            on_behalf_of_id: given(record.on_behalf_of_id),
            action: record.action,
            refusal: given(record.refusal),
            organisation_id: given(record.organisation_id),
            target_kind: given(record.target_kind),
            target_id: given(record.target_id),
            invitation_id: given(record.invitation_id),
            access_request_id: given(record.access_request_id),
            details: record.details,
            previous_hash: STANDARD.encode(record.previous_hash),
            hash: STANDARD.encode(record.hash),
        }
    }
}

pub(super) fn about() -> Operation {
    operation("List the history of an organisation and of those below it")
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

pub(super) fn about_all() -> Operation {
    operation("List the history of the whole platform")
}

fn operation(summary: &'static str) -> Operation {
    Operation::new(summary, 200)
        .query([
            Field::id("actor_id", "Only actions of this user or service account."),
            Field::text("action", "Only this action, or all of a noun, such as `invitations.`."),
            Field::id("target_id", "Only actions on the thing with this id."),
            Field::id("invitation_id", "Only actions that belong to this invitation."),
            Field::id("access_request_id", "Only actions that belong to this access request."),
            Field::time("from", "Only records from this time on."),
            Field::time("until", "Only records before this time."),
            Field::flag("refused", "Only refused actions."),
            Field::text(
                "order_by",
                "`created_at desc` (the default: newest first) or `created_at`.",
            ),
        ])
        .query(Field::paging())
        .answers::<AuditRecords>()
        .refuses(403, &["PERMISSION_MISSING"])
}
