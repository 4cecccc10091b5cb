//! The effect of a bound SCIM user on its account.

use api::organisation::v1::UnusedUser;
use kernel::Duration;
use testkit::race;

use super::*;
use crate::{entity::user::Column, testing::OWNER};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_provisioned_user_is_active_and_their_name_follows,
    users_are_unique_and_listed_in_the_order_of_creation,
    scim_refuses_foreign_addresses_and_the_platform_owner,
    #[long_on_postgres]
    neither_an_adopted_invitee_nor_a_waiting_user_is_swept_away,
    #[long_on_postgres]
    a_bound_account_is_renamed_and_keeps_its_password_until_it_leaves,
    #[long_on_postgres]
    an_adopted_passwordless_account_keeps_its_way_in_until_it_is_closed,
    #[long_on_postgres]
    the_address_follows_but_not_to_a_deleted_name,
    a_record_fills_only_an_empty_language_and_time_zone,
    #[long_on_postgres]
    each_cause_of_a_suspension_is_lifted_by_its_author,
    #[long_on_postgres]
    the_time_of_a_deactivation_outlasts_it,
    #[long_on_postgres]
    delete_keeps_the_account_and_erasure_removes_the_record,
    #[long_on_postgres]
    only_a_lost_suspension_is_repeated_and_with_its_cause,
);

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
    let emails = json!([{"value": NEW}]);
    let ada = json!({"userName": "ada", "externalId": "A1", "emails": emails, "active": false});
    let ada = scene.create(ada).await;
    for (user_name, holder) in
        [("BOB@staff.example", &scene.fixture.id_of(BOB).await), ("Ada", &ada)]
    {
        let body = json!({"userName": user_name, "emails": [{"value": RAY}]});
        let (status, error) = scene.send("POST /Users", body).await;
        assert_eq!((status, &error["scimType"]), (409, &json!("uniqueness")));
        assert_eq!(scene.conflict().await, *holder);
        assert!(!error.to_string().contains(holder), "only the platform owner is told");
    }

    for (query, total) in [
        ("startIndex=2&count=1", 2),
        ("filter=userName+eq+%22ADA%22", 1),
        ("filter=externalId+eq+%22A1%22", 1),
        ("filter=emails.value+eq+%22Byron@staff.example%22", 1),
        ("filter=active+eq+false", 1),
    ] {
        let found = scene.get(&format!("/Users?{query}")).await.1;
        assert_eq!(found["totalResults"], total, "{query}");
        assert_eq!(found["Resources"][0]["id"], ada, "{query}");
    }
    let status = scene.status().await;
    assert_eq!((status.active_users, status.inactive_users), (1, 1));
}

async fn scim_refuses_foreign_addresses_and_the_platform_owner(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for foreign in ["bob@foreign.example", "bob@sub.staff.example", "bob"] {
        let (status, error) = scene.send("POST /Users", named(foreign)).await;
        assert_eq!((status, &error["scimType"]), (400, &json!("invalidValue")));
    }
    scene.set_domains(&["staff.example", "example.com"]).await;
    assert_eq!(scene.post(named(OWNER.0)).await, 403);
    assert_eq!(scene.conflict().await, scene.fixture.id_of(OWNER.0).await);
    assert_eq!(scene.get("/Users").await.1["totalResults"], 0);
}

async fn neither_an_adopted_invitee_nor_a_waiting_user_is_swept_away(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.invite(BOB).await;
    assert_eq!(scene.create(named(BOB)).await, id);
    let waiting = scene.create(named(ADA)).await;
    for user_id in [id.clone(), waiting.clone()] {
        let unused = UnusedUser { user_id: user_id.clone(), ..Default::default() };
        scene.fixture.organisations().unused.insert(user_id, unused);
    }
    scene.fixture.pass(Duration::hours(2));
    let request = DisposeUnusedUsersRequest { dry_run: false };
    let swept = scene.fixture.manager().users().dispose_unused_users(request).await.unwrap();
    assert_eq!(swept.into_inner(), DisposeUnusedUsersResponse::default());
    assert_eq!(scene.get(&format!("/Users/{waiting}")).await.0, 200);
    let bob = scene.user(&id).await;
    assert_eq!((bob.status(), bob.has_password), (UserStatus::Active, Some(false)));
}

