//! Accounts whose mailbox may be somebody else's.

use api::{
    identity::v1::{begin_directory_sign_in_request::Person, *},
    organisation::v1::{Invitation, InvitationState},
};
use kernel::{Duration, Uuid};
use sea_orm::{EntityTrait as _, sea_query::Expr};
use serde_json::json;
use testkit::{Signature, TestInfra};

use super::{
    BOB, Scene,
    accounts::unlink,
    conflicts::{NEW, user},
    identifiers::okta,
    named,
    sign_in::{account_of, vouched},
    subjects::{ALAN, ANN},
};
use crate::{
    entity::{
        directory_conflict,
        ticket::Purpose,
        user::{Column, Entity},
    },
    testing::{STAFF, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_given_up_address_is_in_doubt,
    #[long_on_postgres]
    an_address_is_in_doubt_while_its_conflict_is_open,
    #[long_on_postgres]
    a_refused_successor_does_not_get_the_account_by_its_address,
    #[long_on_postgres]
    a_new_user_with_a_taken_user_name_may_be_a_successor,
    #[long_on_postgres]
    a_recovery_address_at_work_counts_while_the_record_has_it,
    a_deleted_leaver_gets_no_second_account_by_sso,
    #[long_on_postgres]
    a_deactivation_reaches_a_new_address_whatever_the_case_of_the_id,
    #[long_on_postgres]
    a_repeated_deactivation_reaches_only_a_new_address,
    a_doubt_outlives_its_undecided_conflict,
    a_refused_rename_gives_the_old_address_up,
    #[long_on_postgres]
    a_new_email_gives_the_old_one_up_although_it_stays_the_user_name,
    #[long_on_postgres]
    a_refused_leaver_is_suspended_by_their_identifier,
    #[long_on_postgres]
    an_inactive_predecessor_contests_no_address,
    one_decision_ends_the_doubts_of_a_directory_whose_ids_have_changed,
    a_doubt_ends_when_the_last_rival_has_another_address,
    #[long_on_postgres]
    only_the_domains_directory_contests_an_address,
    #[long_on_postgres]
    a_leaver_with_a_new_id_can_return_after_the_late_delete,
    #[long_on_postgres]
    an_unverified_address_raises_a_doubt_too,
    #[long_on_postgres]
    an_invitee_joins_under_their_user_name_beside_another_email,
);

pub(super) async fn is_in_doubt(scene: &Scene, id: &str) -> bool {
    let request = GetUserRequest { id: id.to_owned(), show_email_doubt: true };
    let answer = scene.fixture.account("users.read").users().get_user(request).await;
    answer.unwrap().into_inner().is_email_in_doubt.unwrap()
}

async fn a_given_up_address_is_in_doubt(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, "ann")).await;
    assert!(!is_in_doubt(&scene, &ann).await);
    assert_eq!(scene.patch(&ann, json!({"userName": BOB})).await, 200);
    assert!(is_in_doubt(&scene, &ann).await);
}

async fn an_address_is_in_doubt_while_its_conflict_is_open(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = account_of(&scene, vouched("ann", STAFF.0)).await.unwrap();
    assert_eq!(account_of(&scene, vouched("alan", STAFF.0)).await, None);
    assert!(is_in_doubt(&scene, &ann).await);
    account_of(&scene, vouched("ann", BOB)).await.unwrap();
    assert!(!is_in_doubt(&scene, &ann).await);
}

async fn a_refused_successor_does_not_get_the_account_by_its_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, ANN)).await;
    assert_eq!(scene.patch(&ann, user(STAFF.0, ALAN)).await, 409);
    assert_eq!(account_of(&scene, vouched("behind a broker", STAFF.0)).await, None);
    assert_eq!(scene.doubts().await.len(), 2);
    assert_eq!(scene.send_reset_link(&ann).await, "PROVISIONED_BY_DIRECTORY");

    assert_eq!(scene.resolve(ConflictDecision::SamePerson).await, "OK");
    assert_eq!(account_of(&scene, vouched("behind a broker", STAFF.0)).await, Some(ann));

    scene.create(user(BOB, &okta(1))).await;
    let renamed = scene.create(user(NEW, &okta(2))).await;
    assert_eq!(scene.patch(&renamed, user(BOB, &okta(2))).await, 409);
    assert_eq!(account_of(&scene, vouched("renamed", BOB)).await, None);
}

