use api::{
    identity::v1::{begin_directory_sign_in_request::Person, *},
    organisation::v1::{Invitation, InvitationState},
};
use kernel::{Duration, parse_id};
use sea_orm::{EntityTrait as _, IntoActiveModel as _, sea_query::Expr};
use serde_json::{Value, json};
use testkit::{Signature, TestInfra, eventually};

use super::{BOB, Scene, named};
use crate::{
    Identity,
    entity::{
        ticket,
        user::{Column, Status},
    },
    foundation::links::link_token,
    testing::{OWNER, STAFF, reason, staff},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    the_first_sign_in_links_by_address_without_an_email,
    the_first_sign_in_links_by_a_unique_external_id,
    #[long_on_postgres]
    a_provisioned_invitee_signs_in_from_their_link,
    #[long_on_postgres]
    a_link_to_a_user_name_works_beside_another_invitation,
    #[long_on_postgres]
    another_inviters_name_never_stays,
    #[long_on_postgres]
    a_provisioned_account_gets_no_password_by_any_link,
    an_adopted_person_cannot_leave_their_directory,
    #[long_on_postgres]
    a_person_gets_their_own_scim_record_for_the_download,
    #[long_on_postgres]
    a_session_is_not_connected_by_a_given_up_address,
);

const PROVISIONED: &str = "PROVISIONED_BY_DIRECTORY";

/// Returns the claims of a token that vouches for an address.
pub(super) fn vouched(subject: &str, email: &str) -> Value {
    json!({"sub": subject, "email": email, "email_verified": true, "name": "From Token"})
}

/// Returns the identifier of the account that these claims sign in to.
pub(super) async fn account_of(scene: &Scene, claims: Value) -> Option<String> {
    scene.fixture.sign_in_at(&scene.issuer, claims).await.user.map(|it| it.id)
}

async fn mails(scene: &Scene) -> usize {
    scene.events("identity.account.mail.v1").await.len()
}

async fn the_first_sign_in_links_by_address_without_an_email(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let mails_before = mails(&scene).await;
    let id = scene.create(json!({"userName": BOB, "displayName": "Bob Ray"})).await;
    let provisioned_at = scene.user(&id).await.updated_at;
    assert_eq!(account_of(&scene, vouched("b", BOB)).await, Some(id.clone()));
    assert_eq!(scene.user(&id).await.updated_at, provisioned_at, "the clock is behind it");
    assert_eq!(mails(&scene).await, mails_before);

    assert_eq!(account_of(&scene, vouched("b", "ray@staff.example")).await, Some(id.clone()));
    let bob = scene.user(&id).await;
    assert_eq!((&*bob.email, &*bob.display_name), (BOB, "Bob Ray"), "SCIM alone changes them");
    let work = "ray@staff.example";
    let emails = json!([{"value": BOB, "primary": true}, {"value": work, "type": "work"}]);
    scene.patch(&id, json!({"emails": emails})).await;
    account_of(&scene, vouched("b", work)).await.unwrap();
    assert_eq!(scene.user(&id).await.email, BOB, "SSO and SCIM agree on the record's address");
    scene.set_active(&id, false).await;
    assert_eq!(account_of(&scene, vouched("b", BOB)).await, None);

    let ada = scene.create(named(STAFF.0)).await;
    let new = "byron@staff.example";
    scene.patch(&ada, json!({"emails": [{"value": new}], "externalId": "ada"})).await;
    let unproven = scene.fixture.sign_in_at(&scene.issuer, json!({"sub": "ada"})).await;
    assert!(!unproven.challenge_token.is_empty(), "an externalId alone takes no account in use");
    let mails_before = mails(&scene).await;
    assert_eq!(account_of(&scene, staff()).await, Some(ada.clone()));
    assert!(mails(&scene).await > mails_before, "she has lost her password");
    account_of(&scene, vouched("ada", new)).await.unwrap();
    assert_eq!(scene.user(&ada).await.email, new, "her password no longer holds it back");
}

async fn the_first_sign_in_links_by_a_unique_external_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(json!({"userName": BOB, "externalId": "b"})).await;
    let eve = scene.create(json!({"userName": "eve@staff.example", "externalId": "b"})).await;
    assert_eq!(account_of(&scene, json!({"sub": "b"})).await, None);

    scene.patch(&eve, json!({"externalId": "ada"})).await;
    let ada = scene.fixture.id_of(STAFF.0).await;
    assert_eq!(account_of(&scene, staff()).await, Some(ada), "the address comes first");

    scene.store(&bob, Column::Email, Expr::value("bob@foreign.example")).await;
    assert_eq!(account_of(&scene, json!({"sub": "b"})).await, None);
    scene.store(&bob, Column::Email, Expr::value(BOB)).await;
    assert_eq!(account_of(&scene, json!({"sub": "b"})).await, Some(bob));

    // An import makes accounts that are in use, but never had a password.
    let imported = scene.invite("ray@staff.example").await;
    let random = crate::authentication::passwords::hashing::random_hash().unwrap();
    scene.store(&imported, Column::PasswordHash, Expr::value(random)).await;
    scene.store(&imported, Column::Status, Expr::value(Status::Active)).await;
    scene.store(&imported, Column::HasPassword, Expr::value(false)).await;
    scene.create(json!({"userName": "ray@staff.example", "externalId": "r"})).await;
    let unproven = scene.fixture.sign_in_at(&scene.issuer, json!({"sub": "r"})).await;
    assert!(!unproven.challenge_token.is_empty(), "it needs an emailed code");
}

