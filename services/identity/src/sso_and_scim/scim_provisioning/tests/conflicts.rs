//! People whose account is in doubt.

use api::{
    identity::v1::{ConflictDecision::*, DirectoryConflictKind as Kind, *},
    organisation::v1::UnusedUser,
};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, IntoActiveModel as _, QueryFilter as _, sea_query::Expr,
};
use serde_json::{Value, json};
use testkit::TestInfra;

use super::{
    BOB, Scene, named,
    sign_in::{account_of, vouched},
};
use crate::{
    Identity,
    entity::{factor, ticket, user::Column},
    foundation::links::link_token,
    testing::{STAFF, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    t36_a_given_up_address_links_nobody_and_gets_no_reset_link,
    #[long_on_postgres]
    a_renamed_person_is_confirmed_before_their_first_sign_in,
    #[long_on_postgres]
    t12_the_subject_and_the_user_name_adopt_but_an_alias_does_not,
    #[long_on_postgres]
    t12_a_deactivation_reaches_a_twin_that_exists_already,
    #[long_on_postgres]
    t36_a_nickname_brings_back_only_an_unused_account_without_rights,
    #[long_on_postgres]
    t36_a_linked_leaver_returns_only_under_their_subject,
    #[long_on_postgres]
    a_stable_external_id_brings_a_leaver_back_at_a_new_address,
    t12_an_unverified_import_is_suspended_and_loses_its_credentials,
    t32_an_old_undo_link_leaves_a_linked_account_alone,
    #[long_on_postgres]
    a_successor_who_signs_in_is_listed_and_gets_the_address,
    #[long_on_postgres]
    a_record_fills_only_an_empty_language_and_time_zone,
    #[long_on_postgres]
    the_subject_at_another_directory_adopts_no_account,
    #[long_on_postgres]
    a_confirmed_person_needs_no_emailed_code,
);

pub(super) const UUID: &str = "0a21f0f2-8d2a-4f8e-bf98-7363c4aed4ef";
pub(super) const NEW: &str = "byron@staff.example";

impl Scene {
    pub(super) async fn conflicts(&self) -> Vec<DirectoryConflict> {
        let directory_id = self.directory.id.clone();
        let request = ListDirectoryConflictsRequest { directory_id, ..Default::default() };
        self.owner
            .directories()
            .list_directory_conflicts(request)
            .await
            .unwrap()
            .into_inner()
            .conflicts
    }

    /// Returns the kind of each conflict, and its account.
    pub(super) async fn doubts(&self) -> Vec<(Kind, String)> {
        self.conflicts().await.into_iter().map(|it| (it.kind(), it.account.unwrap().id)).collect()
    }

    /// Decides the oldest conflict, and returns the outcome.
    pub(super) async fn resolve(&self, decision: ConflictDecision) -> String {
        let id = self.conflicts().await.remove(0).id;
        let request = ResolveDirectoryConflictRequest { id, decision: decision.into() };
        reason(self.owner.directories().resolve_directory_conflict(request).await)
    }

    pub(super) async fn post(&self, body: &Value) -> i32 {
        self.send("POST /Users", body.clone()).await.0
    }

    /// Stores a link that was sent to `STAFF`. Returns its ticket and its token.
    pub(super) async fn link(&self, user: &str, purpose: ticket::Purpose) -> (String, String) {
        let infra = &self.fixture.test_infra.infra;
        let new = ticket::Model::new(
            self.fixture.new_id(),
            purpose,
            STAFF.0.to_owned(),
            infra.clock.now(),
        );
        let link = ticket::Model { user_id: user.parse().ok(), ..new };
        let insert = ticket::Entity::insert(link.clone().into_active_model());
        insert.exec_without_returning(self.fixture.database.write()).await.unwrap();
        let identity = Identity::open(infra, self.fixture.database.clone()).unwrap();
        (link.id.to_string(), link_token(&identity, link.id))
    }
}

pub(super) fn user(user_name: &str, external_id: &str) -> Value {
    json!({"userName": user_name, "externalId": external_id})
}

async fn t36_a_given_up_address_links_nobody_and_gets_no_reset_link(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let ann = scene.create(user(STAFF.0, "ann")).await;
    let emails = json!([{"value": NEW, "primary": true}, {"value": STAFF.0}]);
    assert_eq!(scene.patch(&ann, json!({"userName": NEW, "emails": emails})).await, 200);
    assert_eq!(account_of(&scene, vouched("alan", STAFF.0)).await, None);
    assert_eq!(scene.post(&user(STAFF.0, "alan")).await, 409);
    assert_eq!(scene.doubts().await, vec![(Kind::FormerAddress, ann.clone()); 2]);

    let (subject_id, link_token) = scene.link(&ann, ticket::Purpose::Password).await;
    let mail = GetAccountMailRequest { mail: AccountMail::PasswordReset.into(), subject_id };
    let mail = fixture.account("accounts.mail").users().get_account_mail(mail).await.unwrap();
    assert!(mail.into_inner().superseded);
    let password = "an old grey mare".to_owned();
    let reset = ResetPasswordRequest { link_token, password, ..Default::default() };
    assert_eq!(reason(fixture.links().reset_password(reset).await), "LINK_INVALID");
    let send = SendPasswordResetRequest { id: ann.clone(), ..Default::default() };
    let sent = fixture.helpdesk().users().send_password_reset(send).await;
    assert_eq!(reason(sent), "PROVISIONED_BY_DIRECTORY");

    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_eq!(scene.doubts().await, []);
    let alan = scene.create(user(STAFF.0, "alan")).await;
    assert_eq!(account_of(&scene, vouched("alan", STAFF.0)).await, Some(alan));
    assert_eq!(account_of(&scene, vouched("a", NEW)).await, Some(ann), "she was only renamed");
}

async fn a_renamed_person_is_confirmed_before_their_first_sign_in(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, "ann")).await;
    scene.patch(&ann, named(NEW)).await;
    for claims in [vouched("a", NEW), json!({"sub": "ann"})] {
        let answer = scene.fixture.sign_in_at(&scene.issuer, claims).await;
        assert_eq!(answer.failure(), DirectoryFailure::AddressReused);
    }
    assert_eq!(scene.doubts().await, vec![(Kind::Renamed, ann.clone()); 2]);
    assert_eq!(scene.resolve(DifferentPerson).await, "CONFLICT_NOT_RESOLVED");

    let id = scene.conflicts().await.remove(0).id;
    let request = ResolveDirectoryConflictRequest { id, decision: SamePerson.into() };
    let by_staff =
        scene.fixture.manager().directories().resolve_directory_conflict(request.clone()).await;
    assert_eq!(by_staff.unwrap_err().code(), tonic::Code::PermissionDenied);
    for expected in ["OK", "CONFLICT_NOT_FOUND"] {
        let resolved = scene.owner.directories().resolve_directory_conflict(request.clone()).await;
        assert_eq!(reason(resolved), expected);
    }
    assert_eq!(account_of(&scene, vouched("a", NEW)).await, Some(ann));
}

