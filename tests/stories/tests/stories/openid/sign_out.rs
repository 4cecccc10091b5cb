//! An application signs a person out.

use serde_json::json;
use stories::PASSWORD;
use testkit::HttpSink;

use super::scene::{ADA, GOODBYE, Scene, send};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_server_of_an_application_ends_the_session() {
    let mut scene = Scene::set().await;
    let proxy = scene.register_for_ada(json!({})).await;
    let logout = scene.owner.url("/oauth2/logout");
    let elsewhere = scene.owner.sign_in(ADA, PASSWORD).await;
    for way in ["link", "form", "after another sign-in"] {
        let (server, url) = HttpSink::start(&[]).await;
        let wiki = scene.register_for_ada(json!({ "backchannel_logout_url": url })).await;
        scene.cookie = scene.owner.sign_in_at_the_page(ADA, PASSWORD).await;
        scene.sign_in(&wiki, "scope=openid").await;
        let tokens = scene.sign_in(&proxy, "scope=openid").await;
        if way == "after another sign-in" {
            let form = [("email", ADA), ("password", PASSWORD)];
            let page = scene.owner.url("/sign-in");
            let again = scene.owner.submit_with_cookie(&page, &form, &scene.cookie).await;
            scene.cookie = again.cookie.expect("a session");
        }
        let link = format!("{logout}?id_token_hint={}", tokens.id);
        let wrong = scene.http.get(format!("{link}&post_logout_redirect_uri=https://evil.example"));
        assert_eq!(send(wrong).await.status, 400);
        assert!(scene.has_session().await, "{way}");
        let request = match way {
            "form" => scene.http.post(&logout).form(&[("id_token_hint", &tokens.id)]),
            _ => scene.http.get(link),
        };
        assert_eq!(send(request).await.status, 200, "{way}");
        assert!(!scene.has_session().await, "{way}");
        assert_eq!(scene.user_info(&tokens.access).await.status, 401, "{way}");
        assert!(server.first().await.body.starts_with("logout_token="), "{way}");
    }
    elsewhere.get("/api/me").await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn with_the_cookie_of_another_session_usher_asks() {
    let mut scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({})).await;
    let tokens = scene.sign_in(&wiki, "scope=openid").await;
    scene.cookie = scene.owner.sign_in_at_the_page(ADA, PASSWORD).await;
    let question = scene.open(&format!("/oauth2/logout?id_token_hint={}", tokens.id)).await;
    assert!(question.body.contains("Do you want to sign out?"), "{question:?}");
    // A browser sends no cookie with the form of another site, so that form becomes a link first.
    let form =
        scene.http.post(scene.owner.url("/oauth2/logout")).form(&[("id_token_hint", &tokens.id)]);
    assert_eq!(send(form.header("sec-fetch-site", "cross-site")).await.status, 303);
    assert!(scene.has_session().await);
    assert_eq!(scene.user_info(&tokens.access).await.status, 200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn without_hint_and_client_a_person_signs_out_and_stays() {
    let scene = Scene::set().await;
    let question = scene.open(&format!("/oauth2/logout?post_logout_redirect_uri={GOODBYE}")).await;
    assert!(question.body.contains("Do you want to sign out?"), "{question:?}");
    assert!(scene.has_session().await);
    let form = [("post_logout_redirect_uri", GOODBYE), ("confirmed", "yes")];
    let url = scene.owner.url("/oauth2/logout");
    let done = scene.owner.submit_with_cookie(&url, &form, &scene.cookie).await;
    assert_eq!(done.location, None);
    assert!(done.page.contains("You are signed out"), "{done:?}");
    assert!(!scene.has_session().await);
}
