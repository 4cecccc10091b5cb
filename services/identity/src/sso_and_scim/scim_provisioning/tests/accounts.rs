use api::{identity::v1::*, organisation::v1::UnusedUser};
use kernel::Duration;
use sea_orm::sea_query::Expr;
use serde_json::json;
use testkit::{TestInfra, race};

use super::{BOB, Scene, conflicts::UUID, named, request};
use crate::{
    entity::user::Column,
    testing::{OWNER, STAFF, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_provisioned_user_is_active_and_their_name_follows,
    users_are_unique_and_listed_in_the_order_of_creation,
    scim_refuses_foreign_unproven_and_owner_accounts,
    #[long_on_postgres]
    an_invited_account_is_adopted_and_not_swept_away,
    #[long_on_postgres]
    an_adopted_account_keeps_its_password_and_address,
    #[long_on_postgres]
    the_address_follows_but_not_to_a_deleted_name,
    at_a_dropped_domain_a_directory_only_deactivates,
    each_cause_of_a_suspension_is_lifted_by_its_author,
    #[long_on_postgres]
    delete_keeps_the_account_and_erasure_removes_the_record,
    #[long_on_postgres]
    a_deleted_directory_leaves_its_deactivations_to_staff,
    #[long_on_postgres]
    the_time_of_a_deactivation_outlasts_it,
    #[long_on_postgres]
    only_a_lost_suspension_is_repeated_and_with_its_cause,
    #[long_on_postgres]
    a_reused_address_does_not_revive_a_deleted_user,
    #[long_on_postgres]
    a_reactivation_revives_no_password_and_serves_no_successor,
);

async fn suspend(scene: &Scene, id: &str) {
    let request = SuspendUserRequest { id: id.to_owned() };
    scene.fixture.manager().users().suspend_user(request).await.unwrap();
}

pub(super) async fn unlink(scene: &Scene, id: &str) {
    let request = RemoveDirectoryIdentityRequest { user_id: id.to_owned() };
    scene.fixture.manager().directories().remove_directory_identity(request).await.unwrap();
}

async fn resume(scene: &Scene, id: &str) -> String {
    let request = ResumeUserRequest { id: id.to_owned() };
    reason(scene.fixture.manager().users().resume_user(request).await)
}

async fn a_provisioned_user_is_active_and_their_name_follows(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let sent = json!({
        "userName": "Bob",
        "displayName": "Bob Ray",
        "emails": [{"value": "bob@home.example", "primary": true}, {"value": "BOB@staff.example"}],
        "phoneNumbers": [{"value": "+49 30 901820"}],
    });
    let id = scene.create(sent.clone()).await;
    let bob = scene.user(&id).await;
    assert_eq!((&*bob.email, &*bob.display_name, &*bob.phone), (BOB, "Bob Ray", ""));
    assert_eq!((bob.status(), bob.has_password), (UserStatus::Active, Some(false)));
    assert_eq!(bob.provisioned_by_id, scene.directory.id);
    assert_eq!(scene.get(&format!("/Users/{id}")).await.1["emails"], sent["emails"]);

    scene.store(&id, Column::DisplayName, Expr::value("Bobby")).await;
    assert_eq!(scene.send(&format!("PUT /Users/{id}"), sent).await.0, 200);
    assert_eq!(scene.user(&id).await.display_name, "Bobby", "an edited name stays");
    assert_eq!(scene.patch(&id, json!({"displayName": "Bob King"})).await, 200);
    let renamed = scene.user(&id).await;
    assert_eq!(renamed.display_name, "Bob King");
    assert_ne!(renamed.updated_at, bob.updated_at, "even if the clock has not advanced");
    assert_eq!(scene.changes(&id).await, ["Updated provisioned_by_id", "Updated display_name"]);
}

async fn users_are_unique_and_listed_in_the_order_of_creation(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let answers = race(3, |_| {
        let mut client = scene.fixture.scim();
        let request = request(&scene.token, "POST /Users", &named(BOB));
        async move { client.answer_scim_request(request).await.unwrap().into_inner().status }
    });
    let mut statuses = answers.await;
    statuses.sort_unstable();
    assert_eq!(statuses, [201, 409, 409]);
    for (user_name, email, taken) in
        [("BOB@staff.example", "eve@staff.example", "this userName."), ("eve", BOB, "this email")]
    {
        let body = json!({"userName": user_name, "emails": [{"value": email}]});
        let (status, error) = scene.send("POST /Users", body).await;
        assert_eq!((status, &error["scimType"]), (409, &json!("uniqueness")));
        assert!(scene.detail().await.contains(taken));
        assert_eq!(scene.conflict().await, scene.fixture.id_of(BOB).await);
    }
    let emails = json!([{"value": STAFF.0}]);
    let ada = json!({"userName": "ada", "externalId": "A1", "emails": emails, "active": false});
    let ada = scene.create(ada).await;

    for (query, total) in [
        ("startIndex=2&count=1", 2),
        ("filter=userName+eq+%22ADA%22", 1),
        ("filter=externalId+eq+%22A1%22", 1),
        ("filter=emails.value+eq+%22Ada@staff.example%22", 1),
        ("filter=active+eq+false", 1),
    ] {
        let found = scene.get(&format!("/Users?{query}")).await.1;
        assert_eq!(found["totalResults"], total, "{query}");
        assert_eq!(found["Resources"][0]["id"], ada, "{query}");
    }
    let status = scene.status().await;
    assert_eq!((status.active_users, status.inactive_users), (1, 1));
}

async fn scim_refuses_foreign_unproven_and_owner_accounts(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for foreign in ["bob@foreign.example", "bob@sub.staff.example", "bob"] {
        let (status, error) = scene.send("POST /Users", named(foreign)).await;
        assert_eq!((status, &error["scimType"]), (400, &json!("invalidValue")));
    }
    scene.set_domains(&["staff.example", "example.com"]).await;
    assert_eq!(scene.send("POST /Users", named(OWNER.0)).await.0, 403);
    assert_eq!(scene.conflict().await, scene.fixture.id_of(OWNER.0).await);

    let ada = scene.fixture.id_of(STAFF.0).await;
    scene.store(&ada, Column::IsEmailUnverified, Expr::value(true)).await;
    let (status, error) = scene.send("POST /Users", named(STAFF.0)).await;
    assert_eq!((status, scene.conflict().await), (409, ada.clone()));
    assert!(!error.to_string().contains(&ada), "only the platform owner is told");
    scene.store(&ada, Column::IsEmailUnverified, Expr::value(false)).await;
    scene.store(&ada, Column::FormerEmail, Expr::value("ada@old.example")).await;
    assert_eq!(scene.send("POST /Users", named(STAFF.0)).await.0, 409);
    assert_eq!(scene.get("/Users").await.1["totalResults"], 0);
}

async fn an_invited_account_is_adopted_and_not_swept_away(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.invite(BOB).await;
    assert_eq!(scene.create(named(BOB)).await, id);
    let unused = UnusedUser { user_id: id.clone(), ..Default::default() };
    scene.fixture.organisations().unused.insert(id.clone(), unused);
    scene.fixture.pass(Duration::hours(2));
    let request = DisposeUnusedUsersRequest { dry_run: false };
    let swept = scene.fixture.manager().users().dispose_unused_users(request).await.unwrap();
    assert_eq!(swept.into_inner(), DisposeUnusedUsersResponse::default());
    let bob = scene.user(&id).await;
    assert_eq!((bob.status(), bob.has_password), (UserStatus::Active, Some(false)));
}

async fn an_adopted_account_keeps_its_password_and_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(named(STAFF.0)).await;
    assert_eq!(id, scene.fixture.id_of(STAFF.0).await);
    assert!(scene.detail().await.contains("adopted"));
    for email in [BOB, "ada@foreign.example"] {
        assert_eq!(scene.patch(&id, named(email)).await, 200);
        assert!(scene.detail().await.contains("has a password"));
    }
    let tokens = scene.fixture.sign_in(STAFF).await.unwrap().tokens.unwrap();

    // A dispute is no obstacle to a deactivation.
    scene.store(&id, Column::FormerEmail, Expr::value("ada@old.example")).await;
    assert_eq!(scene.set_active(&id, false).await, 200);
    let mut users = scene.fixture.caller(&tokens.access_token).users();
    assert!(users.get_current_user(GetCurrentUserRequest::default()).await.is_err());
    assert_eq!(scene.set_active(&id, true).await, 200);
    let refresh = RefreshSessionRequest { refresh_token: tokens.refresh_token };
    let refreshed = scene.fixture.sessions().refresh_session(refresh).await;
    assert_eq!(reason(refreshed), "REFRESH_TOKEN_INVALID");
}

