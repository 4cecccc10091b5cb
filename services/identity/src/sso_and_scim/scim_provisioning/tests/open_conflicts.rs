//! The start and the end of a listed conflict.

use api::identity::v1::{ConflictDecision::*, DirectoryConflictKind as Kind, *};
use kernel::Duration;
use sea_orm::{
    ActiveModelTrait as _, ConnectionTrait as _, EntityTrait as _, IntoActiveModel as _,
    sea_query::Expr,
};
use serde_json::json;
use testkit::{Issuer, TestInfra};

use super::{
    BOB, Scene,
    conflicts::{NEW, UUID, user},
    named,
    sign_in::{account_of, vouched},
};
use crate::{
    Identity,
    entity::{directory_conflict, scim_user, user::Column},
    sso_and_scim::scim_provisioning::find_twins,
    testing::{STAFF, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_deactivation_reaches_the_twin_at_the_address_that_it_brings,
    #[long_on_postgres]
    scim_finds_a_leaver_by_the_subject_that_was_confirmed,
    #[long_on_postgres]
    a_deactivation_reaches_the_twin_at_a_refused_address,
    t12_twins_from_an_earlier_release_are_listed_without_a_request,
    #[long_on_postgres]
    a_conflict_ends_with_its_cause_or_its_decision,
    #[long_on_postgres]
    t36_an_address_stays_given_up_when_its_directory_is_connected_again,
    #[long_on_postgres]
    t12_a_confirmed_alias_moves_the_account_and_suspends_a_leaver,
    #[long_on_postgres]
    t12_a_user_name_adopts_no_account_of_another_name,
    #[long_on_postgres]
    t12_a_leavers_nickname_admits_nobody_of_another_name,
    t12_a_sign_in_reveals_the_second_account_of_a_renamed_person,
    #[long_on_postgres]
    t12_a_deactivation_reaches_a_second_account_at_a_further_address,
    #[long_on_postgres]
    a_rehire_whom_scim_does_not_recognise_is_listed_at_their_sign_in,
    #[long_on_postgres]
    an_erasure_clears_conflicts_and_the_request_log,
    #[long_on_postgres]
    the_late_delete_of_a_soft_deleted_user_spares_the_present_one,
    #[long_on_postgres]
    a_late_delete_is_listed_until_it_is_decided,
    #[long_on_postgres]
    one_decision_moves_accounts_that_swap_their_addresses,
    a_sign_in_at_the_address_of_an_unlinked_leaver_is_listed,
);

async fn t12_twins_from_an_earlier_release_are_listed_without_a_request(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let joan = fixture.id_of(STAFF.0).await;
    scene.create(json!({"userName": NEW, "emails": [{"value": NEW}], "active": false})).await;
    // Usher 0.3.0 has ignored this `userName`, and Entra ID has deleted the user since.
    let row = scim_user::Entity::find().one(fixture.database.read()).await.unwrap().unwrap();
    let user_name = format!("{}{}", "0f".repeat(16), STAFF.0);
    let record = scim::User { user_name, ..row.parse_record().unwrap() };
    let row = row.with_record(&record).unwrap().into_active_model().reset_all();
    row.update(fixture.database.write()).await.unwrap();

    // The successor at a leaver's `userName` is no twin.
    let emails = json!([{"value": "ray@staff.example"}]);
    scene.create(json!({"userName": BOB, "emails": emails, "active": false})).await;
    fixture.pass(Duration::seconds(1));
    scene.invite(BOB).await;
    account_of(&scene, vouched("b", BOB)).await.unwrap();

    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    find_twins::run(&identity, identity.clock.now()).await.unwrap();
    assert_eq!(scene.doubts().await, [(Kind::Twins, joan)]);
}

async fn a_conflict_ends_with_its_cause_or_its_decision(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, "ann")).await;
    scene.patch(&ann, named(NEW)).await;
    assert_eq!(account_of(&scene, vouched("alan", STAFF.0)).await, None);
    scene.patch(&ann, named(STAFF.0)).await;
    assert_eq!(scene.doubts().await, []);
    scene.patch(&ann, named(NEW)).await;
    scene.delete(&ann).await;
    assert_eq!(scene.resolve(DifferentPerson).await, "OK", "she has left in between");

    // A provider may send a person before their first day.
    let bob = scene.create(user(BOB, "bob")).await;
    scene.delete(&bob).await;
    let staged = json!({"userName": BOB, "externalId": UUID, "active": false});
    assert_eq!(scene.post(&staged).await, 409);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.create(staged).await, bob);
    assert_eq!(scene.set_active(&bob, true).await, 200);
}

