//! Changes that are repeated after a restore.

use kernel::Duration;

use super::*;
use crate::{Replay, testing::OWNER};

testkit::on_both_databases!(each_lost_change_is_repeated_once);

async fn each_lost_change_is_repeated_once(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let infra = &fixture.test_infra.infra;
    let directory: Uuid = scene.directory.id.parse().unwrap();
    let ada: Uuid = fixture.id_of(STAFF.0).await.parse().unwrap();
    let bob_id = scene.create(identified(BOB, ANN)).await;
    let bob: Uuid = bob_id.parse().unwrap();
    let request = CreateServiceAccountRequest {
        name: "robot".to_owned(),
        scopes: vec!["users.read".to_owned(), "users.suspend".to_owned()],
        ..Default::default()
    };
    let created = scene.owner.service_accounts().create_service_account(request).await.unwrap();
    let robot: Uuid = created.into_inner().service_account.unwrap().id.parse().unwrap();
    fixture.pass(Duration::seconds(1));
    let at = infra.clock.now();
    fixture.pass(Duration::seconds(1));

    let dry = Replay::open(infra, true).await.unwrap();
    let real = Replay::open(infra, false).await.unwrap();
    macro_rules! once {
        ($($change:tt)*) => {
            for (replay, is_due) in [(&dry, true), (&real, true), (&real, false)] {
                assert_eq!(Box::pin(replay.$($change)*).await.unwrap(), is_due);
            }
        };
    }

    fixture.sign_in(STAFF).await.unwrap();
    once!(force_password_reset(ada, at));
    assert_eq!(reason(fixture.sign_in(STAFF).await), "CREDENTIALS_INVALID");
    assert!(!real.force_password_reset(bob, at).await.unwrap());

    // A newer password stays, and so does that of the platform owner.
    assert!(!real.remove_password(ada, at).await.unwrap());
    fixture.pass(Duration::seconds(1));
    let linked_at = infra.clock.now();
    let owner: Uuid = fixture.id_of(OWNER.0).await.parse().unwrap();
    assert!(!real.remove_password(owner, linked_at).await.unwrap());
    once!(remove_password(ada, linked_at));
    assert_eq!(scene.user(&ada.to_string()).await.has_password, Some(false));

    // The deactivation outlasts other changes, and the directory can lift it.
    once!(deactivate(bob, directory));
    assert_eq!(scene.patch(&bob_id, json!({"displayName": "Bob"})).await, 200);
    assert_eq!(scene.user(&bob_id).await.status(), UserStatus::Suspended);
    scene.set_active(&bob_id, true).await;
    assert_eq!(scene.user(&bob_id).await.status(), UserStatus::Active);
    once!(deactivate(ada, directory));
    once!(suspend(bob));
    once!(erase(bob));
    let unknown = Box::pin(dry.erase(Uuid::max())).await.unwrap_err();
    assert!(unknown.message().contains("usher users erase"), "{unknown}");
    assert!(!real.has(bob).await.unwrap() && real.has(ada).await.unwrap());

    once!(revoke_scim_tokens(directory, at));
    assert_eq!(scene.get("/Users").await.0, 401);
    scene.rotate(&scene.directory.id, None).await;
    assert!(!real.revoke_scim_tokens(directory, at).await.unwrap());
    once!(delete_directory(directory));

    once!(remove_scope(robot, "users.suspend"));
    assert!(dry.remove_scope(robot, "users.read").await.unwrap());
    once!(disable_service_account(robot));
    once!(delete_service_account(robot));
}
