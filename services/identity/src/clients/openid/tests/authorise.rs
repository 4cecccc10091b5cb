use kernel::Duration;
use sea_orm::EntityTrait as _;

use super::*;
use crate::entity::client_session;

testkit::on_both_databases!(
    an_application_learns_its_mistakes,
    #[long_on_postgres]
    t21_a_request_that_the_browser_brings_back_is_checked_again,
    #[long_on_postgres]
    t22_nobody_is_sent_to_an_unregistered_url,
    #[long_on_postgres]
    a_person_signs_in_again_if_the_application_wants_that,
    #[long_on_postgres]
    without_a_page_the_application_gets_an_error,
    #[long_on_postgres]
    a_public_client_on_the_device_needs_consent_each_time,
    #[long_on_postgres]
    an_application_can_expect_one_person,
    #[long_on_postgres]
    only_people_with_access_are_signed_in,
    #[long_on_postgres]
    the_sign_in_history_names_the_application,
    #[long_on_postgres]
    a_person_signs_in_on_behalf_of_one_organisation,
    #[long_on_postgres]
    no_site_can_find_out_who_visits_it,
    a_person_has_agreed_to_whole_scopes,
);

/// The error for the application, or an empty text.
pub(super) async fn error(scene: &Scene, request: AuthoriseRequest) -> String {
    match scene.next(request).await {
        Next::Error(AuthorisationError { error, description }) => {
            assert!(description.bytes().all(|b| b.is_ascii() && !b"\"\\".contains(&b)));
            error
        }
        _ => String::new(),
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_code_is_issued_while_the_policy_of_the_application_is_unknown() {
    let scene = Scene::set(TestInfra::sqlite().await).await;
    scene.fixture.organisations().rpc_without_policy = Some("GetClient");
    assert_eq!(reason(scene.person().await.open_id().authorise(request()).await), "Internal");
}

async fn an_application_learns_its_mistakes(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let public = |it: &mut FakeClient| it.application.public = true;
    let long = "n".repeat(501);
    for (change, expected) in [
        (AuthoriseRequest { request: "x".to_owned(), ..request() }, "request_not_supported"),
        (
            AuthoriseRequest { request_uri: "x".to_owned(), ..request() },
            "request_uri_not_supported",
        ),
        (AuthoriseRequest { response_type: String::new(), ..request() }, "invalid_request"),
        (
            AuthoriseRequest { response_type: "token".to_owned(), ..request() },
            "unsupported_response_type",
        ),
        (AuthoriseRequest { scope: "email".to_owned(), ..request() }, "invalid_scope"),
        (AuthoriseRequest { code_challenge_method: String::new(), ..request() }, "invalid_request"),
        (
            AuthoriseRequest { code_challenge_method: "plain".to_owned(), ..request() },
            "invalid_request",
        ),
        (AuthoriseRequest { code_challenge: "short".to_owned(), ..request() }, "invalid_request"),
        (AuthoriseRequest { prompt: "none login".to_owned(), ..request() }, "invalid_request"),
        (AuthoriseRequest { nonce: long, ..request() }, "invalid_request"),
        (AuthoriseRequest { nonce: "\0".to_owned(), ..request() }, "invalid_request"),
        (AuthoriseRequest { scope: "openid unknown".to_owned(), ..request() }, ""),
        (AuthoriseRequest { prompt: "select_account".to_owned(), ..request() }, ""),
    ] {
        assert_eq!(error(&scene, change.clone()).await, expected, "{change:?}");
    }
    let without = AuthoriseRequest {
        code_challenge: String::new(),
        code_challenge_method: String::new(),
        ..request()
    };
    assert_eq!(error(&scene, without.clone()).await, "");
    scene.change(public);
    assert_eq!(error(&scene, without).await, "invalid_request");
}

/// Nothing is remembered while a person signs in, so the browser brings the request back.
async fn t21_a_request_that_the_browser_brings_back_is_checked_again(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let now = scene.fixture.test_infra.infra.clock.now();
    let back = || AuthoriseRequest {
        signed_in_since: Some(api::timestamp(now)),
        confirmed: true,
        ..request()
    };
    let plain = "plain".to_owned();
    for (changed, expected) in [
        (
            AuthoriseRequest { response_type: "token".to_owned(), ..back() },
            "unsupported_response_type",
        ),
        (AuthoriseRequest { scope: "email".to_owned(), ..back() }, "invalid_scope"),
        (AuthoriseRequest { code_challenge_method: plain, ..back() }, "invalid_request"),
        (
            AuthoriseRequest { organisation_id: access(2).organisation_id, ..back() },
            "access_denied",
        ),
    ] {
        assert_eq!(error(&scene, changed.clone()).await, expected, "{changed:?}");
    }
    let elsewhere = AuthoriseRequest { redirect_uri: "https://evil.example/".to_owned(), ..back() };
    let refused = scene.person().await.open_id().authorise(elsewhere).await;
    assert_eq!(reason(refused), "REDIRECT_NOT_REGISTERED");
    // The stored request decides what the tokens are for.
    let code = scene.code(back()).await;
    let more = IssueTokensRequest { scope: "openid email".to_owned(), ..exchange(&code) };
    assert_eq!(scene.issue(more).await.unwrap().scope, "openid");
}

async fn t22_nobody_is_sent_to_an_unregistered_url(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    // Other mistakes do not matter, because the application is not told.
    let wrong = AuthoriseRequest { response_type: String::new(), ..request() };
    for url in ["", "https://portal.example/back/more", "https://portal.example/"] {
        let request = AuthoriseRequest { redirect_uri: url.to_owned(), ..wrong.clone() };
        let refused = scene.fixture.open_id().authorise(request).await;
        assert_eq!(reason(refused), "REDIRECT_NOT_REGISTERED", "{url}");
    }
    for id in ["", "portal", "00000000-0000-0000-0000-000000000001"] {
        let request = AuthoriseRequest { client_id: id.to_owned(), ..wrong.clone() };
        let refused = scene.fixture.open_id().authorise(request).await;
        assert_eq!(reason(refused), "APPLICATION_NOT_FOUND", "{id}");
    }
}

async fn a_person_signs_in_again_if_the_application_wants_that(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let nobody = scene.fixture.open_id().authorise(request()).await.unwrap().into_inner();
    assert_eq!(nobody.application_display_name, "Portal");
    assert_eq!(nobody.next, Some(Next::SignIn(SignInNeeded { again: false, max_age: None })));

    let aged = |seconds: i64| AuthoriseRequest {
        max_age: Some(prost_types::Duration { seconds, nanos: 0 }),
        ..request()
    };
    let login = AuthoriseRequest { prompt: "login".to_owned(), ..request() };
    let again = Next::SignIn(SignInNeeded { again: true, max_age: None });
    scene.fixture.pass(Duration::minutes(20));
    scene.code(aged(10_000)).await;
    for request in [aged(600), aged(0), login] {
        assert_eq!(scene.next(request.clone()).await, again, "{request:?}");
        let since =
            |ago: Duration| Some(api::timestamp(scene.fixture.test_infra.infra.clock.now() - ago));
        let returned =
            AuthoriseRequest { signed_in_since: since(Duration::zero()), ..request.clone() };
        assert_eq!(scene.next(returned.clone()).await, again, "the session is as old as before");
        let forged = AuthoriseRequest { signed_in_since: since(Duration::hours(1)), ..request };
        assert_eq!(scene.next(forged).await, again, "anybody can write this into an address");

        let before = scene.browser.clone();
        scene.browser = scene.fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
        let tokens = scene.issue(exchange(&scene.code(returned).await)).await.unwrap();
        let now = scene.fixture.test_infra.infra.clock.now().timestamp();
        assert_eq!(scene.verify(&tokens.id_token).await["auth_time"], now);
        scene.browser = before;
    }
}

async fn without_a_page_the_application_gets_an_error(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let silent = AuthoriseRequest { prompt: "none".to_owned(), ..request() };
    scene.code(silent.clone()).await;
    let nobody = scene.fixture.open_id().authorise(silent.clone()).await.unwrap().into_inner();
    let Some(Next::Error(refusal)) = nobody.next else { panic!("no error") };
    assert_eq!(refusal.error, "login_required");

    scene.change(|it| {
        it.application.organisation_needed = true;
        it.access.push(access(2));
    });
    assert_eq!(error(&scene, silent.clone()).await, "interaction_required");
    scene.change(|it| it.access.clear());
    assert_eq!(error(&scene, silent).await, "access_denied");
}

async fn a_public_client_on_the_device_needs_consent_each_time(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let on_device = [
        "myapp://callback",
        "myapp://portal.example/back",
        "com.example.app:/callback",
        "http://127.0.0.1:8090/back",
        "http://[::1]/back",
        "http://localhost/back",
        "https://LOCALHOST/back",
        "https://app.localhost./back",
        "https://127.0.0.2/back",
    ];
    let on_the_web = [URL, "https://localhost.example/back"];
    scene.change(|client| {
        client.application.redirect_urls =
            on_device.iter().chain(&on_the_web).map(|url| (*url).to_owned()).collect();
    });
    let to = |url: &str| AuthoriseRequest { redirect_uri: url.to_owned(), ..request() };
    // A secret proves the client at any URL.
    scene.code(to("http://localhost/back")).await;

    scene.change(|client| client.application.public = true);
    for url in on_device {
        let code = scene.code(AuthoriseRequest { confirmed: true, ..to(url) }).await;
        let redemption = IssueTokensRequest { redirect_uri: url.to_owned(), ..exchange(&code) };
        let tokens = scene.issue(redemption).await.unwrap();
        scene.issue(refresh(&tokens.refresh_token)).await.unwrap();
        assert_eq!(scene.next(to(url)).await, confirmation("openid"), "{url}");
        let silent = AuthoriseRequest { prompt: "none".to_owned(), ..to(url) };
        assert_eq!(error(&scene, silent).await, "consent_required", "{url}");
    }
    for url in on_the_web {
        scene.code(AuthoriseRequest { prompt: "none".to_owned(), ..to(url) }).await;
    }
}

async fn an_application_can_expect_one_person(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let id_token_hint = scene.sign_in("openid").await.id_token;
    let expecting = AuthoriseRequest { id_token_hint, ..request() };
    let silent = AuthoriseRequest { prompt: "none".to_owned(), ..expecting.clone() };
    scene.code(expecting.clone()).await;
    scene.code(silent.clone()).await;

    scene.browser = scene.sign_in_stranger().await;
    assert_eq!(error(&scene, silent.clone()).await, "login_required");
    assert_eq!(
        scene.next(expecting.clone()).await,
        Next::SignIn(SignInNeeded { again: true, max_age: None })
    );
    let signed_in_since = Some(api::timestamp(scene.fixture.test_infra.infra.clock.now()));
    let returned = AuthoriseRequest { signed_in_since, ..expecting };
    assert_eq!(error(&scene, returned).await, "login_required", "the wrong person has signed in");

    // The key of an old ID token may be gone.
    let old = AuthoriseRequest { id_token_hint: "a.b.c".to_owned(), ..request() };
    scene.code(old.clone()).await;
    let silent = AuthoriseRequest { prompt: "none".to_owned(), ..old };
    assert_eq!(error(&scene, silent).await, "login_required");
}

async fn the_sign_in_history_names_the_application(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.fixture.pass(Duration::seconds(1));
    scene.code(request()).await;
    scene.fixture.pass(Duration::seconds(1));
    scene.change(|portal| portal.access.clear());
    scene.next(request()).await;
    let found = scene.fixture.sign_ins(&scene.fixture.id_of(OWNER.0).await, 3).await;
    let found = found.iter().map(|it| (it.outcome(), &*it.application_display_name));
    let expected = [
        (SignInOutcome::NoAccess, "Portal"),
        (SignInOutcome::Succeeded, "Portal"),
        (SignInOutcome::Succeeded, ""),
    ];
    assert_eq!(Vec::from_iter(found), expected);
}

async fn only_people_with_access_are_signed_in(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let agreed = |confirmed| AuthoriseRequest {
        prompt: "consent".to_owned(),
        scope: "openid offline_access".to_owned(),
        confirmed,
        ..request()
    };
    assert_eq!(scene.next(agreed(false)).await, confirmation("openid offline_access"));
    scene.code(agreed(true)).await;

    scene.change(|it| it.access.clear());
    assert_eq!(scene.next(agreed(true)).await, Next::Access(AccessNeeded {}));
    // Anybody can send a link to an application that is open to all. So the person agrees the first time.
    scene.change(|it| it.application.open = true);
    assert_eq!(scene.next(request()).await, confirmation("openid"));
    let silent = AuthoriseRequest { prompt: "none".to_owned(), ..request() };
    assert_eq!(error(&scene, silent).await, "consent_required");
    let code = scene.code(AuthoriseRequest { confirmed: true, ..request() }).await;
    scene.issue(exchange(&code)).await.unwrap();
    scene.code(request()).await;
    // The page has not said yet that the application can stay connected.
    let offline = AuthoriseRequest { prompt: String::new(), ..agreed(false) };
    assert_eq!(scene.next(offline.clone()).await, confirmation("openid offline_access"));
    let code = scene.code(AuthoriseRequest { confirmed: true, ..offline.clone() }).await;
    scene.issue(exchange(&code)).await.unwrap();
    scene.code(offline).await;

    // A public application gets the scope only if the person has agreed.
    scene.change(|it| (it.application.public, it.secret) = (true, String::new()));
    for (request, scope) in [
        (AuthoriseRequest { prompt: String::new(), ..agreed(false) }, "openid"),
        (agreed(true), "openid offline_access"),
    ] {
        let code = scene.code(request).await;
        let exchange = IssueTokensRequest { client_secret: String::new(), ..exchange(&code) };
        assert_eq!(scene.issue(exchange).await.unwrap().scope, scope);
    }
}

/// A site could open one silent request after the other, each with another person.
async fn no_site_can_find_out_who_visits_it(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let token = decode(scene.browser.access_token.split('.').nth(1).unwrap());
    let this = token["sub"].as_str().unwrap();
    let naming = |person: &str| AuthoriseRequest {
        prompt: "none".to_owned(),
        claims: format!(r#"{{"id_token": {{"sub": {{"value": "{person}"}}}}}}"#),
        ..request()
    };
    scene.change(|it| it.application.organisation_needed = true);
    for (open, organisations) in [(false, 2), (false, 0), (true, 0)] {
        scene.change(|it| it.application.open = open);
        scene.change(|it| it.access = (0..organisations).map(access).collect());
        for person in [this, "another person"] {
            assert_eq!(error(&scene, naming(person)).await, "login_required", "{person}");
        }
    }
}

async fn a_person_has_agreed_to_whole_scopes(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.sign_in("openid phone email").await;
    let database = scene.fixture.database.read();
    let known = client_session::Entity::find().one(database).await.unwrap().unwrap();
    for (scope, expected) in
        [(None, true), (Some("phone"), true), (Some("email"), true), (Some("mail"), false)]
    {
        let ids = (known.user_id, known.application_id);
        let is_known = client_session::is_known(database, ids.0, ids.1, scope).await.unwrap();
        assert_eq!(is_known, expected, "{scope:?}");
    }
}

async fn a_person_signs_in_on_behalf_of_one_organisation(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let organisation_of = async |request: AuthoriseRequest| {
        let tokens = scene.issue(exchange(&scene.code(request).await)).await.unwrap();
        scene.verify(&tokens.id_token).await["organisation_id"].clone()
    };
    let at = |id: &str| AuthoriseRequest { organisation_id: id.to_owned(), ..request() };
    let (first, second) = (access(1).organisation_id, access(2).organisation_id);
    assert_eq!(organisation_of(request()).await, Value::Null);
    assert_eq!(organisation_of(at(&first)).await, first);
    for other in [&*second, "nonsense"] {
        assert_eq!(error(&scene, at(other)).await, "access_denied");
    }

    scene.change(|it| it.application.organisation_needed = true);
    assert_eq!(organisation_of(request()).await, first);
    scene.change(|it| it.access.push(access(2)));
    let Next::Organisation(matched) = scene.next(request()).await else { panic!("no choice") };
    let ids: Vec<_> = matched.organisations.into_iter().map(|it| it.id).collect();
    assert_eq!(ids, [&*first, &*second]);
    assert_eq!(organisation_of(at(&second)).await, second);
}
