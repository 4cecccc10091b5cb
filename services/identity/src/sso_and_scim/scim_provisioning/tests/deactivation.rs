//! A deactivation always reaches somebody.

use kernel::Duration;

use super::{ConflictDecision::*, DirectoryConflictKind as Kind, *};
use crate::{entity::directory_conflict, testing::OWNER};

testkit::on_both_databases!(
    an_unbound_account_is_suspended_once_and_still_here_resumes_it,
    #[long_on_postgres]
    neither_has_left_nor_an_activation_resumes_an_unbound_account,
    #[long_on_postgres]
    a_deactivation_reaches_each_address_that_has_no_other_active_user,
    #[long_on_postgres]
    a_deactivation_reaches_the_subject_at_any_address,
    #[long_on_postgres]
    still_here_lifts_no_suspension_by_staff,
    an_invitation_is_held_until_an_activation_or_a_decision,
    a_person_who_is_created_disabled_meets_no_conflict,
    direct_rights_put_an_unused_leaver_in_use,
    #[long_on_postgres]
    the_late_delete_of_a_soft_deleted_user_spares_the_present_one,
    #[long_on_postgres]
    a_late_delete_is_listed_until_it_is_decided,
);

async fn an_unbound_account_is_suspended_once_and_still_here_resumes_it(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let leaver = scene.create(inactive(ADA)).await;
    assert!(scene.is_suspended(&scene.ada).await);
    assert_eq!(scene.questions().await, [(Kind::Deactivation, scene.ada.clone())]);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");

    assert_eq!(scene.set_active(&leaver, false).await, 200);
    assert_eq!(scene.patch(&leaver, json!({"displayName": "Alan"})).await, 200);
    assert_eq!(scene.delete(&leaver).await, 204);
    scene.fixture.sign_in(STAFF).await.unwrap();
    assert_eq!(scene.questions().await, []);
}

async fn still_here_lifts_no_suspension_by_staff(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.enrol(BOB).await;
    scene.suspend(&bob).await;
    for (id, email) in [(&bob, BOB), (&scene.ada, ADA)] {
        scene.create(inactive(email)).await;
        scene.suspend(id).await;
        assert_eq!(scene.resolve(DifferentPerson).await, "OK");
        assert!(scene.is_suspended(id).await, "{email}");
    }
}

async fn neither_has_left_nor_an_activation_resumes_an_unbound_account(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let leaver = scene.create(inactive(ADA)).await;
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.questions().await, []);
    assert_eq!(scene.set_active(&leaver, true).await, 200);
    assert_eq!(scene.sso("alan", ADA).await, REUSED);
    assert!(scene.is_suspended(&scene.ada).await);

    // The user has been active since, so a second deactivation counts again.
    assert_eq!(scene.resume(&scene.ada).await, "OK");
    scene.set_active(&leaver, false).await;
    assert!(scene.is_suspended(&scene.ada).await);
}

async fn a_deactivation_reaches_each_address_that_has_no_other_active_user(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.set_domains(&["staff.example", "example.com"]).await;
    let private = scene.enrol("bob@home.example").await;
    let colleague = scene.employ(RAY, "ray", "r").await;
    let invited = scene.invite(NEW).await;
    let bob = scene.employ(BOB, "bob", "b").await;
    let aliases = [BOB, ADA, RAY, NEW, OWNER.0, "bob@home.example"];
    let emails = aliases.map(|email| json!({"value": email, "primary": email == BOB}));
    assert_eq!(scene.patch(&bob, json!({"emails": emails})).await, 200);
    assert_eq!(scene.questions().await, []);

    // The request that deactivates him no longer names the addresses.
    assert_eq!(scene.send(&format!("PUT /Users/{bob}"), inactive(BOB)).await.0, 200);
    let owner = scene.fixture.id_of(OWNER.0).await;
    for (id, is_reached) in
        [(&bob, true), (&scene.ada, true), (&colleague, false), (&owner, false), (&private, false)]
    {
        let account = scene.user(id).await;
        assert_eq!(account.status() == UserStatus::Suspended, is_reached, "{}", account.email);
    }
    assert_eq!(scene.try_enrol(&invited, NEW).await, "suspended");
    assert_eq!(scene.questions().await, [(Kind::Deactivation, scene.ada.clone())]);
}

async fn a_deactivation_reaches_the_subject_at_any_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.prove(ANN, ADA).await;
    scene.post(json!({"userName": "ann@left.example", "externalId": ANN, "active": false})).await;
    assert!(scene.is_suspended(&ann).await);

    // A user who waits in place, or for a new address, still reaches their account.
    let bob = scene.employ(BOB, UUID, "b").await;
    scene.patch(&bob, identified(NEW, ALAN)).await;
    assert_eq!(scene.set_active(&bob, false).await, 200);
    assert!(scene.is_suspended(&bob).await);
    let second = scene.enrol(RAY).await;
    let renamed = scene.employ("eve@staff.example", "eve", "e").await;
    scene.patch(&renamed, named(RAY)).await;
    assert_eq!(scene.delete(&renamed).await, 204);
    assert!(scene.is_suspended(&renamed).await && scene.is_suspended(&second).await);
}

