//! A person loses their access while they are signed in, and the application gets a logout token.

use serde_json::{Value, json};
use service::RawSettings;
use stories::Platform;
use testkit::{HttpSink, eventually};

use super::scene::{Application, Scene, Tokens, claims_of, send, text};

/// An application to which Ada has signed in, and its server.
struct SignIn {
    application: Application,
    server: HttpSink,
    tokens: Tokens,
}

impl SignIn {
    /// Gives Ada access at these organisations, and signs her in. `query` can choose one.
    async fn begin(scene: &Scene, mut settings: Value, at: &[&str], query: &str) -> Self {
        let (server, url) = HttpSink::start(&[]).await;
        settings["backchannel_logout_url"] = json!(url);
        let application = scene.register(settings).await;
        for organisation in at {
            scene.grant(&application, organisation, "user").await;
        }
        let tokens = scene.sign_in(&application, &format!("scope=openid&{query}")).await;
        Self { application, server, tokens }
    }

    /// Waits for the logout token of this sign-in.
    async fn expect_logout(&self, scene: &Scene, cause: &str) {
        let request = eventually(cause, async || self.server.got().pop()).await;
        let logout = claims_of(request.body.strip_prefix("logout_token=").expect("a token"));
        for claim in ["sid", "sub", "aud"] {
            assert_eq!(logout[claim], claims_of(&self.tokens.id)[claim], "{cause}");
        }
        assert_eq!(scene.user_info(&self.tokens.access).await.status, 401, "{cause}");
    }

