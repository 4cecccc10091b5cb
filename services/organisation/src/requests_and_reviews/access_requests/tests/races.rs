use testkit::TestInfra;

use super::*;
use crate::{
    entity::{organisation::lock_roles, role},
    testing::{reason, violations},
};

testkit::on_both_databases!(
    only_one_of_two_simultaneous_decisions_counts,
    a_withdrawn_request_cannot_be_approved,
    a_requester_who_leaves_gets_nothing_afterwards,
    a_demoted_approver_decides_nothing_afterwards,
);

async fn only_one_of_two_simultaneous_decisions_counts(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let second = fixture.member("second@example.com", &root, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    for round in 0..fixture.test_infra.rounds() {
        let asked = ask(&ada, &root, "approver").await.unwrap();
        let held = format!("access_requests WHERE id = '{}'", asked.id);
        let answers = testkit::race(2, |index| {
            let who = if index == 0 { owner.clone() } else { second.clone() };
            let request = asked.id.clone();
            async move {
                match index {
                    0 => reason(approve(&who, &request).await),
                    _ => reason(reject(&who, &request).await),
                }
            }
        });
        let answers = fixture.meet(round, &held, answers).await;
        let counted = row(&fixture, &asked.id).await;
        let (approved, rejected) = (answers[0] == "OK", answers[1] == "OK");
        assert!(approved != rejected, "{round}: {answers:?}");
        assert!(answers.contains(&"ACCESS_REQUEST_SETTLED".to_owned()), "{round}: {answers:?}");
        assert_eq!(counted.state == access_request::State::Approved, approved);
        let held = roles(&fixture, &ada, &root).await.contains(&"approver".to_owned());
        assert_eq!(held, approved, "{round}");
        demote(&fixture, &ada, &root).await;
        fixture.grant(&ada, id(&root), &["user"]).await;
    }
}

async fn a_withdrawn_request_cannot_be_approved(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    for round in 0..fixture.test_infra.rounds() {
        let access_request = ask(&ada, &root, "approver").await.unwrap();
        let held = format!("access_requests WHERE id = '{}'", access_request.id);
        let answers = testkit::race(2, |index| {
            let who = if index == 0 { owner.clone() } else { ada.clone() };
            let request = access_request.id.clone();
            async move {
                match index {
                    0 => reason(approve(&who, &request).await),
                    _ => reason(withdraw(&who, &request).await),
                }
            }
        });
        let answers = fixture.meet(round, &held, answers).await;
        let (approved, withdrawn) = (answers[0] == "OK", answers[1] == "OK");
        assert!(approved != withdrawn, "{round}: {answers:?}");
        let held = roles(&fixture, &ada, &root).await.contains(&"approver".to_owned());
        assert_eq!(held, approved, "{round}");
        demote(&fixture, &ada, &root).await;
        fixture.grant(&ada, id(&root), &["user"]).await;
    }
}

async fn a_requester_who_leaves_gets_nothing_afterwards(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    for round in 0..fixture.test_infra.rounds() {
        let request = ask(&ada, &root, "approver").await.unwrap();
        let held = format!("memberships WHERE subject_id = '{}'", ada.id);
        let both =
            async { tokio::join!(approve(&owner, &request.id), leave(&fixture, &ada, &root)) };
        let (deciding, leaving) = fixture.meet(round, &held, both).await;
        let () = leaving;
        let answer = reason(deciding);
        let known = ["OK", "MEMBER_REQUIRED", "ACCESS_REQUEST_SETTLED"];
        assert!(known.contains(&answer.as_str()), "{round}: {answer}");
        assert!(roles(&fixture, &ada, &root).await.is_empty(), "{round}: {answer}");
        let state = row(&fixture, &request.id).await.state;
        assert_ne!(state, access_request::State::Pending, "{round}: {answer}");
        fixture.grant(&ada, id(&root), &["user"]).await;
    }
}

async fn a_demoted_approver_decides_nothing_afterwards(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = root_of(&fixture, "ABC Holdings").await;
    let decider = fixture.member("decider@example.com", &root, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    for round in 0..fixture.test_infra.rounds() {
        let request = ask(&ada, &root, "approver").await.unwrap();
        // If the decision is visible in the demotion's transaction, it was committed before.
        let demotion = async {
            let tx = fixture.service.database.begin().await.unwrap();
            membership_role::Entity::delete_many()
                .filter(membership_role::Column::SubjectId.eq(decider.id))
                .exec(&*tx)
                .await
                .unwrap();
            let found =
                access_request::Entity::find_by_id(id(&request.id)).one(&*tx).await.unwrap();
            tx.commit().await.unwrap();
            found.unwrap().state
        };
        let held = format!("membership_roles WHERE subject_id = '{}'", decider.id);
        let both = async { tokio::join!(approve(&decider, &request.id), demotion) };
        let (answer, before) = fixture.meet(round, &held, both).await;
        let state = row(&fixture, &request.id).await.state;
        let answer = reason(answer);
        assert_eq!(state, before, "{round}: decided after the demotion, {answer}");
        assert_eq!(answer == "OK", state == access_request::State::Approved, "{round}: {answer}");
        if answer != "OK" {
            withdraw(&ada, &request.id).await.unwrap();
        }
        demote(&fixture, &ada, &root).await;
        fixture.grant(&ada, id(&root), &["user"]).await;
        fixture.grant(&decider, id(&root), &["admin"]).await;
    }
}

/// Otherwise nobody could approve the request.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_role_that_is_being_deleted_cannot_be_requested() {
    let fixture = TestService::set(TestInfra::postgres().await).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let request = CreateRoleRequest {
        organisation_id: root.clone(),
        key: "clerk".to_owned(),
        permissions: vec!["members.read".to_owned()],
        ..Default::default()
    };
    owner.roles().create_role(request).await.unwrap();
    let (database, root_id) = (fixture.service.database.clone(), id(&root));
    let tx = testkit::begin_blocking(&database).await;
    lock_roles(&tx, root_id, true).await.unwrap();
    let asking = tokio::spawn(async move { ask(&ada, &root, "clerk").await });
    testkit::until_waiting(&database, 1).await;
    let deletion = role::Entity::delete_many().filter(role::Column::OwnerId.eq(root_id));
    deletion.exec(&*tx).await.unwrap();
    tx.commit().await.unwrap();
    assert_eq!(violations(asking.await.unwrap()), ["role"]);
}
