//! Subjects and `externalId`s.

use api::organisation::v1::SignInFactor;

use super::{ConflictDecision::*, DirectoryConflictKind as Kind, *};

testkit::on_both_databases!(
    an_equal_stable_id_binds_in_either_order_and_at_any_address,
    #[long_on_postgres]
    different_stable_ids_close_an_unused_account_only_with_the_setting,
    #[long_on_postgres]
    a_leaver_returns_under_their_stable_id,
    a_changed_stable_id_waits_for_the_holder,
    #[long_on_postgres]
    a_deactivation_never_rebinds,
    #[long_on_postgres]
    a_stable_id_reaches_no_account_of_another_directory,
    #[long_on_postgres]
    a_new_directory_refuses_an_address_as_subject,
    #[long_on_postgres]
    a_person_who_leaves_during_their_first_challenge_stays_out,
);

async fn an_equal_stable_id_binds_in_either_order_and_at_any_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.prove(UUID, ADA).await;
    assert_eq!(scene.create(identified(NEW, &UUID.to_uppercase())).await, ada);
    assert_eq!(scene.user(&ada).await.email, NEW);
    let found = scene.get(&format!("/Users?filter=externalId+eq+%22{UUID}%22")).await.1;
    assert_eq!(found["Resources"][0]["id"], ada);

    let bob = scene.create(identified(BOB, ANN)).await;
    assert_ne!(scene.sso_with(json!({"sub": ANN.to_lowercase()})).await, bob);
    assert_eq!(scene.sso_with(json!({"sub": ANN})).await, bob);

    // A waiting user is not bound, so their identifier leads only to the holder's proof.
    let ray = scene.enrol(RAY).await;
    scene.create(identified(RAY, ALAN)).await;
    assert_eq!(scene.sso_with(json!({"sub": ALAN})).await, PROOF);
    scene.vouch_for(&ray).await;
    assert_eq!(scene.sso_with(json!({"sub": ALAN})).await, ray);
    assert_eq!(scene.questions().await, []);
}

async fn different_stable_ids_close_an_unused_account_only_with_the_setting(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    assert_eq!(scene.directory.requires_equal_ids, Some(false));
    scene.employ(NEW, UUID, &scene.fixture.new_id().to_string()).await;

    let setting = Directory { requires_equal_ids: Some(true), ..Default::default() };
    let updated = scene.update_directory("requires_equal_ids", setting).await;
    assert_eq!(updated.requires_equal_ids, Some(true));
    scene.employ(RAY, "ray", &scene.fixture.new_id().to_string()).await;
    let ann = scene.create(identified(BOB, ANN)).await;
    assert_eq!(scene.sso(ALAN, BOB).await, REUSED);
    assert_eq!(scene.questions().await, [(Kind::Successor, ann.clone())]);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.sso(ALAN, BOB).await, ann);
}

#[test]
fn the_setting_is_on_by_default_for_entra_id_and_okta() {
    for (issuer, default) in [
        (format!("https://login.microsoftonline.com/{UUID}/v2.0"), true),
        ("https://staff.okta.com/oauth2/default".to_owned(), true),
        ("https://id.staff.example/a.okta.com".to_owned(), false),
    ] {
        let unset = crate::entity::directory::Model { unique_issuer: issuer, ..Default::default() };
        assert_eq!(unset.requires_equal_ids(), default, "{}", unset.issuer());
        let set = crate::entity::directory::Model { requires_equal_ids: Some(!default), ..unset };
        assert_eq!(set.requires_equal_ids(), !default);
    }
}

