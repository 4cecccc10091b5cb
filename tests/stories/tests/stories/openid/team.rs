//! An application with the scope `api.manage`: its two tokens, and the page on which the person confirms a role.

use serde_json::json;

use super::scene::{Application, CALLBACK, Reply, Scene, Tokens, send, text};

/// Makes Ada an administrator of the trust, and signs her in to an application for the school.
async fn sign_in(scene: &Scene) -> (Application, Tokens) {
    let ada = format!("/api/organisations/{}/members/{}", scene.trust, scene.ada);
    scene.owner.patch(&ada, &json!({ "roles": ["admin"] })).await.expect(200);
    let wiki = scene.register(json!({ "jwt_access_tokens": true, "scopes": ["api.manage"] })).await;
    scene.grant(&wiki, &scene.school, "editor").await;
    let tokens = scene.sign_in(&wiki, "scope=openid+api.manage").await;
    (wiki, tokens)
}

fn link(wiki: &Application, organisation: &str, change: &str) -> String {
    let client = format!("client_id={}&redirect_uri={CALLBACK}&state=s", wiki.id);
    format!("/confirm-role?{client}&organisation_id={organisation}&{change}")
}

async fn submit(scene: &Scene, link: &str, etag: &str) -> Reply {
    let request = scene.http.post(scene.owner.url(link)).form(&[("etag", etag)]);
    send(request.header("accept", "text/html").header("cookie", &scene.cookie)).await
}

