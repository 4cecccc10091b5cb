//! The platform owner's decisions.

use super::{ConflictDecision::*, DirectoryConflictKind as Kind, *};
use crate::{
    entity::{directory_conflict, factor, user::Column},
    testing::OWNER,
};

testkit::on_both_databases!(
    a_refused_sign_in_is_listed_and_decided_once_by_the_platform_owner,
    different_person_frees_the_address_and_the_holder_can_return,
    #[long_on_postgres]
    different_person_forgets_the_claimants_identifier,
    #[long_on_postgres]
    a_decision_settles_a_user_who_was_reactivated_without_a_stable_id,
    same_person_takes_the_credentials_of_an_unverified_import,
    #[long_on_postgres]
    no_decision_hands_over_or_suspends_the_platform_owner,
    the_conflicts_of_the_last_release_can_still_be_decided,
);

async fn a_refused_sign_in_is_listed_and_decided_once_by_the_platform_owner(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.prove("first", ADA).await;
    for _ in 0..2 {
        assert_eq!(scene.sso("again", ADA).await, REUSED);
    }
    assert_eq!(scene.questions().await, [(Kind::Successor, ada.clone())]);
    let id = scene.conflicts().await.remove(0).id;
    let request = ResolveDirectoryConflictRequest { id, decision: SamePerson.into() };
    let staff = scene.fixture.manager();
    for (caller, expected) in
        [(&staff, "SCOPE_MISSING"), (&scene.owner, "OK"), (&scene.owner, "CONFLICT_NOT_FOUND")]
    {
        let resolved = caller.directories().resolve_directory_conflict(request.clone()).await;
        assert_eq!(reason(resolved), expected);
    }
    assert_eq!(scene.sso("successor", ADA).await, REUSED, "the decision is about one person");
    assert_eq!(scene.sso("again", ADA).await, ada);
    assert_eq!(scene.sso("first", ADA).await, REUSED);
}

async fn different_person_frees_the_address_and_the_holder_can_return(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    scene.create_group(&ann).await;
    assert_eq!(scene.sso(ALAN, BOB).await, REUSED);

    scene.fixture.organisations().group_failure = Some(tonic::Status::unavailable("down"));
    assert_ne!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.questions().await, [(Kind::Successor, ann.clone())]);
    scene.fixture.organisations().group_failure = None;
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert!(scene.is_suspended(&ann).await && scene.members().is_empty());

    assert_ne!(scene.employ(BOB, ALAN, ALAN).await, ann);
    assert_eq!(scene.employ(NEW, ANN, ANN).await, ann);
}

async fn different_person_forgets_the_claimants_identifier(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.vouch_for(&scene.ada).await;
    assert_eq!(scene.sso(ANN, ADA).await, scene.ada);
    assert_eq!(scene.create(identified(ADA, ALAN)).await, scene.ada);
    assert_eq!(scene.sso(ALAN, ADA).await, REUSED);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_ne!(scene.employ(ADA, ALAN, ALAN).await, scene.ada);
}

async fn a_decision_settles_a_user_who_was_reactivated_without_a_stable_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for (email, subject, decision) in [(BOB, "b", SamePerson), (RAY, "r", DifferentPerson)] {
        let leaver = scene.employ(email, "nickname", subject).await;
        if decision == DifferentPerson {
            scene.create_group(&leaver).await;
        }
        scene.set_active(&leaver, false).await;
        scene.patch(&leaver, json!({"displayName": "Hire", "active": true})).await;
        assert_eq!(scene.resolve(decision).await, "OK");
        assert_eq!(scene.is_suspended(&leaver).await, decision == DifferentPerson);
        let subject = if decision == SamePerson { subject } else { "successor" };
        let account = scene.user(&scene.sso(subject, email).await).await;
        assert_eq!(scene.get(&format!("/Users/{leaver}")).await.1["id"], leaver);
        assert_eq!(
            (account.id == leaver, &*account.display_name),
            (decision == SamePerson, "Hire")
        );
        assert_eq!(scene.questions().await, []);
        assert_eq!(scene.set_active(&leaver, false).await, 200, "the provider keeps its `id`");
        assert!(scene.is_suspended(&account.id).await);
    }
    assert!(scene.members().is_empty(), "the leaver's groups do not pass on");
}

