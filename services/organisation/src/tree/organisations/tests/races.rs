use api::organisation::v1::*;
use kernel::Uuid;
use sea_orm::{
    EntityTrait as _, QuerySelect as _,
    sea_query::{LockBehavior, LockType},
};
use testkit::TestInfra;

use super::{deep, move_organisation, preview};
use crate::{
    entity::{ancestor, organisation::lock_roles},
    testing::reason,
};

testkit::on_both_databases!(
    if_two_moves_would_make_a_cycle_only_one_succeeds,
    a_simultaneous_move_and_creation_keep_the_tree_consistent,
);

/// Rows that include the lock of each root's tree.
const TREE: &str = "organisation_ancestors WHERE distance = 1";

async fn if_two_moves_would_make_a_cycle_only_one_succeeds(test_infra: TestInfra) {
    let (fixture, platform, north, _) = deep(test_infra).await;
    let pair = [
        fixture.organisation(&platform, "A", &north).await,
        fixture.organisation(&platform, "B", &north).await,
    ];
    for round in 0..fixture.test_infra.rounds() {
        let mut moves = Vec::new();
        for (id, to) in [(0, 1), (1, 0)] {
            let etag = preview(&platform, &pair[id], &pair[to]).await.unwrap().etag;
            moves.push((pair[id].clone(), pair[to].clone(), etag));
        }
        let answers = testkit::race(2, |index| {
            let (who, (id, to, etag)) = (platform.clone(), moves[index].clone());
            async move { reason(move_organisation(&who, &id, &to, &etag).await) }
        });
        let answers = fixture.meet(round, TREE, answers).await;
        let mut sorted = answers.clone();
        sorted.sort();
        assert_eq!(sorted, ["MOVE_POINTLESS", "OK"], "round {round}");
        fixture.check_tree().await;
        let (id, ..) = &moves[answers.iter().position(|answer| answer == "OK").unwrap()];
        let back = preview(&platform, id, &north).await.unwrap().etag;
        move_organisation(&platform, id, &north, &back).await.unwrap();
    }
}

async fn a_simultaneous_move_and_creation_keep_the_tree_consistent(test_infra: TestInfra) {
    let (fixture, platform, north, south) = deep(test_infra).await;
    let trust = fixture.organisation(&platform, "Trust", &north).await;
    let school = fixture.organisation(&platform, "School", &trust).await;
    let (mut at, mut other) = (north, south);
    for round in 0..fixture.test_infra.rounds() {
        // In the round in which both calls wait for the lock, the creation waits behind the move.
        let is_move_first = round == 0 && fixture.test_infra.is_on_postgres();
        let etag = preview(&platform, &trust, &other).await.unwrap().etag;
        let answers = testkit::race(2, |index| {
            let (who, trust, school) = (platform.clone(), trust.clone(), school.clone());
            let (other, etag) = (other.clone(), etag.clone());
            let database = fixture.service.database.clone();
            async move {
                if index == 0 {
                    return reason(move_organisation(&who, &trust, &other, &etag).await);
                }
                if is_move_first {
                    testkit::until_waiting(&database, 1).await;
                }
                let request = CreateOrganisationRequest {
                    display_name: format!("Class {round}"),
                    parent_id: school,
                    ..Default::default()
                };
                reason(who.organisations().create_organisation(request).await)
            }
        });
        let answers = fixture.meet(round, TREE, answers).await;
        assert_eq!(answers[1], "OK", "round {round}");
        match answers[0].as_str() {
            "OK" => std::mem::swap(&mut at, &mut other),
            refused if is_move_first => panic!("the move was first, and got {refused}"),
            // The new organisation was created first, so the preview is out of date.
            refused => assert_eq!(refused, "ETAG_MISMATCH", "round {round}"),
        }
        fixture.check_tree().await;
    }
}

/// Otherwise the call could give a built-in role while the new root replaces it.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_call_that_waits_for_a_move_locks_the_roles_of_the_new_root() {
    let (fixture, platform, north, south) = deep(TestInfra::postgres().await).await;
    let school = fixture.organisation(&platform, "School", &north).await;
    let etag = preview(&platform, &school, &south).await.unwrap().etag;
    let [id, new_root] = [&school, &south].map(|id| id.parse::<Uuid>().unwrap());
    let database = fixture.service.database.clone();
    // The move and the call queue up for the roles of the old root, in this order.
    let tx = testkit::begin_blocking(&database).await;
    lock_roles(&tx, id, true).await.unwrap();
    let moving =
        tokio::spawn(async move { move_organisation(&platform, &school, &south, &etag).await });
    testkit::until_waiting(&database, 1).await;
    let giving = tokio::spawn({
        let database = database.clone();
        async move {
            let tx = database.begin().await.unwrap();
            lock_roles(&tx, id, false).await.unwrap();
            tx
        }
    });
    testkit::until_waiting(&database, 2).await;
    tx.commit().await.unwrap();
    moving.await.unwrap().unwrap();

    let giving = giving.await.unwrap();
    let unlocked = ancestor::Entity::find_by_id((new_root, new_root))
        .lock_with_behavior(LockType::NoKeyUpdate, LockBehavior::SkipLocked)
        .one(database.read())
        .await;
    assert_eq!(unlocked.unwrap(), None);
    giving.commit().await.unwrap();
}
