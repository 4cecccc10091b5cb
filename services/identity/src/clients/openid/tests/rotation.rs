//! Refresh tokens that are used more than once.

use kernel::Duration;
use sea_orm::{ConnectionTrait as _, EntityTrait as _};
use testkit::race;

use super::*;
use crate::entity::client_session;

testkit::on_both_databases!(
    parallel_refreshes_get_one_successor,
    #[long_on_postgres]
    a_lost_response_can_be_retried_for_a_day,
    #[long_on_postgres]
    a_displaced_token_ends_the_grant,
    #[long_on_postgres]
    a_stale_tab_ends_nothing_for_a_minute,
    a_rotation_by_0_4_0_can_be_retried,
);

const ENDED: [&str; 2] = ["TOKEN_INVALID", "GRANT_INVALID"];

async fn rotate(scene: &Scene, tokens: &IssueTokensResponse) -> IssueTokensResponse {
    scene.issue(refresh(&tokens.refresh_token)).await.unwrap()
}

async fn assert_refused(scene: &Scene, tokens: &IssueTokensResponse) {
    assert_eq!(reason(scene.issue(refresh(&tokens.refresh_token)).await), "GRANT_INVALID");
}

async fn parallel_refreshes_get_one_successor(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let tokens = scene.sign_in("openid").await;
    let open_id = scene.fixture.open_id();
    let mut newest = tokens.refresh_token.clone();
    // The second round is a late retry.
    for _ in 0..2 {
        let successors = race(10, |_| {
            let mut open_id = open_id.clone();
            let request = refresh(&tokens.refresh_token);
            async move { open_id.issue_tokens(request).await.unwrap().into_inner().refresh_token }
        });
        let successors = successors.await;
        assert_ne!(successors[0], newest);
        assert!(successors.iter().all(|it| *it == successors[0]), "{successors:?}");
        newest.clone_from(&successors[0]);
        scene.fixture.pass(Duration::seconds(65));
    }
    scene.issue(refresh(&newest)).await.unwrap();
}

async fn a_lost_response_can_be_retried_for_a_day(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let first = scene.sign_in("openid offline_access").await;
    let mut lost = rotate(&scene, &first).await;
    for (seconds, is_same) in [(59, true), (1, false), (59, true), (86_221, false)] {
        scene.fixture.pass(Duration::seconds(seconds));
        let retried = rotate(&scene, &first).await;
        assert_eq!(retried.refresh_token == lost.refresh_token, is_same, "{seconds}");
        lost = retried;
    }
    // Retries do not prolong the day.
    scene.fixture.pass(Duration::minutes(1));
    assert_refused(&scene, &first).await;
    assert_eq!(scene.use_both(&lost).await, ENDED);
}

async fn a_displaced_token_ends_the_grant(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for rotations in 0..3 {
        let first = scene.sign_in("openid").await;
        let displaced = rotate(&scene, &first).await;
        scene.fixture.pass(Duration::seconds(65));
        let mut newest = rotate(&scene, &first).await;
        for _ in 0..rotations {
            newest = rotate(&scene, &newest).await;
        }
        assert_refused(&scene, &displaced).await;
        assert_eq!(scene.use_both(&newest).await, ENDED);
    }
}

async fn a_stale_tab_ends_nothing_for_a_minute(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let stale = scene.sign_in("openid").await;
    let mut newest = rotate(&scene, &stale).await;
    scene.fixture.pass(Duration::seconds(59));
    for _ in 0..8 {
        newest = rotate(&scene, &newest).await;
        assert_refused(&scene, &stale).await;
    }
    scene.user_info(&newest.access_token).await.unwrap();
    let row = client_session::Entity::find().one(scene.fixture.database.read()).await;
    assert!(row.unwrap().unwrap().refresh_history.len() < 300);

    // The minute counts from its own rotation, not from the last one.
    scene.fixture.pass(Duration::seconds(1));
    assert_refused(&scene, &stale).await;
    assert_eq!(scene.use_both(&newest).await, ENDED);
}

async fn a_rotation_by_0_4_0_can_be_retried(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let first = scene.sign_in("openid").await;
    let second = rotate(&scene, &first).await;
    let rotation = "UPDATE client_sessions SET generation = generation + 1";
    scene.fixture.database.write().execute_unprepared(rotation).await.unwrap();
    assert_refused(&scene, &first).await;
    scene.fixture.pass(Duration::seconds(65));
    assert_eq!(scene.use_both(&rotate(&scene, &second).await).await, ["OK", "OK"]);
}
