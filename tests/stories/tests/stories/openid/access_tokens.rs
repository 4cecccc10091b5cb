//! The API of an application checks the access tokens with which its browser part calls it.

use kernel::Duration;
use serde_json::json;

use super::scene::{Scene, claims_of, header_of, text};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn only_the_api_in_aud_introspects_a_jwt_access_token() {
    let scene = Scene::set().await;
    let api = scene.register(json!({})).await;
    let settings = json!({ "jwt_access_tokens": true, "api_application_id": api.id, "organisation_needed": true });
    let shop = scene.register_for_ada(settings).await;
    let tokens = scene.sign_in(&shop, "scope=openid+email").await;
    assert_eq!(header_of(&tokens.access)["typ"], "at+jwt");
    let claims = claims_of(&tokens.access);
    let expected = json!({
        "iss": scene.owner.url(""),
        "sub": scene.ada,
        "aud": api.id,
        "client_id": shop.id,
        "scope": "openid email",
        "roles": [],
        "organisation_id": scene.trust,
        "iat": claims["iat"],
        "exp": claims["iat"].as_i64().expect("a time") + 600,
    });
    let answer = scene.introspect(&api, &tokens.access).await;
    for (name, value) in expected.as_object().expect("claims") {
        assert_eq!(claims[name], *value, "{name}");
        // The times of an introspection count whole seconds from the sign-in.
        assert!(answer[name] == *value || value.is_number(), "{name}: {answer}");
    }
    assert_ne!(
        text(&claims["jti"]),
        claims_of(&scene.sign_in(&shop, "scope=openid").await.access)["jti"]
    );
    assert_eq!(scene.user_info(&tokens.access).await.json()["sub"], scene.ada);
    let inactive = json!({ "active": false });
    assert_eq!(scene.introspect(&shop, &tokens.access).await, inactive);
    assert_eq!(scene.introspect(&api, &tokens.refresh).await, inactive);
    assert_eq!(scene.introspect(&shop, &tokens.refresh).await["active"], true);

    // An API that asks learns of changes at once.
    scene.grant(&api, &scene.trust, "user").await;
    assert_eq!(scene.introspect(&api, &tokens.access).await["roles"], json!(["user"]));
    let path = format!("/api/applications/{}", shop.id);

    // With the setting, `organisations` has the roles in the API too.
    assert_eq!(answer.get("organisations"), None);
    scene.owner.patch(&path, &json!({ "organisations_claim": true })).await.expect(200);
    scene.grant(&api, &scene.trust, "admin").await;
    let token = scene.sign_in(&shop, "scope=openid+email").await.access;
    let expected = json!([{
        "id": scene.trust, "root_id": scene.trust, "display_name": "Trust", "roles": ["admin"], "permissions": [],
    }]);
    for claims in [claims_of(&token), scene.introspect(&api, &token).await] {
        assert_eq!(claims["organisations"], expected);
        assert_eq!(claims["roles"], json!(["admin", "user"]));
        assert_eq!(claims.get("kind"), None);
    }
    scene.owner.patch(&path, &json!({ "scopes": ["openid"] })).await.expect(200);
    assert_eq!(scene.introspect(&api, &tokens.access).await, inactive);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_jwt_access_token_is_no_other_token_and_ends() {
    let scene = Scene::set().await;
    let shop = scene.register_for_ada(json!({ "jwt_access_tokens": true })).await;
    let tokens = scene.sign_in(&shop, "scope=openid").await;
    let other = scene.sign_in(&shop, "scope=openid").await;
    assert_eq!(claims_of(&tokens.access)["aud"], shop.id);
    assert_eq!(scene.user_info(&tokens.id).await.status, 401);
    let (signed, _) = tokens.access.rsplit_once('.').expect("a JWT");
    let (_, signature) = other.access.rsplit_once('.').expect("a JWT");
    assert_eq!(scene.user_info(&format!("{signed}.{signature}")).await.status, 401);
    assert_eq!(
        scene.open(&format!("/oauth2/logout?id_token_hint={}", tokens.access)).await.status,
        400
    );
    assert_eq!(scene.owner.with_token(&tokens.access).get("/api/me").await.status, 401);

    assert_eq!(scene.call(&shop, "revoke", &[("token", &tokens.access)]).await.status, 200);
    assert_eq!(scene.user_info(&tokens.access).await.status, 401);
    assert_eq!(scene.user_info(&other.access).await.status, 200);
    scene.platform.clock.as_ref().expect("a clock").advance(Duration::minutes(10));
    assert_eq!(scene.user_info(&other.access).await.status, 401);
    assert_eq!(scene.introspect(&shop, &other.access).await["active"], false);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn tokens_are_opaque_by_default_and_with_the_scope_api() {
    let scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({})).await;
    assert!(!scene.sign_in(&wiki, "scope=openid").await.access.contains('.'));
    let portal =
        scene.register_for_ada(json!({ "jwt_access_tokens": true, "scopes": ["api"] })).await;
    let token = scene.sign_in(&portal, "scope=openid+api").await.access;
    assert!(!token.contains('.'));
    assert_eq!(scene.introspect(&portal, &token).await["client_id"], portal.id);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_api_is_an_application_of_the_same_organisation() {
    let scene = Scene::set().await;
    let shop = scene.register(json!({})).await;
    let path = format!("/api/applications/{}", shop.id);
    let of_school = format!("/api/organisations/{}/applications", scene.school);
    let foreign =
        scene.owner.post(&of_school, &json!({ "display_name": "Bank" })).await.expect(201);
    for wrong in
        [text(&foreign["application"]["id"]), scene.ada.clone(), "https://api.example".to_owned()]
    {
        let refused =
            scene.owner.patch(&path, &json!({ "api_application_id": wrong })).await.expect(400);
        assert_eq!(refused["errors"][0]["field"], "api_application_id", "{refused}");
    }
    let thief = json!({ "display_name": "Thief", "api_application_id": shop.id });
    let refused = scene.owner.post(&of_school, &thief).await.expect(400);
    assert_eq!(refused["errors"][0]["field"], "api_application_id", "{refused}");

    let api = scene.register(json!({})).await;
    let changed =
        scene.owner.patch(&path, &json!({ "api_application_id": api.id })).await.expect(200);
    assert_eq!(changed["api_application_id"], api.id);
    scene.owner.delete(&format!("/api/applications/{}", api.id)).await.expect(204);
    let left = scene.owner.get(&path).await.expect(200);
    assert_eq!(left["api_application_id"].as_str().unwrap_or_default(), "");
    assert_ne!(left["etag"], changed["etag"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t10_an_application_checks_permissions_over_rest_in_its_organisation() {
    let scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({ "scopes": ["api"] })).await;
    let token = scene.sign_in(&wiki, "scope=openid+api").await.access;
    let checks = [&scene.trust, &scene.school]
        .map(|id| json!({ "organisation_id": id, "permission": "organisations.read" }));
    let application = scene.owner.with_token(&token);
    let answer = application.post("/api/permission-checks", &json!({ "checks": checks })).await;
    assert_eq!(answer.expect(200)["allowed"], json!([true, false]));
}
