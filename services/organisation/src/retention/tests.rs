use api::organisation::v1::{CreateAccessRequestRequest, WithdrawAccessRequestRequest};
use kernel::{Duration, Uuid};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QueryOrder as _, sea_query::Expr,
};
use testkit::TestInfra;

use super::prune;
use crate::{
    entity::{
        access_request,
        invitation::{self, Column, State},
        queued_mail,
    },
    invitations::tests::{accept, invite_with, revoke},
    testing::TestService,
};

testkit::on_both_databases!(only_old_settled_rows_that_nothing_needs_are_pruned);

async fn only_old_settled_rows_that_nothing_needs_are_pruned(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Acme").await;
    let ada = fixture.person("ada@example.com");
    let accepted = invite_with(&owner, &root, &ada.email, |it| it.locale = "de".to_owned());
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
    prune(&fixture.service).await.unwrap();
    assert_eq!(left().await.len(), 7, "the defaults keep everything");

    fixture.service.invitation_retention = Some(Duration::days(90));
    fixture.service.access_request_retention = Some(Duration::days(90));
    prune(&fixture.service).await.unwrap();
    let pending: Uuid = pending.parse().unwrap();
    assert_eq!(left().await, [pending, expired, successor, awaiting, undecided]);
    let language = invitation::language_of(database.read(), ada.id).await.unwrap();
    assert_eq!(language.as_deref(), Some("de"));
    assert_ne!(fixture.history("organisations.create", &root).await, 0);

    while crate::audit::seal::seal(&fixture.service).await.unwrap() {}
    fixture.service.audit_retention = Some(Duration::days(90));
    fixture.pass(Duration::days(91));
    prune(&fixture.service).await.unwrap();
    assert_eq!(left().await, [pending, awaiting, undecided]);
    assert_eq!(fixture.history("organisations.create", &root).await, 0);
}
