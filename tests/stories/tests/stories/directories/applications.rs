//! Applications, and people who sign in to them at a directory.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::Duration;

use super::*;
use crate::openid::scene::{Application, CALLBACK, Tokens, request};

impl Staff {
    fn now(&self) -> i64 {
        Clock::Manual(self.scene.platform.clock.clone().expect("a clock")).now().timestamp()
    }

    /// Opens the request of an application, and goes on at the sign-in page if that is shown.
    async fn enter(&self, browser: &mut Browser, application: &Application, query: &str) -> Reply {
        let page = browser.open(&request(application, query)).await;
        if !page.body.contains("value=\"address\"") {
            return page;
        }
        let next = page
            .body
            .split("name=\"next\" value=\"")
            .nth(1)
            .and_then(|it| it.split('"').next())
            .expect("the next page");
        browser.go_on(GRACE, &next.replace("&#38;", "&").replace("&amp;", "&")).await
    }

    /// Joins [`GRACE`], and gives her access to a new application.
    async fn with_application(&self, settings: Value) -> Application {
        let grace = self.with_vouch().await;
        let application = self.scene.register(settings).await;
        let path = format!(
            "/api/organisations/{}/applications/{}/access/{grace}",
            self.scene.trust, application.id
        );
        self.scene.owner.put(&path, &json!({"roles": ["editor"]})).await.expect(200);
        application
    }

    async fn exchange(&self, application: &Application, reply: &Reply) -> Tokens {
        let code = reply.code().unwrap_or_else(|| panic!("no code: {reply:?}"));
        Tokens::of(
            &self
                .scene
                .call(
                    application,
                    "token",
                    &[
                        ("grant_type", "authorization_code"),
                        ("code", &code),
                        ("redirect_uri", CALLBACK),
                    ],
                )
                .await,
        )
    }
}

