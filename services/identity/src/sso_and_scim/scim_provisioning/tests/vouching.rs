//! The platform owner vouches for many accounts at once.

use kernel::Duration;

use super::*;

testkit::on_both_databases!(
    a_vouch_binds_only_the_people_who_were_shown,
    #[long_on_postgres]
    a_vouch_for_one_claimant_opens_no_address_to_another,
    a_conflict_or_a_rename_closes_a_vouch_by_address,
    a_vouch_by_address_opens_once_for_sso_and_once_for_scim,
    #[long_on_postgres]
    a_vouch_ends_after_fourteen_days,
    #[long_on_postgres]
    an_account_that_has_changed_since_the_list_is_skipped,
    only_ordinary_recent_accounts_are_suggested,
    #[long_on_postgres]
    a_vouch_replaces_the_ids_of_a_bound_account,
    #[long_on_postgres]
    only_the_platform_owner_vouches_and_only_for_others_at_the_domains,
);

async fn a_vouch_binds_only_the_people_who_were_shown(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = &scene.ada;
    let sent = json!({"userName": ADA, "externalId": "17", "displayName": "Ada King"});
    scene.create(sent).await;
    scene.cannot_prove("ada", ADA).await;
    let row = scene.vouchable(false).await.remove(ada).unwrap();
    assert_eq!(row.sign_in.unwrap().external_id, "ada");
    let claim = row.scim_user.unwrap();
    assert_eq!([claim.display_name, claim.email, claim.external_id], ["Ada King", ADA, "17"]);

    assert!(scene.vouch(ada, &row.etag).await);
    assert!(scene.is_provisioned(ada).await);
    assert_eq!(scene.questions().await, []);
    assert_eq!(scene.sso("alan", ADA).await, PROOF);
    assert_eq!(scene.sso("ada", ADA).await, *ada);
    assert_eq!(scene.user(ada).await.has_password, Some(false));
    assert_eq!(scene.vouchable(false).await, HashMap::new());
}

async fn a_vouch_for_one_claimant_opens_no_address_to_another(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.adopt_ada("17").await;
    assert_eq!(scene.sso("alan", ADA).await, PROOF);
    assert_eq!(scene.prove("ada", ADA).await, ada);
    assert_eq!(scene.sso("alan", ADA).await, REUSED);
    assert_eq!(scene.sso("ada", ADA).await, ada);

    let bob = scene.enrol(BOB).await;
    scene.cannot_prove("bob", BOB).await;
    scene.vouch_for(&bob).await;
    assert_ne!(scene.create(named(BOB)).await, bob);
    assert_eq!(scene.sso("bob", BOB).await, bob);
    assert!(scene.is_provisioned(&bob).await);
}

async fn a_conflict_or_a_rename_closes_a_vouch_by_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.vouch_for(&scene.ada).await;
    assert_eq!(scene.create(named(ADA)).await, scene.ada);
    scene.create(json!({"userName": "alan", "emails": [{"value": ADA}]})).await;
    assert_eq!(scene.sso("alan", ADA).await, PROOF);

    // Bob's account keeps his old address, because Ada's has the new one.
    let bob = scene.employ(BOB, "bob", "b").await;
    scene.patch(&bob, json!({"emails": [{"value": ADA}]})).await;
    scene.vouch_for(&bob).await;
    assert_eq!(scene.sso("successor", BOB).await, REUSED);
}

async fn a_vouch_by_address_opens_once_for_sso_and_once_for_scim(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.enrol(BOB).await;
    for (id, email, is_sso_first) in [(&scene.ada, ADA, true), (&bob, BOB, false)] {
        scene.vouch_for(id).await;
        let unverified = json!({"sub": "typed", "email": email});
        assert_eq!(scene.sso_with(unverified).await, "AddressUnverified");
        if is_sso_first {
            assert_eq!(scene.sso(id, email).await, *id);
        }
        assert_eq!(scene.create(named(email)).await, *id);
        assert_eq!(scene.sso(id, email).await, *id);

        assert_eq!(scene.sso("successor", email).await, REUSED);
        scene.delete(id).await;
        assert_ne!(scene.create(named(email)).await, *id);
        assert!(scene.is_suspended(id).await);
    }
}

async fn a_vouch_ends_after_fourteen_days(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let bob = scene.enrol(BOB).await;
    let ray = scene.enrol(RAY).await;
    scene.cannot_prove("ray", RAY).await;
    for id in [&scene.ada, &bob, &ray] {
        scene.vouch_for(id).await;
    }
    let end = scene.fixture.test_infra.infra.clock.now() + Duration::days(14);
    assert_eq!(scene.vouchable(false).await[&bob].open_until, Some(api::timestamp(end)));

    scene.pass_days(13).await;
    assert_eq!(scene.sso("bob", BOB).await, bob);
    scene.pass_days(1).await;
    assert_eq!(scene.vouchable(false).await[&scene.ada].open_until, None);
    assert_eq!(scene.sso("ada", ADA).await, PROOF);
    assert_eq!(scene.sso("ray", RAY).await, PROOF);
    assert_ne!(scene.create(named(BOB)).await, bob);
}