async fn a_bound_account_is_renamed_and_keeps_its_password_until_it_leaves(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.adopt_ada(ANN).await;
    scene.store(&id, Column::RecoveryEmail, Expr::value("ada@home.example")).await;
    assert_eq!(scene.patch(&id, named(BOB)).await, 200);
    assert!(scene.changes(&id).await.contains(&"Email email reassigned_email".to_owned()));
    let tokens = scene.fixture.sign_in((BOB, STAFF.1)).await.unwrap().tokens.unwrap();

    // A dispute is no obstacle to a deactivation.
    scene.store(&id, Column::FormerEmail, Expr::value("ada@old.example")).await;
    assert_eq!(scene.set_active(&id, false).await, 200);
    assert_eq!(scene.set_active(&id, true).await, 200);
    let refresh = RefreshSessionRequest { refresh_token: tokens.refresh_token };
    let refreshed = scene.fixture.sessions().refresh_session(refresh).await;
    assert_eq!(reason(refreshed), "REFRESH_TOKEN_INVALID");
    let back = scene.user(&id).await;
    assert_eq!(back.status(), UserStatus::Active);
    assert_eq!((back.has_password, &*back.recovery_email), (Some(false), ""));
}

async fn an_adopted_passwordless_account_keeps_its_way_in_until_it_is_closed(
    test_infra: TestInfra,
) {
    let scene = Scene::set(test_infra).await;
    scene.fixture.make_passwordless(ADA).await;
    scene.fixture.give_linked_identity(ADA).await;
    let id = scene.adopt_ada(ANN).await;
    let reset = SendPasswordResetRequest { id: id.clone(), ..Default::default() };
    let mut users = scene.fixture.manager().users();
    users.send_password_reset(reset.clone()).await.unwrap();
    assert!(scene.user(&id).await.is_passwordless());

    assert_eq!(scene.set_active(&id, false).await, 200);
    assert_eq!(scene.set_active(&id, true).await, 200);
    assert_eq!(scene.fixture.linked_identity_count().await, 0);
    assert!(!scene.user(&id).await.is_passwordless());
    assert_eq!(reason(users.send_password_reset(reset).await), "DIRECTORY_REQUIRED");
}

async fn the_address_follows_but_not_to_a_deleted_name(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.employ(BOB, ANN, ANN).await;
    assert_eq!(scene.patch(&id, named("bob@foreign.example")).await, 400);
    scene.create(named(NEW)).await;
    assert_eq!(scene.patch(&id, named(NEW)).await, 409);
    assert_eq!(scene.get(&format!("/Users/{id}")).await.1["userName"], BOB);

    let deleted = format!("{}{BOB}", "0f".repeat(16));
    assert_eq!(scene.patch(&id, named(&deleted)).await, 200);
    for user_name in [&*deleted, "bob@foreign.example", RAY, NEW] {
        assert_eq!(scene.patch(&id, inactive(user_name)).await, 200);
        let bob = scene.user(&id).await;
        assert_eq!((&*bob.email, bob.status()), (BOB, UserStatus::Suspended), "{user_name}");
    }

    let invited = scene.invite(RAY).await;
    assert_eq!(scene.set_active(&id, true).await, 200);
    assert_eq!(scene.user(&id).await.email, RAY);
    assert_eq!(scene.user(&invited).await.replaced_by_id, id);
}