async fn an_invitation_is_held_until_an_activation_or_a_decision(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let invited = scene.invite(BOB).await;
    scene.create(inactive(BOB)).await;
    assert_eq!(scene.sso("bob", BOB).await, UNUSABLE);
    assert_eq!(scene.questions().await, [(Kind::Deactivation, invited.clone())]);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.sso("bob", BOB).await, invited);

    let invited = scene.invite(NEW).await;
    let emails = json!([{"value": RAY, "primary": true}, {"value": NEW}]);
    let ray = scene.create(json!({"userName": RAY, "emails": emails, "active": false})).await;
    assert_eq!(scene.try_enrol(&invited, NEW).await, "suspended");
    scene.set_active(&ray, true).await;
    assert_eq!(scene.try_enrol(&invited, NEW).await, "OK");
}

async fn a_person_who_is_created_disabled_meets_no_conflict(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let invited = scene.invite(RAY).await;
    for (email, external_id, subject) in [(BOB, "bob", "b"), (NEW, ANN, ANN), (RAY, "ray", "r")] {
        let sent = json!({"userName": email, "externalId": external_id, "active": false});
        let id = scene.create(sent).await;
        assert_eq!(scene.patch(&id, json!({"displayName": "Hire", "active": true})).await, 200);
        assert_eq!(scene.questions().await, [], "{email}");
        let account = scene.user(&scene.sso(subject, email).await).await;
        assert_eq!((&*account.email, &*account.display_name), (email, "Hire"));
        assert!(scene.is_provisioned(&account.id).await);
        if email == RAY {
            assert!(account.id == invited || scene.user(&invited).await.replaced_by_id == id);
        }
    }
    assert_eq!(scene.questions().await, []);
}

async fn direct_rights_put_an_unused_leaver_in_use(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let plain = scene.create(identified(BOB, "bob")).await;
    scene.create_group(&plain).await;
    scene.set_active(&plain, false).await;
    let sent = json!({"userName": "successor", "emails": [{"value": BOB}]});
    let successor = scene.create(sent).await;
    assert_ne!(successor, plain, "the leaver's groups do not pass on");
    assert_eq!(scene.sso("successor", BOB).await, successor);
    assert_eq!(scene.questions().await, []);

    // If the organisation service cannot say, the account counts as in use.
    for (email, is_answered) in [(NEW, true), (RAY, false)] {
        let leaver = scene.create(named(email)).await;
        if is_answered {
            scene.fixture.organisations().with_direct_rights.insert(leaver.clone());
        } else {
            scene.fixture.organisations().unimplemented_rpc = Some("FindUnusedUsers");
        }
        assert_eq!(scene.set_active(&leaver, false).await, 200);
        assert_eq!(scene.set_active(&leaver, true).await, 200);
        assert_eq!(scene.sso("alan", email).await, REUSED);
        assert!(scene.is_suspended(&leaver).await);
    }
}

fn soft_deleted() -> String {
    format!("{}{BOB}", "0f".repeat(16))
}

async fn the_late_delete_of_a_soft_deleted_user_spares_the_present_one(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.employ(BOB, UUID, UUID).await;
    for (left_as, days, is_suspended_after_each_delete) in
        [(&*soft_deleted(), 30, &[false, true][..]), (&*soft_deleted(), 36, &[true])]
    {
        scene.patch(&id, inactive(left_as)).await;
        assert_eq!(scene.create(identified(BOB, UUID)).await, id);
        scene.fixture.pass(Duration::days(days));
        for is_suspended in is_suspended_after_each_delete {
            assert_eq!(scene.delete(&id).await, 204);
            assert_eq!(scene.is_suspended(&id).await, *is_suspended, "after {days} days");
        }
        assert_eq!(scene.create(identified(BOB, UUID)).await, id);
    }
}

async fn a_late_delete_is_listed_until_it_is_decided(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let id = scene.employ(BOB, UUID, UUID).await;
    let delete_late = async || {
        scene.patch(&id, inactive(&soft_deleted())).await;
        assert_eq!(scene.questions().await, []);
        assert_eq!(scene.create(identified(BOB, UUID)).await, id);
        assert_eq!(scene.questions().await, [], "a return revives no conflict");
        assert_eq!(scene.delete(&id).await, 204);
    };
    delete_late().await;
    for decision in [DifferentPerson, SamePerson] {
        delete_late().await;
        // Neither time nor a new address ends it.
        scene.store(&id, user::Column::Email, Expr::value(NEW)).await;
        let later = fixture.test_infra.infra.clock.now() + Duration::days(91);
        directory_conflict::prune(&fixture.database, later).await.unwrap();
        assert_eq!(scene.questions().await, [(Kind::LateDelete, id.clone())]);

        assert_eq!(scene.resolve(decision).await, "OK");
        assert_eq!(scene.is_suspended(&id).await, decision == SamePerson);
        assert_eq!(scene.questions().await, []);
    }
    scene.set_active(&id, true).await;
    assert!(!scene.is_suspended(&id).await, "the leaver can return");
}
