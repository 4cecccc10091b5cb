//! The claims from which a program learns who the person is, and what they may do.

use serde_json::{Value, json};

use super::scene::{ADA, Scene, Tokens, claims_of, header_of, send, text};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_admin_of_a_school_is_no_admin_of_the_whole_application() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({ "id_token_claims": true, "jwt_access_tokens": true })).await;
    let roles = async |query: &str| {
        let tokens = scene.sign_in(&wiki, &format!("scope=openid+profile&{query}")).await;
        let roles = scene.user_info(&tokens.access).await.json()["roles"].clone();
        assert_eq!(claims_of(&tokens.id)["roles"], roles, "{query}");
        assert_eq!(claims_of(&tokens.access)["roles"], roles, "{query}");
        roles
    };
    let settings = format!("/api/applications/{}", wiki.id);
    scene.owner.patch(&settings, &json!({ "open": true })).await.expect(200);
    assert_eq!(roles("").await, json!([]), "an account alone gives no role");
    let at_school = format!("organisation={}", scene.school);
    scene.grant(&wiki, &scene.school, "admin").await;
    assert_eq!(roles("").await, json!(["user"]));
    assert_eq!(roles(&at_school).await, json!(["user"]), "anybody can add this parameter");
    scene.grant(&wiki, &scene.trust, "editor").await;
    assert_eq!(roles("").await, json!(["editor", "user"]));
    assert_eq!(roles(&at_school).await, json!(["editor", "user"]));
    let listed = scene.owner.get(&format!("{settings}/roles")).await.expect(200);
    let default = listed["roles"].as_array().expect("roles").iter().find(|it| it["key"] == "user");
    let default = format!("/api/roles/{}", text(&default.expect("the default role")["id"]));
    scene.owner.patch(&default, &json!({ "given_below": false })).await.expect(200);
    assert_eq!(roles("").await, json!(["editor"]), "no school may give the default role");

    scene.owner.patch(&settings, &json!({ "organisation_needed": true })).await.expect(200);
    assert_eq!(roles(&at_school).await, json!(["admin"]));
    assert_eq!(roles(&format!("organisation={}", scene.trust)).await, json!(["editor"]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_user_name_is_the_address_and_needs_two_scopes() {
    let scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({})).await;
    let by_name =
        r#"claims={"userinfo":{"preferred_username":null},"id_token":{"preferred_username":null}}"#;
    for (scopes, expected) in
        [("profile+email", json!(ADA)), ("profile", Value::Null), ("email", Value::Null)]
    {
        let tokens = scene.sign_in(&wiki, &format!("scope=openid+{scopes}&{by_name}")).await;
        let known = scene.user_info(&tokens.access).await.json();
        assert_eq!(known["preferred_username"], expected, "{scopes}");
        assert_eq!(claims_of(&tokens.id)["preferred_username"], expected, "{scopes}");
    }
}

/// Returns the names of the claims that say more than who has signed in, and when.
fn personal_claims(id_token: &str) -> Vec<String> {
    let always = ["iss", "sub", "aud", "iat", "exp", "auth_time", "acr", "amr", "sid"];
    let claims = claims_of(id_token);
    let names = claims.as_object().expect("claims").keys();
    let mut names: Vec<_> =
        names.filter(|name| !always.contains(&name.as_str())).cloned().collect();
    names.sort();
    names
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_id_token_has_the_claims_that_the_application_asks_for() {
    let scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({ "scopes": ["profile", "organisations"] })).await;
    let settings = format!("/api/applications/{}", wiki.id);
    let all_scopes = "scope=openid+profile+email+organisations";
    assert_eq!(personal_claims(&scene.sign_in(&wiki, all_scopes).await.id), [""; 0]);

    let by_name =
        r#"scope=openid&claims={"id_token":{"email":null,"roles":null,"organisations":null}}"#;
    let tokens = scene.sign_in(&wiki, by_name).await;
    assert_eq!(personal_claims(&tokens.id), ["roles"], "it may not ask for the address");
    assert_eq!(scene.user_info(&tokens.access).await.json(), json!({ "sub": scene.ada }));
    let allowed = json!({ "scopes": ["profile", "email", "organisations"] });
    scene.owner.patch(&settings, &allowed).await.expect(200);
    let tokens = scene.sign_in(&wiki, by_name).await;
    let tokens = Tokens::of(&scene.refresh(&wiki, &tokens).await);
    assert_eq!(personal_claims(&tokens.id), ["email", "email_verified", "roles"]);
    assert_eq!(claims_of(&tokens.id)["email"], ADA);
    scene.owner.patch(&settings, &json!({ "scopes": ["profile"] })).await.expect(200);
    assert_eq!(
        scene.refresh(&wiki, &tokens).await.status,
        400,
        "it may no longer know the address"
    );

    scene.owner.patch(&settings, &allowed).await.expect(200);
    scene.owner.patch(&settings, &json!({ "id_token_claims": true })).await.expect(200);
    assert_eq!(personal_claims(&scene.sign_in(&wiki, "scope=openid").await.id), ["roles"]);
    let tokens = scene.sign_in(&wiki, all_scopes).await;
    let mut known = scene.user_info(&tokens.access).await.json();
    let known = known.as_object_mut().expect("claims");
    known.remove("organisations").expect("the organisations");
    assert_eq!(personal_claims(&tokens.id).len(), known.len() - 1, "all but `sub`");
    for (name, value) in known {
        assert_eq!(claims_of(&tokens.id)[name], *value, "{name}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_first_es256_token_has_a_key_that_was_listed_before() {
    let scene = Scene::set().await;
    let listed = scene.owner.get("/oauth2/keys").await.expect(200);
    let wiki = scene.register_for_ada(json!({ "id_token_algorithm": "ES256" })).await;
    let header = header_of(&scene.sign_in(&wiki, "scope=openid").await.id);
    let key =
        listed["keys"].as_array().expect("keys").iter().find(|key| key["kid"] == header["kid"]);
    assert_eq!(key.expect("the key")["alg"], "ES256");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn userinfo_takes_the_token_from_the_body_of_a_post() {
    let scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({})).await;
    let token = scene.sign_in(&wiki, "scope=openid").await.access;
    let url = scene.owner.url("/oauth2/userinfo");
    let form = [("access_token", &token)];
    assert_eq!(send(scene.http.post(&url).form(&form)).await.json()["sub"], scene.ada);
    assert_eq!(send(scene.http.post(&url).bearer_auth(&token)).await.json()["sub"], scene.ada);
    assert_eq!(send(scene.http.post(&url).form(&form).bearer_auth(&token)).await.status, 200);
    assert_eq!(send(scene.http.post(&url).form(&form).bearer_auth("x")).await.status, 400);
    assert_eq!(send(scene.http.post(&url).form(&[("access_token", "x")])).await.status, 401);
    assert_eq!(send(scene.http.get(format!("{url}?access_token={token}"))).await.status, 401);
}
