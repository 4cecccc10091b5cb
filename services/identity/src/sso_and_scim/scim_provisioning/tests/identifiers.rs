//! The identifiers that an account keeps, and their relation that the directory keeps.

use api::identity::v1::{ConflictDecision::*, DirectoryConflictKind as Kind, *};
use sea_orm::sea_query::Expr;
use serde_json::json;
use testkit::{Signature, TestInfra, eventually};

use super::{
    BOB, Scene,
    conflicts::{NEW, UUID, user},
    doubtful_addresses::is_in_doubt,
    named,
    sign_in::{account_of, vouched},
    subjects::{ALAN, ANN},
};
use crate::{
    entity::user::Column,
    testing::{STAFF, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_first_link_is_refused_for_what_scim_sends_during_its_challenge,
    #[long_on_postgres]
    a_person_who_leaves_during_their_first_challenge_stays_out,
    #[long_on_postgres]
    an_address_is_in_doubt_while_sso_verifies_another_one,
    #[long_on_postgres]
    a_retired_account_returns_under_its_first_external_id,
    #[long_on_postgres]
    new_identifiers_spare_a_reactivated_leaver_and_a_restated_one,
    #[long_on_postgres]
    an_unlinked_account_keeps_its_first_stable_external_id,
    #[long_on_postgres]
    a_deactivation_applies_but_never_rebinds,
    #[long_on_postgres]
    nicknames_change_and_give_way_to_a_stable_external_id,
    #[long_on_postgres]
    an_object_id_in_capitals_is_the_same_person,
    numbers_stay_comparable_when_their_users_are_deleted,
    #[long_on_postgres]
    another_directorys_number_brings_back_no_leaver,
    #[long_on_postgres]
    one_decision_separates_the_identifiers_behind_a_broker,
    one_decision_lets_each_account_take_one_new_identifier,
    #[long_on_postgres]
    new_external_ids_behind_a_broker_leave_the_subjects_bound,
    the_scan_classifies_the_directory_of_an_earlier_release,
    #[long_on_postgres]
    same_person_leaves_no_moment_without_a_subject,
    #[long_on_postgres]
    a_session_connects_only_the_person_whom_scim_has_sent,
    #[long_on_postgres]
    a_number_that_is_equal_by_chance_gets_no_account,
    #[long_on_postgres]
    an_earlier_reactivation_suspends_nobody_after_their_sign_in,
    #[long_on_postgres]
    a_first_link_behind_a_broker_does_not_confirm_a_reactivation,
);

/// Returns a user ID of Okta.
pub(super) fn okta(number: u8) -> String {
    format!("00u{number:017}")
}

impl Scene {
    /// Provisions a person, and signs them in.
    pub(super) async fn employ(&self, email: &str, external_id: &str, subject: &str) -> String {
        let id = self.create(user(email, external_id)).await;
        assert_eq!(account_of(self, vouched(subject, email)).await, Some(id.clone()));
        id
    }
}

async fn an_unlinked_account_keeps_its_first_stable_external_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    // Earlier releases store only the record.
    scene.execute("UPDATE scim_users SET bound_external_id = NULL").await;
    let put = async |record| scene.send(&format!("PUT /Users/{ann}"), record).await.0;
    for between in [named(BOB), user(BOB, "ann")] {
        assert_eq!(put(between).await, 200);
        assert_eq!(account_of(&scene, vouched(ALAN, BOB)).await, None);
        assert_eq!(put(user(BOB, ALAN)).await, 409);
        assert_eq!(scene.doubts().await, vec![(Kind::Successor, ann.clone()); 2]);
    }
    assert_eq!(scene.post(&user(NEW, ANN)).await, 409, "she has an account");
    assert_eq!(account_of(&scene, vouched(ANN, NEW)).await, Some(ann));
}