async fn the_address_follows_but_not_to_a_deleted_name(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(named(BOB)).await;
    assert_eq!(scene.patch(&id, named("bob@foreign.example")).await, 400);
    assert_eq!(scene.patch(&id, named(STAFF.0)).await, 409);
    assert_eq!(scene.conflict().await, scene.fixture.id_of(STAFF.0).await);
    assert_eq!(scene.get(&format!("/Users/{id}")).await.1["userName"], BOB);

    let deleted = format!("{}{BOB}", "0f".repeat(16));
    assert_eq!(scene.patch(&id, named(&deleted)).await, 200);
    scene.create(named("eve@staff.example")).await;
    for user_name in [&*deleted, "bob@foreign.example", "ray@staff.example", "eve@staff.example"] {
        assert_eq!(scene.patch(&id, json!({"userName": user_name, "active": false})).await, 200);
        let bob = scene.user(&id).await;
        assert_eq!((&*bob.email, bob.status()), (BOB, UserStatus::Suspended), "{user_name}");
    }

    scene.invite("ray@staff.example").await;
    assert_eq!(scene.set_active(&id, true).await, 200);
    assert_eq!(scene.user(&id).await.email, "ray@staff.example");
    assert_eq!(scene.changes(&id).await[1..], ["Suspended", "Email email", "Resumed"]);
}

