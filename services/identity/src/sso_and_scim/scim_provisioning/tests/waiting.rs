//! SCIM users that wait for a binding, or for their address.

use super::{ConflictDecision::*, DirectoryConflictKind as Kind, *};
use crate::{Identity, sso_and_scim::scim_provisioning::waiting_users};

testkit::on_both_databases!(
    a_waiting_user_is_kept_and_bound_by_the_holders_sign_in,
    #[long_on_postgres]
    an_unverified_address_binds_no_waiting_user,
    #[long_on_postgres]
    a_waiting_user_gets_the_address_once_it_is_free,
    #[long_on_postgres]
    two_users_for_one_address_wait_for_a_decision,
    #[long_on_postgres]
    a_second_user_gets_no_account_that_has_an_active_one,
    only_a_decision_lets_a_new_user_replace_a_bound_one,
    #[long_on_postgres]
    the_id_of_a_retired_user_leads_to_no_other_user,
    #[long_on_postgres]
    a_leaver_who_has_waited_for_a_bound_account_lists_a_conflict,
    the_timer_gives_a_user_the_address_that_staff_have_freed,
    #[long_on_postgres]
    the_erasure_of_a_leaver_keeps_their_successor,
    an_erasure_clears_a_replaced_user,
    #[long_on_postgres]
    a_renamed_user_keeps_waiting_for_a_decision,
    a_rename_to_a_taken_address_waits,
    #[long_on_postgres]
    an_unused_account_does_not_open_at_the_address_that_its_user_has_left,
    two_accounts_swap_their_addresses,
    a_returning_holders_sign_in_ends_their_deactivation,
    #[long_on_postgres]
    a_returning_holder_who_never_used_sso_gives_their_password,
    an_erasure_clears_waiting_users_conflicts_and_the_request_log,
);

fn at(user_name: &str, email: &str) -> Value {
    json!({"userName": user_name, "emails": [{"value": email, "primary": true}]})
}

async fn a_waiting_user_is_kept_and_bound_by_the_holders_sign_in(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = &scene.ada;
    let etag = scene.user(ada).await.etag;
    let waiting = scene.create(named(ADA)).await;
    assert_eq!(scene.patch(&waiting, json!({"displayName": "Ada King"})).await, 200);
    let group = scene.create_group(&waiting).await;
    let found = scene.get("/Users?filter=userName+eq+%22ada@staff.example%22").await.1;
    assert_eq!(found["Resources"][0]["id"], waiting);
    assert_eq!(found["Resources"][0]["active"], true);
    assert_eq!(scene.post(named(ADA)).await, 409);
    assert_eq!(scene.members(), [waiting.as_str()]);
    assert_eq!(scene.user(&waiting).await.status(), UserStatus::Invited);
    assert_eq!(scene.user(ada).await.etag, etag);
    assert_eq!(scene.status().await.waiting_users, 1);
    assert_eq!(scene.questions().await, []);

    assert_eq!(scene.prove("ada", ADA).await, *ada);
    assert!(scene.is_provisioned(ada).await);
    assert_eq!(scene.user(ada).await.display_name, "Ada King");
    assert_eq!(scene.user(&waiting).await.replaced_by_id, *ada, "her groups follow that");
    assert_eq!(scene.status().await.waiting_users, 0);

    // The provider goes on using the first `id`.
    assert_eq!(scene.get(&format!("/Users/{waiting}")).await.1["id"], waiting);
    for (operation, is_member) in [("add", true), ("remove", false)] {
        let change = json!({"op": operation, "path": "members", "value": [{"value": waiting}]});
        scene.send(&format!("PATCH {group}"), json!({"Operations": [change]})).await;
        assert_eq!(scene.members().contains(ada), is_member);
        let listed = scene.get(&group).await.1.to_string();
        assert!(!listed.contains(ada) && (listed.contains(&waiting) || !is_member));
    }
    assert_eq!(scene.set_active(&waiting, false).await, 200);
    assert_eq!(scene.status().await.requests[0].resource_id, *ada);
    assert!(scene.is_suspended(ada).await);
    assert_eq!(scene.questions().await, []);
}