async fn an_erasure_clears_conflicts_and_the_request_log(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let emails = json!([{"value": BOB, "primary": true}, {"value": STAFF.0}]);
    assert_eq!(scene.post(&json!({"userName": "Bob", "emails": emails})).await, 409);
    let corrected = json!({"userName": "Bob", "externalId": "b", "emails": [{"value": BOB}]});
    let request = EraseUserRequest { id: scene.create(corrected).await, ..Default::default() };
    scene.fixture.manager().users().erase_user(request).await.unwrap();
    assert_eq!(scene.conflicts().await, []);
    assert!(scene.status().await.requests.iter().all(|it| it.resource_name.is_empty()));
}

async fn t36_an_address_stays_given_up_when_its_directory_is_connected_again(
    test_infra: TestInfra,
) {
    let mut scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, "ann")).await;
    scene.patch(&ann, named(NEW)).await;
    let request = DeleteDirectoryRequest { id: scene.directory.id.clone() };
    scene.owner.directories().delete_directory(request).await.unwrap();
    let send = SendPasswordResetRequest { id: ann.clone(), ..Default::default() };
    let sent = scene.fixture.helpdesk().users().send_password_reset(send).await;
    assert_eq!(reason(sent), "PROVISIONED_BY_DIRECTORY");

    let client_secret = Issuer::CLIENT_SECRET.to_owned();
    let directory = Some(Directory { client_secret, ..scene.directory.clone() });
    let request = CreateDirectoryRequest { directory, ..Default::default() };
    let created = scene.owner.directories().create_directory(request).await.unwrap();
    scene.directory = created.into_inner().directory.unwrap();
    scene.token = scene.rotate(&scene.directory.id, None).await;
    assert_eq!(scene.post(&named(STAFF.0)).await, 409);
    assert_eq!(account_of(&scene, vouched("alan", STAFF.0)).await, None);
    assert_eq!(scene.doubts().await, vec![(Kind::FormerAddress, ann.clone()); 2]);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.create(named(STAFF.0)).await, ann);
}

async fn t12_a_confirmed_alias_moves_the_account_and_suspends_a_leaver(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let joan = scene.fixture.id_of(STAFF.0).await;
    let emails = json!([{"value": NEW, "primary": true}, {"value": STAFF.0}]);
    for active in [true, false] {
        let sent = json!({"userName": NEW, "emails": emails, "active": active});
        assert_eq!(scene.post(&sent).await, 409);
    }
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    let moved = scene.user(&joan).await;
    assert_eq!((&*moved.email, moved.status()), (NEW, UserStatus::Suspended));
}

async fn t12_a_user_name_adopts_no_account_of_another_name(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let colleague = scene.fixture.id_of(STAFF.0).await;
    scene.store(&colleague, Column::DisplayName, Expr::value("Ada Byron")).await;
    let sent = json!({"userName": STAFF.0, "emails": [{"value": BOB}], "displayName": "Bob Stone"});
    assert_eq!(scene.post(&sent).await, 409);
    assert_eq!(scene.doubts().await, [(Kind::Alias, colleague.clone())]);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    let bob = scene.create(sent).await;
    assert_eq!(scene.delete(&bob).await, 204);
    assert_eq!(scene.user(&colleague).await.status(), UserStatus::Active);

    let own = json!({"userName": STAFF.0, "emails": [{"value": NEW}], "displayName": "Byron, Ada"});
    assert_eq!(scene.create(own).await, colleague);
}

async fn t12_a_deactivation_reaches_a_second_account_at_a_further_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(named(BOB)).await;
    let emails = json!([{"value": BOB, "primary": true}, {"value": STAFF.0}]);
    assert_eq!(scene.patch(&bob, json!({"emails": emails})).await, 200);
    scene.fixture.sign_in(STAFF).await.unwrap();
    assert_eq!(scene.set_active(&bob, false).await, 200);
    assert!(scene.fixture.sign_in(STAFF).await.is_err());
}