async fn a_deactivation_applies_but_never_rebinds(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    let ada = scene.employ(STAFF.0, "ada", &okta(1)).await;
    for (id, own, other) in [(&ann, ANN, ALAN), (&ada, &okta(1), &okta(2))] {
        assert_eq!(scene.patch(id, json!({"externalId": other, "active": false})).await, 200);
        assert_eq!(scene.user(id).await.status(), UserStatus::Suspended);
        assert_eq!(scene.set_active(id, true).await, 409);
        assert_eq!(scene.delete(id).await, 204);
        let email = scene.user(id).await.email;
        assert_eq!(scene.post(&user(&email, other)).await, 409);
        assert_eq!(scene.create(user(&email, own)).await, *id);
    }
    for active in [false, true] {
        let without_id = json!({"userName": BOB, "active": active});
        assert_eq!(scene.send(&format!("PUT /Users/{ann}"), without_id).await.0, 200);
    }
    scene.set_active(&ann, false).await;
    assert_eq!(scene.patch(&ann, json!({"externalId": "alan"})).await, 200);
    assert_eq!(scene.set_active(&ann, true).await, 409);

    let nicknamed = scene.create(user(NEW, "byron")).await;
    scene.set_active(&nicknamed, false).await;
    assert_eq!(scene.patch(&nicknamed, json!({"externalId": okta(3)})).await, 200);
    assert_eq!(scene.set_active(&nicknamed, true).await, 409);
}

async fn nicknames_change_and_give_way_to_a_stable_external_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.employ(STAFF.0, ALAN, ALAN).await;
    let ann = scene.create(user(BOB, "ann")).await;
    for (external_id, status) in [("byron", 200), (UUID, 200), (ANN, 409)] {
        assert_eq!(scene.patch(&ann, user(BOB, external_id)).await, status, "{external_id}");
    }
}

async fn an_object_id_in_capitals_is_the_same_person(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = account_of(&scene, vouched(UUID, STAFF.0)).await.unwrap();
    assert_eq!(scene.create(user(NEW, &UUID.to_uppercase())).await, ada);

    let object_id = scene.fixture.new_id().to_string();
    let bob = scene.create(user(BOB, &object_id)).await;
    let filter = format!("/Users?filter=externalId%20eq%20%22{}%22", object_id.to_uppercase());
    assert_eq!(scene.get(&filter).await.1["Resources"][0]["id"], bob);
    scene.delete(&bob).await;
    assert_eq!(scene.create(user("ray@staff.example", &object_id.to_uppercase())).await, bob);
    assert_eq!(account_of(&scene, json!({"sub": object_id})).await, Some(bob));
}

async fn numbers_stay_comparable_when_their_users_are_deleted(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, "17")).await;
    let first = scene.employ(STAFF.0, "1", "1").await;
    assert_eq!(scene.status().await.identifier_relation(), IdentifierRelation::Same);
    assert_eq!(scene.delete(&first).await, 204);
    assert_eq!(account_of(&scene, vouched("18", BOB)).await, None);
    assert_eq!(scene.doubts().await, [(Kind::Successor, ann.clone())]);
    assert_eq!(scene.patch(&ann, user(BOB, "18")).await, 409);
    scene.delete(&ann).await;
    assert_eq!(scene.create(user(NEW, "17")).await, ann);
}

async fn another_directorys_number_brings_back_no_leaver(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.delete(&scene.create(user(STAFF.0, "17")).await).await;
    scene.set_domains(&["kept.example"]).await;
    let next = scene.other_directory("staff.example").await;
    scene.execute("UPDATE directories SET identifier_relation = 2").await;
    assert_eq!(scene.send_with(&next, "POST /Users", user(STAFF.0, "17")).await.0, 409);
}

async fn one_decision_separates_the_identifiers_behind_a_broker(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(user(BOB, &okta(1))).await;
    let ada = account_of(&scene, vouched(&okta(2), STAFF.0)).await.unwrap();
    assert_eq!(account_of(&scene, vouched(&okta(3), BOB)).await, None);
    assert_eq!(scene.post(&user(STAFF.0, &okta(4))).await, 409);
    let id = scene.conflicts().await.remove(0).id;
    let request = ResolveDirectoryConflictRequest { id, decision: SeparateIdentifiers.into() };
    let by_staff = scene.fixture.manager().directories().resolve_directory_conflict(request).await;
    assert_ne!(reason(by_staff), "OK");
    assert_eq!(scene.resolve(SeparateIdentifiers).await, "OK");
    assert_eq!(scene.doubts().await, []);

    scene.employ(NEW, ANN, ANN).await;
    assert_eq!(account_of(&scene, vouched(&okta(3), BOB)).await, Some(bob.clone()));
    assert_eq!(scene.create(user(STAFF.0, &okta(4))).await, ada);
    assert_eq!(scene.patch(&bob, user(BOB, ALAN)).await, 409);
    assert_eq!(scene.resolve(SeparateIdentifiers).await, "CONFLICT_NOT_RESOLVED");
}

