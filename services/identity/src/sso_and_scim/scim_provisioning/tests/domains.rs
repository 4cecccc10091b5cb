//! Bound accounts whose domain is removed, renamed, or given to another directory.

use api::identity::v1::begin_directory_sign_in_request::Person;

use super::{ConflictDecision::*, *};
use crate::entity::{self, session};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_removed_domain_signs_nobody_in,
    #[long_on_postgres]
    at_a_removed_domain_a_directory_only_deactivates,
    #[long_on_postgres]
    bound_accounts_follow_a_renamed_domain_by_sso_or_by_scim,
    a_handed_over_account_never_falls_back_to_its_old_provider,
    the_next_directory_needs_a_binding_of_its_own,
    #[long_on_postgres]
    a_wait_outlives_its_domain_and_a_hold_ends_with_the_release,
    #[long_on_postgres]
    an_offer_that_passes_on_loses_its_earlier_binding,
    #[long_on_postgres]
    same_person_does_not_lift_the_next_directorys_deactivation,
    #[long_on_postgres]
    the_old_providers_deactivation_ends_a_password_and_its_sessions,
    #[long_on_postgres]
    the_next_directory_decides_about_the_old_ones_leavers,
    a_deleted_directory_leaves_no_binding_and_its_deactivations_to_staff,
    #[long_on_postgres]
    an_interrupted_deletion_keeps_its_batches_of_ended_sessions,
);

/// The domain that the directory has afterwards, and an address there.
const KEPT: &str = "kept.example";
const MOVED: &str = "ada@kept.example";
const DOMAIN_REMOVED: &str = "DomainRemoved";

/// A directory that is not the scene's at the moment.
struct Other {
    issuer: Issuer,
    directory: Directory,
    token: String,
}

impl Scene {
    /// Types any address of the remaining domain, and signs in with these claims.
    async fn sso_by_kept_domain(&self, claims: Value) -> String {
        let typed = Person::Email(format!("anybody@{KEPT}"));
        self.sso_from(&self.fixture.person(), typed, claims).await
    }

    /// Gives the domain of `ADA` to a new directory.
    async fn hand_over(&self) -> Other {
        self.set_domains(&[KEPT]).await;
        self.connect_next().await
    }

    async fn connect_next(&self) -> Other {
        let issuer = Issuer::start("", self.fixture.test_infra.infra.clock.clone()).await;
        let directory = self.directory_at(issuer.url.clone(), "staff.example").await;
        let token = self.rotate(&directory.id, None).await;
        Other { issuer, directory, token }
    }

    /// Makes another directory the scene's, and returns the present one.
    fn switch_to(&mut self, other: Other) -> Other {
        Other {
            issuer: std::mem::replace(&mut self.issuer, other.issuer),
            directory: std::mem::replace(&mut self.directory, other.directory),
            token: std::mem::replace(&mut self.token, other.token),
        }
    }

    async fn is_diagnosed_as_blocked(&self, id: &str) -> bool {
        self.fixture.sign_in_status(id).await.diagnoses.iter().any(|it| it.is_blocking)
    }
}

async fn a_removed_domain_signs_nobody_in(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.prove("ada", ADA).await;
    let now = scene.fixture.test_infra.infra.clock.now();
    for domains in [&[KEPT, "staff.example"][..], &["staff.example"], &[KEPT]] {
        scene.set_domains(domains).await;
        let open = session::open(now).all(scene.fixture.database.read()).await.unwrap();
        let is_signed_in = open.iter().any(|session| session.user_id.to_string() == ada);
        assert_eq!(is_signed_in, domains.contains(&"staff.example"));
    }
    let taken = "bob@kept.example";
    scene.enrol(taken).await;
    for claims in
        [verified("ada", ADA), json!({"sub": "ada", "email": MOVED}), verified("ada", taken)]
    {
        assert_eq!(scene.sso_by_kept_domain(claims).await, DOMAIN_REMOVED);
    }
    assert!(scene.is_diagnosed_as_blocked(&ada).await);

    scene.set_domains(&[KEPT, "staff.example"]).await;
    assert_eq!(scene.sso("ada", ADA).await, ada);
}

async fn at_a_removed_domain_a_directory_only_deactivates(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, "bob", "b").await;
    let ray = scene.employ(RAY, "ray", "r").await;
    let waiting = scene.create(named(ADA)).await;
    scene.set_domains(&[KEPT]).await;
    assert_eq!(scene.patch(&bob, json!({"displayName": "Bob"})).await, 403);
    assert_eq!(scene.set_active(&bob, false).await, 200);
    assert_eq!(scene.patch(&ray, inactive(MOVED)).await, 200);
    assert!(scene.is_suspended(&bob).await && scene.is_suspended(&ray).await);
    assert_eq!(scene.set_active(&waiting, false).await, 200);

    scene.unlink(&bob).await;
    assert_eq!(scene.resume(&bob).await, "OK");
    assert_eq!(scene.set_active(&bob, false).await, 200);
    assert!(!scene.is_suspended(&bob).await, "it is separated");
}

