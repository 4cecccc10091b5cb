//! A person who has only a social provider meets the demands of applications and organisations.

use testkit::columns::Dump;

use super::*;
use crate::directories::sign_in_by_sso;

/// The encoded header of the mock's ID tokens.
const ID_TOKEN_HEADER: &str = "eyJhbGciOiJFUzI1NiIsImtpZCI6ImtleSJ9";

/// Accepts Maria's invitation through a provider that never sends `auth_time`.
async fn join(scene: &Scene, provider: &Provider) -> Browser {
    let link = scene.platform.link_mailed_to(MARIA).await;
    provider.answer_with(json!({ "sub": "maria", "email": MARIA, "auth_time": null }));
    let mut maria = Browser::of(scene);
    maria.submit(&format!("{link}/social"), &[("provider", provider.id.as_str())]).await;
    assert_says(&maria.open("/account").await, 200, "Your account</h1>");
    maria
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_emailed_code_makes_a_sign_in_recent_and_no_token_is_kept() {
    let scene = Scene::set().await;
    let google = Provider::add(&scene, "google").await;
    let access = "accessatgoogle";
    let refresh = "refreshatgoogle";
    google.mock.set_members(json!({ "access_token": access, "refresh_token": refresh }));
    let wiki = scene.register(json!({ "initiate_login_url": "https://wiki.example/" })).await;
    scene.invite(&scene.owner, MARIA, &wiki, &["editor"]).await.expect(201);
    let mut maria = join(&scene, &google).await;

    for (count, demand) in [(1, "max_age=3600"), (2, "prompt=login")] {
        let page = maria.open(&request(&wiki, &format!("scope=openid&{demand}"))).await;
        let next = value_of(&page, "next").replace("&#38;", "&");
        let button = [("provider", google.id.as_str()), ("next", next.as_str())];
        assert_says(&maria.submit("/sign-in", &button).await, 200, "Enter a code");
        let code = scene.platform.nth_code_to(MARIA, count).await;
        let answer = [("answer", "code"), ("code", code.as_str()), ("next", next.as_str())];
        scene.redeem(&wiki, &maria.submit("/second-factor", &answer).await).await;
    }

    let dump = Dump::read(&scene.platform.data_url()).await;
    assert!(dump.find(&["maria"]).contains("identity.linked_identities.subject"));
    let kept = dump.find(&[access, refresh, ID_TOKEN_HEADER]);
    assert!(kept.is_empty(), "{kept:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_a_directory_satisfies_require_sso() {
    let scene = Scene::set().await;
    let Scene { owner, platform, .. } = &scene;
    let google = Provider::add(&scene, "google").await;
    owner.invite(&scene.trust, MARIA, "user").await;
    join(&scene, &google).await;
    let clinic = owner.create_organisation("Clinic", None).await;
    let policy = json!({ "sign_in_policy": { "password_accounts": "refused" } });
    owner.patch(&format!("/api/organisations/{clinic}"), &policy).await.expect(200);
    let refused = owner.try_invite(&clinic, MARIA, "user").await;
    assert_eq!(refused.reason(), "PASSWORD_ACCOUNTS_REFUSED");

    let clock = Clock::Manual(platform.clock.clone().expect("a clock"));
    let entra = Issuer::start(Issuer::ENTRA, clock).await;
    let directory = json!({
        "display_name": "Entra",
        "issuer": entra.url,
        "client_id": Issuer::CLIENT_ID,
        "client_secret": Issuer::CLIENT_SECRET,
        "domains": ["example.com"],
    });
    let directory = owner.post("/api/directories", &directory).await.expect(201);
    let maria = owner.get(&format!("/api/users?query={MARIA}")).await.expect(200);
    stories::vouch_for(platform, &text(&directory["id"]), &text(&maria["users"][0]["id"])).await;
    assert_says(&google.sign_in(&scene, "/account").await, 403, "Enter it on the sign-in page");
    assert_says(&sign_in_by_sso(&scene, &entra, MARIA).await.1, 200, "Your account</h1>");
    eventually("the domain", async || {
        (owner.try_invite(&clinic, MARIA, "user").await.status == 201).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_remembered_browser_gets_no_code_after_the_provider() {
    let scene = Scene::set().await;
    let google = Provider::add(&scene, "google").await;
    scene.owner.invite(&scene.school, MARIA, "user").await;
    join(&scene, &google).await;
    let policy = json!({ "sign_in_policy": { "sign_in_factor": "code" } });
    scene.owner.patch(&format!("/api/organisations/{}", scene.school), &policy).await.expect(200);

    let mut maria = Browser::of(&scene);
    let button = [("provider", google.id.as_str()), ("next", "/account")];
    assert_says(&maria.submit("/sign-in", &button).await, 200, "Enter a code");
    let code = scene.platform.nth_code_to(MARIA, 1).await;
    let answer = [("answer", "code"), ("code", &code), ("remember", "1"), ("next", "/account")];
    assert_says(&maria.submit("/second-factor", &answer).await, 200, "Your account</h1>");
    maria.submit("/sign-out", &[]).await;
    assert_says(&maria.submit("/sign-in", &button).await, 200, "Your account</h1>");
    assert_says(&google.sign_in(&scene, "/account").await, 200, "Enter a code");
}
