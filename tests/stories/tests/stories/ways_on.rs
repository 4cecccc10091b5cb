//! People find their way on, and organisations set their own rules.

use kernel::{Duration, Uuid};
use serde_json::{Value, json};
use stories::{OWNER, PASSWORD};
use testkit::eventually;

use crate::openid::scene::{ADA, Scene, text};

const EVE: &str = "eve@example.com";

fn texts(list: &Value, field: &str) -> Vec<String> {
    list.as_array().expect("a list").iter().map(|it| text(&it[field])).collect()
}

/// The page of a link that does not work shows a configured text.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_nearest_text_helps_with_a_link_that_does_not_work() {
    let mut scene = Scene::set().await;
    let set = async |organisation: &str, text: &str| {
        scene
            .owner
            .patch(&format!("/api/organisations/{organisation}"), &json!({ "help_text": text }))
            .await
    };
    let platform = Uuid::nil().to_string();
    set(&platform, "Call the platform").await.expect(200);
    let other = json!({ "help_text": "x", "external_id": "mine" });
    scene.owner.patch(&format!("/api/organisations/{platform}"), &other).await.expect(404);
    let ada = scene.owner.sign_in(ADA, PASSWORD).await;
    ada.patch(&format!("/api/organisations/{platform}"), &json!({ "help_text": "x" }))
        .await
        .expect(404);
    set(&scene.trust, &"x".repeat(1_001)).await.expect(400);
    let invitation = scene.owner.invite(&scene.school, EVE, "user").await;
    let link = scene.platform.link_mailed_to(EVE).await;
    assert!(!scene.owner.open(&link).await.1.contains("Call"), "this link works");
    for path in ["/invitations/nonsense", "/new-password/nonsense", "/new-account/nonsense"] {
        assert!(
            scene.owner.open(&scene.owner.url(path)).await.1.contains("Call the platform"),
            "{path}"
        );
    }
    set(&scene.trust, "Call <b>028</b>").await.expect(200);

    scene.pass(Duration::days(3)).await;
    let expired = scene.owner.open(&link).await.1;
    assert!(
        expired.contains("Call &#60;b&#62;028") && !expired.contains("Call the platform"),
        "{expired}"
    );
    scene.owner.set_state(&invitation, "revoked").await.expect(200);
    assert!(scene.owner.open(&link).await.1.contains("028"));
    let replaced = scene.owner.invite(&scene.school, "bob@example.com", "user").await;
    let link = scene.platform.link_mailed_to("bob@example.com").await;
    let reissue = format!("/api/organisation-invitations/{replaced}/reissue");
    scene.owner.post(&reissue, &json!({})).await.expect(200);
    assert!(scene.owner.open(&link).await.1.contains("Call &#60;b&#62;028"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_person_finds_their_applications() {
    let scene = Scene::set().await;
    let wiki =
        scene.register_for_ada(json!({ "initiate_login_url": "https://wiki.example/login" })).await;
    scene.grant(&wiki, &scene.school, "user").await;
    scene.register(json!({ "open": true })).await;
    let ada = scene.owner.sign_in(ADA, PASSWORD).await;
    let own =
        async || texts(&ada.get("/api/me/applications").await.expect(200)["applications"], "id");
    assert_eq!(own().await, [wiki.id.as_str()]);
    assert!(scene.open("/").await.body.contains("href=\"https://wiki.example/login?iss="));
    assert_eq!(
        scene.owner.get("/api/me/applications").await.expect(200)["applications"],
        json!([])
    );
    for organisation in [&scene.trust, &scene.school] {
        let member = format!("/api/organisations/{organisation}/members/{}", scene.ada);
        scene.owner.patch(&member, &json!({ "status": "suspended" })).await.expect(200);
    }
    assert_eq!(own().await, [""; 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn one_press_accepts_the_invitations_of_one_root() {
    let scene = Scene::set().await;
    let mut invitations = Vec::new();
    for (name, parent) in
        [("North", Some(&*scene.trust)), ("Stranger", None), ("South", Some(&*scene.trust))]
    {
        let organisation = scene.owner.create_organisation(name, parent).await;
        invitations.push(scene.owner.invite(&organisation, ADA, "user").await);
    }
    let page = scene.open("/").await.body;
    let (_, form) = page.split_once("action=\"/own-invitations\"").expect("the form");
    let (form, _) = form.split_once("</form>").expect("its end");
    let named: Vec<_> =
        invitations.iter().filter(|id| form.contains(*id)).map(|id| ("id", id.as_str())).collect();
    let done = scene
        .owner
        .submit_with_cookie(&scene.owner.url("/own-invitations"), &named, &scene.cookie)
        .await;
    assert_eq!(done.status, 303);
    for (id, state) in invitations.iter().zip(["accepted", "pending", "accepted"]) {
        assert_eq!(scene.owner.state_of(id).await, state);
    }
}

/// Users of a root can see the people of its sub-organisations.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn two_ticks_let_people_see_their_colleagues_and_invite() {
    let scene = Scene::set().await;
    let eve = scene.platform.member(&scene.owner, &scene.school, EVE, "user").await;
    let ada = scene.owner.sign_in(ADA, PASSWORD).await;
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let url = scene.owner.url(&format!("/organisations/{}/settings/colleagues", scene.trust));
    let tick = async |permissions: &[&str]| {
        let form: Vec<_> = permissions.iter().map(|it| ("permissions", *it)).collect();
        assert_eq!(scene.owner.submit_with_cookie(&url, &form, &cookie).await.status, 303);
    };
    let everybody = format!("/api/organisations/{}/members?recursive=true", scene.trust);
    assert_eq!(ada.get(&everybody).await.status, 403);
    tick(&["members.read", "members.remove"]).await;
    assert_eq!(ada.try_invite(&scene.school, "new@example.com", "user").await.status, 403);
    assert!(!scene.platform.allows(&ada, &scene.trust, "members.remove").await);
    tick(&["members.read", "invitations.create"]).await;
    ada.invite(&scene.school, "new@example.com", "user").await;
    let members = ada.get(&everybody).await.expect(200)["members"].clone();
    assert_eq!(texts(&members, "email"), [OWNER, ADA, ADA, EVE, "new@example.com"]);
    assert_eq!(
        texts(&members, "organisation_display_name"),
        ["Trust", "School", "Trust", "School", "School"]
    );
    assert_eq!(eve.get(&everybody).await.status, 404, "nobody reads upward");

    let stranger = scene.owner.create_organisation("Stranger", None).await;
    let outsider = scene.platform.member(&scene.owner, &stranger, "out@example.com", "user").await;
    assert!(
        !scene.platform.allows(&outsider, &stranger, "members.read").await,
        "the built-in role stays"
    );
    tick(&[]).await;
    assert_eq!(ada.get(&everybody).await.status, 403);
}

/// Email address, first and last name, role and institution can all be required.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_organisation_requires_fields_of_invitations() {
    let scene = Scene::set().await;
    let earlier = scene.owner.invite(&scene.school, "early@example.com", "user").await;
    let require = async |organisation: &str, fields: &[&str]| {
        let policy = json!({ "invitation_policy": { "required_fields": fields } });
        scene.owner.patch(&format!("/api/organisations/{organisation}"), &policy).await
    };
    require(&scene.trust, &["phone"]).await.expect(400);
    require(&scene.trust, &["last_name", "first_name"]).await.expect(200);
    require(&scene.school, &["institution"]).await.expect(200);
    let refused = scene.owner.try_invite(&scene.school, EVE, "user").await.expect(400);
    assert_eq!(texts(&refused["errors"], "field"), ["first_name", "last_name", "institution"]);
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let form = [("email", "Example, Eve <eve@example.com>"), ("role", "user")];
    let page = scene
        .owner
        .submit_with_cookie(&scene.owner.url(&format!("/invite/{}", scene.school)), &form, &cookie)
        .await;
    assert!(page.page.contains("Enter the institution"), "{page:?}");

    let earlier = format!("/api/organisation-invitations/{earlier}");
    scene.owner.patch(&earlier, &json!({ "first_name": "Earl" })).await.expect(200);
    scene.owner.patch(&earlier, &json!({ "first_name": "" })).await.expect(400);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_required_role_must_be_chosen_on_the_pages_and_in_the_api() {
    let scene = Scene::set().await;
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let open = async |path: &str| scene.owner.open_with_cookie(path, &cookie).await;
    let forms =
        [format!("/invite/{}", scene.school), format!("/organisations/{}/imports", scene.school)];
    for form in &forms {
        assert!(open(form).await.contains("value=\"user\" checked"), "{form}");
    }
    let policy = json!({ "invitation_policy": { "required_fields": ["role"] } });
    scene.owner.patch(&format!("/api/organisations/{}", scene.trust), &policy).await.expect(200);
    let settings = open(&format!("/organisations/{}/settings/invitations", scene.trust)).await;
    assert!(settings.contains("value=\"role\" checked"), "{settings}");
    for form in &forms {
        assert!(!open(form).await.contains("value=\"user\" checked"), "{form}");
    }

    let page = scene.owner.url(&forms[0]);
    let page = scene.owner.submit_with_cookie(&page, &[("email", EVE)], &cookie).await;
    assert_eq!(page.status, 422, "{page:?}");
    let invitation = json!({ "organisation_id": scene.school, "email": EVE });
    let refused = scene.owner.post("/api/organisation-invitations", &invitation).await.expect(400);
    assert_eq!(texts(&refused["errors"], "field"), ["roles"]);
    scene.owner.invite(&scene.school, EVE, "user").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_sign_in_reaches_the_members_and_their_export_still_imports() {
    let mut scene = Scene::set().await;
    let members = format!("/organisations/{}/members", scene.school);
    let day_of_ada = async |scene: &Scene, earlier: &str| {
        let path = format!("/api{members}?user_id={}&without_mfa=true", scene.ada);
        eventually("the day of the sign-in", async || {
            let listed = scene.owner.get(&path).await.expect(200);
            let day = listed["members"][0]["last_sign_in_date"].as_str();
            day.filter(|day| *day > earlier).map(str::to_owned)
        })
        .await
    };
    let first = day_of_ada(&scene, "").await;
    // The copy is too new for the timer, so only the event can bring the next day.
    scene.pass(Duration::days(2)).await;
    scene.owner.sign_in(ADA, PASSWORD).await;
    let second = day_of_ada(&scene, &first).await;

    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let file = scene.owner.open_with_cookie(&format!("{members}.csv?query=ada"), &cookie).await;
    assert!(file.contains(&format!(",{second},Not set up")), "{file}");
    let imports = format!("/api/organisations/{}/invitation-imports", scene.school);
    let upload = json!({ "file_name": "members.csv", "content": file });
    let import = scene.owner.post(&imports, &upload).await.expect(201);
    let ignored = import["ignored_columns"].as_array().expect("a list");
    let last = ["Last sign-in", "Two-step verification", "Attributes"].map(Value::from);
    assert!(ignored.ends_with(&last), "{import}");
    assert_eq!(import["refused_rows"], 0, "{import}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_corrected_name_reaches_an_account_that_nobody_else_knows() {
    let scene = Scene::set().await;
    let rename = async |invitation: &str, name: &str| {
        let path = format!("/api/organisation-invitations/{invitation}?view=full");
        let changed = scene.owner.patch(&path, &json!({ "first_name": name })).await.expect(200);
        let account =
            scene.owner.get(&format!("/api/users/{}", text(&changed["invitee_id"]))).await;
        text(&account.expect(200)["display_name"])
    };
    let invitation = scene.owner.invite(&scene.school, EVE, "user").await;
    assert_eq!(rename(&invitation, "Eve").await, "Eve");
    scene.owner.invite(&scene.trust, EVE, "user").await;
    assert_eq!(rename(&invitation, "Eva").await, "Eve", "another organisation has invited her");
    let enrolled = scene.owner.invite(&scene.school, ADA, "admin").await;
    assert_eq!(rename(&enrolled, "Mallory").await, "Ada Lovelace");
}
