//! Ann has an account. Alan gets her address, her nickname or her number before Usher hears of it.

use super::{ConflictDecision::*, DirectoryConflictKind as Kind, *};

testkit::on_both_databases!(
    a_successor_gets_no_account_with_a_password,
    a_successors_scim_user_renames_no_sso_account_and_grants_it_nothing,
    #[long_on_postgres]
    resuming_an_account_does_not_give_it_to_a_successor,
    a_reactivation_under_a_nickname_gives_a_successor_nothing,
    #[long_on_postgres]
    a_user_name_takes_no_account_of_a_colleague,
    #[long_on_postgres]
    equal_numbers_bind_nobody,
    an_address_as_subject_ends_when_scim_moves_or_deactivates_it,
    #[long_on_postgres]
    a_rename_ends_what_rests_on_the_earlier_name_and_nothing_else,
    #[long_on_postgres]
    a_reused_user_and_the_returning_holder_never_share_an_id,
    #[long_on_postgres]
    a_held_address_passes_to_no_colleague,
    #[long_on_postgres]
    a_new_user_with_a_leavers_login_name_needs_a_decision,
    #[long_on_postgres]
    a_user_waits_for_one_account_whatever_happens_to_its_address,
    #[long_on_postgres]
    erasing_a_leaver_keeps_the_successors_user,
    #[long_on_postgres]
    still_here_restores_sso,
    a_person_whose_user_waits_can_still_be_deactivated,
    an_inactive_user_stops_an_invitee_and_renames_no_employee,
);

fn alan() -> Value {
    json!({"userName": ADA, "externalId": "alan", "displayName": "Alan Brown"})
}

async fn a_successor_gets_no_account_with_a_password(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let etag = scene.user(&scene.ada).await.etag;
    assert_eq!(scene.sso("alan", ADA).await, PROOF);
    let alan = scene.create(alan()).await;
    assert_ne!(alan, scene.ada);
    assert_eq!(scene.sso("alan", ADA).await, PROOF, "SCIM and SSO together prove no more");
    scene.set_invitation(&scene.ada, ADA);
    assert_eq!(scene.sso_by_link(verified("alan", ADA)).await, PROOF, "he reads that mailbox");
    assert_eq!(scene.user(&scene.ada).await.etag, etag);

    scene.cannot_prove("alan", ADA).await;
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.sso("alan", ADA).await, alan);
    assert!(scene.is_suspended(&scene.ada).await);
}

async fn a_successors_scim_user_renames_no_sso_account_and_grants_it_nothing(
    test_infra: TestInfra,
) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.prove("ann", ADA).await;
    let etag = scene.user(&ann).await.etag;
    let alan = scene.create(alan()).await;
    scene.create_group(&alan).await;
    assert_eq!(scene.sso("alan", ADA).await, REUSED);
    assert_eq!(scene.user(&ann).await.etag, etag);

    // Her sign-in under her new address frees the old one.
    assert_eq!(scene.sso("ann", NEW).await, ann);
    assert_eq!(scene.sso("alan", ADA).await, alan);
    assert!(!scene.is_provisioned(&ann).await);
    assert_eq!(scene.members(), [alan]);
    assert_eq!(scene.questions().await, []);
}

async fn resuming_an_account_does_not_give_it_to_a_successor(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.suspend(&scene.ada).await;
    scene.create(alan()).await;
    assert_ne!(scene.user(&scene.ada).await.display_name, "Alan Brown");
    assert_eq!(scene.sso("alan", ADA).await, REUSED);
    assert_eq!(scene.resume(&scene.ada).await, "OK");
    assert_eq!(scene.sso("alan", ADA).await, PROOF);

    // A suspension by staff puts even an account that nobody has signed in to in use.
    let bob = scene.create(named(BOB)).await;
    scene.suspend(&bob).await;
    scene.delete(&bob).await;
    assert_ne!(scene.create(named(BOB)).await, bob);
    scene.resume(&bob).await;
    assert_eq!(scene.sso("successor", BOB).await, REUSED);
}

async fn a_reactivation_under_a_nickname_gives_a_successor_nothing(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let name = json!({"displayName": "Maria Garcia Lopez"});
    for (email, requests) in [
        (BOB, vec![json!({"displayName": "Maria Garcia Lopez", "active": true})]),
        (NEW, vec![json!({"active": true}), name.clone()]),
        (RAY, vec![name, json!({"active": true})]),
    ] {
        let subject = email.replace('@', " at ");
        let maria = scene.employ(email, "mgarcia", &subject).await;
        scene.patch(&maria, json!({"displayName": "Maria Garcia"})).await;
        scene.set_active(&maria, false).await;
        for request in requests {
            assert_eq!(scene.patch(&maria, request).await, 200);
        }
        assert!(scene.questions().await.contains(&(Kind::Successor, maria.clone())));
        assert_eq!(scene.sso("lopez", email).await, REUSED);
        let account = scene.user(&maria).await;
        assert_eq!(account.status(), UserStatus::Suspended, "{email}");
        assert_eq!(account.display_name, "Maria Garcia", "{email}");
    }
}