async fn t12_a_leavers_nickname_admits_nobody_of_another_name(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let sent = |name: &str, active: bool| json!({"userName": BOB, "externalId": "bob", "displayName": name, "active": active});
    let bob = scene.create(sent("Bob Stone", true)).await;
    // Neither the deactivation nor a later request renames the leaver.
    assert_eq!(scene.patch(&bob, sent("Bob Wood", false)).await, 200);
    assert_eq!(scene.patch(&bob, sent("Bob Miller", false)).await, 200);
    assert_eq!(scene.set_active(&bob, true).await, 409);
    assert_eq!(scene.user(&bob).await.display_name, "Bob Stone");

    // The decision about Bob Miller admits nobody else.
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.patch(&bob, sent("Bob Lake", true)).await, 409);

    // A decision of 0.5.0 has no name.
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    let forget = directory_conflict::Entity::update_many()
        .col_expr(directory_conflict::Column::ClaimantName, Expr::value(""));
    forget.exec(scene.fixture.database.write()).await.unwrap();
    assert_eq!(scene.set_active(&bob, true).await, 409);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.set_active(&bob, true).await, 200);
    let returned = scene.user(&bob).await;
    assert_eq!((returned.status(), &*returned.display_name), (UserStatus::Active, "Bob Miller"));
}

async fn t12_a_sign_in_reveals_the_second_account_of_a_renamed_person(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = account_of(&scene, vouched("ada", STAFF.0)).await.unwrap();
    let second = scene.create(user(NEW, UUID)).await;
    // The next request ends a conflict that SCIM has caused, but not the one from a sign-in.
    let at = |email| json!({"emails": [{"value": email, "primary": true}]});
    assert_eq!(scene.patch(&second, at(STAFF.0)).await, 409);
    assert_eq!(scene.doubts().await, [(Kind::Twins, ada.clone())]);
    assert_eq!(scene.patch(&second, at(NEW)).await, 200);
    assert_eq!(scene.doubts().await, []);

    scene.create(json!({"userName": BOB, "displayName": "Bob Stone"})).await;
    account_of(&scene, vouched("ada", BOB)).await.unwrap();
    assert_eq!(scene.doubts().await, [], "Bob is her address's predecessor");

    assert_eq!(account_of(&scene, vouched("ada", NEW)).await.as_ref(), Some(&ada));
    assert_eq!(scene.patch(&second, at(NEW)).await, 200);
    assert_eq!(scene.doubts().await, [(Kind::Twins, ada.clone())]);
    assert_eq!(scene.set_active(&second, false).await, 200);
    assert_eq!(scene.user(&ada).await.status(), UserStatus::Suspended);
    assert_eq!(scene.doubts().await, [], "a repeated deactivation would suspend her again");
}

async fn a_rehire_whom_scim_does_not_recognise_is_listed_at_their_sign_in(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let old = scene.create(user(BOB, "bob")).await;
    account_of(&scene, vouched("b", BOB)).await.unwrap();
    scene.delete(&old).await;
    let refused = scene.fixture.sign_in_at(&scene.issuer, vouched("b", NEW)).await;
    assert_eq!(refused.failure(), DirectoryFailure::AccountUnusable);

    let new = scene.create(user(NEW, "byron")).await;
    assert_eq!(account_of(&scene, vouched("b", NEW)).await, None);
    assert_eq!(scene.doubts().await, [(Kind::Twins, new.clone())]);
    assert_eq!(scene.resolve(DifferentPerson).await, "CONFLICT_NOT_RESOLVED");
    let request = EraseUserRequest { id: old, ..Default::default() };
    scene.fixture.manager().users().erase_user(request).await.unwrap();
    assert_eq!(account_of(&scene, vouched("b", NEW)).await, Some(new));
}

async fn the_late_delete_of_a_soft_deleted_user_spares_the_present_one(test_infra: TestInfra) {
    use UserStatus::{Active, Suspended};

    let scene = Scene::set(test_infra).await;
    let soft_deleted = format!("{}{BOB}", "0f".repeat(16));
    for (left_as, days, after_each_delete) in [
        (&*soft_deleted, 30, &[Active, Suspended][..]),
        (&*soft_deleted, 36, &[Suspended]),
        (BOB, 0, &[Suspended]),
    ] {
        let id = scene.create(user(BOB, UUID)).await;
        scene.patch(&id, json!({"userName": left_as, "active": false})).await;
        assert_eq!(scene.create(user(BOB, UUID)).await, id);
        scene.fixture.pass(Duration::days(days));
        for status in after_each_delete {
            assert_eq!(scene.delete(&id).await, 204);
            assert_eq!(scene.user(&id).await.status(), *status, "{left_as} after {days} days");
        }
    }
}