async fn an_unverified_address_binds_no_waiting_user(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.prove("ada", ADA).await;
    scene.create(named(ADA)).await;
    for claims in [json!({"sub": "ada", "email": ADA}), json!({"sub": "ada", "upn": ADA})] {
        assert_eq!(scene.sso_with(claims).await, ada);
        assert!(!scene.is_provisioned(&ada).await);
    }
    assert_eq!(scene.sso("ada", ADA).await, ada);
    assert!(scene.is_provisioned(&ada).await);

    // SCIM has met a renamed person first at their new address, and made an account there.
    let bob = scene.invite(BOB).await;
    scene.sso("bob", BOB).await;
    let unused = scene.create(named(NEW)).await;
    assert_eq!(scene.sso("bob", NEW).await, bob);
    assert_eq!(scene.user(&bob).await.email, NEW);
    assert_eq!(scene.user(&unused).await.replaced_by_id, bob);
}

async fn a_waiting_user_gets_the_address_once_it_is_free(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, "ann", "a").await;
    let alan = scene.create(at("alan", BOB)).await;
    assert_eq!(scene.questions().await, [(Kind::Successor, ann.clone())]);
    assert_eq!(scene.patch(&ann, named(NEW)).await, 200);
    assert_eq!(scene.user(&alan).await.email, BOB);
    assert_eq!(scene.sso("alan", BOB).await, alan);
    assert_eq!(scene.questions().await, []);
    assert_eq!(scene.status().await.waiting_users, 0);
}

async fn two_users_for_one_address_wait_for_a_decision(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let first = scene.create(at("ada", ADA)).await;
    let second = scene.create(at("alan", ADA)).await;
    assert_ne!(first, second);
    assert_eq!(scene.vouchable(false).await[&scene.ada].scim_user, None);
    let ada = scene.prove("ada", ADA).await;
    assert!(!scene.is_provisioned(&ada).await);

    let conflicts = scene.conflicts().await;
    let conflict = conflicts.last().expect("a conflict");
    let request =
        ResolveDirectoryConflictRequest { id: conflict.id.clone(), decision: SamePerson.into() };
    scene.owner.directories().resolve_directory_conflict(request).await.unwrap();
    let bound = scene.get(&format!("/Users/{ada}")).await.1;
    assert_eq!(bound["userName"], conflict.display_name);
    assert_eq!(scene.status().await.waiting_users, 1);
}

async fn a_second_user_gets_no_account_that_has_an_active_one(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(named(BOB)).await;
    let second = scene.create(at("alan", BOB)).await;
    assert_ne!(second, bob);
    assert_eq!(scene.questions().await, [(Kind::Successor, bob.clone())]);
    assert_eq!(scene.sso("bob or alan", BOB).await, REUSED);

    assert_eq!(scene.patch(&second, at("alan", RAY)).await, 200);
    assert_eq!(scene.sso("alan", RAY).await, second);
    assert_eq!(scene.get(&format!("/Users/{bob}")).await.1["userName"], BOB);
}

async fn only_a_decision_lets_a_new_user_replace_a_bound_one(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, ANN, "b").await;
    scene.create_group(&bob).await;
    scene.vouch_for(&bob).await;
    let again = scene.create(at("again", BOB)).await;
    assert_ne!(again, bob, "a vouch by address replaces no user");
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    for (id, user_name) in [(&bob, BOB), (&again, "again")] {
        let user = scene.get(&format!("/Users/{id}")).await.1;
        assert_eq!([&user["id"], &user["userName"]], [id, user_name]);
    }
    assert_eq!(scene.delete(&bob).await, 204, "the provider cleans up");
    assert!(scene.members().is_empty(), "the earlier user's groups end");
    assert_eq!(scene.questions().await, [(Kind::LateDelete, bob.clone())]);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.sso("b", BOB).await, bob);
    assert_eq!(scene.set_active(&again, false).await, 200);
    assert!(scene.is_suspended(&bob).await);

    // The reactivated user waits on the account, and may be a successor's.
    scene.set_active(&again, true).await;
    scene.create(at("third", BOB)).await;
    let third = scene.conflicts().await.into_iter().find(|it| it.display_name == "third");
    assert!(!third.unwrap().can_be_same);
}

