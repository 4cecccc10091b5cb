use api::organisation::v1::{CreateAccessRequestRequest, WithdrawAccessRequestRequest};
use kernel::{Duration, Uuid};
use sea_orm::{
    ColumnTrait as _, ConnectionTrait as _, EntityTrait as _, QueryFilter as _, QueryOrder as _,
    sea_query::Expr,
};
use testkit::TestInfra;

use super::prune;
use crate::{
    entity::{
        access_request,
        invitation::{self, Column, State},
        membership, queued_mail,
    },
    foundation::grants::bookkeeping::copy_name,
    invitations::tests::{accept, invite_with, revoke},
    testing::{TestService, whole_name},
};

testkit::on_both_databases!(
    only_old_settled_rows_that_nothing_needs_are_pruned,
    pruning_waits_for_emails_and_webhooks,
);

async fn only_old_settled_rows_that_nothing_needs_are_pruned(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Acme").await;
    let ada = fixture.person("ada@example.com");
    let accepted = invite_with(&owner, &root, &ada.email, |it| {
        it.locale = "de".to_owned();
        it.last_name = "Lovelace".to_owned();
    });
    accept(&ada, &accepted.await.unwrap().id).await.unwrap();
    let pending = fixture.invite(&owner, &root, "pending@example.com").await;
    let mut settled = Vec::new();
    for email in ["bob@example.com", "bob@example.com", "waits@example.com"] {
        let id = fixture.invite(&owner, &root, email).await;
        settled.push(revoke(&owner, &id).await.unwrap().id.parse::<Uuid>().unwrap());
    }
    let [expired, successor, awaiting] = <[Uuid; 3]>::try_from(settled).unwrap();
    let ask = async || {
        let request = CreateAccessRequestRequest {
            organisation_id: root.clone(),
            role: "approver".to_owned(),
            reason: "I look after requests.".to_owned(),
            ..Default::default()
        };
        let answer = ada.access_requests().create_access_request(request).await.unwrap();
        answer.into_inner().access_request.unwrap().id
    };
    let withdrawal = WithdrawAccessRequestRequest { id: ask().await, ..Default::default() };
    ada.access_requests().withdraw_access_request(withdrawal).await.unwrap();
    let undecided: Uuid = ask().await.parse().unwrap();

    fixture.halt().await;
    fixture.pass(Duration::days(400));
    let database = fixture.service.database.clone();
    queued_mail::Entity::delete_many().exec(database.write()).await.unwrap();
    for (id, column, value) in [
        (expired, Column::State, Expr::value(State::Expired)),
        (expired, Column::UpdatedAt, Expr::value(fixture.now())),
        (awaiting, Column::AccessRequestId, Expr::value(undecided)),
    ] {
        let update = invitation::Entity::update_many().col_expr(column, value);
        update.filter(Column::Id.eq(id)).exec(database.write()).await.unwrap();
    }
    let left = async || {
        let offers = invitation::Entity::find().order_by_asc(Column::Id).all(database.read());
        let offers = offers.await.unwrap().into_iter().map(|it| it.id);
        let requests = access_request::Entity::find().all(database.read()).await.unwrap();
        Vec::from_iter(offers.chain(requests.into_iter().map(|it| it.id)))
    };
    copy_name(database.write(), ada.id, &whole_name("Ada Lovelace"), fixture.now()).await.unwrap();
    prune(&fixture.service).await.unwrap();
    assert_eq!(left().await.len(), 7, "the defaults keep everything");

    fixture.service.invitation_retention = Some(Duration::days(90));
    fixture.service.access_request_retention = Some(Duration::days(90));
    prune(&fixture.service).await.unwrap();
    let pending: Uuid = pending.parse().unwrap();
    assert_eq!(left().await, [pending, expired, successor, awaiting, undecided]);
    let language = invitation::language_of(database.read(), ada.id).await.unwrap();
    assert_eq!(language.as_deref(), Some("de"));
    // A change of address also copies the name.
    for (name, sorted_by) in [("Ada Lovelace", "lovelace"), ("Ada King", "ada")] {
        copy_name(database.write(), ada.id, &whole_name(name), fixture.now()).await.unwrap();
        let member = membership::Entity::find().filter(membership::Column::SubjectId.eq(ada.id));
        let member = member.one(database.read()).await.unwrap().unwrap();
        assert!(member.last_name_key.starts_with(sorted_by.as_bytes()), "{name}");
    }
    assert_ne!(fixture.history("organisations.create", &root).await, 0);

    while crate::foundation::audit::seal::seal(&fixture.service).await.unwrap() {}
    fixture.service.audit_retention = Some(Duration::days(90));
    fixture.pass(Duration::days(91));
    prune(&fixture.service).await.unwrap();
    assert_eq!(left().await, [pending, awaiting, undecided]);
    assert_eq!(fixture.history("organisations.create", &root).await, 0);
}

async fn pruning_waits_for_emails_and_webhooks(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Acme").await;
    revoke(&owner, &fixture.invite(&owner, &root, "ada@example.com").await).await.unwrap();
    fixture.halt().await;
    fixture.pass(Duration::days(91));
    fixture.service.invitation_retention = Some(Duration::days(90));
    let database = &fixture.service.database;
    let is_kept_after = async |sql: &str| {
        database.write().execute_unprepared(sql).await.unwrap();
        prune(&fixture.service).await.unwrap();
        invitation::Entity::find().one(database.read()).await.unwrap().is_some()
    };
    let email = "INSERT INTO mail_queue
        (id, kind, invitation_id, issue, organisation_id, root_id, is_bulk, is_resend, created_at, extended_at)
        SELECT id, 'expiry', id, 1, id, id, false, false, created_at, created_at FROM invitations";
    assert!(is_kept_after(email).await);
    let webhook = "DELETE FROM mail_queue; INSERT INTO failed_callbacks
        (id, application_id, kind, invitation_id, queue, routing_key, payload, attempts, error, created_at, failed_at)
        SELECT id, id, '', id, '', '', search_name, 1, '', created_at, created_at FROM invitations";
    assert!(is_kept_after(webhook).await);
    assert!(!is_kept_after("DELETE FROM failed_callbacks").await);
}
