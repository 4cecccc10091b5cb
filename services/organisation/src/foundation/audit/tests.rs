//! Tests for the audit log, and their shared functions.

mod chain;
mod naming;
mod pruning;
mod reading;
mod recording;
mod rights;

use api::organisation::v1::{
    AuditFilter, AuditRecord, ExportAuditRecordsRequest, ListAuditRecordsRequest,
};
use kernel::Uuid;
use sea_orm::{EntityTrait as _, IntoActiveModel as _};

use super::{
    chain::{ChainError, Head, Verifier},
    seal::seal,
};
use crate::{
    entity::audit_record::{ActorKind, Entity, Model},
    testing::{Account, TestService},
};

/// Returns a record that waits for its place in the chain.
fn record(fixture: &TestService, organisation: Option<Uuid>) -> Model {
    Model {
        id: fixture.service.clock.new_id(),
        sequence: None,
        at: fixture.now(),
        actor_id: Some(Uuid::from_u128(7)),
        actor_kind: ActorKind::Person,
        on_behalf_of: None,
        action: "members.create".to_owned(),
        refusal: String::new(),
        organisation_id: organisation,
        target_kind: "membership".to_owned(),
        target_id: Some(Uuid::from_u128(8)),
        invitation_id: None,
        access_request_id: None,
        details: "roles=admin user".to_owned(),
        previous_hash: None,
        hash: None,
        has_facts: false,
    }
}

async fn write(fixture: &TestService, count: usize) {
    let rows = (0..count).map(|_| record(fixture, None).into_active_model()).collect::<Vec<_>>();
    for rows in rows.chunks(1_000) {
        let insert = Entity::insert_many(rows.to_vec());
        insert.exec_without_returning(fixture.service.database.write()).await.unwrap();
    }
}

async fn seal_all(fixture: &TestService) {
    while seal(&fixture.service).await.unwrap() {}
}

/// Gives all records their places, and verifies the chain as this account exports it.
async fn verified(fixture: &TestService, who: &Account) -> Result<Head, ChainError> {
    seal_all(fixture).await;
    let mut verifier = Verifier::default();
    for record in export(who, AuditFilter::default()).await.unwrap() {
        verifier.next(&record)?;
    }
    verifier.finish()
}

async fn export(who: &Account, filter: AuditFilter) -> Result<Vec<AuditRecord>, tonic::Status> {
    let request = ExportAuditRecordsRequest { filter: Some(filter) };
    let mut messages = who.audit().export_audit_records(request).await?.into_inner();
    let mut records = Vec::new();
    while let Some(message) = messages.message().await? {
        assert!((1..=500).contains(&message.records.len()), "{}", message.records.len());
        records.extend(message.records);
    }
    Ok(records)
}

async fn list(who: &Account, filter: AuditFilter) -> Result<Vec<AuditRecord>, tonic::Status> {
    let request =
        ListAuditRecordsRequest { filter: Some(filter), page_size: 100, ..Default::default() };
    Ok(who.audit().list_audit_records(request).await?.into_inner().records)
}

fn at(organisation: &str) -> AuditFilter {
    AuditFilter { organisation_id: organisation.to_owned(), ..Default::default() }
}
