//! An invitee is not asked for the organisation that they have just joined.

use serde_json::json;
use stories::PASSWORD;
use testkit::eventually;

use super::scene::{ADA, Application, Reply, Scene, claims_of, request, text};
use crate::{directories::Browser, second_factors::enter_code};

/// Ada has access at the trust and the school, so the wiki asks her to choose.
struct Visit {
    scene: Scene,
    wiki: Application,
    browser: Browser,
}

/// An invitation to the wiki.
struct Invited {
    id: String,
    organisation: String,
}

impl Visit {
    async fn begin() -> Self {
        let scene = Scene::set().await;
        let settings = json!({ "organisation_needed": true, "assign_on_invite": true });
        let wiki = scene.register_for_ada(settings).await;
        scene.grant(&wiki, &scene.school, "editor").await;
        let browser = Browser::of(&scene);
        Self { scene, wiki, browser }
    }

    /// Invites Ada to a new organisation.
    async fn invite(&self, name: &str) -> Invited {
        let Scene { owner, trust, .. } = &self.scene;
        let organisation = owner.create_organisation(name, Some(trust)).await;
        let offer = json!({ "organisation_id": organisation, "email": ADA, "application_id": self.wiki.id });
        let created = owner.post("/api/organisation-invitations", &offer).await.expect(201);
        Invited { id: text(&created["id"]), organisation }
    }

    /// Lets Ada accept an invitation on her start page, and returns its organisation.
    async fn join(&mut self, name: &str) -> String {
        let Invited { id, organisation } = self.invite(name).await;
        self.browser.submit(&format!("/own-invitations/{id}"), &[]).await;
        assert_eq!(self.scene.owner.state_of(&id).await, "accepted");
        organisation
    }

    async fn authorise(&mut self, query: &str) -> Reply {
        self.browser.open(&request(&self.wiki, &format!("scope=openid&{query}"))).await
    }

    /// Signs in without a page, and returns the organisation in the ID token.
    async fn sign_in(&mut self, query: &str) -> String {
        let reply = self.authorise(query).await;
        text(&claims_of(&self.scene.redeem(&self.wiki, &reply).await.id)["organisation_id"])
    }