/// Expects a page that has a way back, and nothing to confirm.
async fn expect_no_button(scene: &Scene, link: &str) {
    let reply = scene.open(link).await;
    assert!(reply.status == 422 && reply.body.contains("result=cancelled"), "{reply:?}");
    assert!(!reply.body.contains("<form id=\"actions\""), "{reply:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_sign_in_serves_both_apis() {
    let scene = Scene::set().await;
    let (wiki, tokens) = sign_in(&scene).await;
    let members = format!("/api/organisations/{}/members", scene.school);
    let less =
        [("grant_type", "refresh_token"), ("refresh_token", &tokens.refresh), ("scope", "openid")];
    let narrowed = Tokens::of(&scene.call(&wiki, "token", &less).await);
    assert_eq!(scene.introspect(&wiki, &narrowed.access).await["scope"], "openid");
    assert_eq!(scene.introspect(&wiki, &narrowed.refresh).await["scope"], "openid api.manage");
    scene.owner.with_token(&narrowed.access).get(&members).await.expect(401);
    let renewed = Tokens::of(&scene.refresh(&wiki, &narrowed).await);
    for token in [tokens.access, renewed.access] {
        scene.owner.with_token(&token).get(&members).await.expect(200);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_members_role_is_confirmed_in_usher() {
    let scene = Scene::set().await;
    let (wiki, tokens) = sign_in(&scene).await;
    let Scene { owner, school, .. } = &scene;
    let bob = scene.platform.member(owner, school, "bob@example.com", "user").await;
    let bob_id = text(&bob.get("/api/me").await.expect(200)["id"]);
    let member = format!("/api/organisations/{school}/members/{bob_id}");
    let application = owner.with_token(&tokens.access);
    let allowed = application.get(&format!("{member}/allowed-changes")).await.expect(200);
    assert!(allowed["roles_to_confirm"].as_array().unwrap().contains(&json!("approver")));

    let promote = link(&wiki, school, &format!("user_id={bob_id}&role=approver"));
    let page = scene.open(&promote).await.body;
    let cancel = format!("{CALLBACK}?result=cancelled");
    for part in ["Wiki", "bob@example.com", "Decides on requests", "School", &cancel] {
        assert!(page.contains(part), "{part}: {page}");
    }
    for malformed in [
        promote.replace("/callback", "/other"),
        promote.replace(&wiki.id, &bob_id),
        format!("{promote}&role=admin"),
        format!("{promote}&email=eve@example.com"),
        format!("{promote}&action=resume"),
    ] {
        for reply in [scene.open(&malformed).await, submit(&scene, &malformed, "").await] {
            assert!(reply.status == 400 && !reply.body.contains("result="), "{reply:?}");
        }
    }
    for role in ["owner", "unknown"] {
        expect_no_button(&scene, &promote.replace("approver", role)).await;
        let reply = submit(&scene, &promote.replace("approver", role), "").await;
        assert!(reply.status == 422 && reply.body.contains(&cancel), "{reply:?}");
    }
    assert_eq!(submit(&scene, &promote, "v99").await.status, 422);
    let unchanged = owner.get(&member).await.expect(200);
    assert_eq!(unchanged["roles"], json!(["user"]));

    let reply = submit(&scene, &promote, &text(&unchanged["etag"])).await;
    assert_eq!(reply.location, format!("{CALLBACK}?result=confirmed&state=s"));
    assert_eq!(owner.get(&member).await.expect(200)["roles"], json!(["approver", "user"]));
    let log = format!("/api/organisations/{school}/audit-records?action=members.update");
    let log = owner.get(&format!("{log}&actor_id={}", scene.ada)).await.expect(200);
    assert!(log.to_string().contains(&format!("by_application={}", wiki.id)), "{log}");

    owner.patch(&member, &json!({ "status": "suspended" })).await.expect(200);
    submit(&scene, &promote.replace("role=approver", "action=resume"), "").await;
    assert_eq!(owner.get(&member).await.expect(200)["status"], "active");

    let policy = json!({ "invitation_policy": { "approval_required": true } });
    owner.patch(&format!("/api/organisations/{school}"), &policy).await.expect(200);
    let reply = submit(&scene, &promote.replace("approver", "admin"), "").await;
    assert_eq!(reply.location, format!("{CALLBACK}?result=requested&state=s"));
    assert_eq!(owner.get(&member).await.expect(200)["roles"], json!(["approver", "user"]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invitations_and_requests_are_confirmed_within_reach() {
    let scene = Scene::set().await;
    let (wiki, _) = sign_in(&scene).await;
    let Scene { owner, school, trust, .. } = &scene;
    let confirm = async |organisation: &str, change: &str| {
        submit(&scene, &link(&wiki, organisation, change), "").await.status
    };
    assert_eq!(confirm(trust, "email=eve@example.com&role=admin").await, 422);
    let above = owner.invite(trust, "above@example.com", "user").await;
    let other = scene.register(json!({})).await;
    let foreign = scene.invite(owner, "other@example.com", &other, &[]).await.expect(201);
    for id in [above, text(&foreign["id"])] {
        assert_eq!(confirm(school, &format!("invitation_id={id}&role=admin")).await, 422);
    }

    expect_no_button(&scene, &link(&wiki, school, "email=eve@example.com&role=owner")).await;
    let invite = link(&wiki, school, "email=eve@example.com&role=approver");
    assert_eq!(scene.open(&invite).await.status, 200);
    assert_eq!(submit(&scene, &invite, "").await.status, 303);
    expect_no_button(&scene, &invite).await;
    let list = format!(
        "/api/organisation-invitations?view=full&organisation_id={school}&application_id={}",
        wiki.id
    );
    let id = text(&owner.get(&list).await.expect(200)["invitations"][0]["id"]);
    for change in ["role=admin", "action=resend"] {
        assert_eq!(confirm(school, &format!("invitation_id={id}&{change}")).await, 303);
    }
    let invitation = &owner.get(&list).await.expect(200)["invitations"][0];
    assert_eq!(invitation["roles"], json!(["admin", "approver"]));
    assert_eq!(invitation["issue"], 2);
    let links = ["role=user", "action=resend"]
        .map(|change| link(&wiki, school, &format!("invitation_id={id}&{change}")));
    for link in &links {
        assert_eq!(scene.open(link).await.status, 200);
    }
    owner.set_state(&id, "revoked").await.expect(200);
    for link in &links {
        expect_no_button(&scene, link).await;
    }

    let bob = scene.platform.member(owner, school, "bob@example.com", "user").await;
    let request = json!({ "organisation_id": school, "role": "admin" });
    let id = text(&bob.post("/api/access-requests", &request).await.expect(201)["id"]);
    let approve = link(&wiki, school, &format!("access_request_id={id}&action=approve"));
    assert_eq!(scene.open(&approve).await.status, 200);
    assert_eq!(submit(&scene, &approve, "").await.status, 303);
    expect_no_button(&scene, &approve).await;
    let request = bob.get(&format!("/api/access-requests/{id}")).await.expect(200);
    assert_eq!(request["status"], "approved");

    scene.grant(&wiki, trust, "editor").await;
    scene.sign_in(&wiki, &format!("scope=openid+api.manage&organisation={trust}")).await;
    let college = owner.create_organisation("College", Some(trust)).await;
    assert_eq!(confirm(&college, "email=cleo@example.com&role=admin").await, 303);
    let policy = json!({ "sign_in_policy": { "sign_in_factor": "code" } });
    owner.patch(&format!("/api/organisations/{college}"), &policy).await.expect(200);
    assert_eq!(confirm(&college, "email=dan@example.com&role=admin").await, 422);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_confirmed_role_revives_nothing_else_of_an_orphan() {
    let scene = Scene::set().await;
    let (wiki, _) = sign_in(&scene).await;
    let Scene { owner, school, trust, .. } = &scene;
    let mary = scene.platform.member(owner, trust, "mary@example.com", "admin").await;
    let offer = json!({
        "organisation_id": school,
        "email": "private@example.com",
        "application_id": wiki.id,
        "application_roles": ["editor"],
        "attributes": { "grade": "ninth" },
    });
    let id = text(&mary.post("/api/organisation-invitations", &offer).await.expect(201)["id"]);
    let mary_id = text(&mary.get("/api/me").await.expect(200)["id"]);
    let member = format!("/api/organisations/{trust}/members/{mary_id}");
    owner.patch(&member, &json!({ "roles": ["user"] })).await.expect(200);

    let confirm = link(&wiki, school, &format!("invitation_id={id}&role=approver"));
    let page = scene.open(&confirm).await.body;
    assert!(page.to_lowercase().contains("editor") && page.contains("ninth"), "{page}");
    let reply = submit(&scene, &confirm, "").await;
    assert!(reply.status == 422 && reply.body.contains("Take it over"), "{reply:?}");
    let path = format!("/api/organisation-invitations/{id}");
    let refused = owner.patch(&path, &json!({ "roles": ["user"] })).await.expect(409);
    assert!(refused.to_string().contains("PRIVILEGED_ORPHAN"), "{refused}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_administrator_of_a_suspended_root_closes_its_application() {
    let scene = Scene::set().await;
    let (wiki, _) = sign_in(&scene).await;
    let Scene { owner, trust, .. } = &scene;
    let application = format!("/api/applications/{}", wiki.id);
    owner.patch(&application, &json!({ "open": true })).await.expect(200);
    owner.post(&format!("/api/organisations/{trust}/suspend"), &json!({})).await.expect(200);

    let page = format!("/organisations/{trust}/applications/{}/settings", wiki.id);
    for (action, field) in [("close", "open"), ("unshare", "for_organisations_below")] {
        assert!(scene.open(&page).await.body.contains(&format!("value=\"{action}\"")));
        let request = scene.http.post(owner.url(&page)).form(&[("action", action)]);
        assert_eq!(send(request.header("cookie", &scene.cookie)).await.status, 303);
        assert_eq!(owner.get(&application).await.expect(200)[field], false);
    }
}
