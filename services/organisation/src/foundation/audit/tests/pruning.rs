use api::organisation::v1::{CreateApplicationRequest, ExportAuditRecordsRequest};
use futures::TryStreamExt as _;
use kernel::{AuditAction, Duration};
use sea_orm::entity::prelude::*;
use service::{Caller, CallerKind};
use testkit::TestInfra;

use super::{record, seal_all, verified, write};
use crate::{
    entity::audit_record::{Column, Entity, Model},
    foundation::{
        audit::{
            chain::{ChainError, Fault},
            export::export,
            prune::prune,
            write::insert,
        },
        call::Call,
        facts,
    },
    testing::{TestService, reason},
};

testkit::on_both_databases!(
    a_pruned_chain_verifies_and_pruning_hides_no_damage,
    rules_still_know_what_pruned_records_said,
);

async fn prune_all(fixture: &TestService) -> Result<(), DbErr> {
    seal_all(fixture).await;
    fixture.pass(Duration::seconds(1));
    prune(&fixture.service, fixture.now()).await
}

async fn a_pruned_chain_verifies_and_pruning_hides_no_damage(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = fixture.platform_owner().await;
    let database = fixture.service.database.write();
    write(&fixture, 1_001).await;
    fixture.pass(Duration::seconds(1));
    let until = fixture.now();
    write(&fixture, 2).await;
    seal_all(&fixture).await;
    let kind = CallerKind::Service { scopes: Vec::new() };
    let call =
        Call::in_background(Caller::background(owner.id, kind, until), AuditAction::AuditExport);
    let request = ExportAuditRecordsRequest::default();
    let mut overtaken = export(&fixture.service, &call, request).await.unwrap();
    overtaken.try_next().await.unwrap();
    let pruning = || prune(&fixture.service, until);
    tokio::try_join!(pruning(), pruning()).unwrap();
    assert_eq!(reason(overtaken.try_next().await), "ETAG_MISMATCH");
    assert_eq!(verified(&fixture, &owner).await.unwrap().sequence, 1_005);
    assert_eq!(Entity::find().count(database).await.unwrap(), 4);

    Entity::delete_many().filter(Column::Sequence.eq(1_002)).exec(database).await.unwrap();
    prune_all(&fixture).await.unwrap_err();
    let missing = ChainError { sequence: 1_002, fault: Fault::Missing };
    assert_eq!(verified(&fixture, &owner).await, Err(missing));
}

async fn rules_still_know_what_pruned_records_said(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("Acme").await;
    let place: Uuid = root.parse().unwrap();
    let database = fixture.service.database.write();
    let [account, member, application, before] = [(); 4].map(|()| fixture.service.clock.new_id());
    let add = async |action: &str, kind: &str, target: Uuid, age: i64| {
        let row = Model {
            action: action.to_owned(),
            target_kind: kind.to_owned(),
            target_id: Some(target),
            at: fixture.now() - Duration::hours(age),
            ..record(&fixture, Some(place))
        };
        insert(database, vec![row]).await.unwrap();
    };
    let stopped =
        async || Vec::from_iter(facts::account_states(database, &[account]).await.unwrap().stopped);
    add("service_accounts.disable", "service_account", account, 0).await;
    add("members.remove", "membership", member, 0).await;
    add("applications.remove", "application", application, 0).await;
    prune_all(&fixture).await.unwrap();
    // These events arrive late.
    add("service_accounts.disable", "service_account", account, 2).await;
    add("service_accounts.enable", "service_account", account, 1).await;
    prune_all(&fixture).await.unwrap();
    assert_eq!(stopped().await, [account]);
    add("service_accounts.enable", "service_account", account, 0).await;
    assert!(stopped().await.is_empty());

    let has_changed = |since| facts::has_changed_member(database, member, place, since);
    assert!(has_changed(before).await.unwrap());
    assert!(!has_changed(fixture.service.clock.new_id()).await.unwrap());

    let mut client = fixture.person("owner@example.com").applications();
    for (id, is_free) in [(application, false), (before, true)] {
        let request = CreateApplicationRequest {
            organisation_id: root.clone(),
            display_name: "Wiki".to_owned(),
            client_id: id.to_string(),
            ..Default::default()
        };
        assert_eq!(client.create_application(request).await.is_ok(), is_free);
    }
}