async fn at_a_dropped_domain_a_directory_only_deactivates(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(named(BOB)).await;
    let ada = scene.create(named(STAFF.0)).await;
    let eve = scene.create(named("eve@staff.example")).await;
    unlink(&scene, &eve).await;
    assert_eq!(scene.user(&eve).await.provisioned_by_id, scene.directory.id);
    scene.set_domains(&["new.example"]).await;
    assert_eq!(scene.get(&format!("/Users/{id}")).await.0, 200);
    assert_eq!(scene.patch(&id, named("bob@new.example")).await, 403);
    for leaver in [&id, &ada] {
        assert_eq!(scene.set_active(leaver, false).await, 200);
        assert_eq!(scene.user(leaver).await.status(), UserStatus::Suspended);
    }
    unlink(&scene, &id).await;
    assert_eq!(resume(&scene, &id).await, "OK");
    assert_eq!(scene.set_active(&id, false).await, 200);
    assert_eq!(scene.user(&id).await.status(), UserStatus::Active, "it is separated");

    unlink(&scene, &eve).await;
    assert_eq!(scene.user(&eve).await.provisioned_by_id, "");

    let other = scene.other_directory("staff.example").await;
    assert_eq!(scene.send_with(&other, "POST /Users", named(BOB)).await.0, 201);
    let adopted = scene.user(&id).await;
    assert_eq!(scene.delete(&id).await, 204);
    assert_eq!(scene.user(&id).await, adopted);
    assert_eq!(scene.changes(&id).await[1..], ["Suspended"]);
}