async fn t12_the_subject_and_the_user_name_adopt_but_an_alias_does_not(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let joan = scene.fixture.id_of(STAFF.0).await;
    let aliased =
        json!({"userName": BOB, "emails": [{"value": BOB, "primary": true}, {"value": STAFF.0}]});
    assert_eq!(scene.post(&aliased).await, 409);
    assert_eq!(scene.status().await.requests[0].resource_name, BOB);
    assert_eq!(scene.doubts().await, [(Kind::Alias, joan.clone())]);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    let bob = scene.create(aliased).await;
    assert_eq!(scene.set_active(&bob, false).await, 200);
    assert_eq!(
        (scene.user(&joan).await.status(), scene.doubts().await),
        (UserStatus::Active, vec![])
    );

    assert_eq!(scene.create(json!({"userName": STAFF.0, "emails": [{"value": NEW}]})).await, joan);
    scene.set_active(&joan, false).await;
    assert_eq!(scene.user(&joan).await.status(), UserStatus::Suspended);

    let old = "jfox@staff.example";
    let invited = scene.invite(old).await;
    assert_eq!(account_of(&scene, vouched("fox", old)).await, Some(invited.clone()));
    assert_eq!(scene.post(&user("fox@staff.example", "fox")).await, 409, "a name may be chance");
    assert_eq!(scene.doubts().await, [(Kind::Alias, invited.clone())]);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.create(user("fox@staff.example", "fox")).await, invited);
    assert_eq!(scene.user(&invited).await.email, "fox@staff.example");
}