async fn a_new_user_with_a_taken_user_name_may_be_a_successor(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, ANN)).await;
    assert_eq!(scene.post(&user(STAFF.0, ANN)).await, 409);
    assert_eq!(scene.doubts().await, [], "a repeated request raises no doubt");
    assert_eq!(scene.post(&user(STAFF.0, ALAN)).await, 409);
    assert_eq!(scene.send_reset_link(&ann).await, "PROVISIONED_BY_DIRECTORY");
    assert_eq!(scene.resolve(ConflictDecision::DifferentPerson).await, "OK");
    assert_ne!(scene.create(user(STAFF.0, ALAN)).await, ann);
}

async fn a_recovery_address_at_work_counts_while_the_record_has_it(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let ann = scene.create(user(STAFF.0, ANN)).await;
    for (recovery, alias, counts) in
        [("ann@home.example", NEW, true), (BOB, BOB, true), (BOB, NEW, false)]
    {
        let emails = json!([{"value": STAFF.0, "primary": true}, {"value": alias}]);
        assert_eq!(scene.patch(&ann, json!({"emails": emails})).await, 200);
        scene.store(&ann, Column::RecoveryEmail, Expr::value(recovery)).await;
        let (subject_id, link_token) = scene.link(&ann, Purpose::Password).await;
        scene.execute(&format!("UPDATE challenges SET address = '{recovery}'")).await;

        let mail = GetAccountMailRequest { mail: AccountMail::PasswordReset.into(), subject_id };
        let mail = fixture.account("accounts.mail").users().get_account_mail(mail).await.unwrap();
        assert_eq!(mail.into_inner().superseded, !counts, "{recovery} beside {alias}");
        let password = format!("an old grey mare of {recovery} and {alias}");
        let reset = ResetPasswordRequest { link_token, password, ..Default::default() };
        let answer = reason(fixture.links().reset_password(reset).await);
        assert_eq!(answer != "LINK_INVALID", counts, "{recovery} beside {alias}");
    }

    scene.delete_directory(&scene.directory.id).await;
    let stored = Entity::find_by_id(ann.parse::<Uuid>().unwrap());
    let stored = stored.one(fixture.database.read()).await.unwrap().unwrap();
    assert_eq!(stored.recovery_email, "");
}

async fn a_deleted_leaver_gets_no_second_account_by_sso(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(user(BOB, ALAN)).await;
    assert_eq!(scene.delete(&bob).await, 204);
    assert_eq!(account_of(&scene, vouched(ALAN, STAFF.0)).await, None);
    assert_eq!(scene.create(user(NEW, ALAN)).await, bob);
    assert_eq!(account_of(&scene, vouched(ALAN, NEW)).await, Some(bob));
}

async fn a_deactivation_reaches_a_new_address_whatever_the_case_of_the_id(test_infra: TestInfra) {
    const OBJECT_ID: &str = "0b0c6f0e-8d0a-4d0f-9a53-0e7c1c1f6a02";
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, &OBJECT_ID.to_uppercase())).await;
    let change = json!({"userName": STAFF.0, "externalId": OBJECT_ID, "active": false});
    assert_eq!(scene.patch(&ann, change).await, 200);
    assert!(scene.fixture.sign_in(STAFF).await.is_err());
}

async fn a_repeated_deactivation_reaches_only_a_new_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    scene.set_active(&ann, false).await;
    assert_eq!(scene.patch(&ann, json!({"userName": STAFF.0, "active": false})).await, 200);
    assert!(scene.fixture.sign_in(STAFF).await.is_err());

    scene.execute("UPDATE users SET status = 'active' WHERE provisioned_by IS NULL").await;
    let with_alias = json!([{"value": NEW, "primary": true}, {"value": STAFF.0}]);
    for change in [
        json!({"userName": NEW, "emails": with_alias}),
        json!({"userName": "ann", "emails": [{"value": STAFF.0}]}),
    ] {
        assert_eq!(scene.patch(&ann, change).await, 200);
        assert!(scene.fixture.sign_in(STAFF).await.is_ok());
    }
}