async fn the_id_of_a_retired_user_leads_to_no_other_user(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let first = scene.employ(BOB, "bob", "b").await;
    let again = scene.create(at("again", BOB)).await;
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    scene.patch(&first, json!({"displayName": "Alan"})).await;
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.set_active(&again, false).await, 404);
    assert_eq!(scene.get(&format!("/Users/{first}")).await.1["active"], true);
}

async fn a_leaver_who_has_waited_for_a_bound_account_lists_a_conflict(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, "bob", "b").await;
    let again = scene.create(at("again", BOB)).await;
    assert_eq!(scene.set_active(&again, false).await, 200);
    assert!(!scene.is_suspended(&bob).await);
    assert_eq!(scene.questions().await, [(Kind::LateDelete, bob.clone())]);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert!(scene.is_suspended(&bob).await);
}

async fn the_timer_gives_a_user_the_address_that_staff_have_freed(test_infra: TestInfra) {
    let scene = Scene::on(TestService::without_timers(test_infra).await).await;
    let fixture = &scene.fixture;
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    let match_freed = async || waiting_users::match_freed(&identity).await.unwrap();
    let waiting = scene.create(named(ADA)).await;
    assert!(!match_freed().await);
    scene.store(&scene.ada, user::Column::Email, Expr::value(NEW)).await;
    assert!(match_freed().await);
    assert_eq!(scene.user(&waiting).await.email, ADA);
    assert!(!match_freed().await);
}

async fn an_erasure_clears_a_replaced_user(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, "bob", "b").await;
    scene.create(at("again", BOB)).await;
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    scene.erase(&bob).await;
    assert_eq!(scene.get("/Users").await.1["totalResults"], 0);
}

async fn the_erasure_of_a_leaver_keeps_their_successor(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.suspend(&scene.ada).await;
    let successor = scene.create(named(ADA)).await;
    scene.erase(&scene.ada).await;
    assert_eq!(scene.get(&format!("/Users/{successor}")).await.0, 200);
}

async fn a_renamed_user_keeps_waiting_for_a_decision(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.enrol(BOB).await;
    for (id, old, new, decision) in
        [(&scene.ada, ADA, NEW, SamePerson), (&bob, BOB, RAY, DifferentPerson)]
    {
        let waiting = scene.create(named(old)).await;
        assert_eq!(scene.patch(&waiting, named(new)).await, 200);
        assert_eq!(scene.questions().await, [(Kind::Successor, id.clone())]);
        assert!(scene.conflicts().await[0].is_predecessor);
        assert_eq!(scene.user(id).await.email, old);
        scene.cannot_prove(&format!("successor of {id}"), old).await;
        let successor = scene.conflicts().await.into_iter().find(|conflict| conflict.is_sso);
        assert!(!successor.unwrap().can_be_different, "the renamed user comes first");

        assert_eq!(scene.resolve(decision).await, "OK");
        let (account, email) = if decision == SamePerson { (id, new) } else { (&waiting, old) };
        assert_eq!(scene.user(id).await.email, email);
        assert_eq!(scene.prove(id, new).await, *account);
        assert!(!scene.is_suspended(id).await);
        assert!(scene.conflicts().await.iter().all(|conflict| conflict.is_sso));
    }
}

async fn a_rename_to_a_taken_address_waits(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, "bob", "b").await;
    assert_eq!(scene.patch(&bob, named(ADA)).await, 200);
    assert_eq!(scene.get(&format!("/Users/{bob}")).await.1["userName"], ADA);
    assert_eq!(scene.sso("b", ADA).await, bob);
    assert_eq!(scene.user(&bob).await.email, BOB);
    assert_eq!(scene.questions().await, [(Kind::Successor, scene.ada.clone())]);
    assert_eq!(scene.resolve(SamePerson).await, "CONFLICT_NOT_RESOLVED", "both are in use");
    assert_eq!(scene.patch(&bob, named(BOB)).await, 200);
    assert_eq!(scene.questions().await, [], "the provider has taken it back");

    scene.patch(&bob, named(ADA)).await;
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.user(&bob).await.email, ADA);
    assert!(scene.is_suspended(&scene.ada).await);
}