async fn t12_a_deactivation_reaches_a_twin_that_exists_already(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let joan = scene.fixture.id_of(STAFF.0).await;
    let twin = scene.create(json!({"userName": "joan", "emails": [{"value": NEW}]})).await;
    assert_eq!(scene.patch(&twin, named(STAFF.0)).await, 200);
    let conflict = scene.conflicts().await.remove(0);
    assert_eq!((conflict.kind(), conflict.can_be_same), (Kind::Twins, false));
    assert_eq!([conflict.account.unwrap().id, conflict.own_account.unwrap().id], [&*joan, &*twin]);
    assert_eq!(scene.user(&joan).await.status(), UserStatus::Active);
    assert_eq!(scene.patch(&twin, named("joan")).await, 200);
    assert_eq!(scene.doubts().await, [], "the provider has corrected it");

    scene.patch(&twin, named(STAFF.0)).await;
    assert_eq!(scene.patch(&twin, json!({"userName": "left", "active": false})).await, 200);
    assert_eq!(scene.user(&joan).await.status(), UserStatus::Suspended);
}

async fn t36_a_nickname_brings_back_only_an_unused_account_without_rights(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let sent = |user_name: &str| json!({"userName": user_name, "externalId": "jsmith", "emails": [{"value": BOB}]});
    let jane = scene.create(sent("jane")).await;
    scene.set_active(&jane, false).await;
    assert_eq!(scene.post(&sent("john")).await, 409, "she has direct rights");
    assert_eq!(scene.doubts().await, [(Kind::Successor, jane.clone())]);

    let unused = UnusedUser { user_id: jane.clone(), ..Default::default() };
    scene.fixture.organisations().unused.insert(jane.clone(), unused);
    scene.send("POST /Groups", json!({"displayName": "Heads", "members": [{"value": jane}]})).await;
    let members = || scene.fixture.organisations().groups[0].member_ids.len();
    assert_eq!(members(), 1);
    assert_eq!(scene.create(sent("john")).await, jane);
    assert_eq!(members(), 0, "her groups do not pass on");
    assert_eq!(scene.doubts().await, []);

    account_of(&scene, vouched("j", BOB)).await.unwrap();
    assert_eq!(scene.delete(&jane).await, 204);
    assert_eq!(scene.post(&sent("john")).await, 409, "the account was used");
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_ne!(scene.create(sent("john")).await, jane);
    assert_eq!(scene.user(&jane).await.status(), UserStatus::Suspended);
}

async fn t36_a_linked_leaver_returns_only_under_their_subject(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(user(BOB, "bob")).await;
    account_of(&scene, vouched("b", BOB)).await.unwrap();
    let reactivate = async |external_id: &str| {
        scene.set_active(&id, false).await;
        scene.patch(&id, json!({"externalId": external_id, "active": true})).await
    };
    assert_eq!(reactivate("other").await, 409);
    assert_eq!(scene.doubts().await, [(Kind::Successor, id.clone())]);
    assert_eq!(reactivate("b").await, 200);
    assert_eq!(scene.doubts().await, []);

    assert_eq!(reactivate(UUID).await, 409);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(reactivate(UUID).await, 200);
    assert_eq!(account_of(&scene, vouched(UUID, BOB)).await, Some(id.clone()));

    // The reactivation comes first, and the successor's profile after it.
    assert_eq!(reactivate(UUID).await, 200);
    assert_eq!(scene.patch(&id, json!({"externalId": "00ub0oNGTSWTBKOLGLNR"})).await, 409);
    assert_eq!(scene.user(&id).await.status(), UserStatus::Suspended);
    assert_eq!(scene.doubts().await, [(Kind::Successor, id)]);
}