async fn same_person_takes_the_credentials_of_an_unverified_import(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let database = scene.fixture.database.write();
    let ida = &scene.ada;
    scene.store(ida, Column::IsEmailUnverified, Expr::value(true)).await;
    scene.store(ida, Column::Phone, Expr::value("+4930901820")).await;
    scene.fixture.give_linked_identity(ADA).await;
    let clock = &scene.fixture.test_infra.infra.clock;
    let code = factor::Model::new(clock, ida.parse().unwrap(), factor::Kind::RecoveryCode, vec![1]);
    factor::Entity::insert(code.into_active_model())
        .exec_without_returning(database)
        .await
        .unwrap();
    assert_ne!(scene.create(named(ADA)).await, *ida);
    scene.cannot_prove("ida", ADA).await;

    assert_eq!(scene.resolve(SamePerson).await, "OK");
    let adopted = scene.user(ida).await;
    assert_eq!((adopted.has_password, &*adopted.phone), (Some(false), ""));
    assert_eq!(factor::Entity::find().all(database).await.unwrap(), []);
    assert_eq!(scene.fixture.linked_identity_count().await, 0);
    assert_eq!(scene.sso("ida", ADA).await, *ida);
    assert!(scene.is_provisioned(ida).await);
}

async fn no_decision_hands_over_or_suspends_the_platform_owner(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.set_domains(&["staff.example", "example.com"]).await;
    scene.cannot_prove("stranger", OWNER.0).await;
    for decision in [SamePerson, DifferentPerson] {
        assert_eq!(scene.resolve(decision).await, "CONFLICT_NOT_RESOLVED");
    }
    assert_eq!(scene.sso("stranger", OWNER.0).await, PROOF);
}

async fn the_conflicts_of_the_last_release_can_still_be_decided(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for kind in 2..=8 {
        for (is_sso, decision) in
            [(true, SamePerson), (false, SamePerson), (false, DifferentPerson)]
        {
            let name = format!("{kind}-{is_sso}-{}", decision as i32);
            let email = format!("{name}@staff.example");
            let account = scene.enrol(&email).await;
            let hashed = if is_sso {
                format!("sso {name}")
            } else {
                format!("scim {} {name} {email}", name.len())
            };
            let row = directory_conflict::Model {
                id: scene.fixture.new_id(),
                directory_id: scene.directory.id.parse().unwrap(),
                account_id: account.parse().unwrap(),
                claimant_hash: scim_user::exact_hash(&hashed),
                kind,
                is_sso,
                claimant_name: "Claimant".to_owned(),
                claimant_email: email.clone(),
                claimant_id: name.clone(),
                is_claimant_active: true,
                account_email: email.clone(),
                own_account_id: None,
                is_same_person: None,
                attempted_at: scene.fixture.test_infra.infra.clock.now(),
                is_by_customer: false,
            };
            let insert = directory_conflict::Entity::insert(row.into_active_model());
            insert.exec_without_returning(scene.fixture.database.write()).await.unwrap();
            assert_eq!(scene.questions().await, [(Kind::Successor, account.clone())]);
            assert_eq!(scene.resolve(decision).await, "OK", "{name}");
            assert_eq!(scene.questions().await, [], "{name}");

            // 0.6.0 has refused the person, so they try again.
            let reached = if is_sso {
                scene.sso(&name, &email).await
            } else {
                scene.create(identified(&email, &name)).await
            };
            assert_eq!(reached == account, decision == SamePerson, "{name}");
            // Kind 4 asked about a further address, which the person does not need.
            assert_eq!(
                scene.is_suspended(&account).await,
                decision == DifferentPerson && kind != 4,
                "{name}"
            );
        }
    }
}