async fn an_unused_account_does_not_open_at_the_address_that_its_user_has_left(
    test_infra: TestInfra,
) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(named(BOB)).await;
    assert_eq!(scene.patch(&bob, named(ADA)).await, 200);
    assert_eq!(scene.sso("successor", BOB).await, REUSED);
}

async fn two_accounts_swap_their_addresses(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, "bob", "b").await;
    let ray = scene.employ(RAY, "ray", "r").await;
    assert_eq!(scene.patch(&bob, at("bob", RAY)).await, 200);
    assert_eq!(scene.patch(&ray, at("ray", BOB)).await, 200);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    for (id, subject, email) in [(bob, "b", RAY), (ray, "r", BOB)] {
        assert_eq!(scene.user(&id).await.email, email);
        assert_eq!(scene.sso(subject, email).await, id);
    }
    assert_eq!(scene.questions().await, []);
}

async fn a_returning_holders_sign_in_ends_their_deactivation(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, "bob", UUID).await;
    for is_deleted in [false, true] {
        scene.set_active(&bob, false).await;
        assert_eq!(scene.sso(UUID, BOB).await, UNUSABLE);
        if is_deleted {
            scene.delete(&bob).await;
            scene.create(identified(BOB, "bob")).await;
        } else {
            scene.set_active(&bob, true).await;
        }
        assert!(scene.is_suspended(&bob).await);
        assert_eq!(scene.sso_with(json!({"sub": UUID, "email": BOB})).await, UNUSABLE);
        assert_eq!(scene.sso(UUID, BOB).await, bob);
        assert!(!scene.is_suspended(&bob).await && scene.is_provisioned(&bob).await);
        assert_eq!(scene.questions().await, []);
    }

    scene.suspend(&bob).await;
    scene.set_active(&bob, false).await;
    scene.set_active(&bob, true).await;
    assert_eq!(scene.sso(UUID, BOB).await, UNUSABLE, "only staff end their suspension");
    assert!(scene.is_suspended(&bob).await);
}

async fn a_returning_holder_who_never_used_sso_gives_their_password(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.adopt_ada("ada").await;
    scene.set_active(&ada, false).await;
    assert_eq!(scene.sso("ada", ADA).await, REUSED);
    scene.set_active(&ada, true).await;
    assert_eq!(scene.sso("alan", ADA).await, PROOF);
    assert!(scene.fixture.sign_in(STAFF).await.is_err() && scene.is_suspended(&ada).await);
    assert_eq!(scene.prove("ada", ADA).await, ada);
    assert!(!scene.is_suspended(&ada).await && scene.is_provisioned(&ada).await);
    assert_eq!(scene.questions().await, []);
}

async fn an_erasure_clears_waiting_users_conflicts_and_the_request_log(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let waiting = scene.create(named(ADA)).await;
    assert_eq!(scene.post(named(ADA)).await, 409);
    scene.cannot_prove("ada", ADA).await;
    let bob = scene.employ(BOB, "bob", "b").await;
    scene.patch(&bob, at(BOB, ADA)).await;

    scene.erase(&scene.ada).await;
    assert_eq!(scene.get(&format!("/Users/{waiting}")).await.0, 404);
    assert_eq!(scene.get(&format!("/Users/{bob}")).await.0, 200, "he has his own account");
    assert_eq!(scene.conflicts().await, []);
    let refused = scene.status().await.requests.into_iter().find(|logged| logged.status == 409);
    assert_eq!(refused.unwrap().resource_name, "");
    let accounts = user::Entity::find().all(scene.fixture.database.read()).await.unwrap();
    assert!(accounts.iter().all(|account| account.id.to_string() != waiting));
}