async fn a_stable_external_id_brings_a_leaver_back_at_a_new_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let mia = scene.create(user(STAFF.0, UUID)).await;
    assert_eq!(scene.post(&user(NEW, UUID)).await, 409, "she has not left");
    scene.set_active(&mia, false).await;
    assert_eq!(scene.create(user(NEW, UUID)).await, mia);
    assert_eq!(
        (scene.doubts().await, scene.get("/Users").await.1["totalResults"].clone()),
        (vec![], json!(1))
    );

    // Her address passes to a successor in between.
    scene.set_active(&mia, false).await;
    assert_eq!(scene.post(&user(NEW, "successor")).await, 409);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_ne!(scene.create(user(NEW, "successor")).await, mia);
    assert_eq!(
        scene.create(json!({"userName": BOB, "externalId": UUID, "active": false})).await,
        mia
    );
    assert_eq!(scene.set_active(&mia, true).await, 200);
    assert_eq!(account_of(&scene, vouched(UUID, BOB)).await, Some(mia));
}

async fn t12_an_unverified_import_is_suspended_and_loses_its_credentials(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let database = scene.fixture.database.write();
    let ida = scene.fixture.id_of(STAFF.0).await;
    scene.store(&ida, Column::IsEmailUnverified, Expr::value(true)).await;
    scene.fixture.give_linked_identity(STAFF.0).await;
    scene.store(&ida, Column::Phone, Expr::value("+4930901820")).await;
    let clock = &scene.fixture.test_infra.infra.clock;
    let code = factor::Model::new(clock, ida.parse().unwrap(), factor::Kind::RecoveryCode, vec![1]);
    factor::Entity::insert(code.clone().into_active_model())
        .exec_without_returning(database)
        .await
        .unwrap();
    assert_eq!(scene.post(&named(STAFF.0)).await, 409);
    assert_eq!(scene.user(&ida).await.status(), UserStatus::Active);
    let (status, refusal) =
        scene.send("POST /Users", json!({"userName": STAFF.0, "active": false})).await;
    assert_eq!(status, 409);
    assert!(refusal["detail"].as_str().unwrap().contains("is now suspended"), "{refusal}");
    assert_eq!(scene.user(&ida).await.status(), UserStatus::Suspended);
    assert_eq!(scene.doubts().await, [(Kind::Unverified, ida.clone())]);

    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.create(named(STAFF.0)).await, ida);
    let adopted = scene.user(&ida).await;
    assert_eq!(Vec::from_iter(adopted.suspension_causes()), [SuspensionCause::Administrator]);
    assert_eq!(
        (adopted.has_password, &*adopted.phone, adopted.email_unverified),
        (Some(false), "", false)
    );
    let factors = factor::Entity::find().filter(factor::Column::UserId.eq(code.user_id));
    assert_eq!(factors.all(database).await.unwrap(), []);
    assert_eq!(scene.fixture.linked_identity_count().await, 0);
}