    async fn expect_no_logout(&self, scene: &Scene) {
        assert_eq!(scene.user_info(&self.tokens.access).await.status, 200);
        assert_eq!(self.server.got().len(), 0);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_application_learns_each_loss_of_access_on_sqlite() {
    lose_access_in_each_way(
        Scene::on(Platform::embedded(RawSettings::default(), None).await).await,
    )
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn an_application_learns_each_loss_of_access_on_real_servers() {
    // The servers of the applications have no certificates.
    let settings =
        [("USHER_ENVIRONMENT", "development"), ("USHER_CALLBACK_PRIVATE_NETWORKS", "true")];
    lose_access_in_each_way(Scene::on(Platform::on_real_servers_with(&settings).await).await).await;
}

async fn lose_access_in_each_way(scene: Scene) {
    let owner = &scene.owner;
    let bystander = SignIn::begin(&scene, json!({}), &[&scene.trust], "").await;
    let other_trust = owner.create_organisation("Other Trust", None).await;
    let mut told = Vec::new();
    for cause in [
        "withdrawn",
        "suspended",
        "removed",
        "postponed",
        "ended",
        "archived",
        "moved",
        "not below",
    ] {
        let school = owner.create_organisation(cause, Some(&scene.trust)).await;
        scene.add_member(&school).await;
        let wiki = SignIn::begin(&scene, json!({}), &[&school], "").await;
        let organisation = format!("/api/organisations/{school}");
        let member = format!("{organisation}/members/{}", scene.ada);
        let change =
            async |path: &str, body: Value| drop(owner.patch(path, &body).await.expect(200));
        match cause {
            "withdrawn" => scene.withdraw(&wiki.application, &school).await,
            "suspended" => change(&member, json!({ "status": "suspended" })).await,
            "removed" => drop(owner.delete(&member).await.expect(204)),
            "postponed" => change(&member, json!({ "valid_from": "2099-01-01T00:00:00Z" })).await,
            "ended" => {
                let soon = kernel::Clock::System.now() + kernel::Duration::seconds(3);
                change(&member, json!({ "expires_at": soon.to_rfc3339() })).await;
            }
            "archived" => change(&organisation, json!({ "archived": true })).await,
            "moved" => move_to(&scene, &organisation, &other_trust).await,
            _ => {
                let settings = format!("/api/applications/{}", wiki.application.id);
                change(&settings, json!({ "for_organisations_below": false })).await;
            }
        }
        wiki.expect_logout(&scene, cause).await;
        told.push(wiki);
    }
    bystander.expect_no_logout(&scene).await;
    assert!(scene.has_session().await);

    scene.open(&format!("/oauth2/logout?id_token_hint={}", bystander.tokens.id)).await;
    bystander.expect_logout(&scene, "signed out").await;
    assert!(told.iter().all(|it| it.server.got().len() == 1), "each application is told once");
}

async fn move_to(scene: &Scene, path: &str, parent: &str) {
    let preview = format!("{path}/move-preview?new_parent_id={parent}");
    let etag = &scene.owner.get(&preview).await.expect(200)["etag"];
    let target = json!({ "new_parent_id": parent, "etag": etag });
    scene.owner.post(&format!("{path}/move"), &target).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_sign_in_ends_with_its_inherited_role() {
    let scene = Scene::set().await;
    let Scene { owner, trust, .. } = &scene;
    let other_trust = owner.create_organisation("Other Trust", None).await;
    let change = async |path: &str, body: Value| drop(owner.patch(path, &body).await.expect(200));
    for cause in ["withdrawn", "demoted", "unmarked", "archived", "moved"] {
        let (server, url) = HttpSink::start(&[]).await;
        let application = scene.register(json!({ "backchannel_logout_url": url })).await;
        let roles = format!("/api/applications/{}/roles", application.id);
        let head = json!({ "key": "head", "applies_below": true });
        let head = owner.post(&roles, &head).await.expect(201);
        scene.grant(&application, trust, "head").await;
        let school = owner.create_organisation(cause, Some(trust)).await;
        let tokens =
            scene.sign_in(&application, &format!("scope=openid&organisation={school}")).await;
        let wiki = SignIn { application, server, tokens };
        wiki.expect_no_logout(&scene).await;

        let organisation = format!("/api/organisations/{school}");
        let role = format!("/api/roles/{}", text(&head["id"]));
        match cause {
            "withdrawn" => scene.withdraw(&wiki.application, trust).await,
            "demoted" => scene.grant(&wiki.application, trust, "user").await,
            "unmarked" => change(&role, json!({ "applies_below": false })).await,
            "archived" => change(&organisation, json!({ "archived": true })).await,
            _ => move_to(&scene, &organisation, &other_trust).await,
        }
        wiki.expect_logout(&scene, cause).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn only_the_access_of_the_sign_in_counts() {
    let scene = Scene::set().await;
    let both = [&*scene.trust, &*scene.school];
    let at_school = format!("organisation={}", scene.school);
    let anywhere = SignIn::begin(&scene, json!({}), &both, "").await;
    let open = SignIn::begin(&scene, json!({ "open": true }), &[&scene.school], "").await;
    let chosen =
        SignIn::begin(&scene, json!({ "organisation_needed": true }), &both, &at_school).await;
    let open_chosen = SignIn::begin(&scene, json!({ "open": true }), &both, &at_school).await;

    // One event makes Usher look at all four.
    let member = format!("/api/organisations/{}/members/{}", scene.school, scene.ada);
    scene.owner.delete(&member).await.expect(204);
    chosen.expect_logout(&scene, "the chosen organisation").await;
    open_chosen.expect_logout(&scene, "the chosen organisation of an open application").await;
    anywhere.expect_no_logout(&scene).await;
    open.expect_no_logout(&scene).await;

    // An application may revoke its tokens, and keep its own session.
    scene.call(&anywhere.application, "revoke", &[("token", &anywhere.tokens.refresh)]).await;
    scene.withdraw(&anywhere.application, &scene.trust).await;
    anywhere.expect_logout(&scene, "the last access").await;
    let settings = format!("/api/applications/{}", open.application.id);
    scene.owner.patch(&settings, &json!({ "open": false })).await.expect(200);
    open.expect_logout(&scene, "no longer open").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_logout_token_ends_no_other_sign_in() {
    let scene = Scene::set().await;
    let at = |organisation: &str| format!("scope=openid&organisation={organisation}");
    let sid = |tokens: &Tokens| claims_of(&tokens.id)["sid"].clone();
    let at_school = format!("organisation={}", scene.school);
    let wiki = SignIn::begin(&scene, json!({}), &[&scene.trust, &scene.school], &at_school).await;
    let at_trust = scene.sign_in(&wiki.application, &at(&scene.trust)).await;
    assert_ne!(sid(&at_trust), sid(&wiki.tokens));
    assert_eq!(sid(&at_trust), sid(&scene.sign_in(&wiki.application, &at(&scene.trust)).await));
    scene.withdraw(&wiki.application, &scene.school).await;
    wiki.expect_logout(&scene, "the school").await;

    // Some applications answer a logout token by signing out at Usher.
    send(
        scene
            .http
            .get(scene.owner.url(&format!("/oauth2/logout?id_token_hint={}", wiki.tokens.id))),
    )
    .await;
    assert!(scene.has_session().await);
    scene.grant(&wiki.application, &scene.school, "user").await;
    assert_ne!(sid(&scene.sign_in(&wiki.application, &at(&scene.school)).await), sid(&wiki.tokens));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn offline_tokens_end_with_the_access_after_a_sign_out() {
    let scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({})).await;
    let tokens = scene.sign_in(&wiki, "scope=openid+offline_access").await;
    scene.open(&format!("/oauth2/logout?id_token_hint={}", tokens.id)).await;
    let is_active = async || scene.introspect(&wiki, &tokens.refresh).await["active"] == true;
    assert!(!scene.has_session().await && is_active().await);
    scene.withdraw(&wiki, &scene.trust).await;
    eventually("the tokens end", async || (!is_active().await).then_some(())).await;
}