async fn a_leaver_returns_under_their_stable_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, "behind a broker").await;
    scene.set_active(&ann, false).await;
    scene.set_active(&ann, true).await;
    assert!(!scene.is_suspended(&ann).await);

    scene.create_group(&ann).await;
    assert_eq!(scene.delete(&ann).await, 204);
    assert_eq!(scene.sso("behind a broker", NEW).await, UNUSABLE);
    assert_eq!(scene.create(identified(NEW, ANN)).await, ann);
    assert_eq!(scene.sso("behind a broker", NEW).await, ann);
    assert_eq!(scene.user(&ann).await.email, NEW);
    assert!(scene.members().is_empty());
    assert_eq!(scene.questions().await, []);
}

async fn a_changed_stable_id_waits_for_the_holder(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, "ann", "holder").await;
    for external_id in ["byron", ANN] {
        assert_eq!(scene.patch(&ann, identified(BOB, external_id)).await, 200);
        assert!(scene.is_provisioned(&ann).await, "a nickname gives way to {external_id}");
    }
    // A record without the identifier does not make Usher forget it.
    assert_eq!(scene.send(&format!("PUT /Users/{ann}"), named(BOB)).await.0, 200);
    let alan = json!({"externalId": ALAN, "displayName": "Alan"});
    assert_eq!(scene.patch(&ann, alan).await, 200);
    assert!(!scene.is_provisioned(&ann).await);
    assert_eq!(scene.questions().await, [(Kind::Successor, ann.clone())]);
    assert_eq!(scene.sso(ALAN, BOB).await, REUSED);
    assert_ne!(scene.user(&ann).await.display_name, "Alan");

    assert_eq!(scene.sso("holder", BOB).await, ann);
    assert!(scene.is_provisioned(&ann).await);
    assert!(scene.conflicts().await.iter().all(|conflict| conflict.is_sso));
}

async fn a_deactivation_never_rebinds(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    assert_eq!(scene.patch(&ann, json!({"externalId": ALAN, "active": false})).await, 200);
    assert_eq!(scene.set_active(&ann, true).await, 200);
    assert_eq!(scene.sso(ALAN, BOB).await, REUSED);
    assert!(scene.is_suspended(&ann).await);
    assert_eq!(scene.patch(&ann, json!({"externalId": ANN})).await, 200);
    assert!(!scene.is_suspended(&ann).await);

    // A leaver who had only a nickname gets no stable identifier while they are away.
    let ray = scene.employ(RAY, "ray", "r").await;
    scene.set_active(&ray, false).await;
    for change in [json!({"externalId": UUID}), json!({"active": true})] {
        assert_eq!(scene.patch(&ray, change).await, 200);
    }
    assert_eq!(scene.sso(UUID, RAY).await, REUSED);
    assert!(scene.is_suspended(&ray).await);
}

async fn a_stable_id_reaches_no_account_of_another_directory(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    let before = scene.user(&ann).await.etag;
    let other = scene.other_directory("other.example").await;
    let sent = json!({"userName": "ann@other.example", "externalId": ANN, "active": false});
    assert_eq!(scene.send_with(&other, "POST /Users", sent).await.0, 201);
    assert_eq!(scene.user(&ann).await.etag, before);
}

async fn a_new_directory_refuses_an_address_as_subject(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(named(BOB)).await;
    for subject in [BOB, "bob@corp.local"] {
        assert_eq!(scene.sso(subject, BOB).await, "AnswerInvalid");
    }
    scene.execute("UPDATE directories SET refuses_address_subjects = false").await;
    assert_eq!(scene.sso(BOB, BOB).await, bob);
    scene.execute("UPDATE directories SET refuses_address_subjects = true").await;
    assert_eq!(scene.sso(BOB, BOB).await, "AnswerInvalid", "a bound subject is no exception");
}

async fn a_person_who_leaves_during_their_first_challenge_stays_out(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    fixture.want_factor(SignInFactor::Code);
    let token = fixture.sign_in_at(&scene.issuer, verified(ANN, ADA)).await.challenge_token;
    fixture.enter_code(&token).await;
    let renamed = scene.create(identified(NEW, ANN)).await;
    assert_eq!(scene.set_active(&renamed, false).await, 200);
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_INVALID");
}
