//! The sign-in of provisioned people.

use api::identity::v1::begin_directory_sign_in_request::Person;
use kernel::{Duration, parse_id};
use testkit::{Signature, eventually};

use super::*;
use crate::{
    Identity,
    entity::{ticket, user::Column},
    foundation::links::link_token,
    testing::OWNER,
};

testkit::on_both_databases!(
    an_unused_account_opens_by_address_without_an_email,
    #[long_on_postgres]
    an_invitation_opens_an_unused_account_by_any_of_the_tokens_addresses,
    a_session_connects_its_own_account_and_no_other,
    #[long_on_postgres]
    another_inviters_name_never_stays,
    #[long_on_postgres]
    a_provisioned_account_gets_no_password_by_any_link,
    an_adopted_person_cannot_leave_their_directory,
    #[long_on_postgres]
    a_person_gets_their_own_scim_record_for_the_download,
    #[long_on_postgres]
    an_import_puts_a_provisioned_account_in_use,
);

const PROVISIONED: &str = "PROVISIONED_BY_DIRECTORY";

async fn an_unused_account_opens_by_address_without_an_email(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let emails = async || scene.events("identity.account.mail.v1").await.len();
    let emails_before = emails().await;
    let id = scene.create(json!({"userName": BOB, "displayName": "Bob Ray"})).await;
    assert_eq!(scene.sso_with(json!({"sub": "b", "email": BOB})).await, "AddressUnverified");
    assert_eq!(scene.sso("b", BOB).await, id);
    assert_eq!(emails().await, emails_before);

    let mut renamed = verified("b", RAY);
    renamed["name"] = json!("From Token");
    assert_eq!(scene.sso_with(renamed).await, id);
    let bob = scene.user(&id).await;
    assert_eq!((&*bob.email, &*bob.display_name), (BOB, "Bob Ray"), "SCIM alone changes them");
}

async fn an_invitation_opens_an_unused_account_by_any_of_the_tokens_addresses(
    test_infra: TestInfra,
) {
    let scene = Scene::set(test_infra).await;
    let provisioned = scene.create(named(BOB)).await;
    assert_eq!(scene.try_enrol(&provisioned, BOB).await, "ALREADY_ENROLLED");
    assert_eq!(scene.sso_by_link(verified("b", BOB)).await, provisioned);

    scene.invite(RAY).await;
    for (subject, claim, invited_as, email) in [
        ("n", "upn", NEW, RAY),
        ("e", "preferred_username", "eve@staff.example", "eve@brand.example"),
    ] {
        let id = scene.invite(invited_as).await;
        scene.set_invitation(&id, invited_as);
        let mut claims = verified(subject, email);
        claims[claim] = json!(invited_as);
        assert_eq!(scene.sso_by_link(claims).await, id);
    }

    scene.set_invitation(&scene.ada, ADA);
    assert_eq!(scene.sso_by_link(json!({"sub": "alan", "upn": ADA})).await, PROOF);
}

async fn a_session_connects_its_own_account_and_no_other(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.employ(BOB, "bob", "b").await;
    scene.create(named(ADA)).await;
    let session = scene.session_of_ada().await;
    let connect = async |claims| scene.sso_from(&session, Person::Connect(true), claims).await;
    for claims in [verified("b", ADA), verified("ray", RAY)] {
        assert_eq!(connect(claims).await, "OtherPerson");
    }
    assert_eq!(connect(verified("ada", ADA)).await, scene.ada);
    assert!(scene.is_provisioned(&scene.ada).await);
}

async fn another_inviters_name_never_stays(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let invite = async |email: &str| {
        let id = scene.invite(email).await;
        scene.store(&id, Column::DisplayName, Expr::value("Typed Elsewhere")).await;
        id
    };
    let bob = invite(BOB).await;
    scene.create(json!({"userName": BOB})).await;
    assert_eq!(scene.user(&bob).await.display_name, "bob");

    for (subject, invited_name, offered, expected) in [
        ("a", "", None, "a"),
        ("b", "", Some("Fox, Joan"), "Fox, Joan"),
        ("c", "Jo Fox", None, "Jo Fox"),
        ("d", "Jo Fox", Some("Fox, Joan"), "Jo Fox"),
        ("e", "Jo Fox", Some("Joan Fox"), "Joan Fox"),
    ] {
        let email = format!("{subject}@staff.example");
        let id = invite(&email).await;
        let mut claims = verified(subject, &email);
        claims["name"] = json!(offered);
        // The second invitation finds the account in use, and must not rename it.
        for display_name in [invited_name, "Typed Later"] {
            scene.set_invitation(&id, &email);
            scene.fixture.organisations().invitation.as_mut().unwrap().display_name =
                display_name.to_owned();
            scene.issuer.answer_with(claims.clone(), Signature::Genuine);
            let person = Person::LinkToken("link".to_owned());
            let callback = scene.fixture.sso_callback_of(&scene.issuer, person).await;
            let user = scene.fixture.come_back(callback).await.unwrap().user.unwrap();
            assert_eq!(user.display_name, expected, "{subject}");
        }
    }
}