async fn each_cause_of_a_suspension_is_lifted_by_its_author(test_infra: TestInfra) {
    use SuspensionCause::{Administrator, Directory};

    let scene = Scene::set(test_infra).await;
    let id = scene.create(named(BOB)).await;
    let orders = [[Administrator, Directory], [Directory, Administrator]];
    for (added, lifted) in orders.into_iter().flat_map(|first| orders.map(|then| (first, then))) {
        for cause in added {
            match cause {
                Administrator => suspend(&scene, &id).await,
                _ => assert_eq!(scene.set_active(&id, false).await, 200),
            }
        }
        let mut left = vec![Administrator, Directory];
        for cause in lifted {
            assert_eq!(Vec::from_iter(scene.user(&id).await.suspension_causes()), left);
            match cause {
                Administrator => assert_eq!(resume(&scene, &id).await, "OK"),
                _ => assert_eq!(scene.set_active(&id, true).await, 200),
            }
            left.retain(|it| *it != cause);
            assert_eq!(scene.user(&id).await.status() == UserStatus::Active, left.is_empty());
        }
    }
    assert_eq!(scene.changes(&id).await[1..], ["Suspended", "Resumed"].repeat(4));

    scene.set_active(&id, false).await;
    assert_eq!(scene.detail().await, "The account was deactivated.");
    assert_eq!(resume(&scene, &id).await, "DEACTIVATED_BY_DIRECTORY");
    // Usher 0.2.0 suspends without a cause.
    scene.store(&id, Column::SuspensionCauses, Expr::value(0)).await;
    scene.set_active(&id, false).await;
    scene.set_active(&id, true).await;
    assert_eq!(
        scene.detail().await,
        "The account stays suspended until an administrator resumes it."
    );
    assert_eq!(Vec::from_iter(scene.user(&id).await.suspension_causes()), [Administrator]);
}

async fn the_time_of_a_deactivation_outlasts_it(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(named(BOB)).await;
    suspend(&scene, &id).await;
    assert_eq!(scene.user(&id).await.deactivated_at, None);
    scene.set_active(&id, false).await;
    let deactivated = scene.user(&id).await;
    resume(&scene, &id).await;
    scene.set_active(&id, true).await;
    assert_eq!(scene.user(&id).await.deactivated_at, deactivated.updated_at);
}

async fn delete_keeps_the_account_and_erasure_removes_the_record(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(named(BOB)).await;
    let unused = UnusedUser { user_id: id.clone(), ..Default::default() };
    scene.fixture.organisations().unused.insert(id.clone(), unused);
    assert_eq!([scene.delete(&id).await, scene.delete(&id).await], [204, 404]);
    let bob = scene.user(&id).await;
    assert_eq!((&*bob.email, bob.status()), (BOB, UserStatus::Suspended));
    assert_eq!(scene.create(named(BOB)).await, id);
    assert_eq!(scene.user(&id).await.status(), UserStatus::Active);

    let request = EraseUserRequest { id: id.clone(), ..Default::default() };
    scene.fixture.manager().users().erase_user(request).await.unwrap();
    assert_eq!(scene.get("/Users").await.1["totalResults"], 0);
}

async fn a_deleted_directory_leaves_its_deactivations_to_staff(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(json!({"userName": BOB, "active": false})).await;
    let eve = scene
        .create(json!({"userName": "eve@staff.example", "externalId": UUID, "active": false}))
        .await;
    let request = DeleteDirectoryRequest { id: scene.directory.id.clone() };
    scene.owner.directories().delete_directory(request).await.unwrap();
    assert_eq!(scene.get("/Users").await.0, 401);
    assert_eq!(scene.user(&bob).await.provisioned_by_id, "");
    assert_eq!(resume(&scene, &bob).await, "OK");

    let successor = scene.other_directory("staff.example").await;
    for (external_id, status) in [("hire", 409), (UUID, 201)] {
        let sent = json!({"userName": "eve@staff.example", "externalId": external_id});
        assert_eq!(scene.send_with(&successor, "POST /Users", sent).await.0, status);
    }
    assert_eq!(scene.user(&eve).await.status(), UserStatus::Suspended);
}