async fn a_user_name_takes_no_account_of_a_colleague(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let etag = scene.user(&scene.ada).await.etag;
    let bob = scene.create(json!({"userName": ADA, "emails": [{"value": BOB}]})).await;
    assert_eq!(scene.sso("bob", BOB).await, bob);
    assert_eq!(scene.user(&scene.ada).await.etag, etag);
    assert_eq!(scene.prove("ada", ADA).await, scene.ada);
    assert!(!scene.is_provisioned(&scene.ada).await);
}

async fn equal_numbers_bind_nobody(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.employ(RAY, "1", "1").await;
    scene.create(identified(BOB, "7")).await;
    assert_eq!(scene.sso_with(json!({"sub": "7"})).await, "AddressUnverified");
    let invited = scene.invite(NEW).await;
    assert_eq!(scene.sso("7", NEW).await, invited);

    scene.prove("8", ADA).await;
    assert_ne!(scene.create(identified("eight@staff.example", "8")).await, scene.ada);
}

async fn an_address_as_subject_ends_when_scim_moves_or_deactivates_it(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.execute("UPDATE directories SET refuses_address_subjects = false").await;
    let ann = scene.employ(BOB, ANN, BOB).await;
    scene.patch(&ann, json!({"displayName": "Ann"})).await;
    assert_eq!(scene.sso(BOB, BOB).await, ann);
    assert_eq!(scene.patch(&ann, named(NEW)).await, 200);
    assert_ne!(scene.employ(BOB, ALAN, BOB).await, ann);

    let leaver = scene.employ(RAY, "ray", RAY).await;
    scene.set_active(&leaver, false).await;
    scene.set_active(&leaver, true).await;
    assert_eq!(scene.sso(RAY, RAY).await, REUSED);

    // The subject is the `userName`, and the email stays.
    let login = "eve@login.example";
    let eve =
        scene.create(json!({"userName": login, "emails": [{"value": "eve@staff.example"}]})).await;
    assert_eq!(scene.sso(login, "eve@staff.example").await, eve);
    scene.patch(&eve, named("fox@login.example")).await;
    assert_eq!(scene.sso_with(json!({"sub": login})).await, "AddressUnverified");

    // SCIM renames a user that still waits for the account.
    scene.prove(ADA, ADA).await;
    scene.patch(&scene.create(named(ADA)).await, named("king@staff.example")).await;
    assert_eq!(scene.sso(ADA, ADA).await, REUSED);
}

async fn a_person_whose_user_waits_can_still_be_deactivated(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.enrol(BOB).await;
    let session = scene.session_of_ada().await;
    assert_eq!(scene.set_active(&scene.create(named(ADA)).await, false).await, 200);
    assert!(session.sessions().check_session(CheckSessionRequest {}).await.is_err());
    assert!(scene.is_suspended(&scene.ada).await);

    // The provider renames him before he has ever used SSO.
    let renamed = scene.create(named(BOB)).await;
    assert_eq!(scene.patch(&renamed, named(NEW)).await, 200);
    assert_eq!(scene.delete(&renamed).await, 204);
    assert!(scene.questions().await.contains(&(Kind::Deactivation, bob.clone())));
    assert!(scene.is_suspended(&bob).await);
}

async fn an_inactive_user_stops_an_invitee_and_renames_no_employee(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let invited = scene.invite(BOB).await;
    scene.create(inactive(BOB)).await;
    assert_eq!(scene.try_enrol(&invited, BOB).await, "suspended");
    assert_eq!(scene.questions().await, []);

    scene.create(json!({"userName": ADA, "displayName": "Alan Brown", "active": false})).await;
    let employee = scene.user(&scene.ada).await;
    assert_eq!(employee.status(), UserStatus::Suspended);
    assert_ne!(employee.display_name, "Alan Brown");
    assert_eq!(scene.resume(&scene.ada).await, "CONFLICT_NOT_RESOLVED");
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    scene.fixture.sign_in(STAFF).await.unwrap();
    assert_eq!(scene.questions().await, []);
}

