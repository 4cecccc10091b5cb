mod people;
mod rollover;
mod settings;

use api::identity::v1::{begin_directory_sign_in_request::Person, *};
use kernel::Duration;
use prost_types::FieldMask;
use testkit::{
    TestInfra,
    saml::{EMAIL, FIRST, Key, Visit, metadata},
};
use tonic::Status;

use crate::{
    accounts::users::activation,
    testing::{TestService, reason},
};

testkit::on_both_databases!(
    an_answer_counts_once_and_needs_the_new_secret_and_the_cookie,
    #[long_on_postgres]
    an_answer_counts_only_for_its_own_request_and_directory,
    #[long_on_postgres]
    an_unsolicited_response_only_begins_a_sign_in_and_a_loop_ends,
    #[long_on_postgres]
    a_demand_for_a_recent_sign_in_is_forced_and_checked,
);

/// A SAML directory for the domain of [`EMAIL`].
struct Scene {
    fixture: TestService,
    directory: Directory,
}

/// A browser at the provider.
struct Trip {
    visit: Visit,
    browser_token: String,
}

fn staff() -> Directory {
    Directory {
        display_name: "Staff".to_owned(),
        protocol: DirectoryProtocol::Saml.into(),
        domains: vec!["staff.example".to_owned()],
        saml_metadata: metadata(&[FIRST]),
        ..Default::default()
    }
}

async fn create(fixture: &TestService, directory: Directory) -> Result<Directory, Status> {
    let request = CreateDirectoryRequest { directory: Some(directory), ..Default::default() };
    let created = fixture.owner().await.directories().create_directory(request).await?;
    Ok(created.into_inner().directory.unwrap())
}

impl Scene {
    /// Creates an active directory, and an account at [`EMAIL`] that has never been used.
    async fn set(test_infra: TestInfra, directory: Directory) -> Self {
        let fixture = TestService::without_jobs(test_infra).await;
        let directory = create(&fixture, directory).await.unwrap();
        let scene = Self { fixture, directory };
        scene.invite(EMAIL).await;
        scene
    }

    async fn invite(&self, email: &str) {
        let tx = self.fixture.database.begin().await.unwrap();
        let now = self.fixture.test_infra.infra.clock.now();
        activation::lock_or_create(&tx, email, now).await.unwrap();
        tx.commit().await.unwrap();
    }

    async fn draft(test_infra: TestInfra, directory: Directory) -> Self {
        let fixture = TestService::without_jobs(test_infra).await;
        let request =
            CreateDirectoryDraftRequest { directory: Some(directory), ..Default::default() };
        let created = fixture.owner().await.directories().create_directory_draft(request).await;
        Self { fixture, directory: created.unwrap().into_inner().directory.unwrap() }
    }

    async fn get(&self) -> Directory {
        let request = GetDirectoryRequest { id: self.directory.id.clone() };
        let found = self.fixture.owner().await.directories().get_directory(request).await;
        found.unwrap().into_inner().directory.unwrap()
    }

    async fn update(&self, field: &str, values: Directory) -> Result<Directory, Status> {
        let request = UpdateDirectoryRequest {
            directory: Some(Directory { id: self.directory.id.clone(), ..values }),
            update_mask: Some(FieldMask { paths: vec![field.to_owned()] }),
            validate_only: false,
        };
        let updated = self.fixture.owner().await.directories().update_directory(request).await?;
        Ok(updated.into_inner().directory.unwrap())
    }

    async fn begin_with(&self, request: BeginDirectorySignInRequest) -> Result<Trip, Status> {
        let caller = match request.person {
            Some(Person::TrialDirectoryId(_)) => self.fixture.owner().await,
            _ => self.fixture.person(),
        };
        let begun = caller.directories().begin_directory_sign_in(request).await?.into_inner();
        let visit = Visit::of(&begun.url, self.fixture.test_infra.infra.clock.now());
        Ok(Trip { visit, browser_token: begun.browser_token })
    }

    async fn begin(&self) -> Trip {
        let person = match self.directory.is_draft {
            true => Person::TrialDirectoryId(self.directory.id.clone()),
            false => Person::Email(EMAIL.to_owned()),
        };
        let request = BeginDirectorySignInRequest { person: Some(person), ..Default::default() };
        self.begin_with(request).await.unwrap()
    }

    /// Sends a provider's form, and returns the new state.
    async fn post(&self, relay_state: &str, saml_response: &str) -> Result<String, Status> {
        let request = ReceiveSamlResponseRequest {
            directory_id: self.directory.id.clone(),
            saml_response: saml_response.to_owned(),
            relay_state: relay_state.to_owned(),
        };
        let received = self.fixture.person().directories().receive_saml_response(request).await?;
        Ok(received.into_inner().state)
    }

    async fn finish(
        &self,
        state: &str,
        trip: &Trip,
    ) -> Result<FinishDirectorySignInResponse, Status> {
        let request = FinishDirectorySignInRequest {
            directory_id: self.directory.id.clone(),
            browser_token: trip.browser_token.clone(),
            state: state.to_owned(),
            device: Some(Device { is_browser: true, ..Default::default() }),
            ..Default::default()
        };
        self.fixture.come_back(request).await
    }

    async fn come_back(&self, trip: &Trip, response: &str) -> FinishDirectorySignInResponse {
        let state = self.post(&trip.visit.relay_state, response).await.unwrap();
        self.finish(&state, trip).await.unwrap()
    }

    /// Makes a sign-in, or for a draft a trial. The assertion is changed before the key signs it.
    async fn sign_in(
        &self,
        key: Key,
        change: impl FnOnce(String) -> String,
    ) -> FinishDirectorySignInResponse {
        let trip = self.begin().await;
        self.come_back(&trip, &trip.visit.respond(key, change)).await
    }