    async fn must_choose(&mut self) -> bool {
        self.authorise("").await.body.contains(&format!("organisation={}", self.scene.school))
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn usher_chooses_for_one_sign_in() {
    let mut visit = Visit::begin().await;
    let school = visit.scene.school.clone();
    let at_school = format!("organisation={school}");
    let nursery = visit.invite("Nursery").await.organisation;
    let link = eventually("the invitation's email", async || {
        let emails = visit.scene.platform.texts_mailed_to(ADA).await;
        let email = emails.iter().find(|it| it.contains("Nursery"))?;
        email.split_whitespace().find(|it| it.starts_with("http")).map(String::from)
    })
    .await;
    visit.browser.submit(&format!("{link}/accept"), &[("password", PASSWORD)]).await;

    // Neither a renewal in the background nor the choice of an account is that sign-in.
    assert!(visit.authorise("prompt=none").await.location.contains("interaction_required"));
    assert_eq!(visit.sign_in(&format!("prompt=none&{at_school}")).await, school);
    assert_eq!(visit.authorise("prompt=select_account").await.status, 200);
    assert_eq!(visit.sign_in("").await, nursery);
    assert!(visit.must_choose().await, "at the second sign-in");

    visit.join("College").await;
    assert_eq!(visit.sign_in(&at_school).await, school);
    assert!(visit.must_choose().await, "after the application has chosen");

    let academy = visit.join("Academy").await;
    let Scene { owner, platform, .. } = &visit.scene;
    let policy = json!({ "sign_in_policy": { "sign_in_factor": "code" } });
    owner.patch(&format!("/api/organisations/{academy}"), &policy).await.expect(200);
    let anybody = platform.anonymous();
    assert_eq!(visit.authorise("").await.code(), None);
    let session = json!({ "refresh_token": visit.browser.cookies["usher_session"] });
    let refused = anybody.post("/api/sessions/refresh", &session).await;
    enter_code(&visit.scene.platform, &refused.body["metadata"]["challenge"], ADA, 1).await;
    assert_eq!(visit.sign_in("").await, academy);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn in_doubt_the_person_chooses() {
    let mut visit = Visit::begin().await;
    let at_school = format!("organisation={}", visit.scene.school);
    let Scene { platform, owner, .. } = &visit.scene;
    let invited = visit.scene.invite(owner, "emmy@example.com", &visit.wiki, &[]).await;
    invited.expect(201);
    let link = platform.link_mailed_to("emmy@example.com").await;
    let form = [("display_name", "Emmy"), ("password", PASSWORD), ("password_again", PASSWORD)];
    assert_eq!(visit.browser.submit(&format!("{link}/enrol"), &form).await.status, 303);
    visit.browser.sign_in_with_password(ADA).await;
    assert!(visit.must_choose().await, "another person has joined");

    let nursery = visit.join("Nursery").await;
    visit.scene.withdraw(&visit.wiki, &nursery).await;
    assert!(visit.must_choose().await, "she has no access there");

    visit.join("College").await;
    assert!(visit.must_choose().await, "she has joined one after another");
    visit.sign_in(&at_school).await;

    let east = visit.invite("East").await;
    let west = visit.invite("West").await;
    visit.browser.submit("/own-invitations", &[("id", &east.id), ("id", &west.id)]).await;
    assert!(visit.must_choose().await, "she has joined two at once");
    visit.join("North").await;
    assert!(visit.must_choose().await, "and then a third");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn other_invitations_come_before_the_application() {
    let mut visit = Visit::begin().await;
    let north = visit.invite("North").await;
    let south = visit.invite("South").await;
    let east = visit.invite("East").await;
    let west = visit.invite("West").await;
    let Visit { scene, browser, .. } = &mut visit;
    let link = eventually("the invitation's email", async || {
        let emails = scene.platform.texts_mailed_to(ADA).await;
        let email = emails.iter().find(|it| it.contains("North"))?;
        email.split_whitespace().find(|it| it.starts_with("http")).map(String::from)
    })
    .await;
    let page = browser.submit(&format!("{link}/accept"), &[("password", PASSWORD)]).await.body;
    let path = format!("/own-invitations/{}/related", north.id);
    let posts_to = |page: &str, path: &str| page.contains(&format!("action=\"{path}\""));
    assert!(posts_to(&page, &path), "{page}");
    assert!([&south, &east, &west].iter().all(|it| page.contains(&it.id)), "{page}");

    scene.owner.set_state(&east.id, "revoked").await.expect(200);
    let refused = browser.submit(&path, &[("id", &east.id), ("id", &south.id)]).await;
    assert!(refused.body.contains("The organisation has withdrawn it."), "{}", refused.body);
    assert_eq!(scene.owner.state_of(&south.id).await, "accepted");
    assert_eq!(scene.owner.state_of(&west.id).await, "pending");

    // Her start page, and a sign-in that the application has begun, lead there too.
    let from_home = format!("/own-invitations/{}", north.id);
    assert!(posts_to(&browser.submit(&from_home, &[]).await.body, &path));
    let on_the_way = format!("{path}?next=/account");
    let offered = browser.submit(&from_home, &[("next", "/account")]).await.body;
    assert!(posts_to(&offered, &on_the_way), "{offered}");
    assert!(browser.submit(&on_the_way, &[]).await.body.contains("Your account</h1>"));

    let foreign = format!("{path}?next=//elsewhere.example");
    let application = browser.submit(&foreign, &[("id", &west.id)]).await.location;
    assert!(application.starts_with("http"), "{application}");
    assert!(page.contains(&format!("href=\"{application}\">Not now")), "{page}");
    assert_eq!(browser.open(&path).await.location, application, "nothing is left to offer");
}