async fn a_doubt_outlives_its_undecided_conflict(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, ANN)).await;
    assert_eq!(scene.patch(&ann, user(STAFF.0, ALAN)).await, 409);
    let later = scene.fixture.test_infra.infra.clock.now() + Duration::days(91);
    directory_conflict::prune(&scene.fixture.database, later).await.unwrap();
    assert_eq!(scene.doubts().await, []);
    assert_eq!(scene.send_reset_link(&ann).await, "PROVISIONED_BY_DIRECTORY");
    assert_eq!(account_of(&scene, vouched(ANN, STAFF.0)).await.as_ref(), Some(&ann));
    assert!(!is_in_doubt(&scene, &ann).await, "her own sign-in has ended it");

    assert_eq!(scene.patch(&ann, user(STAFF.0, ALAN)).await, 409);
    scene.delete_directory(&scene.directory.id).await;
    assert_eq!(scene.send_reset_link(&ann).await, "PROVISIONED_BY_DIRECTORY");
    let next = scene.other_directory("staff.example").await;
    assert_eq!(scene.send_with(&next, "POST /Users", user(STAFF.0, ALAN)).await.0, 409);
}

async fn one_decision_ends_the_doubts_of_a_directory_whose_ids_have_changed(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let mut id = String::new();
    for (number, email) in [(1, NEW), (2, BOB)] {
        id = scene.create(user(email, &okta(number))).await;
        assert_eq!(scene.patch(&id, user(email, &okta(number + 10))).await, 409);
    }
    assert_eq!(scene.resolve(ConflictDecision::NewIdentifiers).await, "OK");
    assert_eq!(account_of(&scene, vouched(&okta(12), BOB)).await, Some(id));
}

async fn a_doubt_ends_when_the_last_rival_has_another_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, &okta(1))).await;
    let mut rivals = Vec::new();
    for (number, email) in [(2, BOB), (3, NEW)] {
        let rival = scene.create(user(email, &okta(number))).await;
        let mistake = json!({"emails": [{"value": STAFF.0, "primary": true}]});
        assert_eq!(scene.patch(&rival, mistake).await, 409);
        rivals.push((rival, email));
    }
    for (rival, email) in rivals {
        assert_eq!(scene.send_reset_link(&ann).await, "PROVISIONED_BY_DIRECTORY");
        let correction = json!({"emails": [{"value": email, "primary": true}]});
        assert_eq!(scene.patch(&rival, correction).await, 200);
    }
    assert_eq!(scene.send_reset_link(&ann).await, "OK");
}

async fn only_the_domains_directory_contests_an_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(user(BOB, ANN)).await;
    scene.set_active(&bob, false).await;
    scene.set_domains(&["kept.example"]).await;
    let next = scene.other_directory("staff.example").await;
    let rival =
        json!({"userName": BOB, "externalId": ALAN, "emails": [{"value": "al@kept.example"}]});
    assert_eq!(scene.post(&rival).await, 409);
    assert_eq!(scene.send_with(&next, "POST /Users", user(BOB, ANN)).await.1["id"], bob);
    assert!(!is_in_doubt(&scene, &bob).await);
}

async fn a_leaver_with_a_new_id_can_return_after_the_late_delete(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(user(BOB, ANN)).await;
    scene.set_active(&bob, false).await;
    assert_eq!(scene.post(&user(BOB, ALAN)).await, 409);
    assert_eq!(scene.delete(&bob).await, 204);
    assert_eq!(scene.post(&user(BOB, ALAN)).await, 409);
    assert_eq!(scene.resolve(ConflictDecision::SamePerson).await, "OK");
    assert_eq!(scene.create(user(BOB, ALAN)).await, bob);
}