async fn t32_an_old_undo_link_leaves_a_linked_account_alone(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let caller =
        fixture.caller(&fixture.sign_in(STAFF).await.unwrap().tokens.unwrap().access_token);
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    let sent_to = async |address: &str| {
        let sent = ticket::Entity::find().filter(ticket::Column::Address.eq(address));
        let open = sent.filter(ticket::Column::UsedAt.is_null()).one(fixture.database.read());
        link_token(&identity, open.await.unwrap().unwrap().id)
    };
    let home = "ada@home.example";
    let request = RequestEmailChangeRequest {
        email: home.to_owned(),
        password: STAFF.1.to_owned(),
        is_recovery: true,
    };
    caller.links().request_email_change(request).await.unwrap();
    let confirm = ConfirmEmailRequest { link_token: sent_to(home).await };
    caller.links().confirm_email(confirm).await.unwrap();
    let ada = account_of(&scene, vouched("ada", STAFF.0)).await.unwrap();
    let undo = async |link_token| {
        reason(scene.fixture.links().undo_email_change(UndoEmailChangeRequest { link_token }).await)
    };
    assert_eq!(undo(sent_to(STAFF.0).await).await, "LINK_EXPIRED");
    let inspect = InspectChallengeLinkRequest { link_token: sent_to(STAFF.0).await };
    let shown = fixture.links().inspect_challenge_link(inspect).await.unwrap().into_inner();
    assert_eq!(shown.challenge.unwrap().state(), ChallengeState::Expired);
    let kept = scene.user(&ada).await;
    assert_eq!((&kept.directory_id, kept.must_change_password), (&scene.directory.id, false));

    // After a rename, the link is in a mailbox that may be a successor's.
    let (_, token) = scene.link(&ada, ticket::Purpose::UndoEmail).await;
    account_of(&scene, vouched("ada", NEW)).await.unwrap();
    assert_eq!(undo(token).await, "LINK_USED");
}

async fn a_successor_who_signs_in_is_listed_and_gets_the_address(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = account_of(&scene, vouched("ada", STAFF.0)).await.unwrap();
    for (subject, decision) in [("again", SamePerson), ("successor", DifferentPerson)] {
        assert_eq!(account_of(&scene, vouched(subject, STAFF.0)).await, None);
        assert_eq!(scene.doubts().await, [(Kind::Successor, ada.clone())]);
        scene.fixture.give_linked_identity(STAFF.0).await;
        assert_eq!(scene.resolve(decision).await, "OK");
        assert_eq!(scene.fixture.linked_identity_count().await, 0);
        if decision == DifferentPerson {
            scene.invite(STAFF.0).await;
        }
        let account = account_of(&scene, vouched(subject, STAFF.0)).await.unwrap();
        assert_eq!(account == ada, decision == SamePerson);
    }
    assert_eq!(scene.user(&ada).await.status(), UserStatus::Suspended);
}

async fn a_record_fills_only_an_empty_language_and_time_zone(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(json!({"userName": BOB, "locale": 7, "timezone": "Nowhere"})).await;
    for (language, zone) in [("de-DE, en;q=0.7", "Europe/Berlin"), ("fr", "Europe/Paris")] {
        assert_eq!(
            scene.patch(&id, json!({"preferredLanguage": language, "timezone": zone})).await,
            200
        );
        account_of(&scene, vouched("b", BOB)).await.unwrap();
        let bob = scene.user(&id).await;
        assert_eq!((&*bob.locale.to_lowercase(), &*bob.time_zone), ("de-de", "Europe/Berlin"));
    }
}

async fn the_subject_at_another_directory_adopts_no_account(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = account_of(&scene, vouched("7", STAFF.0)).await.unwrap();
    let other = scene.fixture.add_directories(1, |_| {}).await[0];
    scene.store(&ada, Column::DirectoryId, Expr::value(other)).await;
    let emails = json!([{"value": BOB, "primary": true}, {"value": STAFF.0}]);
    let sent = json!({"userName": BOB, "externalId": "7", "emails": emails});
    assert_eq!(scene.post(&sent).await, 409);
    assert_eq!(scene.doubts().await, [(Kind::Alias, ada)]);
}

async fn a_confirmed_person_needs_no_emailed_code(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, "ann")).await;
    scene.patch(&ann, named(NEW)).await;
    assert_eq!(account_of(&scene, json!({"sub": "ann"})).await, None);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(account_of(&scene, json!({"sub": "ann"})).await, Some(ann));
}
