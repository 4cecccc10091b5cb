//! Ada works for two customers of one platform application, and switches between them.

use kernel::Duration;
use serde_json::json;
use service::RawSettings;
use stories::{PASSWORD, Platform, stopped_clock};

use super::{
    many_apis::error_of,
    scene::{ADA, Application, CALLBACK, Scene, Tokens, claims_of, request, send, text},
};

/// The platform's application, to which Ada has access at the trust and at another root.
struct Customers {
    scene: Scene,
    wiki: Application,
    globex: String,
}

impl Customers {
    async fn set() -> Self {
        let platform = Platform::embedded(RawSettings::default(), Some(stopped_clock())).await;
        let scene = Scene::on(platform).await;
        let settings = json!({
            "display_name": "Wiki", "redirect_urls": [CALLBACK], "for_organisations_below": true,
        });
        let applications = format!("/api/organisations/{}/applications", kernel::Uuid::nil());
        let created = scene.owner.post(&applications, &settings).await.expect(201);
        let wiki = Application {
            id: text(&created["application"]["id"]),
            secret: text(&created["client_secret"]),
        };
        let globex = scene.owner.create_organisation("Globex", None).await;
        let invitation = scene.owner.invite(&globex, ADA, "user").await;
        let ada = scene.platform.anonymous().sign_in(ADA, PASSWORD).await;
        ada.set_state(&invitation, "accepted").await.expect(200);
        for organisation in [&scene.school, &globex] {
            scene.grant(&wiki, organisation, "user").await;
        }
        Self { scene, wiki, globex }
    }

    async fn sign_in_for(&self, organisation: &str, scope: &str) -> Tokens {
        let query = format!("scope=openid+{scope}&organisation={organisation}");
        self.scene.sign_in(&self.wiki, &query).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn userinfo_has_the_menu_and_only_a_new_sign_in_switches() {
    let customers = Customers::set().await;
    let Customers { scene, wiki, globex } = &customers;
    let tokens =
        customers.sign_in_for(&scene.school, "organisations+available_organisations").await;
    let known = scene.user_info(&tokens.access).await.json();
    let menu = json!([
        {"id": globex, "root_id": globex, "display_name": "Globex"},
        {"id": scene.school, "root_id": scene.trust, "display_name": "School"},
    ]);
    assert_eq!(known["available_organisations"], menu);
    assert_eq!(known["organisations"].as_array().map(Vec::len), Some(1));

    let refresh_for = async |organisation: &str| {
        let grant = ("grant_type", "refresh_token");
        let form = [grant, ("refresh_token", &tokens.refresh), ("organisation", organisation)];
        scene.call(wiki, "token", &form).await
    };
    assert_eq!(error_of(&refresh_for(globex).await), "invalid_request");
    let refreshed = Tokens::of(&refresh_for(&scene.school).await);
    assert_eq!(claims_of(&refreshed.id)["organisation_id"], scene.school);
    let switched = customers.sign_in_for(globex, "organisations").await;
    assert_eq!(claims_of(&switched.id)["organisation_id"], *globex);
    assert_eq!(scene.user_info(&switched.access).await.json().get("available_organisations"), None);

    let colour = json!({"appearance": {"colour": "#0b6e4f"}});
    scene.owner.patch(&format!("/api/organisations/{globex}"), &colour).await.expect(200);
    let sign_in_page = async |application: &Application| {
        let path = request(application, &format!("scope=openid&organisation={globex}"));
        let form = send(scene.http.get(scene.owner.url(&path))).await.location;
        let page = send(scene.http.get(scene.owner.url(&form))).await.body;
        [page.contains("<strong>Globex</strong>"), page.contains("0b6e4f")]
    };
    assert_eq!(sign_in_page(wiki).await, [true, true]);
    assert_eq!(sign_in_page(&scene.register(json!({})).await).await, [false, false]);

    let settings = json!({"scopes": ["profile"]});
    scene.owner.patch(&format!("/api/applications/{}", wiki.id), &settings).await.expect(200);
    let limited = customers.sign_in_for(globex, "available_organisations").await;
    assert_eq!(scene.user_info(&limited.access).await.json().get("available_organisations"), None);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_root_limits_the_age_of_sign_ins_and_other_roots_are_unaffected() {
    let mut customers = Customers::set().await;
    let Customers { scene, wiki, globex } = &customers;
    let limit = json!({"max_sign_in_hours": 1});
    scene.owner.patch(&format!("/api/organisations/{}", scene.school), &limit).await.expect(400);
    scene.owner.patch(&format!("/api/organisations/{}", scene.trust), &limit).await.expect(200);
    let at_school = customers.sign_in_for(&scene.school, "offline_access").await;
    let at_globex = customers.sign_in_for(globex, "offline_access").await;
    let anywhere = scene.sign_in(wiki, "scope=openid+organisations+offline_access").await;
    let open = scene
        .register_for_ada(json!({"open": true, "id_token_claims": true, "jwt_access_tokens": true}))
        .await;
    let as_editor = scene.sign_in(&open, "scope=openid+profile+offline_access").await;
    assert!(claims_of(&as_editor.id)["roles"].to_string().contains("editor"));

    customers.scene.pass(Duration::minutes(61)).await;
    let Customers { scene, wiki, globex } = &customers;
    assert_eq!(scene.introspect(wiki, &at_school.refresh).await["active"], false);
    assert_eq!(error_of(&scene.refresh(wiki, &at_school).await), "invalid_grant");
    assert_eq!(scene.refresh(wiki, &at_globex).await.status, 200);
    let anywhere = Tokens::of(&scene.refresh(wiki, &anywhere).await);
    let left = &scene.user_info(&anywhere.access).await.json()["organisations"];
    assert!(left[0]["id"] == *globex && left[1].is_null(), "{left}");
    let without_roles = Tokens::of(&scene.refresh(&open, &as_editor).await);
    assert_eq!(claims_of(&without_roles.id)["roles"], json!([]));
    let naming = [("token", without_roles.access.as_str()), ("organisation", "unknown")];
    let named = scene.call(&open, "introspect", &naming).await.json();
    assert!(named["active"] == true && !named.to_string().contains("editor"), "{named}");

    customers.sign_in_for(globex, "profile").await;
    let for_school = request(wiki, &format!("scope=openid&organisation={}", scene.school));
    let silent = scene.open(&format!("{for_school}&prompt=none")).await;
    assert!(silent.location.contains("error=login_required"), "{silent:?}");
    // With `max_age`, her identity provider would be asked for a new sign-in, too.
    let again = scene.open(&for_school).await.location;
    assert!(again.starts_with("/sign-in?") && again.contains("3600"), "{again}");
    customers.scene.cookie = scene.platform.anonymous().sign_in_at_the_page(ADA, PASSWORD).await;
    assert!(customers.scene.open(&for_school).await.code().is_some());
}
