//! An application says who should sign in.

use serde_json::json;
use stories::{OWNER, PASSWORD};
use url::Url;

use super::scene::{ADA, Application, Scene, request};

/// The sign-in page to which a request leads.
struct SignInPage {
    html: String,
    /// The path to which the person goes next.
    next: String,
}

impl SignInPage {
    async fn open(scene: &Scene, application: &Application, query: &str) -> Self {
        let reply = scene.open(&request(application, &format!("scope=openid&{query}"))).await;
        assert!(reply.location.starts_with("/sign-in?"), "{query}: {reply:?}");
        let url = Url::parse(&scene.owner.url(&reply.location)).expect("a URL");
        let (_, next) = url.query_pairs().next().expect("the next page");
        Self { html: scene.open(&reply.location).await.body, next: next.into_owned() }
    }

    /// Returns the text in the field for the address.
    fn address(&self) -> &str {
        let (_, field) = self.html.split_once("id=\"email\"").expect("the field");
        let (field, _) = field.split_once('>').expect("its end");
        field
            .split_once("value=\"")
            .and_then(|(_, rest)| rest.split('"').next())
            .unwrap_or_default()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn select_account_offers_to_continue_or_to_be_somebody_else() {
    let mut scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({ "open": true })).await;
    for query in ["prompt=select_account", "prompt=select_account&max_age=3600"] {
        let page = SignInPage::open(&scene, &wiki, query).await;
        assert!(
            page.html.contains("Continue as") && page.html.contains("somebody else"),
            "{}",
            page.html
        );
        assert_eq!(page.address(), "");
        assert!(scene.open(&page.next).await.code().is_some(), "{query}");
    }
    for query in ["prompt=login+select_account", "prompt=select_account&max_age=0"] {
        let page = SignInPage::open(&scene, &wiki, query).await;
        assert!(!page.html.contains("Continue as"), "{}", page.html);
    }
    let silent = scene.open(&request(&wiki, "scope=openid&prompt=none+select_account")).await;
    assert!(silent.location.contains("error=invalid_request"), "{silent:?}");

    let page = SignInPage::open(&scene, &wiki, "prompt=consent+select_account").await;
    assert!(scene.open(&page.next).await.body.contains("name=\"confirmed\""), "Ada must agree");
    let form = [("email", OWNER), ("password", PASSWORD), ("next", &page.next)];
    let url = scene.owner.url("/sign-in");
    let other = scene.owner.submit_with_cookie(&url, &form, &scene.cookie).await;
    scene.cookie = other.cookie.expect("a session");
    let question = scene.open(&other.location.expect("the request")).await;
    assert!(question.body.contains("name=\"confirmed\""), "the page comes once: {question:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_address_is_filled_in() {
    let mut scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({})).await;
    for (query, address) in [
        ("prompt=login", ADA),
        ("max_age=0", ADA),
        ("prompt=login&login_hint=grace%2Bwiki@example.com", "grace+wiki@example.com"),
        (r#"claims={"id_token":{"sub":{"value":"grace"}}}"#, ""),
    ] {
        assert_eq!(SignInPage::open(&scene, &wiki, query).await.address(), address, "{query}");
    }
    scene.cookie.clear();
    for (query, address) in [
        ("login_hint=ada@example.com", ADA),
        ("login_hint=Call+0800+now", ""),
        ("prompt=login", ""),
    ] {
        assert_eq!(SignInPage::open(&scene, &wiki, query).await.address(), address, "{query}");
    }
}