async fn a_provisioned_invitee_signs_in_from_their_link(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let eve = "eve@staff.example";
    for (email, claims) in [(BOB, vouched("b", BOB)), (eve, json!({"sub": eve}))] {
        let id = scene.create(json!({"userName": email, "externalId": email})).await;
        scene.fixture.organisations().invitation = Some(Invitation {
            invitee_id: id.clone(),
            email: email.to_owned(),
            state: InvitationState::Pending.into(),
            ..Default::default()
        });
        let enrol = EnrolUserRequest {
            link_token: "link".to_owned(),
            display_name: "Bob".to_owned(),
            password: "an old grey mare".to_owned(),
            ..Default::default()
        };
        let enrolled = scene.fixture.person().users().enrol_user(enrol).await;
        assert_eq!(reason(enrolled), "ALREADY_ENROLLED");

        scene.issuer.answer_with(claims, Signature::Genuine);
        let person = Person::LinkToken("link".to_owned());
        let callback = scene.fixture.sso_callback_of(&scene.issuer, person).await;
        assert_eq!(scene.fixture.come_back(callback).await.unwrap().user.unwrap().id, id);
    }
}

async fn a_link_to_a_user_name_works_beside_another_invitation(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let (id, email) = (scene.invite(BOB).await, "ray@staff.example");
    scene.invite(email).await;
    scene.fixture.organisations().invitation = Some(Invitation {
        invitee_id: id.clone(),
        email: BOB.to_owned(),
        state: InvitationState::Pending.into(),
        ..Default::default()
    });
    let claims = json!({"sub": "b", "upn": BOB, "email": email, "email_verified": true});
    scene.issuer.answer_with(claims, Signature::Genuine);
    let person = Person::LinkToken("link".to_owned());
    let callback = scene.fixture.sso_callback_of(&scene.issuer, person).await;
    assert_eq!(scene.fixture.come_back(callback).await.unwrap().user.unwrap().id, id);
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
        let mut claims = vouched(subject, &email);
        claims["name"] = json!(offered);
        // The second invitation finds the account in use, and must not rename it.
        for display_name in [invited_name, "Typed Later"] {
            scene.fixture.organisations().invitation = Some(Invitation {
                invitee_id: id.clone(),
                email: email.clone(),
                display_name: display_name.to_owned(),
                state: InvitationState::Pending.into(),
                ..Default::default()
            });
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
    account_of(&scene, vouched("b", BOB)).await.unwrap();
    let unlink = RemoveDirectoryIdentityRequest { user_id: id.clone() };
    fixture.manager().directories().remove_directory_identity(unlink).await.unwrap();

    let send = SendPasswordResetRequest { id: id.clone(), ..Default::default() };
    let sent = fixture.helpdesk().users().send_password_reset(send).await;
    assert_eq!(reason(sent), "DIRECTORY_REQUIRED");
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
    assert_eq!(reason(fixture.links().reset_password(reset).await), "DIRECTORY_REQUIRED");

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
    let ada = fixture.caller(&fixture.sign_in(STAFF).await.unwrap().tokens.unwrap().access_token);
    let id = scene.create(named(STAFF.0)).await;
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
    let fixture = &scene.fixture;
    let ada = fixture.caller(&fixture.sign_in(STAFF).await.unwrap().tokens.unwrap().access_token);
    scene.create(named(BOB)).await;
    let sent = json!({
        "userName": "Ada",
        "externalId": "A1",
        "timezone": "Europe/London",
        "name": {"middleName": "Augusta"},
        "emails": [{"value": STAFF.0, "type": "work", "primary": true}],
        "phoneNumbers": [{"value": "030 901820"}],
    });
    scene.create(sent).await;
    let checked = ada.sessions().check_recent_sign_in(CheckRecentSignInRequest {}).await;
    let records = checked.unwrap().into_inner().scim_records;
    let [record] = records.as_slice() else { panic!("{records:?}") };
    assert_eq!((&*record.user_name, &*record.external_id), ("Ada", "A1"));
    assert_eq!(record.name.as_ref().unwrap().middle_name, "Augusta");
    assert_eq!(record.time_zone, "Europe/London");
    let email = &record.emails[0];
    assert_eq!((&*email.value, &*email.kind, email.is_primary), (STAFF.0, "work", true));
    assert_eq!(record.phone_numbers[0].value, "030 901820");
}

async fn a_session_is_not_connected_by_a_given_up_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let ada = fixture.caller(&fixture.sign_in(STAFF).await.unwrap().tokens.unwrap().access_token);
    let id = scene.create(named(STAFF.0)).await;
    scene.patch(&id, named("byron@staff.example")).await;
    scene.issuer.answer_with(vouched("successor", STAFF.0), Signature::Genuine);
    let callback = fixture.sso_callback_as(&ada, &scene.issuer, Person::Connect(true)).await;
    assert_eq!(fixture.come_back(callback).await.unwrap().failure(), DirectoryFailure::OtherPerson);
}
