//! `grants/tests/consequences/facts.rs` tests the facts of changes of rights.

use api::identity::v1::{ServiceAccountChange, ServiceAccountChanged, UserChange};
use kernel::{AuditAction, AuditDetail, Duration};
use testkit::TestInfra;

use super::*;
use crate::{
    consumers::remote_audit,
    data_care::{
        copies::users::{self, Trigger},
        retention,
    },
    foundation::audit::{seal::seal, write::Record},
    testing::TestService,
};

testkit::on_both_databases!(
    a_late_fact_replaces_no_newer_one,
    changes_of_accounts_leave_facts,
    our_own_records_are_no_evidence,
    pruning_keeps_the_withdrawals_of_several_batches,
);

/// Makes all changes so far look like those of release 0.4.0.
pub(crate) async fn as_if_released(fixture: &TestService) {
    let sql = "DELETE FROM facts; UPDATE audit_records SET has_facts = false";
    fixture.service.database.write().execute_unprepared(sql).await.unwrap();
}

/// Returns an answer from three sources: facts alone, a release's records alone, and their remains after pruning.
pub(crate) async fn ask_each_source<T>(
    fixture: &TestService,
    ask: impl AsyncFn(&db::Connection) -> T,
) -> [T; 3] {
    let service = &fixture.service;
    let tx = service.database.begin().await.unwrap();
    tx.execute_unprepared("DELETE FROM audit_records; DELETE FROM audit_facts").await.unwrap();
    let from_facts = ask(&tx).await;
    drop(tx);

    as_if_released(fixture).await;
    let from_records = ask(service.database.read()).await;

    prune_all(fixture).await;
    [from_facts, from_records, ask(service.database.read()).await]
}

/// Prunes the whole audit log.
pub(crate) async fn prune_all(fixture: &TestService) {
    let mut service = fixture.service.clone();
    while seal(&service).await.unwrap() {}
    fixture.pass(Duration::seconds(1));
    service.audit_retention = Some(Duration::zero());
    retention::prune(&service).await.unwrap();
}

async fn a_late_fact_replaces_no_newer_one(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let account = fixture.service.clock.new_id();
    let aged =
        |kind: Kind<'static>, hours| kind.about(account, fixture.now() - Duration::hours(hours));
    let change = fixture.service.begin_as_usher(AuditAction::ServiceAccountsDisable).await.unwrap();
    for (facts, is_stopped) in [
        ([aged(Kind::AccountStopped, 2), aged(Kind::AccountStopped, 5)], true),
        ([aged(Kind::AccountStopped, 4), aged(Kind::AccountEnabled, 3)], true),
        ([aged(Kind::AccountStopped, 1), aged(Kind::AccountEnabled, 1)], false),
    ] {
        write_unlocked(&change, &facts).await.unwrap();
        assert_eq!(
            account_states(&change, &[account]).await.unwrap().stopped.contains(&account),
            is_stopped
        );
    }
    assert_eq!(fact::Entity::find().count(change.connection()).await.unwrap(), 2);
}

async fn changes_of_accounts_leave_facts(test_infra: TestInfra) {
    use ServiceAccountChange::{Created, Disabled, Enabled};
    let mut fixture = TestService::set(test_infra).await;
    fixture.serve_only_rpcs().await;
    let (ada, _) = fixture.root("Acme").await;
    let start = fixture.now();
    fixture.pass(Duration::seconds(1));
    let changed_at = fixture.now();
    fixture.report_account(&ada, ada.id, UserChange::Email).await;
    fixture.change_account(&ada, |user| user.display_name = "Ada King".to_owned());
    users::follow(&fixture.service, ada.id, Trigger::FullSync).await.unwrap();
    let accounts @ [new, stopped, enabled] = [(); 3].map(|()| fixture.service.clock.new_id());
    for (id, change) in
        [(new, Created), (stopped, Disabled), (enabled, Disabled), (enabled, Enabled)]
    {
        let event = ServiceAccountChanged {
            service_account_id: id.to_string(),
            actor_id: ada.id.to_string(),
            change: change.into(),
            ..Default::default()
        };
        let message = fixture.identity_event(api::events::SERVICE_ACCOUNT_CHANGED, id, &event);
        remote_audit::handle(&fixture.service, message).await.unwrap();
    }

    let is_repaired = ask_each_source(&fixture, async |connection| {
        assert!(is_used(connection, new).await.unwrap());
        assert_eq!(account_states(connection, &accounts).await.unwrap().stopped, [stopped].into());
        let found = email_changed_at(connection, ada.id, start..=fixture.now()).await.unwrap();
        assert_eq!(found, Some(changed_at));
        assert!(!is_repaired_since(connection, ada.id, changed_at).await.unwrap());
        is_repaired_since(connection, ada.id, start).await.unwrap()
    });
    assert_eq!(is_repaired.await, [true, true, false]);
}

async fn our_own_records_are_no_evidence(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("Acme").await;
    let database = fixture.service.database.write();
    fact::Entity::delete_many().exec(database).await.unwrap();
    assert!(!is_used(database, root.parse().unwrap()).await.unwrap());
}

async fn pruning_keeps_the_withdrawals_of_several_batches(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    fixture.serve_only_rpcs().await;
    let service = &fixture.service;
    let application = AuditDetail::Application(service.clock.new_id());
    for _ in 0..3 {
        fixture.pass(Duration::seconds(1));
        let change = service.begin_as_usher(AuditAction::ApplicationsWithdrawAccess).await.unwrap();
        for _ in 0..150 {
            let record = Record::of("application_access", service.clock.new_id(), PLATFORM);
            change.record(record.detail(application.clone())).await.unwrap();
        }
        change.commit_as_usher().await.unwrap();
    }
    let (sender, statements) = std::sync::mpsc::channel();
    let database = fixture.service.database.clone();
    fixture.service.database =
        database.observed(move |it| sender.send(it.statement.sql.clone()).unwrap());
    let counts = ask_each_source(&fixture, async |connection| {
        fact::Entity::find().count(connection).await.unwrap()
    });
    assert_eq!(counts.await[1..], [0, 450]);
    // Records go before the last batch is read, so an interrupted run has made progress.
    let mut later =
        statements.try_iter().skip_while(|it| !it.starts_with(r#"DELETE FROM "audit_records""#));
    assert!(later.any(|it| it.starts_with(r#"INSERT INTO "facts""#)));
}