fn payload(token: &str) -> Value {
    serde_json::from_slice(
        &URL_SAFE_NO_PAD.decode(token.split('.').nth(1).expect("a JWT")).expect("base64"),
    )
    .expect("JSON")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_sign_in_leads_back_with_login_required() {
    let staff = Staff::set().await;
    let wiki = staff.scene.register(json!({})).await;
    let yesterday = staff.now() - 86_400;
    for (query, auth_time, way_back) in [
        ("max_age=600", json!(staff.now() - 610), "?error=login_required"),
        ("max_age=600", json!(null), "?error=login_required"),
        ("prompt=login&response_mode=fragment", json!(yesterday), "#error=login_required"),
        ("max_age=0&response_mode=form_post", json!(yesterday * 1_000), "value=\"login_required"),
    ] {
        staff.entra.answer_with(grace_with(json!({"auth_time": auth_time})), Signature::Genuine);
        let page = staff.enter(&mut staff.browser(), &wiki, &format!("scope=openid&{query}")).await;
        for text in ["asks for a recent sign-in", CALLBACK, way_back] {
            assert_says(&page, 403, text);
        }
    }
    let next = format!("/oauth2/authorize?client_id={}&redirect_uri=other%3A/&max_age=0", wiki.id);
    let page = staff.browser().go_on(GRACE, &next).await;
    assert_says(&page, 403, "asks for a recent sign-in");
    assert!(!page.body.contains("login_required"), "an unregistered URL gets no link");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn auth_time_is_the_directorys_and_its_demands_are_passed_on() {
    let staff = Staff::set().await;
    let wiki = staff.with_application(json!({})).await;
    let mut browser = staff.browser();
    let long_ago = staff.now() - 100 * 86_400;
    let answer = |auth_time: Value| {
        staff.entra.answer_with(grace_with(json!({"auth_time": auth_time})), Signature::Genuine)
    };
    answer(json!(long_ago));
    let tokens =
        staff.exchange(&wiki, &staff.enter(&mut browser, &wiki, "scope=openid").await).await;
    assert_eq!(payload(&tokens.id)["auth_time"], long_ago);
    assert_eq!((staff.entra.parameter("prompt"), staff.entra.parameter("max_age")), (None, None));
    assert_eq!(staff.scene.refresh(&wiki, &tokens).await.status, 200);

    for (query, prompt, max_age) in
        [("max_age=600", None, "600"), ("prompt=login", Some("login"), "0")]
    {
        let query = format!("scope=openid&{query}");
        // The directory ignores the demand.
        for auth_time in [json!(long_ago), json!(null)] {
            answer(auth_time);
            assert_says(
                &staff.enter(&mut browser, &wiki, &query).await,
                403,
                "error=login_required",
            );
            assert!(staff.last_failure().await.contains("auth_time"));
        }
        assert_eq!(staff.entra.parameter("prompt").as_deref(), prompt);
        assert_eq!(staff.entra.parameter("max_age").as_deref(), Some(max_age));
        answer(json!(staff.now() - 5));
        let tokens = staff.exchange(&wiki, &staff.enter(&mut browser, &wiki, &query).await).await;
        assert!(payload(&tokens.id)["auth_time"].as_i64() > Some(long_ago));
    }

    // A sign-in of unknown age meets no `max_age`.
    answer(json!(null));
    browser.go_on(GRACE, "/").await;
    assert_eq!(browser.open(&request(&wiki, "scope=openid&max_age=600")).await.code(), None);

    // A new session that the directory has given without a question does not count as a new sign-in.
    answer(json!(long_ago));
    let since = staff.now() - 1;
    browser.go_on(GRACE, "/").await;
    let again = browser
        .open(&request(&wiki, &format!("scope=openid&prompt=login&signed_in_since={since}")))
        .await;
    assert_eq!(again.code(), None);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn all_tokens_of_an_application_end_after_twelve_hours() {
    let mut staff = Staff::set().await;
    let wiki = staff
        .with_application(json!({"scopes": ["offline_access"], "jwt_access_tokens": true}))
        .await;
    staff.entra.answer_with(vouched("grace", GRACE), Signature::Genuine);
    let reply = staff.enter(&mut staff.browser(), &wiki, "scope=openid+offline_access").await;
    let tokens = staff.exchange(&wiki, &reply).await;
    let end = staff.now() + 12 * 3_600;
    staff.scene.pass(Duration::minutes(11 * 60 + 57)).await;
    let refreshed = staff.scene.refresh(&wiki, &tokens).await;
    assert!(refreshed.json()["expires_in"].as_i64() <= Some(180));
    let tokens = Tokens::of(&refreshed);
    assert!(payload(&tokens.access)["exp"].as_i64() <= Some(end));
    assert!(staff.scene.introspect(&wiki, &tokens.access).await["exp"].as_i64() <= Some(end));
    staff.scene.pass(Duration::minutes(3)).await;
    assert_eq!(staff.scene.user_info(&tokens.access).await.status, 401);
    assert_eq!(staff.scene.refresh(&wiki, &tokens).await.status, 400);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn people_of_a_directory_register_only_where_that_is_on() {
    let staff = Staff::set().await;
    let Scene { owner, platform, trust, .. } = &staff.scene;
    let wiki = staff.scene.register(json!({"open": true})).await;
    let path = format!("/api/applications/{}", wiki.id);
    let enter = async |claims| {
        staff.entra.answer_with(claims, Signature::Genuine);
        staff.enter(&mut staff.browser(), &wiki, "scope=openid").await
    };
    assert_says(&enter(vouched("grace", GRACE)).await, 403, "Ask for an invitation");
    let boss = platform.member(owner, trust, "boss@example.com", "admin").await;
    let directory = json!({"registration": "directory"});
    assert_eq!(boss.patch(&path, &directory).await.reason(), "REGISTRATION_RESERVED");
    assert_eq!(owner.patch(&path, &directory).await.expect(200)["registration"], "directory");
    assert_eq!(
        boss.patch(&path, &json!({"registration": "everybody"})).await.reason(),
        "REGISTRATION_RESERVED"
    );

    assert!(!staff.browser().open(&request(&wiki, "scope=openid")).await.body.contains("/sign-up"));
    assert_eq!(enter(grace_with(json!({"xms_edov": false}))).await.status, 403);
    assert_eq!(enter(vouched("guest", "guest@example.com")).await.status, 403);
    assert_says(&staff.sign_in(vouched("grace", GRACE)).await.1, 403, "Ask for an invitation");
    assert_says(&enter(vouched("grace", GRACE)).await, 200, "Wiki");
    assert_eq!(
        owner.get("/api/users?query=grace").await.expect(200)["users"][0]["status"],
        "active"
    );
    for open in [false, true] {
        assert_eq!(
            boss.patch(&path, &json!({"open": open})).await.expect(200)["registration"],
            "nobody"
        );
    }
}
