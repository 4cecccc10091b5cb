//! One sign-in calls an API, which calls the next one for the person.

use serde_json::{Value, json};
use service::RawSettings;
use stories::{PASSWORD, Platform};

use super::scene::{ADA, Application, CALLBACK, Reply, Scene, Tokens, claims_of, request, text};

pub const ACCESS_TOKEN: &str = "urn:ietf:params:oauth:token-type:access_token";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_narrowed_sign_in_reaches_the_next_api_until_it_ends() {
    let scene = Scene::set().await;
    let ledger = scene.register(json!({})).await;
    let shop = scene.register(json!({ "apis": [{ "application_id": ledger.id }] })).await;
    let portal = scene.register_for_ada(json!({ "apis": [{ "application_id": shop.id }] })).await;
    let clerk = json!({ "key": "clerk", "permissions": ["orders.read", "orders.write"] });
    for api in [&shop, &ledger] {
        scene.owner.post(&format!("/api/applications/{}/roles", api.id), &clerk).await.expect(201);
    }
    scene.grant(&shop, &scene.trust, "clerk").await;

    let query = |api: &Application| format!("scope=openid+orders.read&audience={}", api.id);
    let unlisted = scene.open(&request(&portal, &query(&ledger))).await;
    assert!(unlisted.location.contains("error=invalid_target"), "{unlisted:?}");
    let tokens = scene.sign_in(&portal, &query(&shop)).await;
    let form = [
        ("grant_type", kernel::TOKEN_EXCHANGE_GRANT),
        ("subject_token", tokens.access.as_str()),
        ("subject_token_type", ACCESS_TOKEN),
        ("audience", ledger.id.as_str()),
    ];

    // Access at another organisation does not count.
    scene.grant(&ledger, &scene.school, "clerk").await;
    assert_eq!(error_of(&scene.call(&shop, "token", &form).await), "invalid_target");
    scene.grant(&ledger, &scene.trust, "clerk").await;
    let answer = scene.call(&shop, "token", &form).await.json();
    assert_eq!(answer["issued_token_type"], ACCESS_TOKEN);
    assert_eq!(answer.get("refresh_token"), None);
    let token = text(&answer["access_token"]);
    for claims in [claims_of(&token), scene.introspect(&ledger, &token).await] {
        assert_eq!(claims["sub"], scene.ada);
        assert_eq!(claims["aud"], ledger.id);
        assert_eq!(claims["act"], json!({ "sub": shop.id }));
        assert_eq!(claims["scope"], "orders.read");
        assert_eq!(claims["roles"], json!([]));
        assert_eq!(claims["organisation_id"], scene.trust);
        assert_eq!(claims["organisations"][0]["permissions"], json!(["orders.read"]));
    }
    assert_eq!(scene.owner.with_token(&token).get("/api/me").await.status, 401);

    assert_eq!(scene.call(&portal, "revoke", &[("token", &tokens.refresh)]).await.status, 200);
    assert_eq!(scene.introspect(&ledger, &token).await, json!({ "active": false }));
    assert_eq!(error_of(&scene.call(&shop, "token", &form).await), "invalid_request");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_apis_own_setting_decides_whether_a_schools_role_is_in_its_flat_roles() {
    let scene = Scene::set().await;
    let plain = scene.register(json!({})).await;
    let by_school = scene.register(json!({ "organisation_needed": true })).await;
    let apis = [&plain, &by_school]
        .map(|api| json!({ "application_id": api.id, "client_permissions": true }));
    for organisation_needed in [true, false] {
        let settings = json!({ "organisation_needed": organisation_needed, "apis": apis });
        let portal = scene.register_for_ada(settings).await;
        scene.grant(&portal, &scene.school, "admin").await;
        for (api, expected) in [(&plain, json!(["editor", "user"])), (&by_school, json!(["admin"]))]
        {
            let query = format!("scope=openid&organisation={}&audience={}", scene.school, api.id);
            let token = scene.sign_in(&portal, &query).await.access;
            for claims in [claims_of(&token), scene.introspect(api, &token).await] {
                assert_eq!(claims["roles"], expected, "{organisation_needed}");
                assert_eq!(claims["organisations"][0]["roles"], json!(["admin"]));
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_api_keeps_its_own_bookings_suspensions_and_mfa_policy() {
    let apis = PlatformApis::set().await;
    let PlatformApis { scene, portal, shop, ledger, bank, treasury } = &apis;
    // Only the ledger depends on the bank, so the sign-in outlasts each refusal.
    scene.grant(portal, &scene.trust, "clerk").await;
    scene.grant(shop, &scene.trust, "clerk").await;
    scene.grant(ledger, treasury, "clerk").await;
    let mut tokens = scene.sign_in(portal, &format!("scope=openid&resource={}", shop.id)).await;

    let issued = apis.ledger_tokens(&mut tokens).await;
    let booking = format!("/api/organisations/{bank}/bookings/{}", ledger.id);
    scene.owner.delete(&booking).await.expect(204);
    assert_eq!(apis.refusals(&tokens, &issued).await, ["invalid_target"; 2]);
    scene.owner.put(&booking, &json!({})).await.expect(200);

    let issued = apis.ledger_tokens(&mut tokens).await;
    scene.owner.post(&format!("/api/organisations/{bank}/suspend"), &json!({})).await.expect(200);
    assert_eq!(apis.refusals(&tokens, &issued).await, ["invalid_target"; 2]);
    scene.owner.post(&format!("/api/organisations/{bank}/resume"), &json!({})).await.expect(200);

    let issued = apis.ledger_tokens(&mut tokens).await;
    let policy = json!({ "sign_in_policy": { "sign_in_factor": "code" } });
    scene.owner.patch(&format!("/api/organisations/{treasury}"), &policy).await.expect(200);
    assert_eq!(apis.refusals(&tokens, &issued).await, ["invalid_target"; 2]);
    assert_eq!(scene.refresh(portal, &tokens).await.status, 200);
    let both = format!("scope=openid&resource={}&resource={}", shop.id, ledger.id);
    let step_up = scene.open(&request(portal, &both)).await;
    assert!(step_up.location.starts_with("/second-factor"), "{step_up:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_inherited_role_is_narrowed_and_ends_with_a_suspension() {
    let apis = PlatformApis::set().await;
    let PlatformApis { scene, portal, shop, ledger, bank, .. } = &apis;
    for application in [portal, shop, ledger] {
        scene.grant(application, bank, "clerk").await;
    }
    let branch = scene.owner.create_organisation("Branch", Some(bank)).await;
    let attributes = json!({ "attributes": { "platform.plan": "gold", "platform.seats": "9" } });
    scene.owner.patch(&format!("/api/organisations/{bank}"), &attributes).await.expect(200);
    for (api, key) in [(shop, "platform.seats"), (ledger, "platform.plan")] {
        let keys = json!({ "attribute_keys": [key] });
        scene.owner.patch(&format!("/api/applications/{}", api.id), &keys).await.expect(200);
    }
    let query = format!("scope=openid+orders.read&resource={}&organisation={branch}", shop.id);
    let mut tokens = scene.sign_in(portal, &query).await;
    let issued = apis.ledger_tokens(&mut tokens).await;
    for token in &issued {
        for claims in [claims_of(token), scene.introspect(ledger, token).await] {
            assert_eq!(claims["organisation_id"], branch);
            assert_eq!(claims["roles"], json!([]));
            assert_eq!(claims["organisations"][0]["inherited_from"], *bank);
            assert_eq!(claims["organisations"][0]["permissions"], json!(["orders.read"]));
            let attributes = &claims["organisations"][0]["organisation_attributes"];
            assert_eq!(*attributes, json!({ "platform.plan": "gold" }));
            assert_eq!(claims["organisations"].get(1), None);
        }
        let form = [("token", token.as_str()), ("organisation", bank.as_str())];
        let above = scene.call(ledger, "introspect", &form).await.json();
        assert_eq!(above["organisations"], json!([]));
        assert!(!above["scope"].to_string().contains("orders.read"), "{above}");
    }
    scene.owner.post(&format!("/api/organisations/{bank}/suspend"), &json!({})).await.expect(200);
    assert_eq!(apis.refusals(&tokens, &issued).await, ["invalid_request", "invalid_grant"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn managing_by_an_inherited_role_ends_with_the_booking_or_a_suspension() {
    let scene = Scene::set().await;
    let Scene { owner, trust, ada, .. } = &scene;
    let root = format!("/api/organisations/{trust}");
    let settings = json!({ "limited": true, "scopes": ["api.manage"] });
    let portal = register_at_platform(&scene, settings).await;
    let booking = format!("{root}/bookings/{}", portal.id);
    owner.put(&booking, &json!({})).await.expect(200);
    owner.patch(&format!("{root}/members/{ada}"), &json!({ "roles": ["admin"] })).await.expect(200);
    scene.grant(&portal, trust, "clerk").await;
    let college = owner.create_organisation("College", Some(trust)).await;
    let members = format!("/api/organisations/{college}/members");
    let query = format!("scope=openid+api.manage&organisation={college}");

    let application = owner.with_token(&scene.sign_in(&portal, &query).await.access);
    application.get(&members).await.expect(200);
    application.get(&format!("{root}/members")).await.expect(404);
    owner.delete(&booking).await.expect(204);
    application.get(&members).await.expect(401);

    owner.put(&booking, &json!({})).await.expect(200);
    let application = owner.with_token(&scene.sign_in(&portal, &query).await.access);
    application.get(&members).await.expect(200);
    owner.post(&format!("{root}/suspend"), &json!({})).await.expect(200);
    application.get(&members).await.expect(401);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_credential_inherits_but_is_never_exchanged() {
    let mut settings = RawSettings::default();
    settings.set("api_credentials_per_root", "1");
    let scene = Scene::on(Platform::embedded(settings, None).await).await;
    let Scene { platform, owner: staff, trust, school, .. } = &scene;
    let root = format!("/api/organisations/{trust}");
    let ledger = register_at_platform(&scene, json!({})).await;
    let apis = json!([{ "application_id": ledger.id, "client_permissions": true }]);
    let settings = json!({ "limited": true, "attribute_keys": ["site"], "apis": apis });
    let shop = register_at_platform(&scene, settings).await;
    let role = json!({ "key": "buyer", "applies_below": true, "given_below": true });
    staff.post(&format!("/api/applications/{}/roles", shop.id), &role).await.expect(201);
    let booking = format!("{root}/bookings/{}", shop.id);
    staff.put(&booking, &json!({})).await.expect(200);
    let olga = platform.member(staff, trust, "olga@example.com", "owner").await;
    let wish = json!({ "label": "Export", "application_id": shop.id, "roles": ["buyer"] });
    let created = olga.post(&format!("{root}/api-credentials"), &wish).await.expect(201);
    let id = text(&created["api_credential"]["id"]);
    let member = format!("{root}/members/{id}");
    let rotation = format!("{root}/api-credentials/{id}/secret");
    olga.patch(&member, &json!({ "attributes": { "site": "Annex" } })).await.expect(200);

    let credential = Application { id, secret: text(&created["secret"]) };
    let form = [("grant_type", "client_credentials")];
    let token = text(&scene.call(&credential, "token", &form).await.json()["access_token"]);
    for claims in [claims_of(&token), scene.introspect(&shop, &token).await] {
        assert_eq!(claims["organisations"][0]["member_attributes"]["site"], "Annex");
        assert_eq!(claims["organisations"][1]["id"], *school);
        assert_eq!(claims["organisations"][1]["inherited_from"], *trust);
    }
    let exchange = [
        ("grant_type", kernel::TOKEN_EXCHANGE_GRANT),
        ("subject_token", token.as_str()),
        ("subject_token_type", ACCESS_TOKEN),
        ("resource", ledger.id.as_str()),
    ];
    assert_eq!(error_of(&scene.call(&shop, "token", &exchange).await), "invalid_request");

    staff.delete(&booking).await.expect(204);
    assert_eq!(scene.introspect(&shop, &token).await["active"], false);
    olga.patch(&member, &json!({ "roles": ["approver"] })).await.expect(200);
    olga.post(&rotation, &json!({})).await.expect(200);
    staff.patch(&root, &json!({ "reserved_roles": ["approver"] })).await.expect(200);
    assert_eq!(olga.post(&rotation, &json!({})).await.reason(), "GRANT_CEILING_EXCEEDED");
}

/// The platform's portal calls the ledger, both directly and through the shop.
struct PlatformApis {
    scene: Scene,
    portal: Application,
    shop: Application,
    ledger: Application,
    /// The only root that has booked the ledger.
    bank: String,
    /// A part of the bank. Ada was added without her consent, so its MFA policy binds her only there.
    treasury: String,
}

impl PlatformApis {
    async fn set() -> Self {
        let scene = Scene::set().await;
        let ledger = register_at_platform(&scene, json!({ "limited": true })).await;
        let list = json!({ "apis": [{ "application_id": ledger.id }] });
        let shop = register_at_platform(&scene, list).await;
        let list =
            json!({ "apis": [{ "application_id": shop.id }, { "application_id": ledger.id }] });
        let portal = register_at_platform(&scene, list).await;
        let bank = scene.owner.create_organisation("Bank", None).await;
        let treasury = scene.owner.create_organisation("Treasury", Some(&bank)).await;
        let invitation = scene.owner.invite(&bank, ADA, "user").await;
        let ada = scene.platform.anonymous().sign_in(ADA, PASSWORD).await;
        ada.set_state(&invitation, "accepted").await.expect(200);
        let tom = scene.platform.member(&scene.owner, &treasury, "tom@example.com", "admin").await;
        let member = json!({ "user_id": scene.ada, "roles": ["user"] });
        tom.post(&format!("/api/organisations/{treasury}/members"), &member).await.expect(201);
        let booking = format!("/api/organisations/{bank}/bookings/{}", ledger.id);
        scene.owner.put(&booking, &json!({})).await.expect(200);
        Self { scene, portal, shop, ledger, bank, treasury }
    }

    /// Asks for the ledger's token by the shop's exchange, and by the portal's refresh.
    async fn ask(&self, tokens: &Tokens) -> [Reply; 2] {
        let exchange = [
            ("grant_type", kernel::TOKEN_EXCHANGE_GRANT),
            ("subject_token", tokens.access.as_str()),
            ("subject_token_type", ACCESS_TOKEN),
            ("resource", self.ledger.id.as_str()),
        ];
        let refresh = [
            ("grant_type", "refresh_token"),
            ("refresh_token", tokens.refresh.as_str()),
            ("resource", self.ledger.id.as_str()),
        ];
        let exchanged = self.scene.call(&self.shop, "token", &exchange).await;
        [exchanged, self.scene.call(&self.portal, "token", &refresh).await]
    }

    /// Returns the two active tokens of [`Self::ask`], and keeps the next refresh token.
    async fn ledger_tokens(&self, tokens: &mut Tokens) -> [String; 2] {
        let answers = self.ask(tokens).await.map(|it| it.json());
        tokens.refresh = text(&answers[1]["refresh_token"]);
        let issued = answers.map(|it| text(&it["access_token"]));
        for token in &issued {
            assert_eq!(self.scene.introspect(&self.ledger, token).await["active"], true);
        }
        issued
    }

    /// Checks that the issued tokens are inactive, and returns the two errors of [`Self::ask`].
    async fn refusals(&self, tokens: &Tokens, issued: &[String]) -> [String; 2] {
        for token in issued {
            assert_eq!(self.scene.introspect(&self.ledger, token).await["active"], false);
        }
        self.ask(tokens).await.map(|it| error_of(&it))
    }
}

/// Registers an application whose role `clerk` also applies in sub-organisations.
pub async fn register_at_platform(scene: &Scene, mut settings: Value) -> Application {
    settings["display_name"] = json!("Orders");
    settings["redirect_urls"] = json!([CALLBACK]);
    settings["for_organisations_below"] = json!(true);
    let path = format!("/api/organisations/{}/applications", kernel::Uuid::nil());
    let created = scene.owner.post(&path, &settings).await.expect(201);
    let id = text(&created["application"]["id"]);
    let permissions = ["orders.read", "orders.write"];
    let clerk = json!({ "key": "clerk", "permissions": permissions, "applies_below": true });
    scene.owner.post(&format!("/api/applications/{id}/roles"), &clerk).await.expect(201);
    Application { id, secret: text(&created["client_secret"]) }
}

pub fn error_of(reply: &Reply) -> String {
    assert_eq!(reply.status, 400, "{reply:?}");
    text(&serde_json::from_str::<Value>(&reply.body).expect("JSON")["error"])
}