async fn a_provisioned_account_gets_no_password_by_any_link(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let id = scene.create(named(BOB)).await;
    assert_eq!(fixture.sign_in_status(&id).await.directory_display_name, "Staff");
    assert_eq!(scene.sso("b", BOB).await, id);
    scene.unlink(&id).await;
    assert_eq!(scene.send_reset_link(&id).await, "DIRECTORY_REQUIRED");
    let refusal = crate::recover(&fixture.test_infra.infra, BOB).await.unwrap_err();
    assert!(refusal.to_string().contains("SCIM"));
    let replace = ReplaceEmailRequest {
        user_id: id.clone(),
        email: "bob@foreign.example".to_owned(),
        password: OWNER.1.to_owned(),
    };
    assert_eq!(reason(scene.owner.links().replace_email(replace).await), PROVISIONED);

    // The end of a dispute makes such a link, and so does Usher 0.2.0.
    let now = fixture.test_infra.infra.clock.now();
    let store = async |purpose, replacement: &str| {
        let link = ticket::Model {
            user_id: parse_id(&id).ok(),
            replacement: replacement.to_owned(),
            expires_at: now + Duration::minutes(1),
            ..ticket::Model::new(fixture.new_id(), purpose, BOB.to_owned(), now)
        };
        let insert = ticket::Entity::insert(link.clone().into_active_model());
        insert.exec_without_returning(fixture.database.write()).await.unwrap();
        link.id
    };
    let link = store(ticket::Purpose::Password, "").await;
    let mail = AccountMail::PasswordReset.into();
    let mail = GetAccountMailRequest { mail, subject_id: link.to_string() };
    let mail = fixture.account("accounts.mail").users().get_account_mail(mail).await.unwrap();
    assert!(mail.into_inner().superseded);
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    let reset = ResetPasswordRequest {
        link_token: link_token(&identity, link),
        password: "an old grey mare".to_owned(),
        ..Default::default()
    };
    assert_eq!(reason(fixture.links().reset_password(reset).await), "LINK_INVALID");

    let replacement = store(ticket::Purpose::UndoEmail, "bob@foreign.example").await;
    fixture.pass(Duration::minutes(1));
    eventually("the replacement is over", async || {
        let found = ticket::Entity::find_by_id(replacement).one(fixture.database.read()).await;
        found.unwrap().unwrap().used_at
    })
    .await;
    assert_eq!(scene.user(&id).await.email, BOB);
}

async fn an_adopted_person_cannot_leave_their_directory(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let ada = scene.session_of_ada().await;
    let id = scene.adopt_ada(ANN).await;
    let home = "ada@home.example";
    for (is_recovery, expected) in [(false, PROVISIONED), (true, "OK")] {
        let password = STAFF.1.to_owned();
        let request = RequestEmailChangeRequest { email: home.to_owned(), password, is_recovery };
        assert_eq!(reason(ada.links().request_email_change(request).await), expected);
    }
    let erase = EraseUserRequest { id: String::new(), password: STAFF.1.to_owned() };
    assert_eq!(reason(ada.users().erase_user(erase).await), PROVISIONED);

    // These links are from before the adoption.
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    let store = async |purpose| {
        let now = fixture.test_infra.infra.clock.now();
        let link = ticket::Model {
            user_id: parse_id(&id).ok(),
            ..ticket::Model::new(fixture.new_id(), purpose, home.to_owned(), now)
        };
        let insert = ticket::Entity::insert(link.clone().into_active_model());
        insert.exec_without_returning(fixture.database.write()).await.unwrap();
        link_token(&identity, link.id)
    };
    let confirm = ConfirmEmailRequest { link_token: store(ticket::Purpose::Email).await };
    assert_eq!(reason(ada.links().confirm_email(confirm).await), PROVISIONED);
    let undo = UndoEmailChangeRequest { link_token: store(ticket::Purpose::UndoEmail).await };
    fixture.links().undo_email_change(undo).await.unwrap();
    assert_eq!(scene.user(&id).await.email_dispute.unwrap().ends_at, None, "staff must decide");
}

async fn a_person_gets_their_own_scim_record_for_the_download(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.session_of_ada().await;
    scene.create(named(BOB)).await;
    let sent = json!({
        "userName": "Ada",
        "externalId": "A1",
        "timezone": "Europe/London",
        "name": {"middleName": "Augusta"},
        "emails": [{"value": ADA, "type": "work", "primary": true}],
        "phoneNumbers": [{"value": "030 901820"}],
    });
    scene.create(sent).await;
    scene.vouch_for(&scene.ada).await;
    let checked = ada.sessions().check_recent_sign_in(CheckRecentSignInRequest {}).await;
    let records = checked.unwrap().into_inner().scim_records;
    let [record] = records.as_slice() else { panic!("{records:?}") };
    assert_eq!((&*record.user_name, &*record.external_id), ("Ada", "A1"));
    assert_eq!(record.name.as_ref().unwrap().middle_name, "Augusta");
    assert_eq!(record.time_zone, "Europe/London");
    let email = &record.emails[0];
    assert_eq!((&*email.value, &*email.kind, email.is_primary), (ADA, "work", true));
    assert_eq!(record.phone_numbers[0].value, "030 901820");
}

async fn an_import_puts_a_provisioned_account_in_use(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.create(named(BOB)).await;
    let person = transfer::Person {
        subject: "1".to_owned(),
        email: BOB.to_owned(),
        email_verified: true,
        display_name: "Bob".to_owned(),
        ..Default::default()
    };
    let infra = &scene.fixture.test_infra.infra;
    let mut importer = crate::Importer::open(infra, "old", false, false).await.unwrap();
    importer.import(&mut [transfer::Entry { person, ..Default::default() }]).await.unwrap();
    assert_eq!(scene.sso("alan", BOB).await, REUSED);
}