async fn bound_accounts_follow_a_renamed_domain_by_sso_or_by_scim(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.prove("ada", ADA).await;
    let bob = scene.employ(BOB, "bob", "bob").await;
    let byron = scene.employ(NEW, "byron", "byron").await;
    scene.set_domains(&[KEPT]).await;

    assert_eq!(scene.patch(&byron, named("byron@kept.example")).await, 200);
    assert_eq!(scene.user(&byron).await.email, "byron@kept.example");
    for (subject, id) in [("ada", &ada), ("bob", &bob), ("byron", &byron)] {
        let email = format!("{subject}@{KEPT}");
        assert_eq!(scene.sso_by_kept_domain(verified(subject, &email)).await, *id);
        assert_eq!(scene.user(id).await.email, email);
        assert!(!scene.is_diagnosed_as_blocked(id).await);
    }
    assert_eq!(scene.set_active(&bob, false).await, 200);
    assert!(scene.is_suspended(&bob).await);
}

async fn a_handed_over_account_never_falls_back_to_its_old_provider(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.employ(BOB, ANN, ANN).await;
    let ada = scene.prove(UUID, ADA).await;
    assert_eq!(scene.sso("successor", BOB).await, REUSED);
    let next = scene.hand_over().await;
    for is_next_deleted in [false, true] {
        if is_next_deleted {
            scene.delete_directory(&next.directory.id).await;
        }
        assert_eq!(scene.questions().await, []);
        assert_eq!(scene.sso_by_kept_domain(verified(ANN, MOVED)).await, DOMAIN_REMOVED);
        assert_eq!(scene.patch(&ann, named(MOVED)).await, 403);
    }
    scene.post(identified(MOVED, UUID)).await;
    assert_eq!(scene.user(&ada).await.email, ADA);
    scene.set_domains(&["staff.example"]).await;
    assert_eq!(scene.sso(ANN, BOB).await, ann, "it has claimed the domain again");
}

async fn the_next_directory_needs_a_binding_of_its_own(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, ANN, ANN).await;
    let ray = scene.employ(RAY, "ray", "r").await;
    let unused = scene.create(named(NEW)).await;
    let next = scene.hand_over().await;
    let old = scene.switch_to(next);
    assert_eq!(scene.sso(ANN, BOB).await, REUSED, "an identifier counts at one directory");
    assert_ne!(scene.create(identified(BOB, ANN)).await, bob);
    assert_eq!(scene.sso("new", NEW).await, unused);

    scene.vouch_for(&bob).await;
    assert_eq!(scene.sso(ANN, BOB).await, bob);
    assert!(scene.is_provisioned(&bob).await);
    assert_eq!(scene.sso("new r", RAY).await, REUSED);
    for id in [&bob, &ray] {
        scene.send_with(&old.token, &format!("DELETE /Users/{id}"), Value::Null).await;
        assert!(!scene.is_suspended(id).await);
    }
    assert!(scene.is_provisioned(&bob).await);
    assert_eq!(scene.questions().await.len(), 1, "the old provider ends no conflict here");
    scene.create(inactive(RAY)).await;
    assert!(scene.is_suspended(&ray).await);
}

async fn the_old_providers_deactivation_ends_a_password_and_its_sessions(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.adopt_ada(ANN).await;
    scene.hand_over().await;
    let session = scene.session_of_ada().await;
    assert_eq!(scene.patch(&ada, inactive(MOVED)).await, 200);
    assert!(!scene.is_suspended(&ada).await && !scene.is_provisioned(&ada).await);
    assert!(session.sessions().check_session(CheckSessionRequest {}).await.is_err());
    assert!(scene.fixture.sign_in(STAFF).await.is_err());
}

async fn the_next_directory_decides_about_the_old_ones_leavers(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, ANN, ANN).await;
    let ray = scene.employ(RAY, UUID, UUID).await;
    for id in [&bob, &ray] {
        scene.set_active(id, false).await;
    }
    let next = scene.hand_over().await;
    let old = scene.switch_to(next);
    for (id, email, decision) in [(&bob, BOB, SamePerson), (&ray, RAY, DifferentPerson)] {
        assert_ne!(scene.create(named(email)).await, *id);
        assert_eq!(scene.sso(id, email).await, REUSED);
        assert_eq!(scene.resolve(decision).await, "OK");
        if decision == SamePerson {
            assert_eq!(scene.sso(id, email).await, REUSED, "that was about the SCIM user");
            assert_eq!(scene.resolve(decision).await, "OK");
        }
        let account = scene.user(&scene.sso(id, email).await).await;
        assert_eq!(account.id == *id, decision == SamePerson);
    }
    scene.switch_to(old);
    assert_ne!(scene.user(&ray).await.directory_id, scene.directory.id, "its link has ended");
    scene.patch(&ray, json!({"userName": MOVED, "active": true})).await;
    assert!(scene.is_suspended(&ray).await);
}