async fn a_record_fills_only_an_empty_language_and_time_zone(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(json!({"userName": BOB, "locale": 7, "timezone": "Nowhere"})).await;
    for (language, zone) in [("de-DE, en;q=0.7", "Europe/Berlin"), ("fr", "Europe/Paris")] {
        assert_eq!(
            scene.patch(&id, json!({"preferredLanguage": language, "timezone": zone})).await,
            200
        );
        assert_eq!(scene.sso("b", BOB).await, id);
        let bob = scene.user(&id).await;
        assert_eq!((&*bob.locale.to_lowercase(), &*bob.time_zone), ("de-de", "Europe/Berlin"));
    }
}

async fn each_cause_of_a_suspension_is_lifted_by_its_author(test_infra: TestInfra) {
    use SuspensionCause::{Administrator, Directory};

    let scene = Scene::set(test_infra).await;
    let id = scene.create(identified(BOB, ANN)).await;
    let orders = [[Administrator, Directory], [Directory, Administrator]];
    for (added, lifted) in orders.into_iter().flat_map(|first| orders.map(|then| (first, then))) {
        for cause in added {
            match cause {
                Administrator => scene.suspend(&id).await,
                _ => assert_eq!(scene.set_active(&id, false).await, 200),
            }
        }
        let mut left = vec![Administrator, Directory];
        for cause in lifted {
            assert_eq!(Vec::from_iter(scene.user(&id).await.suspension_causes()), left);
            match cause {
                Administrator => assert_eq!(scene.resume(&id).await, "OK"),
                _ => assert_eq!(scene.set_active(&id, true).await, 200),
            }
            left.retain(|it| *it != cause);
            assert_eq!(scene.user(&id).await.status() == UserStatus::Active, left.is_empty());
        }
    }
    assert_eq!(scene.changes(&id).await[1..], ["Suspended", "Resumed"].repeat(4));

    scene.set_active(&id, false).await;
    assert_eq!(scene.detail().await, "The account was deactivated.");
    assert_eq!(scene.resume(&id).await, "DEACTIVATED_BY_DIRECTORY");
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
    let id = scene.create(identified(BOB, ANN)).await;
    scene.suspend(&id).await;
    assert_eq!(scene.user(&id).await.deactivated_at, None);
    scene.set_active(&id, false).await;
    let deactivated = scene.user(&id).await;
    scene.resume(&id).await;
    scene.set_active(&id, true).await;
    assert_eq!(scene.user(&id).await.deactivated_at, deactivated.updated_at);
}

async fn delete_keeps_the_account_and_erasure_removes_the_record(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.adopt_ada(ANN).await;
    scene.store(&id, Column::RecoveryEmail, Expr::value("ada@home.example")).await;
    assert_eq!([scene.delete(&id).await, scene.delete(&id).await], [204, 404]);
    let left = scene.user(&id).await;
    assert_eq!((&*left.email, left.status()), (ADA, UserStatus::Suspended));
    assert_eq!((left.has_password, &*left.recovery_email), (Some(false), ""));
    assert_eq!(scene.create(identified(ADA, ANN)).await, id);
    assert!(!scene.is_suspended(&id).await);

    scene.erase(&id).await;
    assert_eq!(scene.get("/Users").await.1["totalResults"], 0);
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
    let ada = scene.ada.clone();
    let directory = &scene.directory.id;
    scene.suspend(&bob).await;
    scene.resume(&bob).await;
    assert_eq!(repeat(&bob, scene.user(&bob).await.suspended_at, directory).await, []);

    // The clock of the lost primary was ahead.
    let later =
        Some(api::timestamp(scene.fixture.test_infra.infra.clock.now() + Duration::hours(1)));
    assert_eq!(repeat(&scene.fixture.id_of(OWNER.0).await, later, "").await, []);
    assert_eq!(repeat(&bob, later, directory).await, [SuspensionCause::Directory]);
    assert_eq!(repeat(&ada, later, directory).await, [SuspensionCause::Administrator]);
    scene.resume(&ada).await;
    assert_eq!(repeat(&ada, later, directory).await, []);
}