async fn one_decision_lets_each_account_take_one_new_identifier(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.employ(STAFF.0, &okta(1), &okta(1)).await;
    let bob = scene.employ(BOB, &okta(2), &okta(2)).await;
    let leaver = scene.employ(NEW, &okta(3), &okta(3)).await;
    scene.set_active(&leaver, false).await;
    let ray = "ray@staff.example";
    scene.employ(ray, &okta(14), &okta(14)).await;
    assert_eq!(scene.patch(&ada, user(STAFF.0, &okta(11))).await, 409);
    assert_eq!(account_of(&scene, vouched(&okta(12), BOB)).await, None);
    assert_eq!(scene.resolve(NewIdentifiers).await, "OK");
    assert_eq!(scene.doubts().await, []);

    assert_eq!(scene.patch(&ada, json!({"displayName": "Ada"})).await, 200);
    assert_eq!(scene.patch(&ada, user(STAFF.0, &okta(11))).await, 200);
    assert_eq!(account_of(&scene, vouched(&okta(12), BOB)).await, Some(bob.clone()));
    // His identifier was new already.
    account_of(&scene, vouched(&okta(14), ray)).await.unwrap();
    for email in [STAFF.0, BOB, ray] {
        assert_eq!(account_of(&scene, vouched(ALAN, email)).await, None, "{email}");
    }
    for id in [&ada, &bob, &leaver] {
        assert_eq!(scene.patch(id, json!({"externalId": ALAN, "active": true})).await, 409);
    }
    assert_eq!(scene.doubts().await.len(), 6);
    assert_eq!(account_of(&scene, vouched(&okta(11), STAFF.0)).await, Some(ada));
    assert_eq!(scene.patch(&bob, user(BOB, &okta(12))).await, 200);
}

async fn new_external_ids_behind_a_broker_leave_the_subjects_bound(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, ANN, UUID).await;
    assert_eq!(scene.patch(&bob, user(BOB, ALAN)).await, 409);
    assert_eq!(scene.resolve(NewIdentifiers).await, "OK");
    assert_eq!(scene.patch(&bob, user(BOB, ALAN)).await, 200);
    assert_eq!(account_of(&scene, vouched("successor", BOB)).await, None);
}

async fn the_scan_classifies_the_directory_of_an_earlier_release(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let scan = async || {
        scene.execute("UPDATE directories SET identifier_relation = 0").await;
        eventually("the scan has ended", async || {
            let relation = scene.status().await.identifier_relation();
            (relation != IdentifierRelation::Unspecified).then_some(relation)
        })
        .await
    };
    let ada = scene.employ(STAFF.0, "1", "11").await;
    scene.add_copies(&ada, 200).await;
    scene.employ(BOB, "2", "12").await;
    assert_eq!(scan().await, IdentifierRelation::Unknown);
    scene.employ(NEW, "3", "13").await;
    assert_eq!(scan().await, IdentifierRelation::Separate);
    let ray = scene.employ("ray@staff.example", "4", "4").await;
    assert_eq!(scan().await, IdentifierRelation::Same);
    scene.delete(&ray).await;
    assert_eq!(scan().await, IdentifierRelation::Same);
}

async fn same_person_leaves_no_moment_without_a_subject(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = account_of(&scene, vouched("first", STAFF.0)).await.unwrap();
    assert_eq!(account_of(&scene, vouched("again", STAFF.0)).await, None);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(account_of(&scene, vouched("first", STAFF.0)).await, None);
    assert_eq!(account_of(&scene, vouched("again", STAFF.0)).await, Some(ada));
}

async fn a_session_connects_only_the_person_whom_scim_has_sent(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let ann = fixture.caller(&fixture.sign_in(STAFF).await.unwrap().tokens.unwrap().access_token);
    let id = scene.create(user(STAFF.0, ANN)).await;
    scene.issuer.answer_with(json!({"sub": ALAN, "email": STAFF.0}), Signature::Genuine);
    let connect = async || {
        let person = begin_directory_sign_in_request::Person::Connect(true);
        fixture.come_back(fixture.sso_callback_as(&ann, &scene.issuer, person).await).await.unwrap()
    };
    assert_eq!(connect().await.failure(), DirectoryFailure::AddressReused);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(connect().await.user.unwrap().id, id);
}

