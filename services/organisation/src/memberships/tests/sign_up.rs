//! A sign-up counts as consent to a membership, but not for ever.

use api::{identity::v1::SignUp, organisation::v1::*};
use kernel::Duration;
use prost_types::FieldMask;
use testkit::Bench;

use super::{create, remove};
use crate::{
    applications::tests::new,
    testing::{Account, Stage, reason},
};

testkit::on_both_databases!(
    the_consent_ends_when_the_person_leaves,
    the_consent_ends_for_good_when_the_registration_closes,
    the_consent_ends_after_30_days,
);

/// An application at which everybody can register, and its service account.
struct Scene {
    stage: Stage,
    root: String,
    application: String,
    program: Account,
}

impl Scene {
    async fn set(bench: Bench) -> Self {
        let stage = Stage::set(bench).await;
        let (_, root) = stage.root("Service").await;
        let registration = ApplicationRegistration::Everybody.into();
        let request = CreateApplicationRequest { open: true, registration, ..new(&root) };
        let created = stage.platform_owner().await.applications().create_application(request).await;
        let application = created.unwrap().into_inner().application.unwrap().id;
        let program = stage.account("program", "");
        stage.grant(&program, root.parse().unwrap(), &["admin"]).await;
        Self { stage, root, application, program }
    }

    fn sign_up(&self, email: &str) -> Account {
        let who = self.stage.person(email);
        self.stage.pass(Duration::seconds(1));
        let created_at = Some(api::timestamp(self.stage.now()));
        let sign_up = SignUp { application_id: self.application.clone(), created_at };
        self.stage.change_account(&who, |user| user.sign_up = Some(sign_up));
        who
    }

    async fn add(&self, who: &Account) -> String {
        reason(create(&self.stage.renew(&self.program), &self.root, who, &[]).await)
    }

    async fn update(&self, paths: &[&str], open: bool, registration: ApplicationRegistration) {
        let id = self.application.clone();
        let registration = registration.into();
        let request = UpdateApplicationRequest {
            application: Some(Application { id, open, registration, ..Default::default() }),
            update_mask: Some(FieldMask { paths: super::keys(paths) }),
            request_id: String::new(),
        };
        self.stage.platform_owner().await.applications().update_application(request).await.unwrap();
    }
}

async fn the_consent_ends_when_the_person_leaves(bench: Bench) {
    let scene = Scene::set(bench).await;
    let ada = scene.sign_up("ada@example.com");
    assert_eq!(scene.add(&ada).await, "OK");
    remove(&scene.program, &scene.root, &ada).await.unwrap();
    assert_eq!(scene.add(&ada).await, "OK", "she has not left by herself");
    remove(&ada, &scene.root, &ada).await.unwrap();
    assert_eq!(scene.add(&ada).await, "INVITATION_REQUIRED");
}

async fn the_consent_ends_for_good_when_the_registration_closes(bench: Bench) {
    let scene = Scene::set(bench).await;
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
async fn the_consent_ends_when_only_people_of_a_directory_can_register() {
    let scene = Scene::set(Bench::postgres().await).await;
    let ada = scene.sign_up("ada@example.com");
    scene.update(&["registration"], true, ApplicationRegistration::Directory).await;
    assert_eq!(scene.add(&ada).await, "INVITATION_REQUIRED");
}

async fn the_consent_ends_after_30_days(bench: Bench) {
    let scene = Scene::set(bench).await;
    let [ada, bob] = ["ada@example.com", "bob@example.com"].map(|email| scene.sign_up(email));
    scene.stage.pass(Duration::days(29));
    assert_eq!(scene.add(&ada).await, "OK");
    scene.stage.pass(Duration::days(1));
    assert_eq!(scene.add(&bob).await, "INVITATION_REQUIRED");
}