async fn an_account_that_has_changed_since_the_list_is_skipped(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = &scene.ada;
    let mut etags = Vec::new();
    let mut list = async || etags.push(scene.vouchable(false).await[ada].etag.clone());
    list().await;
    let waiting = scene.create(named(ADA)).await;
    list().await;
    scene.patch(&waiting, json!({"externalId": "alan", "displayName": "Alan"})).await;
    list().await;
    scene.cannot_prove("alan", ADA).await;
    for etag in etags.iter().chain([&String::new()]) {
        assert!(!scene.vouch(ada, etag).await);
    }
    assert!(!scene.is_provisioned(ada).await);
    assert_eq!(scene.sso("alan", ADA).await, PROOF);

    // A vouch is about the address that was shown.
    let bob = scene.enrol(BOB).await;
    scene.vouch_for(&bob).await;
    let etag = scene.vouchable(false).await[&bob].etag.clone();
    scene.store(&bob, user::Column::Email, Expr::value(NEW)).await;
    assert!(!scene.vouch(&bob, &etag).await);
    assert_eq!(scene.sso("bob", NEW).await, PROOF);
}

async fn only_ordinary_recent_accounts_are_suggested(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let dormant = scene.enrol("dormant@staff.example").await;
    scene.fixture.sign_ins(&dormant, 1).await;
    scene.pass_days(91).await;
    let mut ids = Vec::new();
    for email in [BOB, NEW, RAY, "eve@staff.example"] {
        ids.push(scene.enrol(email).await);
        scene.fixture.sign_ins(ids.last().unwrap(), 1).await;
    }
    let [ordinary, administrator, wanted, suspended] = ids.try_into().unwrap();
    scene.fixture.organisations().administrators.push(administrator.clone());
    for subject in ["ray", "alan"] {
        scene.cannot_prove(subject, RAY).await;
    }
    scene.suspend(&suspended).await;
    scene.invite("invited@staff.example").await;
    scene.create(named("unused@staff.example")).await;

    let rows = scene.vouchable(false).await;
    let others = [&scene.ada, &dormant, &administrator, &wanted, &suspended];
    assert_eq!(others.map(|id| rows[id].is_suggested), [false; 5]);
    assert!(rows[&ordinary].is_suggested);
    assert_eq!(rows.len(), 6, "unused accounts need no vouch");
    assert!(rows[&wanted].is_contested && rows[&wanted].sign_in.is_none());
    assert!(!scene.vouch(&wanted, &rows[&wanted].etag).await);
}

async fn a_vouch_replaces_the_ids_of_a_bound_account(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    assert!(!scene.vouchable(false).await.contains_key(&ann));
    scene.vouch_for(&ann).await;
    assert_eq!(scene.patch(&ann, identified(BOB, ALAN)).await, 200);
    assert!(scene.is_provisioned(&ann).await);
    assert_eq!(scene.sso(ALAN, BOB).await, ann);
    assert_eq!(scene.questions().await, []);

    assert_eq!(scene.sso(ANN, BOB).await, REUSED);
    assert_eq!(scene.patch(&ann, identified(BOB, UUID)).await, 200);
    assert!(!scene.is_provisioned(&ann).await);
}

async fn only_the_platform_owner_vouches_and_only_for_others_at_the_domains(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let etag = scene.vouchable(false).await[&scene.ada].etag.clone();
    let unknown = scene.fixture.new_id().to_string();
    for (caller, id, expected) in [
        (&scene.fixture.manager(), &scene.directory.id, "SCOPE_MISSING"),
        (&scene.owner, &unknown, "DIRECTORY_NOT_FOUND"),
    ] {
        let list = ListVouchableAccountsRequest { directory_id: id.clone(), ..Default::default() };
        assert_eq!(reason(caller.directories().list_vouchable_accounts(list).await), expected);
        let vouches = vec![Vouch { user_id: scene.ada.clone(), etag: etag.clone() }];
        let vouch = VouchForAccountsRequest { directory_id: id.clone(), vouches };
        assert_eq!(reason(caller.directories().vouch_for_accounts(vouch).await), expected);
    }

    // This is the domain of the platform owner.
    scene.set_domains(&["example.com"]).await;
    assert_eq!(scene.vouchable(true).await, HashMap::new());
    assert!(!scene.vouch(&scene.ada, &etag).await);
    assert!(!scene.vouch(&unknown, &etag).await);
    scene.set_domains(&["staff.example", "example.com"]).await;
    assert_eq!(scene.sso("ada", ADA).await, PROOF);
}