async fn new_identifiers_spare_a_reactivated_leaver_and_a_restated_one(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.employ(STAFF.0, &okta(1), &okta(1)).await;
    let bob = scene.create(user(BOB, &okta(12))).await;
    let leaver = scene.employ(NEW, &okta(3), "byron").await;
    scene.set_active(&leaver, false).await;
    // The directory that had the domain in between has deactivated him, and is deleted.
    let ray = scene.create(user("ray@staff.example", &okta(4))).await;
    scene.set_active(&ray, false).await;
    scene.store(&ray, Column::ProvisionedBy, Expr::value(None::<kernel::Uuid>)).await;
    // Only his subject tells this leaver from a successor.
    let max = scene.create(named("max@staff.example")).await;
    account_of(&scene, vouched(&okta(5), "max@staff.example")).await.unwrap();
    scene.set_active(&max, false).await;
    assert_eq!(scene.patch(&ada, user(STAFF.0, &okta(11))).await, 409);
    assert_eq!(scene.resolve(NewIdentifiers).await, "OK");

    assert_eq!(scene.set_active(&leaver, true).await, 200);
    assert_eq!(account_of(&scene, vouched("alan", NEW)).await, None);
    assert_eq!(scene.patch(&bob, user(BOB, &okta(12))).await, 200);
    for id in [&leaver, &bob, &ray, &max] {
        assert_eq!(scene.patch(id, json!({"externalId": ALAN, "active": true})).await, 409);
    }
}

async fn a_retired_account_returns_under_its_first_external_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    assert_eq!(scene.patch(&ann, user(BOB, ALAN)).await, 409);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_ne!(scene.employ(BOB, ALAN, ALAN).await, ann);
    assert_eq!(scene.employ(NEW, ANN, ANN).await, ann);
}

async fn an_address_is_in_doubt_while_sso_verifies_another_one(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    for email in ["ann@unlisted.example", BOB, NEW] {
        account_of(&scene, vouched(ANN, email)).await.unwrap();
        assert_eq!(is_in_doubt(&scene, &ann).await, email != BOB, "{email}");
    }
    assert_eq!(scene.patch(&ann, named(NEW)).await, 200);
    assert!(!is_in_doubt(&scene, &ann).await);
}

async fn a_first_link_is_refused_for_what_scim_sends_during_its_challenge(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let ann = scene.create(user(STAFF.0, "ann")).await;
    fixture.want_factor(api::organisation::v1::SignInFactor::Code);
    let token = fixture.sign_in_at(&scene.issuer, vouched(ALAN, STAFF.0)).await.challenge_token;
    fixture.enter_code(&token).await;
    for sent in [named(NEW), user(STAFF.0, ANN)] {
        assert_eq!(scene.patch(&ann, sent).await, 200);
        assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_INVALID");
    }
}

async fn a_person_who_leaves_during_their_first_challenge_stays_out(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    fixture.want_factor(api::organisation::v1::SignInFactor::Code);
    let token = fixture.sign_in_at(&scene.issuer, vouched(ANN, STAFF.0)).await.challenge_token;
    fixture.enter_code(&token).await;
    let renamed = scene.create(user(NEW, ANN)).await;
    assert_eq!(scene.set_active(&renamed, false).await, 200);
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_INVALID");
}

async fn a_number_that_is_equal_by_chance_gets_no_account(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.create(user(BOB, "17")).await;
    for claims in [vouched("17", NEW), json!({"sub": "17", "upn": NEW})] {
        let unproven = scene.fixture.sign_in_at(&scene.issuer, claims).await;
        assert!(!unproven.challenge_token.is_empty(), "it needs an emailed code");
    }

    let leaver = scene.employ(STAFF.0, "5", "18").await;
    scene.delete(&leaver).await;
    assert_ne!(scene.create(user(NEW, "18")).await, leaver);
    assert_eq!(scene.status().await.identifier_relation(), IdentifierRelation::Unknown);
}

async fn an_earlier_reactivation_suspends_nobody_after_their_sign_in(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    scene.set_active(&ann, false).await;
    scene.set_active(&ann, true).await;
    account_of(&scene, vouched(ANN, BOB)).await.unwrap();
    assert_eq!(scene.patch(&ann, user(BOB, ALAN)).await, 409);
    assert_eq!(scene.resolve(NewIdentifiers).await, "OK");
    assert_eq!(scene.patch(&ann, user(BOB, ALAN)).await, 200);
}

async fn a_first_link_behind_a_broker_does_not_confirm_a_reactivation(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    scene.set_active(&ann, false).await;
    scene.set_active(&ann, true).await;
    account_of(&scene, vouched("behind a broker", BOB)).await.unwrap();
    assert_eq!(scene.patch(&ann, user(BOB, ALAN)).await, 409);
    assert_eq!(scene.user(&ann).await.status(), UserStatus::Suspended);
}
