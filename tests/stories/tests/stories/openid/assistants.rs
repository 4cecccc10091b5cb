//! Assistants: their URLs as client IDs, access that comes from an API, and the permissions of other providers.

use serde_json::json;
use testkit::eventually;

use super::{
    many_apis::error_of,
    scene::{Application, Reply, Scene, Tokens, claims_of, request, text},
};

impl Scene {
    async fn refresh_with(
        &self,
        client: &Application,
        tokens: &Tokens,
        parameter: (&str, &str),
    ) -> Reply {
        let form = [("grant_type", "refresh_token"), ("refresh_token", &tokens.refresh), parameter];
        self.call(client, "token", &form).await
    }

    async fn change(
        &self,
        application: &Application,
        settings: serde_json::Value,
    ) -> stories::Answer {
        self.owner.patch(&format!("/api/applications/{}", application.id), &settings).await
    }
}

fn naming(api: &Application) -> String {
    format!("scope=openid+api&resource={}", api.id)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn access_to_one_api_is_enough_and_reaches_no_other() {
    let scene = Scene::set().await;
    let bills = scene.register(json!({})).await;
    scene.change(&bills, json!({ "display_name": "Bills" })).await.expect(200);
    let ledger = scene.register_for_ada(json!({})).await;
    let apis = json!([{ "application_id": bills.id }, { "application_id": ledger.id }]);
    let assistant = scene.register(json!({ "apis": apis, "scopes": ["api"] })).await;
    assert_eq!(scene.open(&request(&assistant, &naming(&ledger))).await.status, 403);
    let itself = json!({ "application_id": assistant.id });
    let settings = json!({ "apis": [apis[0], apis[1], itself], "access_from_api": true });
    scene.change(&assistant, settings).await.expect(200);
    let passing_on =
        json!({ "apis": [{ "application_id": bills.id, "client_permissions": true }] });
    assert_eq!(scene.change(&assistant, passing_on).await.status, 400);

    let both = format!("{}&resource={}", naming(&ledger), bills.id);
    for query in ["scope=openid", &both, &naming(&assistant)] {
        assert_eq!(scene.confirm(&request(&assistant, query)).await.status, 403, "{query}");
    }
    let refused = scene.confirm(&request(&assistant, &naming(&bills))).await;
    assert!(refused.status == 403 && refused.body.contains("access to Bills"), "{refused:?}");

    scene.grant(&bills, &scene.school, "editor").await;
    let tokens = scene.sign_in(&assistant, &naming(&bills)).await;
    let consent = scene.open(&request(&assistant, &naming(&bills))).await;
    assert!(consent.body.contains("It can use Bills in your name"), "{consent:?}");
    let claims = claims_of(&tokens.access);
    assert_eq!([&claims["aud"], &claims["scope"]], [&bills.id, "openid"]);
    assert_eq!(claims["organisations"][0]["id"], scene.school);
    assert_eq!(scene.introspect(&bills, &tokens.access).await["active"], true);
    for other in [&ledger, &assistant] {
        let answer = scene.refresh_with(&assistant, &tokens, ("resource", &other.id)).await;
        assert_eq!(error_of(&answer), "invalid_target");
    }

    // The loss of other access leaves the sign-in alone, and the loss of this access ends it.
    let of_ledger = scene.sign_in(&assistant, &naming(&ledger)).await;
    scene.withdraw(&ledger, &scene.trust).await;
    assert_eq!(scene.introspect(&assistant, &of_ledger.refresh).await["active"], false);
    assert_eq!(error_of(&scene.refresh(&assistant, &of_ledger).await), "invalid_grant");
    eventually("the sign-in is revoked", async || {
        (scene.user_info(&of_ledger.access).await.status == 401).then_some(())
    })
    .await;
    assert_eq!(scene.refresh(&assistant, &tokens).await.status, 200);

    // Naming itself is an ordinary sign-in, so somebody with access is not asked.
    scene.grant(&assistant, &scene.trust, "editor").await;
    let itself = format!("scope=openid&resource={}", assistant.id);
    assert!(scene.open(&request(&assistant, &itself)).await.code().is_some());

    scene.change(&assistant, json!({ "access_from_api": false })).await.expect(200);
    assert_eq!(scene.introspect(&bills, &tokens.access).await["active"], false);
    eventually("the setting's sign-ins are revoked", async || {
        (scene.user_info(&tokens.access).await.status == 401).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_assistant_that_is_closed_below_serves_only_its_own_organisation() {
    let scene = Scene::set().await;
    let bills = scene.register_for_ada(json!({})).await;
    scene.grant(&bills, &scene.school, "editor").await;
    let settings = json!({ "apis": [{ "application_id": bills.id }], "access_from_api": true });
    let assistant = scene.register(settings).await;
    let at = |organisation: &str| format!("{}&organisation={organisation}", naming(&bills));
    let at_trust = scene.sign_in(&assistant, &at(&scene.trust)).await;
    let at_school = scene.sign_in(&assistant, &at(&scene.school)).await;
    let at_both = scene.sign_in(&assistant, &naming(&bills)).await;

    scene.change(&assistant, json!({ "for_organisations_below": false })).await.expect(200);
    assert_eq!(scene.introspect(&bills, &at_school.access).await["active"], false);
    let is_revoked = async |token: &str| (scene.user_info(token).await.status == 401).then_some(());
    eventually("the sign-in is revoked", async || is_revoked(&at_school.access).await).await;
    assert_eq!(error_of(&scene.refresh(&assistant, &at_school).await), "invalid_grant");
    let narrowed = claims_of(&Tokens::of(&scene.refresh(&assistant, &at_both).await).access);
    assert_eq!(narrowed["organisations"].as_array().map(Vec::len), Some(1));
    assert_eq!(scene.refresh(&assistant, &at_trust).await.status, 200);
    assert_eq!(scene.confirm(&request(&assistant, &at(&scene.school))).await.code(), None);
    let claims = claims_of(&scene.sign_in(&assistant, &naming(&bills)).await.access);
    assert_eq!(claims["organisations"].as_array().map(Vec::len), Some(1));
    assert_eq!(claims["organisations"][0]["id"], scene.trust);

    // Her access at the school does not keep the sign-in for all organisations alive.
    scene.withdraw(&bills, &scene.trust).await;
    eventually("the sign-in is revoked", async || is_revoked(&at_both.access).await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_spelling_of_a_permission_narrows_a_token() {
    let scene = Scene::set().await;
    let api = scene.register(json!({})).await;
    let client = scene.register_for_ada(json!({ "apis": [{ "application_id": api.id }] })).await;
    let clerk =
        json!({ "key": "clerk", "permissions": ["read:bills", "write:bills", "Files.Read"] });
    scene.owner.post(&format!("/api/applications/{}/roles", api.id), &clerk).await.expect(201);
    scene.grant(&api, &scene.trust, "clerk").await;

    let sign_in = async |scope: &str| {
        scene.sign_in(&client, &format!("scope=openid+{scope}&resource={}", api.id)).await
    };
    let misspelt = claims_of(&sign_in("read:bill+files.Read").await.access);
    assert_eq!([&misspelt["scope"], &misspelt["roles"]], [&json!("openid"), &json!([])]);
    assert_eq!(misspelt["organisations"][0]["permissions"], json!([]));
    let mut tokens = sign_in("read:bills+Files.Read+urn:example:roles").await;
    assert_eq!(claims_of(&tokens.access)["scope"], "openid Files.Read read:bills");
    for (wanted, granted) in [
        ("read:bills", "openid read:bills"),
        ("write:bills", "openid"),
        ("urn:example:roles", "openid"),
        ("openid", "openid Files.Read read:bills"),
    ] {
        tokens = Tokens::of(&scene.refresh_with(&client, &tokens, ("scope", wanted)).await);
        assert_eq!(claims_of(&tokens.access)["scope"], granted);
    }

    scene
        .platform
        .anonymous()
        .sign_in(super::scene::ADA, stories::PASSWORD)
        .await
        .patch("/api/me", &json!({ "time_zone": "Europe/Berlin" }))
        .await
        .expect(200);
    for (scope, zone) in [("openid+profile", json!("Europe/Berlin")), ("openid", json!(null))] {
        let tokens = scene.sign_in(&client, &format!("scope={scope}")).await;
        assert_eq!(scene.user_info(&tokens.access).await.json()["zoneinfo"], zone);
    }

    let discovery = scene.open("/.well-known/oauth-authorization-server").await.json();
    assert_eq!(discovery["client_id_metadata_document_supported"], true);
    assert!(text(&discovery["device_authorization_endpoint"]).ends_with("/oauth2/device"));
    let unknown = Application { id: "https://assistant.example/client.json".to_owned(), ..client };
    let page = scene.open(&request(&unknown, "scope=openid")).await.body;
    assert!(
        page.contains("Ask the owner of this platform") && page.contains(&unknown.id),
        "{page}"
    );
}
