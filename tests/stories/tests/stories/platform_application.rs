//! The platform adds an application on its pages, and customers use it on theirs.

use serde_json::json;
use stories::{OWNER, PASSWORD};
use testkit::eventually;

use crate::openid::scene::{ADA, Application, CALLBACK, Scene, claims_of, request, text};

const PLATFORM: &str = "00000000-0000-0000-0000-000000000000";
const HEAD: &str = "head@example.com";
const RIVAL: &str = "rita@example.com";

/// Sends a form that must succeed.
async fn submit(scene: &Scene, cookie: &str, path: &str, form: &[(&str, &str)]) {
    let answer = scene.owner.submit_with_cookie(&scene.owner.url(path), form, cookie).await;
    assert!([201, 303].contains(&answer.status), "{path}: {}", answer.page);
}

/// Opens a page, and expects these texts on it.
async fn open(scene: &Scene, cookie: &str, path: &str, texts: &[&str]) -> String {
    let page = scene.platform.anonymous().open_with_cookie(path, cookie).await;
    assert!(texts.iter().all(|it| page.contains(it)), "{path} lacks one of {texts:?}: {page}");
    page
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn customers_use_the_platforms_application_and_see_only_their_part() {
    let scene = Scene::set().await;
    let Scene { platform, owner, trust, .. } = &scene;
    let staff = owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let list = format!("/organisations/{PLATFORM}/applications");
    open(&scene, &staff, "/platform/users", &[&list]).await;
    let new = format!("{list}/new");
    let only_staff = "name=\"used_below\" value=\"no\" checked";
    open(&scene, &staff, &new, &["All organisations", "Organisations do not see it.", only_staff])
        .await;
    let form = [
        ("display_name", "Billing"),
        ("redirect_urls", CALLBACK),
        ("callback_hosts", "hooks.example"),
        ("used_below", "yes"),
        ("assign_on_invite", "1"),
    ];
    submit(&scene, &staff, &new, &form).await;
    let id = text(&owner.get(&format!("/api{list}")).await.expect(200)["applications"][0]["id"]);
    let roles = format!("{list}/{id}/roles");
    open(&scene, &staff, &roles, &["name=\"invitable\""]).await;
    let role = [("key", "payer"), ("invitable", "1"), ("given_below", "yes")];
    submit(&scene, &staff, &roles, &role).await;

    let shop = owner.with_token(&platform.service_token("shop", &["organisations.onboard"]).await);
    let first = json!({ "email": RIVAL, "application_id": id, "application_roles": ["payer"] });
    let rival = json!({ "display_name": "Rival", "owner": first });
    shop.post("/api/onboardings", &rival).await.expect(201);
    let link = platform.link_mailed_to(RIVAL).await;
    assert_eq!(owner.submit_form(&link, "Rita Levi").await.status, 303);
    let rita = owner.sign_in_at_the_page(RIVAL, PASSWORD).await;
    let home = open(&scene, &rita, "/", &["Billing"]).await;
    assert!(!home.contains("Add an application"), "{home}");

    let admin = platform.member(owner, trust, HEAD, "admin").await;
    let head = owner.sign_in_at_the_page(HEAD, PASSWORD).await;
    let own = format!("/organisations/{trust}/applications");
    let people = format!("{own}/{id}");
    submit(&scene, &head, &people, &[("give", &scene.ada)]).await;
    for (path, expected) in [
        (own, "run by the platform"),
        (format!("/invite/{trust}"), "Billing"),
        (format!("{people}/roles"), "payer"),
        (format!("{people}/roles"), "grant it: All organisations"),
        (format!("{people}/settings"), "Billing"),
        (people, ADA),
    ] {
        let page = open(&scene, &head, &path, &[expected]).await;
        for hidden in [RIVAL, "Rival", "hooks.example", "/webhooks", &list] {
            assert!(!page.contains(hidden), "{path} shows {hidden}: {page}");
        }
    }
    let file = json!({ "file_name": "staff.csv", "content": "email,role\neve@example.com,payer\n", "application_id": id });
    let import = admin.post(&format!("/api/organisations/{trust}/invitation-imports"), &file).await;
    let import = format!("/api/invitation-imports/{}", text(&import.expect(201)["id"]));
    eventually("the row can be invited", async || {
        (admin.get(&import).await.expect(200)["invitable_rows"] == 1).then_some(())
    })
    .await;
    open(&scene, &staff, &format!("{list}/{id}"), &[ADA, RIVAL, "Invite staff"]).await;
    open(&scene, &staff, &format!("{list}/{id}?without=1"), &[HEAD]).await;
    open(&scene, &staff, &format!("{list}/{id}/settings"), &["hooks.example"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn staff_ask_their_own_organisation_for_the_platforms_application() {
    let scene = Scene::set().await;
    let top = format!("/api/organisations/{PLATFORM}");
    let auditor = json!({ "user_id": scene.ada, "roles": ["auditor"] });
    scene.owner.post(&format!("{top}/members"), &auditor).await.expect(201);
    let staff = format!("/organisations/{PLATFORM}");
    open(&scene, &scene.cookie, &staff, &[&format!("{staff}/applications")]).await;
    let billing = json!({ "display_name": "Billing", "redirect_urls": [CALLBACK], "for_organisations_below": true, "organisation_needed": true });
    let billing = scene.owner.post(&format!("{top}/applications"), &billing).await.expect(201);
    let id = text(&billing["application"]["id"]);
    let billing = Application { id, secret: text(&billing["client_secret"]) };

    // A return path is percent-encoded, and once more as a parameter.
    let next = request(&billing, "scope=openid").replace(':', "%3A");
    let ask =
        format!("/requests/application?next={}", next.replace('%', "%25").replace('&', "%26"));
    let choice = |organisation: &str| format!("value=\"{organisation}\"");
    let page = open(&scene, &scene.cookie, &ask, &[&choice(&scene.school)]).await;
    assert!(!page.contains(&choice(PLATFORM)), "{page}");
    let form = [("next", &*next), ("choice", &scene.school), ("reason", "To pay.")];
    submit(&scene, &scene.cookie, "/requests/application", &form).await;

    scene.grant(&billing, &scene.school, "user").await;
    let tokens = scene.sign_in(&billing, "scope=openid").await;
    assert_eq!(claims_of(&tokens.id)["organisation_id"], scene.school);
}
