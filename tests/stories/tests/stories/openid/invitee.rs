//! What an invitation collects reaches the application.

use regex::Regex;
use serde_json::json;
use stories::{OWNER, PASSWORD};

use super::scene::{Application, CALLBACK, Scene, claims_of, request};
use crate::directories::Browser;

const MARIA: &str = "maria@example.com";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn userinfo_has_her_names_role_and_institution() {
    let scene = Scene::set().await;
    let studio = add_with_form(&scene).await;
    let invitation = json!({
        "email": MARIA, "firstName": "Maria", "lastName": "van der Berg", "role": "teacher",
        "institution": "Universität Bremen", "application": studio.id,
    });
    let path = format!("/api/organisation-invitations?organisation_id={}", scene.school);
    scene.owner.post(&path, &invitation).await.expect(201);

    let mut maria = Browser::of(&scene);
    let link = scene.platform.link_mailed_to(MARIA).await;
    let page = maria.open(&link).await.body;
    let mut form = vec![("password", PASSWORD), ("password_again", PASSWORD)];
    form.extend(["given_name", "family_name"].map(|name| (name, value_of(&page, name))));
    let start = maria.submit(&format!("{link}/enrol"), &form).await.location;
    assert!(start.starts_with("https://wiki.example/?iss="), "{start}");
    let back = maria.open(&request(&studio, "scope=openid+profile+email")).await;
    let tokens = scene.redeem(&studio, &back).await;

    let user_info = scene.user_info(&tokens.access).await.json();
    for claims in [&user_info, &claims_of(&tokens.id)] {
        let profile = ["name", "given_name", "family_name", "email"].map(|name| &claims[name]);
        assert_eq!(profile, ["Maria van der Berg", "Maria", "van der Berg", MARIA]);
        assert_eq!(claims["roles"], json!(["teacher"]));
    }
    let school = &user_info["organisations"][0];
    assert_eq!(school["roles"], json!(["teacher"]));
    assert_eq!(school["member_attributes"], json!({ "institution": "Universität Bremen" }));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_only_application_is_preselected() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    // Nobody can be invited to an API.
    let applications = format!("/api/organisations/{}/applications", scene.trust);
    scene.owner.post(&applications, &json!({ "display_name": "API" })).await.expect(201);
    let mut owner = Browser::of(&scene);
    owner.sign_in_with_password(OWNER).await;
    let form = format!("/invite/{}", scene.school);
    let selected = format!("value=\"{} *\" checked", wiki.id);
    assert!(owner.open(&form).await.body.contains(&selected));
    let import = format!("/organisations/{}/imports", scene.school);
    let entry = format!("value=\"{} user\" selected", wiki.id);
    assert!(owner.open(&import).await.body.contains(&entry));

    // The choice of no application is kept.
    assert!(!owner.submit(&form, &[("application", "")]).await.body.contains(&selected));
    let earlier = scene.owner.invite(&scene.school, MARIA, "user").await;
    assert!(!owner.open(&format!("{form}?again={earlier}")).await.body.contains(&selected));

    scene.register(json!({})).await;
    assert!(!owner.open(&form).await.body.contains(&selected));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_start_follows_a_changed_redirect_url() {
    let scene = Scene::set().await;
    let start = "https://wiki.example/";
    let wiki = scene.register(json!({ "initiate_login_url": start })).await;
    let mut owner = Browser::of(&scene);
    owner.sign_in_with_password(OWNER).await;
    let path = format!("/organisations/{}/applications/{}/settings", scene.trust, wiki.id);
    let form = [
        ("display_name", "Wiki"),
        ("default_role", "user"),
        ("redirect_urls", "https://live.example/callback"),
        ("initiate_login_url", start),
    ];
    owner.submit(&path, &form).await;
    let page = owner.open(&path).await.body;
    assert_eq!(value_of(&page, "initiate_login_url"), "https://live.example/");
}

/// Adds an application for the trust's schools, which has the role `teacher` and names `institution`.
async fn add_with_form(scene: &Scene) -> Application {
    let mut owner = Browser::of(scene);
    owner.sign_in_with_password(OWNER).await;
    let path = format!("/organisations/{}/applications/new", scene.trust);
    let page = owner.open(&path).await.body;
    let mut form = vec![
        ("display_name", "Studio"),
        ("redirect_urls", CALLBACK),
        ("used_below", "yes"),
        ("attribute_keys", "institution"),
    ];
    let ticked = Regex::new(r#" name="(\w+)" type="checkbox"[^>]* checked"#).unwrap();
    form.extend(ticked.captures_iter(&page).map(|it| (it.get(1).unwrap().as_str(), "yes")));
    let page = owner.submit(&path, &form).await.body;
    let id = value_of(&page, "client_id").to_owned();
    let roles = format!("/api/applications/{id}/roles");
    scene.owner.post(&roles, &json!({ "key": "teacher" })).await.expect(201);
    Application { id, secret: value_of(&page, "client_secret").to_owned() }
}

/// Returns the text in a field of a page.
fn value_of<'a>(page: &'a str, id: &str) -> &'a str {
    let field = Regex::new(&format!(r#" id="{id}"[^>]* value="([^"]*)""#)).unwrap();
    field.captures(page).and_then(|it| it.get(1)).expect(page).as_str()
}