async fn an_unverified_address_raises_a_doubt_too(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = account_of(&scene, vouched("ann", STAFF.0)).await.unwrap();
    for (claims, expected) in [
        (json!({"sub": "ann"}), false),
        (json!({"sub": "ann", "upn": STAFF.0, "email": NEW}), false),
        (json!({"sub": "ann", "upn": NEW}), true),
        (json!({"sub": "ann", "email": STAFF.0, "email_verified": false}), true),
        (json!({"sub": "ann", "upn": STAFF.0}), true),
        (vouched("ann", STAFF.0), false),
    ] {
        account_of(&scene, claims.clone()).await.unwrap();
        assert_eq!(is_in_doubt(&scene, &ann).await, expected, "{claims}");
    }

    let record = json!({"userName": NEW, "externalId": ALAN, "emails": [{"value": BOB}]});
    let bob = scene.create(record).await;
    for (user_name, expected) in [(NEW, false), ("ray@staff.example", true)] {
        account_of(&scene, json!({"sub": ALAN, "upn": user_name})).await.unwrap();
        assert_eq!(is_in_doubt(&scene, &bob).await, expected, "{user_name}");
    }
}

async fn an_invitee_joins_under_their_user_name_beside_another_email(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.invite(BOB).await;
    scene.fixture.organisations().invitation = Some(Invitation {
        invitee_id: bob.clone(),
        email: BOB.to_owned(),
        state: InvitationState::Pending.into(),
        ..Default::default()
    });
    let mut claims = vouched("bob", "bob@brand.example");
    claims["preferred_username"] = json!(BOB);
    scene.issuer.answer_with(claims, Signature::Genuine);
    let callback =
        scene.fixture.sso_callback_of(&scene.issuer, Person::LinkToken("link".to_owned())).await;
    assert_eq!(scene.fixture.come_back(callback).await.unwrap().user.unwrap().id, bob);
    assert!(!is_in_doubt(&scene, &bob).await);
}

async fn a_refused_rename_gives_the_old_address_up(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let leaver = scene.create(user(NEW, &okta(1))).await;
    scene.set_active(&leaver, false).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    let unlinked = scene.create(user(STAFF.0, &okta(2))).await;
    assert_eq!(scene.patch(&unlinked, named(NEW)).await, 409);
    assert_eq!(account_of(&scene, vouched("behind a broker", STAFF.0)).await, None);

    for (address, status) in [(NEW, 409), ("ann@elsewhere.example", 400)] {
        assert_eq!(scene.patch(&ann, named(address)).await, status);
        assert_eq!(scene.patch(&ann, json!({"displayName": "Ann"})).await, 200);
        assert!(is_in_doubt(&scene, &ann).await, "{address}");
        // The provider takes the rename back, and says so by SCIM or by SSO.
        if address == NEW {
            assert_eq!(scene.patch(&ann, named(BOB)).await, 200);
        } else {
            account_of(&scene, vouched(ANN, BOB)).await.unwrap();
        }
        assert!(!is_in_doubt(&scene, &ann).await, "{address}");
    }
}

async fn a_new_email_gives_the_old_one_up_although_it_stays_the_user_name(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    // After this sign-in, the account is in use, and keeps its address.
    let ann = account_of(&scene, vouched("ann", STAFF.0)).await.unwrap();
    unlink(&scene, &ann).await;
    let record = |email| json!({"userName": STAFF.0, "emails": [{"value": email}]});
    assert_eq!(scene.create(record(STAFF.0)).await, ann);
    for (email, expected) in [(NEW, true), (NEW, true), (STAFF.0, false)] {
        assert_eq!(scene.send(&format!("PUT /Users/{ann}"), record(email)).await.0, 200);
        assert_eq!(scene.user(&ann).await.email, STAFF.0);
        assert_eq!(is_in_doubt(&scene, &ann).await, expected, "{email}");
    }
}

async fn a_refused_leaver_is_suspended_by_their_identifier(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = account_of(&scene, vouched(ANN, STAFF.0)).await.unwrap();
    for (active, status) in [(true, UserStatus::Active), (false, UserStatus::Suspended)] {
        let renamed = json!({"userName": "ann@left.example", "externalId": ANN, "active": active});
        assert_eq!(scene.post(&renamed).await, 400);
        assert_eq!(scene.user(&ann).await.status(), status);
    }
}

async fn an_inactive_predecessor_contests_no_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, ANN)).await;
    let emails = json!([{"value": STAFF.0}]);
    let former = json!({"userName": "alan", "externalId": ALAN, "emails": emails, "active": false});
    assert_eq!(scene.post(&former).await, 409);
    assert_eq!(account_of(&scene, vouched("behind a broker", STAFF.0)).await, Some(ann));
}
