//! People who connect an application learn of their mistakes, and find the settings that they need.

use serde_json::json;
use stories::{OWNER, PASSWORD};

use super::scene::{CALLBACK, Scene, send, text};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_missing_parameter_is_called_missing() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    for (query, missing) in [
        (format!("client_id={}", wiki.id), "redirect_uri"),
        (format!("redirect_uri={CALLBACK}"), "client_id"),
    ] {
        let page =
            scene.open(&format!("/oauth2/authorize?response_type=code&scope=openid&{query}")).await;
        assert_eq!(page.status, 400);
        let words = page.body.replace(['\u{2068}', '\u{2069}'], "");
        assert!(words.contains(&format!("The parameter {missing} is missing")), "{page:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_pattern_is_refused_as_an_address() {
    let scene = Scene::set().await;
    let path = format!("/api/applications/{}", scene.register(json!({})).await.id);
    for url in ["https://*.example.com/cb", "https://wiki.example/*", "com.example.app:/*"] {
        for change in [
            json!({ "redirect_urls": [url] }),
            json!({ "logout_urls": [url] }),
            json!({ "initiate_login_url": url }),
            json!({ "backchannel_logout_url": url }),
        ] {
            let refused = scene.owner.patch(&path, &change).await.expect(400);
            assert!(refused["errors"][0].to_string().contains("without *"), "{refused}");
        }
    }
    scene
        .owner
        .patch(&path, &json!({ "redirect_urls": ["https://wiki.example/a*b?q=*"] }))
        .await
        .expect(200);
}

/// nginx marks the `ETag` of a response as weak when it compresses it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn if_match_takes_weak_tags_and_lists() {
    let scene = Scene::set().await;
    let path = format!("/api/organisations/{}", scene.school);
    for (header, status) in
        [(r#"W/"NOW""#, 200), (r#""v0", W/"NOW", "v99""#, 200), (r#"W/"v0", "v99""#, 412)]
    {
        let etag = text(&scene.owner.get(&path).await.expect(200)["etag"]);
        let request = scene.http.patch(scene.owner.url(&path)).bearer_auth(scene.owner.token());
        let request = request.header("if-match", header.replace("NOW", &etag));
        let answer = send(request.json(&json!({ "display_name": format!("School {etag}") }))).await;
        assert_eq!(answer.status, status, "{header}: {answer:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_form_saves_the_settings_for_tokens() {
    let mut scene = Scene::set().await;
    scene.cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let api = scene.register(json!({})).await;
    let applications = format!("/organisations/{}/applications", scene.trust);
    let submit = async |path: &str, form: &[(&str, &str)]| {
        let url = scene.owner.url(&format!("{applications}/{path}"));
        scene.owner.submit_with_cookie(&url, form, &scene.cookie).await
    };
    let page = scene.open(&format!("{applications}/new")).await.body;
    assert!(page.contains(&format!("<option value=\"{}\">", api.id)), "{page}");
    let refused =
        submit("new", &[("display_name", "Shop"), ("redirect_urls", "https://*.example.com/cb")])
            .await;
    assert!(refused.page.contains("addresses must match exactly"), "{refused:?}");
    let ticks =
        [("id_token_claims", "yes"), ("jwt_access_tokens", "yes"), ("organisations_claim", "yes")];
    let name = [("display_name", "Shop"), ("default_role", "user")];
    let created =
        submit("new", &[&name[..], &ticks, &[("api_application_id", &api.id)]].concat()).await;
    assert_eq!(created.status, 201, "{created:?}");
    let stored = async || {
        let listed = scene.owner.get(&format!("/api{applications}")).await.expect(200);
        let listed = listed["applications"].as_array().expect("applications");
        listed.iter().find(|it| it["display_name"] == "Shop").expect("the shop").clone()
    };
    let settings = format!("{}/settings", text(&stored().await["id"]));
    let source = async |source: &str| {
        let api = [("api_application_id", &*api.id), ("subject_source", source)];
        submit(&settings, &[&name[..], &ticks, &api].concat()).await
    };
    assert!(source("auth 0").await.page.contains("Enter a letter, then"));
    assert!(source("auth 0").await.page.contains("<details open>"));
    let refused = submit(&settings, &[name[0], ("default_role", "unknown")]).await;
    assert!(refused.status >= 400 && !refused.page.contains("<details open>"), "{refused:?}");
    assert_eq!(source("auth0").await.status, 303);
    let shop = stored().await;
    assert_eq!([&shop["id_token_claims"], &shop["jwt_access_tokens"]], [true, true]);
    assert_eq!(shop["api_application_id"], api.id);
    assert_eq!(shop["subject_source"], "auth0");
    assert_eq!(shop["organisations_claim"], true);
    let page = scene.open(&format!("{applications}/{settings}")).await.body;
    assert!(page.contains(&format!("<option value=\"{}\" selected>", api.id)), "{page}");
    assert!(page.contains("value=\"auth0\""), "{page}");
    assert!(page.contains("name=\"shows_organisations_claim\""), "{page}");
    submit(&settings, &[&name[..], &[("api_application_id", "")]].concat()).await;
    let shop = stored().await;
    assert_eq!([&shop["id_token_claims"], &shop["jwt_access_tokens"]], [false, false]);
    assert_ne!(shop["api_application_id"], api.id);
    assert_eq!(shop["organisations_claim"], false);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn only_the_form_proposes_that_an_invitation_gives_access() {
    let mut scene = Scene::set().await;
    scene.cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let page = scene.open(&format!("/organisations/{}/applications/new", scene.trust)).await.body;
    let tick = page.split('<').find(|tag| tag.contains("name=\"assign_on_invite\""));
    assert!(tick.expect("the tick").contains("checked"), "{page}");
    let path = format!("/api/applications/{}", scene.register(json!({})).await.id);
    assert_eq!(scene.owner.get(&path).await.expect(200)["assign_on_invite"], false);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_people_of_an_application_say_where_those_below_get_access() {
    let mut scene = Scene::set().await;
    scene.cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let button = format!("name=\"give\" value=\"{} {}\"", scene.ada, scene.school);
    for is_for_below in [true, false] {
        let wiki = scene.register(json!({ "for_organisations_below": is_for_below })).await;
        let path = format!("/organisations/{}/applications/{}?query=ada@", scene.trust, wiki.id);
        let page = scene.open(&path).await.body;
        assert_eq!(page.contains(&button), is_for_below, "{page}");
        assert_eq!(page.contains("it?” in the settings"), !is_for_below, "{page}");
    }
}
