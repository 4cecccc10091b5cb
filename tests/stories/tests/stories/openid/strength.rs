//! Applications ask how well a person has proved who they are, and learn it.

use api::identity::v1::{
    Device, ResetPasswordRequest, challenge_service_client::ChallengeServiceClient,
};
use serde_json::json;
use testkit::eventually;

use super::scene::{ADA, Scene, claims_of, request};
use crate::second_factors::enter_code;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn any_listed_strength_is_enough() {
    let scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({})).await;
    for values in ["1+2+3", "3+1", "urn:other"] {
        let claims =
            claims_of(&scene.sign_in(&wiki, &format!("scope=openid&acr_values={values}")).await.id);
        assert_eq!((&claims["acr"], &claims["amr"]), (&json!("1"), &json!(["pwd"])));
    }
    for more in
        ["acr_values=2+3", r#"claims={"id_token":{"acr":{"essential":true,"values":["2"]}}}"#]
    {
        let asked = scene.open(&request(&wiki, &format!("scope=openid&{more}"))).await;
        assert!(asked.location.starts_with("/second-factor?next=/oauth2/authorize"), "{asked:?}");
        let silent = scene.open(&request(&wiki, &format!("scope=openid&prompt=none&{more}"))).await;
        assert!(silent.location.contains("error=login_required"), "{silent:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_stricter_rule_ends_the_tokens_of_a_weaker_sign_in() {
    let scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({})).await;
    let tokens = scene.sign_in(&wiki, "scope=openid").await;
    let rule = json!({ "sign_in_policy": { "sign_in_factor": "code" } });
    scene.owner.patch(&format!("/api/organisations/{}", scene.school), &rule).await.expect(200);
    assert!(scene.refresh(&wiki, &tokens).await.body.contains("invalid_grant"));
    assert_eq!(scene.open(&request(&wiki, "scope=openid")).await.code(), None);

    let refresh_token = scene.cookie.split_once('=').expect("a cookie").1;
    let anybody = scene.platform.anonymous();
    let refused =
        anybody.post("/api/sessions/refresh", &json!({ "refresh_token": refresh_token })).await;
    enter_code(&scene.platform, &refused.body["metadata"]["challenge"], ADA, 1).await;
    let claims = claims_of(&scene.sign_in(&wiki, "scope=openid").await.id);
    assert_eq!((&claims["acr"], &claims["amr"]), (&json!("2"), &json!(["mfa", "otp", "pwd"])));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_application_signs_out_a_session_that_needs_a_factor() {
    let scene = Scene::set().await;
    let rule = json!({ "sign_in_policy": { "sign_in_factor": "code" } });
    scene.owner.patch(&format!("/api/organisations/{}", scene.school), &rule).await.expect(200);
    assert_eq!(scene.open("/oauth2/logout").await.status, 200);
    let refresh = json!({ "refresh_token": scene.cookie.split_once('=').expect("a cookie").1 });
    assert_eq!(
        scene.owner.post("/api/sessions/refresh", &refresh).await.reason(),
        "REFRESH_TOKEN_INVALID"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t24_a_link_for_a_new_password_is_no_second_factor_for_applications() {
    let mut scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({})).await;
    let rule = json!({ "sign_in_policy": { "sign_in_factor": "code" } });
    scene.owner.patch(&format!("/api/organisations/{}", scene.school), &rule).await.expect(200);
    let anybody = scene.platform.anonymous();
    anybody.post("/api/forgotten-password", &json!({ "email": ADA })).await.expect(204);
    let link = eventually("the link", async || {
        let mails = scene.platform.texts_mailed_to(ADA).await.join(" ");
        mails.split_whitespace().find(|it| it.contains("/new-password/")).map(str::to_owned)
    })
    .await;
    let request_of = ResetPasswordRequest {
        link_token: link.rsplit('/').next().expect("a token").to_owned(),
        password: "an old grey mare".to_owned(),
        device: Some(Device { is_browser: true, ..Default::default() }),
        challenge_token: String::new(),
    };
    let reset =
        ChallengeServiceClient::new(scene.platform.identity()).reset_password(request_of).await;
    let tokens = reset.expect("a session").into_inner().tokens.expect("tokens");
    assert_eq!(claims_of(&tokens.access_token)["acr"], "2", "Usher's own token");
    let name = scene.cookie.split_once('=').expect("a cookie").0;
    scene.cookie = format!("{name}={}", tokens.refresh_token);

    let claims = claims_of(&scene.sign_in(&wiki, "scope=openid").await.id);
    assert_eq!((&claims["acr"], &claims["amr"]), (&json!("1"), &json!(["pwd"])));
    let asked = scene.open(&request(&wiki, "scope=openid&acr_values=2")).await;
    assert!(asked.location.starts_with("/second-factor"), "{asked:?}");

    let wanted = json!({ "goal": "strengthen", "factor": "code" });
    let ada = anybody.with_token(&tokens.access_token);
    let begun = ada.post("/api/factor-challenges", &wanted).await.expect(200);
    enter_code(&scene.platform, &begun["token"], ADA, 1).await;
    let claims = claims_of(&scene.sign_in(&wiki, "scope=openid&acr_values=2").await.id);
    assert_eq!((&claims["acr"], &claims["amr"]), (&json!("2"), &json!(["mfa", "otp", "pwd"])));
}
