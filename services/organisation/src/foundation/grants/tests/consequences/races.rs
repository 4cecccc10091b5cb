//! Each path that settles an invitation, against its acceptance.

use sea_orm::ConnectionTrait as _;
use testkit::{TestInfra, until_waiting};

use super::{Scene, outcome};
use crate::{
    invitations::tests::accept,
    testing::{TestService, reason},
};

/// The steps that prepare a path, and the path.
const PATHS: &[(&str, &str)] = &[
    ("add user, wiki grant user, invite approver", "set roles approver"),
    ("add user, invite user with editor", "wiki grant editor"),
    ("add user, wiki grant user, suspend, invite approver, set roles approver", "resume"),
    ("invite approver, import approver", "timer settlements"),
];

/// Both wait behind a locked row, in a known order. A path that locked the member first would deadlock.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_grant_and_an_acceptance_settle_an_invitation_once() {
    let mut fixture = TestService::of_depth(TestInfra::postgres().await, 3).await;
    fixture.serve_only_rpcs().await;
    fixture.platform_owner().await;
    let database = &fixture.service.database;
    let cases = PATHS.iter().flat_map(|path| [(path, true), (path, false)]);
    for (number, (&(given, path), is_path_first)) in cases.enumerate() {
        let mut scene = Scene::new(&fixture, number).await;
        for step in given.split(", ") {
            Box::pin(scene.run(step)).await.unwrap();
        }
        let ada = scene.member.clone();
        let id = scene.id("invitation");
        let start = outcome::start(&fixture).await.unwrap();

        let tx = testkit::begin_blocking(database).await;
        let lock = format!("SELECT 1 FROM invitations WHERE id = '{id}' FOR UPDATE");
        tx.execute_unprepared(&lock).await.unwrap();
        let granting = async {
            until_waiting(database, i64::from(!is_path_first)).await;
            Box::pin(scene.run(path)).await
        };
        let accepting = async {
            until_waiting(database, i64::from(is_path_first)).await;
            reason(accept(&ada, &id).await)
        };
        let unlock = async {
            until_waiting(database, 2).await;
            let lock = format!(
                "SELECT 1 FROM memberships WHERE subject_id = '{}' FOR UPDATE NOWAIT",
                ada.id
            );
            tx.execute_unprepared(&lock).await.expect("nobody has locked the member yet");
            tx.commit().await.unwrap();
        };
        let (granted, accepted, ()) = tokio::join!(granting, accepting, unlock);

        granted.expect(path);
        let is_early = path == "resume" && !is_path_first;
        assert_eq!(accepted, if is_early { "MEMBERSHIP_SUSPENDED" } else { "OK" }, "{path}");
        let lines = outcome::read(&scene, start).await.unwrap();
        let count = |text| lines.iter().filter(|line| line.contains(text)).count();
        assert_eq!(["invitation.settled", "invitation Accepted"].map(count), [1, 1], "{lines:#?}");
    }
}