    async fn admits(&self, key: Key) -> bool {
        self.sign_in(key, unchanged).await.tokens.is_some()
    }
}

fn unchanged(assertion: String) -> String {
    assertion
}

async fn an_answer_counts_once_and_needs_the_new_secret_and_the_cookie(test_infra: TestInfra) {
    let scene = Scene::set(test_infra, staff()).await;
    let answered = async || {
        let trip = scene.begin().await;
        let response = trip.visit.respond(FIRST, unchanged);
        let state = scene.post(&trip.visit.relay_state, &response).await.unwrap();
        for relay_state in [&trip.visit.relay_state, &state] {
            assert_eq!(reason(scene.post(relay_state, &response).await), "CHALLENGE_INVALID");
        }
        (trip, state)
    };

    // A stranger has begun the sign-in, and got a colleague to open the provider's URL.
    let (stranger, state) = answered().await;
    let first_state = &stranger.visit.relay_state;
    assert_eq!(reason(scene.finish(first_state, &stranger).await), "CHALLENGE_INVALID");
    let colleague = scene.begin().await;
    assert_eq!(reason(scene.finish(&state, &colleague).await), "CHALLENGE_INVALID");
    assert_eq!(reason(scene.finish(&state, &stranger).await), "CHALLENGE_INVALID");

    let unanswered = scene.finish(&colleague.visit.relay_state, &colleague).await.unwrap();
    assert_eq!(unanswered.failure(), DirectoryFailure::AnswerInvalid);

    let (trip, state) = answered().await;
    let user = scene.finish(&state, &trip).await.unwrap().user.unwrap();
    assert_eq!([user.email, user.display_name], [EMAIL, "Ada Lovelace"]);
    assert_eq!(reason(scene.finish(&state, &trip).await), "CHALLENGE_INVALID");

    let late = scene.begin().await;
    scene.fixture.pass(Duration::minutes(15));
    let posted = scene.post(&late.visit.relay_state, &late.visit.respond(FIRST, unchanged)).await;
    assert_eq!(reason(posted), "CHALLENGE_INVALID");
}

async fn an_answer_counts_only_for_its_own_request_and_directory(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra, staff()).await;
    let stolen = scene.begin().await.visit.respond(FIRST, unchanged);
    let refused = scene.come_back(&scene.begin().await, &stolen).await;
    assert_eq!(refused.failure(), DirectoryFailure::AnswerInvalid);
    assert!(scene.get().await.last_failure.contains("InResponseTo"));

    // Another customer's provider answers a request that went to this one.
    let mut trip = scene.begin().await;
    let other = Directory {
        domains: vec!["other.example".to_owned()],
        saml_metadata: metadata(&[FIRST]).replace("idp.staff", "idp.other"),
        ..staff()
    };
    scene.directory = create(&scene.fixture, other).await.unwrap();
    trip.visit.answer.audience.clone_from(&scene.directory.saml_audience);
    trip.visit.answer.recipient.clone_from(&scene.directory.redirect_url);
    let response = trip.visit.respond(FIRST, |text| text.replace("idp.staff", "idp.other"));
    assert_eq!(reason(scene.post(&trip.visit.relay_state, &response).await), "CHALLENGE_INVALID");
}

async fn an_unsolicited_response_only_begins_a_sign_in_and_a_loop_ends(test_infra: TestInfra) {
    let scene = Scene::set(test_infra, staff()).await;
    let response = scene.begin().await.visit.respond(FIRST, unchanged);
    for relay_state in ["", "https://elsewhere.example"] {
        assert_eq!(scene.post(relay_state, &response).await.unwrap(), "");
    }

    let from_portal = |browser_token: &str| BeginDirectorySignInRequest {
        person: Some(Person::PortalDirectoryId(scene.directory.id.clone())),
        browser_token: browser_token.to_owned(),
        ..Default::default()
    };
    let trip = scene.begin_with(from_portal("")).await.unwrap();
    assert!(scene.come_back(&trip, &trip.visit.respond(FIRST, unchanged)).await.tokens.is_some());
    for expected in ["OK", "OK", "OK", "TOO_MANY_ATTEMPTS"] {
        assert_eq!(reason(scene.begin_with(from_portal(&trip.browser_token)).await), expected);
    }
}

async fn a_demand_for_a_recent_sign_in_is_forced_and_checked(test_infra: TestInfra) {
    let scene = Scene::set(test_infra, staff()).await;
    assert!(!scene.begin().await.visit.is_forced);
    let ten_minutes = Some(prost_types::Duration { seconds: 600, nanos: 0 });
    for (prompt_login, max_age, instant, failure) in [
        (true, None, "12:00", DirectoryFailure::Unspecified),
        (true, None, "11:55", DirectoryFailure::NotRecent),
        (false, ten_minutes, "11:55", DirectoryFailure::Unspecified),
        (false, ten_minutes, "11:45", DirectoryFailure::NotRecent),
    ] {
        let person = Some(Person::Email(EMAIL.to_owned()));
        let request =
            BeginDirectorySignInRequest { person, prompt_login, max_age, ..Default::default() };
        let trip = scene.begin_with(request).await.unwrap();
        assert!(trip.visit.is_forced);
        let start = "AuthnInstant=\"2026-01-01T";
        let earlier =
            |text: String| text.replace(&format!("{start}12:00"), &format!("{start}{instant}"));
        let answer = scene.come_back(&trip, &trip.visit.respond(FIRST, earlier)).await;
        assert_eq!(answer.failure(), failure, "{instant}");
    }
}