async fn a_late_delete_is_listed_until_it_is_decided(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let id = scene.create(user(BOB, UUID)).await;
    let delete_late = async || {
        let soft_deleted = format!("{}{BOB}", "0f".repeat(16));
        scene.patch(&id, json!({"userName": soft_deleted, "active": false})).await;
        assert_eq!(scene.doubts().await, []);
        assert_eq!(scene.create(user(BOB, UUID)).await, id);
        assert_eq!(scene.doubts().await, [], "a return revives no conflict");
        assert_eq!(scene.delete(&id).await, 204);
    };
    delete_late().await;
    for (decision, status) in
        [(DifferentPerson, UserStatus::Active), (SamePerson, UserStatus::Suspended)]
    {
        delete_late().await;
        // Neither time nor a new address ends it.
        scene.store(&id, Column::Email, Expr::value(NEW)).await;
        let later = fixture.test_infra.infra.clock.now() + Duration::days(91);
        directory_conflict::prune(&fixture.database, later).await.unwrap();
        assert_eq!(scene.doubts().await, [(Kind::LateDelete, id.clone())]);

        assert_eq!(scene.resolve(decision).await, "OK");
        assert_eq!(scene.user(&id).await.status(), status);
        assert_eq!(scene.doubts().await, []);
    }
    assert_eq!(scene.create(user(BOB, UUID)).await, id, "the leaver can return");
}

async fn one_decision_moves_accounts_that_swap_their_addresses(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let mut ids = Vec::new();
    for email in [STAFF.0, BOB, NEW] {
        let id = scene.create(named(email)).await;
        scene.store(&id, Column::HasPassword, Expr::value(true)).await;
        ids.push(id);
    }
    for (who, email) in [(0, "aside@staff.example"), (1, STAFF.0), (2, BOB), (0, NEW)] {
        assert_eq!(scene.patch(&ids[who], named(email)).await, 200);
    }
    assert_eq!(scene.doubts().await.len(), 3);

    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.doubts().await, []);
    for (id, email) in ids.into_iter().zip([NEW, STAFF.0, BOB]) {
        assert_eq!(account_of(&scene, vouched(&id, email)).await, Some(id));
    }
}

async fn a_sign_in_at_the_address_of_an_unlinked_leaver_is_listed(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let jane = scene.create(user(STAFF.0, "jane")).await;
    scene.send("POST /Groups", json!({"displayName": "Heads", "members": [{"value": jane}]})).await;
    scene.set_active(&jane, false).await;
    assert_eq!(account_of(&scene, vouched("john", STAFF.0)).await, None);

    scene.fixture.organisations().group_failure = Some(tonic::Status::unavailable("down"));
    assert_ne!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.doubts().await, [(Kind::Successor, jane.clone())]);
    scene.fixture.organisations().group_failure = None;

    // The transaction fails after the groups have gone.
    let database = scene.fixture.database.write();
    database.execute_unprepared("ALTER TABLE challenges RENAME TO hidden").await.unwrap();
    assert_ne!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.doubts().await, [(Kind::Successor, jane.clone())]);
    database.execute_unprepared("ALTER TABLE hidden RENAME TO challenges").await.unwrap();

    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert!(scene.fixture.organisations().groups[0].member_ids.is_empty());
    assert_ne!(scene.create(user(STAFF.0, "john")).await, jane);
}

async fn a_deactivation_reaches_the_twin_at_a_refused_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let twin = scene.create(named(NEW)).await;
    assert_eq!(scene.patch(&twin, named(STAFF.0)).await, 409);
    assert_eq!(scene.set_active(&twin, false).await, 200);
    assert!(scene.fixture.sign_in(STAFF).await.is_err());
}

async fn scim_finds_a_leaver_by_the_subject_that_was_confirmed(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.create(user(STAFF.0, "ada")).await;
    scene.set_active(&ada, false).await;
    assert_eq!(account_of(&scene, vouched(UUID, STAFF.0)).await, None);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.create(user(NEW, UUID)).await, ada);
    assert_eq!(scene.user(&ada).await.has_password, Some(false));
}

async fn a_deactivation_reaches_the_twin_at_the_address_that_it_brings(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for (email, external_id) in [(BOB, "successor"), (NEW, "ada")] {
        let twin = scene.create(user(email, "ada")).await;
        let left =
            json!({"emails": [{"value": STAFF.0}], "externalId": external_id, "active": false});
        assert_eq!(scene.patch(&twin, left).await, 200);
        assert_eq!(scene.fixture.sign_in(STAFF).await.is_err(), external_id == "ada");
    }
}