async fn a_deleted_directory_leaves_no_binding_and_its_deactivations_to_staff(
    test_infra: TestInfra,
) {
    let mut scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, ANN, ANN).await;
    let ray = scene.employ(RAY, UUID, UUID).await;
    scene.set_active(&ray, false).await;
    scene.vouch_for(&scene.ada).await;
    scene.delete_directory(&scene.directory.id).await;
    assert_eq!(scene.user(&ray).await.provisioned_by_id, "");

    let next = scene.connect_next().await;
    scene.switch_to(next);
    assert_eq!(scene.sso("ada", ADA).await, PROOF);
    for (id, email, identifier) in [(&bob, BOB, ANN), (&ray, RAY, UUID)] {
        assert_ne!(scene.create(identified(email, identifier)).await, *id);
        assert_eq!(scene.sso(identifier, email).await, REUSED);
    }
    assert!(scene.is_suspended(&ray).await);
    assert_eq!(scene.resume(&ray).await, "OK");
}

async fn an_interrupted_deletion_keeps_its_batches_of_ended_sessions(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let database = &scene.fixture.database;
    let clock = &scene.fixture.test_infra.infra.clock;
    let ada: Uuid = scene.prove("ada", ADA).await.parse().unwrap();
    scene.fixture.give_linked_identity(ADA).await;
    let providers = entity::social_provider::Entity::find().all(database.read()).await.unwrap();
    let open_sessions = async || {
        let all = session::open(clock.now()).all(database.read()).await.unwrap();
        Vec::from_iter(all.into_iter().filter(|it| it.user_id == ada))
    };
    let sso = open_sessions().await.remove(0);
    let methods = session::SOCIAL_METHOD.to_owned();
    let social = session::Model { methods, ends_at: None, ..sso };
    let rows = (0..=session::PART).map(|_| session::Model { id: clock.new_id(), ..social.clone() });
    let rows = Vec::from_iter(rows.map(|row| row.into_active_model()));
    session::Entity::insert_many(rows).exec_without_returning(database.write()).await.unwrap();

    // Without this table, the last transaction of each deletion fails.
    for (rename, remaining) in [
        ("ALTER TABLE resource_keys RENAME TO hidden_keys", 2),
        ("ALTER TABLE hidden_keys RENAME TO resource_keys", 0),
    ] {
        database.write().execute_unprepared(rename).await.unwrap();
        let request = DeleteDirectoryRequest { id: scene.directory.id.clone() };
        let directory = scene.owner.directories().delete_directory(request).await;
        let request = DeleteSocialProviderRequest { id: providers[0].id.to_string() };
        let provider = scene.owner.social_providers().delete_social_provider(request).await;
        assert_eq!([directory.is_ok(), provider.is_ok()], [remaining == 0; 2]);
        assert_eq!(open_sessions().await.len(), remaining);
    }
}

async fn same_person_does_not_lift_the_next_directorys_deactivation(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let bob = scene.employ(BOB, ANN, ANN).await;
    let next = scene.hand_over().await;
    scene.switch_to(next);
    assert_eq!(scene.sso("bob", BOB).await, REUSED);
    scene.create(inactive(BOB)).await;
    assert_eq!(scene.resolve(ConflictDecision::SamePerson).await, "OK");
    assert!(scene.is_suspended(&bob).await);
}

async fn a_wait_outlives_its_domain_and_a_hold_ends_with_the_release(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let waiting = scene.create(named(ADA)).await;
    let invited = scene.invite(BOB).await;
    scene.create(inactive(BOB)).await;
    scene.set_domains(&[KEPT]).await;
    scene.patch(&waiting, named(MOVED)).await;
    scene.set_active(&waiting, false).await;
    assert!(scene.is_suspended(&scene.ada).await);

    assert_eq!(scene.try_enrol(&invited, BOB).await, "suspended");
    let request = ReleaseWorkDomainRequest { domain: "staff.example".to_owned() };
    scene.fixture.manager().directories().release_work_domain(request).await.unwrap();
    assert_eq!(scene.try_enrol(&invited, BOB).await, "OK");
}

async fn an_offer_that_passes_on_loses_its_earlier_binding(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let by_scim = scene.create(identified(BOB, ANN)).await;
    let by_sso = scene.create(identified(RAY, UUID)).await;
    let next = scene.hand_over().await;
    let old = scene.switch_to(next);
    assert_eq!(scene.employ(BOB, ALAN, ALAN).await, by_scim);
    assert_eq!(scene.sso("ray", RAY).await, by_sso);
    scene.set_domains(&["elsewhere.example"]).await;
    scene.switch_to(old);
    scene.set_domains(&["staff.example"]).await;
    assert_eq!(scene.sso(ANN, BOB).await, REUSED);
    assert_eq!(scene.sso(UUID, RAY).await, REUSED);
}