async fn a_reused_address_does_not_revive_a_deleted_user(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = |external_id: &str| json!({"userName": STAFF.0, "externalId": external_id});
    let stable = "00ub0oNGTSWTBKOLGLNR";
    let id = scene.create(ada(stable)).await;
    scene.store(&id, Column::RecoveryEmail, Expr::value("ada@home.example")).await;
    assert_eq!(scene.delete(&id).await, 204);
    let left = scene.user(&id).await;
    assert_eq!((left.has_password, &*left.recovery_email), (Some(false), ""));
    for another in [ada("2"), named(STAFF.0)] {
        assert_eq!(scene.send("POST /Users", another).await.0, 409);
        assert!(scene.detail().await.contains("resolve the conflict"));
        assert_eq!(scene.conflict().await, id);
    }
    assert_eq!(scene.create(ada(stable)).await, id);
    assert_eq!(scene.patch(&id, named(BOB)).await, 200);
    assert!(scene.detail().await.contains("until it is linked"));
    assert_eq!(scene.user(&id).await.email, STAFF.0, "another mailbox could take the account");
}

async fn a_reactivation_revives_no_password_and_serves_no_successor(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(json!({"userName": STAFF.0, "externalId": "1"})).await;
    scene.store(&id, Column::RecoveryEmail, Expr::value("ada@home.example")).await;
    scene.set_active(&id, false).await;
    assert_eq!(scene.patch(&id, json!({"externalId": "2", "active": true})).await, 409);
    assert_eq!(scene.patch(&id, json!({"externalId": "2"})).await, 200);
    assert_eq!(scene.set_active(&id, true).await, 409);
    assert_eq!(scene.user(&id).await.status(), UserStatus::Suspended);

    assert_eq!(scene.patch(&id, json!({"externalId": "1", "active": true})).await, 200);
    assert!(scene.detail().await.contains("without its password"));
    let back = scene.user(&id).await;
    assert_eq!(back.status(), UserStatus::Active);
    assert_eq!((back.has_password, &*back.recovery_email), (Some(false), ""));
    assert!(scene.fixture.sign_in(STAFF).await.is_err());
}

async fn only_a_lost_suspension_is_repeated_and_with_its_cause(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let scopes = crate::domain::service_account_scopes::built_in("organisation").unwrap().join(" ");
    let repeat = async |user_id: &str, suspended_at, directory_id: &str| {
        let request = RepeatSuspensionRequest {
            user_id: user_id.to_owned(),
            suspended_at,
            directory_id: directory_id.to_owned(),
        };
        let answer = scene.fixture.account(&scopes).copies().repeat_suspension(request).await;
        Vec::from_iter(answer.unwrap().into_inner().user.unwrap().suspension_causes())
    };
    let bob = scene.create(named(BOB)).await;
    let ada = scene.fixture.id_of(STAFF.0).await;
    let directory = &scene.directory.id;
    suspend(&scene, &bob).await;
    resume(&scene, &bob).await;
    assert_eq!(repeat(&bob, scene.user(&bob).await.suspended_at, directory).await, []);

    // The clock of the lost primary was ahead.
    let later =
        Some(api::timestamp(scene.fixture.test_infra.infra.clock.now() + Duration::hours(1)));
    assert_eq!(repeat(&scene.fixture.id_of(OWNER.0).await, later, "").await, []);
    assert_eq!(repeat(&bob, later, directory).await, [SuspensionCause::Directory]);
    assert_eq!(repeat(&ada, later, directory).await, [SuspensionCause::Administrator]);
    resume(&scene, &ada).await;
    assert_eq!(repeat(&ada, later, directory).await, []);
}
