//! Ada's role at the trust applies at its colleges, where she is no member.

use std::sync::Arc;

use serde_json::json;
use stories::{OWNER, PASSWORD};
use usher_client::{Config, Time, Verifier};

use super::scene::{ADA, Application, Scene, claims_of, request, send, text};

/// A trust with more colleges than a JWT holds.
struct Trust {
    scene: Scene,
    wiki: Application,
    /// The college that every list has last.
    college: String,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_role_at_the_trust_applies_at_its_colleges() {
    let scene = Scene::set().await;
    let settings = json!({ "jwt_access_tokens": true, "organisations_claim": true });
    let wiki = scene.register(settings).await;
    let role = json!({ "key": "head", "display_name": "Head", "permissions": ["pages.read"] });
    let roles = format!("/api/applications/{}/roles", wiki.id);
    let role = scene.owner.post(&roles, &role).await.expect(201);
    assert_eq!(role["applies_below"], false);
    let path = format!("/api/roles/{}", text(&role["id"]));
    scene.owner.patch(&path, &json!({ "applies_below": true })).await.expect(200);
    for number in 1..=20 {
        scene.owner.create_organisation(&format!("College {number}"), Some(&scene.trust)).await;
    }
    let college = scene.owner.create_organisation("Zenith College", Some(&scene.trust)).await;

    let trust = Trust { scene, wiki, college };
    trust.the_owner_is_told_what_they_grant().await;
    trust.the_claims_list_the_colleges_that_the_sign_in_satisfies().await;
    trust.ada_signs_in_for_a_college_until_the_role_is_withdrawn().await;
}

impl Trust {
    async fn the_owner_is_told_what_they_grant(&self) {
        let Self { scene, wiki: Application { id: wiki, .. }, college } = self;
        let Scene { owner, trust, ada, .. } = scene;
        let cookie = scene.platform.anonymous().sign_in_at_the_page(OWNER, PASSWORD).await;
        let says = async |path: String, words: &str| {
            let request = scene.http.get(owner.url(&path)).header("accept", "text/html");
            let page = send(request.header("cookie", &cookie)).await.body;
            assert!(page.contains(words), "{path}: {page}");
            page
        };
        let wish = json!({ "organisation_id": trust, "application_id": wiki, "role": "head", "reason": "New post" });
        let asking = scene.platform.anonymous().sign_in(ADA, PASSWORD).await;
        let id = text(&asking.post("/api/access-requests", &wish).await.expect(201)["id"]);
        says(format!("/access-requests/{id}"), "Also applies in all sub-organisations").await;
        scene.grant(&self.wiki, trust, "head").await;

        let default = json!({ "default_role": "head" });
        owner.patch(&format!("/api/applications/{wiki}"), &default).await.expect(200);
        for path in [
            format!("/invite/{trust}"),
            format!("/invite/{trust}?application={wiki}"),
            format!("/organisations/{trust}/members/{ada}"),
            format!("/organisations/{trust}/applications/{wiki}"),
            format!("/organisations/{trust}/applications/{wiki}/members/{ada}"),
        ] {
            says(path, "Head (also in all sub-organisations)").await;
        }
        let people = format!("/organisations/{college}/applications/{wiki}");
        assert!(!says(people, "parent organisations may also have access").await.contains(ADA));

        let query = format!("organisation_id={college}&user_id={ada}&application_id={wiki}");
        let explained = owner.get(&format!("/api/access-explanation?{query}")).await.expect(200);
        assert_eq!(explained["diagnoses"], json!([]));
    }

    async fn the_claims_list_the_colleges_that_the_sign_in_satisfies(&self) {
        let Self { scene, wiki, college } = self;
        let token = scene.sign_in(wiki, "scope=openid+organisations").await.access;
        assert_eq!(claims_of(&token)["more_organisations"], true);
        let user_info = scene.user_info(&token).await.json();
        for claims in [claims_of(&token), user_info, scene.introspect(wiki, &token).await] {
            assert_eq!(claims["organisations"][0]["id"], scene.trust);
            assert_eq!(claims["organisations"][0].get("inherited_from"), None);
            assert_eq!(claims["organisations"][1]["inherited_from"], scene.trust);
        }
        let form = [("token", token.as_str()), ("organisation", college)];
        let answer = scene.call(wiki, "introspect", &form).await.json();
        assert_eq!(answer["organisations"][0]["id"], *college);

        let [identity, organisation] = scene.platform.identity_and_organisation_urls();
        let mut config = Config::new(&identity, &organisation, scene.platform.notification_url());
        // The platform has its own clock, by which the token has not expired.
        config.clock = Arc::new(|| Time::MIN_UTC);
        let api = Verifier::new(&config, &scene.owner.url(""), &wiki.id).expect("a verifier");
        let allows = async |permission: &str| {
            api.allows(&token, &wiki.secret, college, permission).await.expect("an answer")
        };
        assert!(allows("pages.read").await);
        assert!(!allows("pages.edit").await);
        let policy = json!({ "sign_in_policy": { "sign_in_factor": "code" } });
        scene.owner.patch(&format!("/api/organisations/{college}"), &policy).await.expect(200);
        assert!(!allows("pages.read").await);
    }

    async fn ada_signs_in_for_a_college_until_the_role_is_withdrawn(&self) {
        let Self { scene, wiki, college } = self;
        let settings = json!({ "organisation_needed": true, "id_token_claims": true });
        scene.owner.patch(&format!("/api/applications/{}", wiki.id), &settings).await.expect(200);
        let all = scene.open(&request(wiki, "scope=openid")).await.body;
        assert!(all.contains("name=\"organisation_search\"") && all.contains("College 20"));
        let found = scene.open(&request(wiki, "scope=openid&organisation_search=zen")).await.body;
        assert!(
            found.contains(&format!("organisation={college}")) && !found.contains("College 20")
        );

        let chosen = format!("scope=openid&organisation={college}");
        let step_up = scene.open(&request(wiki, &chosen)).await;
        assert!(step_up.location.starts_with("/second-factor"), "{step_up:?}");
        let later = scene.owner.create_organisation("New College", Some(&scene.trust)).await;
        let tokens = scene.sign_in(wiki, &format!("scope=openid&organisation={later}")).await;
        assert_eq!(claims_of(&tokens.id)["organisation_id"], later);
        assert_eq!(claims_of(&tokens.id)["roles"], json!(["head"]));

        scene.withdraw(wiki, &scene.trust).await;
        assert_eq!(scene.refresh(wiki, &tokens).await.status, 400);
    }
}
