//! A sign-up counts as consent to a membership, but not for ever.

use api::{identity::v1::SignUp, organisation::v1::*};
use kernel::Duration;
use prost_types::FieldMask;
use testkit::TestInfra;

use super::{create, remove};
use crate::{
    applications::tests::new,
    entity::directory,
    testing::{Account, TestService, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    the_consent_ends_when_the_person_leaves,
    the_consent_ends_for_good_when_the_registration_closes,
    #[long_on_postgres]
    the_consent_ends_after_30_days,
    the_consent_does_not_count_if_another_root_manages_the_account,
);

/// An application at which everybody can register, and its service account.
struct Scene {
    fixture: TestService,
    root: String,
    application: String,
    program: Account,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::set(test_infra).await;
        let (_, root) = fixture.root("Service").await;
        let registration = ApplicationRegistration::Everybody.into();
        let request = CreateApplicationRequest { open: true, registration, ..new(&root) };
        let created =
            fixture.platform_owner().await.applications().create_application(request).await;
        let application = created.unwrap().into_inner().application.unwrap().id;
        let program = fixture.account("program", "");
        fixture.grant(&program, root.parse().unwrap(), &["admin"]).await;
        Self { fixture, root, application, program }
    }

    fn sign_up(&self, email: &str) -> Account {
        let who = self.fixture.person(email);
        self.fixture.pass(Duration::seconds(1));
        let created_at = Some(api::timestamp(self.fixture.now()));
        let sign_up = SignUp { application_id: self.application.clone(), created_at };
        self.fixture.change_account(&who, |user| user.sign_up = Some(sign_up));
        who
    }

    async fn add(&self, who: &Account) -> String {
        reason(create(&self.fixture.renew(&self.program), &self.root, who, &[]).await)
    }

    async fn update(&self, paths: &[&str], open: bool, registration: ApplicationRegistration) {
        let id = self.application.clone();
        let registration = registration.into();
        let request = UpdateApplicationRequest {
            application: Some(Application { id, open, registration, ..Default::default() }),
            update_mask: Some(FieldMask { paths: super::keys(paths) }),
            request_id: String::new(),
            ..Default::default()
        };
        self.fixture
            .platform_owner()
            .await
            .applications()
            .update_application(request)
            .await
            .unwrap();
    }
}

async fn the_consent_ends_when_the_person_leaves(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.sign_up("ada@example.com");
    assert_eq!(scene.add(&ada).await, "OK");
    remove(&scene.program, &scene.root, &ada).await.unwrap();
    assert_eq!(scene.add(&ada).await, "OK", "she has not left by herself");
    remove(&ada, &scene.root, &ada).await.unwrap();
    assert_eq!(scene.add(&ada).await, "INVITATION_REQUIRED");
}

async fn the_consent_ends_for_good_when_the_registration_closes(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for path in ["registration", "open"] {
        let early = scene.sign_up(&format!("early-{path}@example.com"));
        scene.update(&[path], false, ApplicationRegistration::Nobody).await;
        assert_eq!(scene.add(&early).await, "INVITATION_REQUIRED", "{path}");
        scene.update(&["open", "registration"], true, ApplicationRegistration::Everybody).await;
        assert_eq!(scene.add(&early).await, "INVITATION_REQUIRED", "{path}");
        assert_eq!(scene.add(&scene.sign_up(&format!("late-{path}@example.com"))).await, "OK");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn the_consent_ends_when_only_people_of_a_directory_can_register() {
    let scene = Scene::set(TestInfra::postgres().await).await;
    let ada = scene.sign_up("ada@example.com");
    scene.update(&["registration"], true, ApplicationRegistration::Directory).await;
    assert_eq!(scene.add(&ada).await, "INVITATION_REQUIRED");
}

async fn the_consent_ends_after_30_days(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let [ada, bob] = ["ada@example.com", "bob@example.com"].map(|email| scene.sign_up(email));
    scene.fixture.pass(Duration::days(29));
    assert_eq!(scene.add(&ada).await, "OK");
    scene.fixture.pass(Duration::days(1));
    assert_eq!(scene.add(&bob).await, "INVITATION_REQUIRED");
}

async fn the_consent_does_not_count_if_another_root_manages_the_account(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let (_, other) = scene.fixture.root("Customer").await;
    for (root, email, outcome) in
        [(&other, "ada@example.com", "INVITATION_REQUIRED"), (&scene.root, "bob@example.com", "OK")]
    {
        let id = scene.fixture.service.clock.new_id();
        let own = directory::Model { id, root_id: root.parse().ok(), ..Default::default() };
        directory::remember(scene.fixture.service.database.write(), own).await.unwrap();
        let who = scene.sign_up(email);
        scene.fixture.change_account(&who, |user| user.directory_id = id.to_string());
        assert_eq!(scene.add(&who).await, outcome);
    }
}
