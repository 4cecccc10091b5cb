//! Earlier releases run beside this one, or have changed the tables after a rollback.

use super::*;
use crate::entity::{
    scim_user::exact_hash,
    user::{Cause, Column},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_deactivation_by_an_earlier_release_does_not_rebind,
    #[long_on_postgres]
    an_address_as_subject_ends_after_a_rename_by_the_last_release,
    the_upgrade_counts_an_account_as_in_use_that_an_import_has_joined,
    the_end_of_a_link_revives_no_passkey,
    an_older_release_leaves_no_way_in_for_an_intruder_or_a_leaver,
);

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn no_active_user_starts_to_wait_while_the_last_release_runs() {
    let scene = Scene::set(TestInfra::postgres().await).await;
    let set_heartbeat = async |age: u32| {
        let time = format!("extract(epoch FROM now())::bigint - {age}");
        scene.execute(&format!("SELECT setval('heartbeat_0_6', {time})")).await;
    };
    let bob = scene.employ(BOB, "bob", "b").await;
    set_heartbeat(0).await;
    let refused = scene.answer(request(&scene.token, "POST /Users", &named(ADA))).await;
    assert_eq!(refused.status, 503);
    assert!(refused.retry_after_seconds > 0);
    assert_eq!(scene.get("/Users").await.1["totalResults"], 1);
    scene.employ(RAY, "ray", "r").await;

    let leaver = scene.create(inactive(ADA)).await;
    assert_eq!(scene.set_active(&bob, false).await, 200);
    for (user, account) in [(&leaver, &scene.ada), (&bob, &bob)] {
        assert!(scene.is_suspended(account).await);
        assert_eq!(scene.set_active(user, true).await, 503);
    }
    set_heartbeat(61).await;
    assert_eq!(scene.set_active(&leaver, true).await, 200);
}

async fn a_deactivation_by_an_earlier_release_does_not_rebind(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, "ann").await;
    assert_eq!(scene.patch(&ann, json!({"externalId": ALAN, "active": false})).await, 200);
    scene.store(&ann, Column::LeaverExternalIdHash, Expr::value(exact_hash(ALAN))).await;
    assert_eq!(scene.set_active(&ann, true).await, 200);
    assert!(scene.is_suspended(&ann).await);
}

async fn an_address_as_subject_ends_after_a_rename_by_the_last_release(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.execute("UPDATE directories SET refuses_address_subjects = false").await;
    let ann = scene.employ(BOB, ANN, BOB).await;
    scene.patch(&ann, named(NEW)).await;
    scene.store(&ann, Column::DirectorySubject, Expr::value(BOB)).await;
    let alan = scene.create(identified(BOB, ALAN)).await;
    assert_eq!(scene.sso(BOB, BOB).await, alan);
}

async fn the_upgrade_counts_an_account_as_in_use_that_an_import_has_joined(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.create(named(BOB)).await;
    let ray = scene.create(named(RAY)).await;
    scene
        .execute(&format!(
            "INSERT INTO imported_people (subject_hash, source, user_id, email_hash, account_hash) \
            SELECT user_name_hash, 'old', id, user_name_hash, user_name_hash \
            FROM users JOIN scim_users ON user_id = id WHERE email = '{BOB}'"
        ))
        .await;
    let step = include_str!("../../../migration/format_7.sql").split(';');
    for backfill in step.filter(|statement| statement.contains("UPDATE users")) {
        scene.execute(backfill).await;
    }
    assert_eq!(scene.sso("bob or his successor", BOB).await, REUSED);
    assert_eq!(scene.sso("ray", RAY).await, ray);
}

async fn the_end_of_a_link_revives_no_passkey(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.fixture.make_passwordless(ADA).await;
    let id = scene.adopt_ada(ANN).await;
    // Usher 0.4.0 links the account after a rollback.
    let directory = kernel::parse_id(&scene.directory.id).unwrap();
    scene.store(&id, Column::DirectorySubject, Expr::value("ada")).await;
    scene.store(&id, Column::DirectoryId, Expr::value(directory)).await;
    assert_eq!(scene.user(&id).await.password_since, None);
    scene.unlink(&id).await;
    assert!(!scene.user(&id).await.is_passwordless());
}

async fn an_older_release_leaves_no_way_in_for_an_intruder_or_a_leaver(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let id = scene.adopt_ada(ANN).await;
    fixture.give_linked_identity(ADA).await;
    // Usher 0.4.0 resets the password.
    let later = fixture.test_infra.infra.clock.now() + kernel::Duration::seconds(1);
    scene.store(&id, Column::PasswordChangedAt, Expr::value(later)).await;
    assert_eq!(fixture.linked_identity_count().await, 0);

    // It suspends and reactivates the account.
    fixture.make_passwordless(ADA).await;
    fixture.give_linked_identity(ADA).await;
    for (cause, keeps_them) in [(Cause::Administrator, true), (Cause::Directory, false)] {
        for causes in [cause as i32, 0] {
            scene.store(&id, Column::SuspensionCauses, Expr::value(causes)).await;
        }
        assert_eq!(fixture.linked_identity_count().await, u64::from(keeps_them));
        assert_eq!(scene.user(&id).await.is_passwordless(), keeps_them);
    }
}