async fn a_rename_ends_what_rests_on_the_earlier_name_and_nothing_else(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.execute("UPDATE directories SET refuses_address_subjects = false").await;
    let login = "asmith@staff.example";
    scene.prove(login, ADA).await;
    let waiting = scene.create(json!({"userName": login, "emails": [{"value": ADA}]})).await;
    scene.patch(&waiting, named("aking@staff.example")).await;
    assert_eq!(scene.sso(login, NEW).await, "NoAccount");

    let bob = scene.employ(BOB, "bob", "login@staff.example").await;
    assert_eq!(scene.sso("login@staff.example", BOB).await, bob, "SCIM has moved nothing");
    assert_eq!(scene.sso(BOB, BOB).await, REUSED);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    scene.patch(&bob, named(RAY)).await;
    assert_eq!(scene.sso(BOB, BOB).await, "NoAccount");
}

async fn a_reused_user_and_the_returning_holder_never_share_an_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    let reused = ann.clone();
    scene.set_active(&reused, false).await;
    scene.patch(&reused, json!({"externalId": ALAN, "active": true})).await;
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    let alan = scene.sso(ALAN, BOB).await;
    assert!(alan != ann && scene.is_provisioned(&alan).await);

    let returned = scene.create(identified(NEW, ANN)).await;
    assert_ne!(returned, reused);
    assert_eq!(scene.sso(ANN, NEW).await, ann);
    assert_eq!(scene.set_active(&reused, false).await, 200);
    assert!(scene.is_suspended(&alan).await && !scene.is_suspended(&ann).await);
    scene.set_active(&reused, true).await;
    scene.set_active(&returned, false).await;
    assert!(scene.is_suspended(&ann).await && !scene.is_suspended(&alan).await);
}

async fn a_held_address_passes_to_no_colleague(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let invited = scene.invite(BOB).await;
    scene.create(inactive(BOB)).await;
    let ada = scene.prove("ada", ADA).await;
    assert_eq!(scene.sso("ada", BOB).await, ada);
    assert_eq!(scene.user(&ada).await.email, ADA);
    assert_eq!(scene.questions().await, [(Kind::Successor, invited)]);
}

async fn a_new_user_with_a_leavers_login_name_needs_a_decision(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let jane = scene.employ(BOB, "jsmith", "jsmith").await;
    assert_eq!(scene.delete(&jane).await, 204);
    let john = scene.create(identified(NEW, "jsmith")).await;
    assert_eq!(scene.sso("jsmith", NEW).await, REUSED);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.sso("jsmith", NEW).await, john);

    assert_eq!(scene.delete(&john).await, 204);
    scene.create(identified(RAY, "jsmith")).await;
    assert_eq!(scene.sso("jsmith", RAY).await, REUSED);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.sso("jsmith", RAY).await, john);
}

async fn a_user_waits_for_one_account_whatever_happens_to_its_address(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let bob = scene.enrol(BOB).await;
    let user = scene.create(named(BOB)).await;
    let ada = scene.prove("ada", ADA).await;
    assert_eq!(scene.sso("ada", BOB).await, ada);
    assert!(!scene.is_provisioned(&ada).await);

    scene.patch(&user, named(NEW)).await;
    scene.invite(NEW).await;
    assert_eq!(scene.sso("bob", NEW).await, REUSED, "he gets no second account");
    scene.set_active(&user, false).await;
    let id = scene.conflicts().await.pop().expect("the question whether he has left").id;
    let still_here = ResolveDirectoryConflictRequest { id, decision: DifferentPerson.into() };
    scene.owner.directories().resolve_directory_conflict(still_here).await.unwrap();
    scene.set_active(&user, true).await;
    scene.pass_days(91).await;
    let now = scene.fixture.test_infra.infra.clock.now();
    crate::entity::directory_conflict::prune(&scene.fixture.database, now).await.unwrap();
    assert_eq!(scene.questions().await, [(Kind::Successor, bob.clone())]);
    scene.set_active(&user, false).await;
    assert!(scene.is_suspended(&bob).await);
}

async fn erasing_a_leaver_keeps_the_successors_user(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    assert_eq!(scene.delete(&ann).await, 204);
    let alan = scene.create(identified(BOB, ALAN)).await;
    scene.erase(&ann).await;
    assert_eq!(scene.sso(ALAN, BOB).await, alan);
}

async fn still_here_restores_sso(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.set_active(&scene.create(identified(ADA, ANN)).await, false).await;
    assert_eq!(scene.sso(ANN, ADA).await, UNUSABLE);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.sso(ANN, ADA).await, PROOF);
}
