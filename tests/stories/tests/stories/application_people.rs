//! The people of an application are one list, and have their roles from the start.

use kernel::Duration;
use serde_json::{Value, json};
use stories::{Client, OWNER, PASSWORD, Platform};
use testkit::eventually;

use crate::openid::scene::{ADA, Scene, request, text};

const EVE: &str = "eve@example.com";

async fn enrol(scene: &Scene, email: &str) -> u16 {
    let link = scene.platform.link_mailed_to(email).await;
    scene.owner.submit_form(&link, "Eve Example").await.status
}

fn path_of(invitation: &Value) -> String {
    format!("/api/organisation-invitations/{}?view=full", text(&invitation["id"]))
}

async fn role_path(scene: &Scene, application: &str, key: &str) -> String {
    let listed =
        scene.owner.get(&format!("/api/applications/{application}/roles")).await.expect(200);
    let role = listed["roles"].as_array().expect("roles").iter().find(|it| it["key"] == key);
    format!("/api/roles/{}", text(&role.expect("the role")["id"]))
}

async fn head_teacher(scene: &Scene) -> Client {
    scene.platform.member(&scene.owner, &scene.school, "head@example.com", "admin").await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_invitation_gives_exactly_the_roles_that_it_names() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({ "assign_on_invite": false })).await;
    let unknown = scene.invite(&scene.owner, EVE, &wiki, &["editor", "king"]).await.expect(400);
    assert_eq!(unknown["errors"][0]["field"], "application_roles[1]");
    let alone =
        json!({ "organisation_id": scene.school, "email": EVE, "application_roles": ["editor"] });
    scene.owner.post("/api/organisation-invitations", &alone).await.expect(400);
    let offer = scene.invite(&scene.owner, EVE, &wiki, &["Editor", "admin"]).await.expect(201);
    assert_eq!(offer["application_roles"], json!(["admin", "editor"]));
    assert_eq!(enrol(&scene, EVE).await, 303);
    assert_eq!(
        scene.people(&wiki, &scene.school, "").await,
        ["eve@example.com granted admin editor"]
    );

    // A member gets them in addition, and is not invited to those that she has.
    scene.grant(&wiki, &scene.school, "user").await;
    assert_eq!(scene.invite(&scene.owner, ADA, &wiki, &["user"]).await.reason(), "ALREADY_MEMBER");
    let offer = scene.invite(&scene.owner, ADA, &wiki, &["editor"]).await.expect(201);
    let ada = scene.owner.sign_in(ADA, PASSWORD).await;
    let member = format!("/api/organisations/{}/members/{}", scene.school, scene.ada);
    scene.owner.patch(&member, &json!({ "roles": ["user", "approver"] })).await.expect(200);
    assert_eq!(scene.owner.state_of(&text(&offer["id"])).await, "pending", "it still offers more");
    ada.set_state(&text(&offer["id"]), "accepted").await.expect(200);
    assert_eq!(
        scene.people(&wiki, &scene.school, "query=ada@").await,
        ["ada@example.com granted editor user"]
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn roles_are_checked_when_they_are_offered_and_accepted() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let head = head_teacher(&scene).await;
    assert_eq!(
        scene.invite(&head, EVE, &wiki, &["editor"]).await.reason(),
        "GRANT_CEILING_EXCEEDED"
    );
    let editor = role_path(&scene, &wiki.id, "editor").await;
    scene.owner.patch(&editor, &json!({ "given_below": true })).await.expect(200);
    let offer = scene.invite(&head, EVE, &wiki, &["editor"]).await.expect(201);
    let more = head.patch(&path_of(&offer), &json!({ "application_roles": ["admin"] })).await;
    assert_eq!(more.reason(), "GRANT_CEILING_EXCEEDED");
    scene.owner.patch(&editor, &json!({ "given_below": false })).await.expect(200);
    assert_eq!(enrol(&scene, EVE).await, 410);
    assert_eq!(scene.people(&wiki, &scene.school, "").await, [""; 0]);

    // The invitation follows a role that is replaced, and loses its roles with its application.
    assert_eq!(scene.owner.delete(&editor).await.reason(), "ROLE_HELD");
    scene.owner.delete(&format!("{editor}?replacement=user")).await.expect(204);
    assert_eq!(head.get(&path_of(&offer)).await.expect(200)["application_roles"], json!(["user"]));
    let other = scene.register(json!({})).await;
    let moved =
        head.patch(&path_of(&offer), &json!({ "application_id": other.id })).await.expect(200);
    assert_eq!(moved["application_roles"], json!([]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_approval_gives_the_roles_only_if_the_approver_may() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let head = head_teacher(&scene).await;
    let boss = scene.platform.member(&scene.owner, &scene.trust, "boss@example.com", "admin").await;
    let policy = json!({ "invitation_policy": { "approval_required": true } });
    scene.owner.patch(&format!("/api/organisations/{}", scene.school), &policy).await.expect(200);
    let offer = scene.invite(&scene.owner, EVE, &wiki, &["admin"]).await.expect(201);
    assert_eq!(enrol(&scene, EVE).await, 200);
    let request = text(&head.get(&path_of(&offer)).await.expect(200)["access_request_id"]);
    let request = format!("/api/access-requests/{request}");
    let approval = json!({ "status": "approved" });
    assert_eq!(head.patch(&request, &approval).await.reason(), "GRANT_CEILING_EXCEEDED");
    boss.patch(&request, &approval).await.expect(200);
    assert_eq!(scene.people(&wiki, &scene.school, "").await, ["eve@example.com granted admin"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn one_list_has_members_and_invited_people_on_sqlite() {
    list_people(Scene::set().await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn one_list_has_members_and_invited_people_on_postgres() {
    list_people(Scene::on(Platform::on_postgres().await).await).await;
}

async fn list_people(mut scene: Scene) {
    let wiki = scene.register_for_ada(json!({ "assign_on_invite": true })).await;
    let other = scene.register(json!({})).await;
    scene.grant(&wiki, &scene.school, "user").await;
    let late = scene.invite(&scene.owner, "late@example.com", &wiki, &["admin"]).await.expect(201);
    scene.invite(&scene.owner, "again@example.com", &wiki, &[]).await.expect(201);
    scene.pass(Duration::days(3)).await;
    scene.invite(&scene.owner, "again@example.com", &wiki, &["editor"]).await.expect(201);
    scene.invite(&scene.owner, EVE, &wiki, &[]).await.expect(201);
    scene.invite(&scene.owner, ADA, &wiki, &["admin"]).await.expect(201);
    scene.invite(&scene.owner, "other@example.com", &other, &[]).await.expect(201);
    let all = [
        "ada@example.com granted user",
        "ada@example.com granted editor",
        "late@example.com expired admin",
        "again@example.com invited editor",
        "eve@example.com invited user",
    ];
    let everybody = "recursive=true&include_invited=true";
    assert_eq!(scene.people(&wiki, &scene.trust, everybody).await, all);
    assert_eq!(scene.people(&wiki, &scene.trust, "recursive=true").await, all[..2]);
    assert_eq!(scene.people(&wiki, &scene.trust, "include_invited=true").await, all[1..2]);
    assert_eq!(
        scene.people(&wiki, &scene.trust, &format!("{everybody}&query=lat")).await,
        all[2..3]
    );
    let path = format!(
        "/api/organisations/{}/applications/{}/access?{everybody}&page_size=3",
        scene.trust, wiki.id
    );
    let first = scene.owner.get(&path).await.expect(200);
    assert_eq!(first["access"][2]["invitation_id"], late["id"]);
    assert_eq!(first["access"][2]["organisation_display_name"], "School");
    let rest = format!("{everybody}&page_token={}", text(&first["next_page_token"]));
    assert_eq!(scene.people(&wiki, &scene.trust, &rest).await, all[3..]);

    let head = head_teacher(&scene).await;
    assert_eq!(head.get(&path).await.status, 404, "nobody reads upward");
    scene
        .owner
        .patch(&format!("/api/organisations/{}", scene.school), &json!({ "archived": true }))
        .await
        .expect(200);
    assert_eq!(scene.people(&wiki, &scene.trust, everybody).await, all[1..2]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn access_for_an_invited_person_changes_the_invitation() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({ "assign_on_invite": true })).await;
    let other = scene.register(json!({})).await;
    let approver = scene
        .platform
        .member(&scene.owner, &scene.school, "approver@example.com", "approver")
        .await;
    let id = scene.owner.invite(&scene.school, EVE, "user").await;
    let offer = format!("/api/organisation-invitations/{id}?view=full");
    let eve = text(&scene.owner.get(&offer).await.expect(200)["invitee_id"]);
    let access = |application: &str| {
        format!("/api/organisations/{}/applications/{application}/access/{eve}", scene.school)
    };
    let refused = approver.put(&access(&wiki.id), &json!({})).await;
    assert_eq!(refused.body["metadata"]["permission"], "invitations.update", "{refused:?}");
    let editor = json!({ "roles": ["editor"] });
    assert_eq!(scene.owner.put(&access(&wiki.id), &editor).await.expect(200)["status"], "invited");
    assert_eq!(scene.owner.put(&access(&other.id), &editor).await.reason(), "MEMBER_REQUIRED");
    assert_eq!(enrol(&scene, EVE).await, 303);
    assert_eq!(scene.people(&wiki, &scene.school, "").await, ["eve@example.com granted editor"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_pages_change_an_offer_and_give_nothing_before_it_is_accepted() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let submit = async |path: String, form: &[(&str, &str)]| {
        scene.owner.submit_with_cookie(&scene.owner.url(&path), form, &cookie).await.status
    };
    let without_roles =
        [("email", EVE), ("role", "user"), ("application", &wiki.id), ("for_application", "roles")];
    assert_eq!(submit(format!("/invite/{}", scene.school), &without_roles).await, 422);

    // Ada is a member, and has no access yet.
    scene.invite(&scene.owner, ADA, &wiki, &["admin", "editor"]).await.expect(201);
    let people = format!("/organisations/{}/applications/{}", scene.school, wiki.id);
    let press = |role: &str| format!("{} {} {role}", scene.school, scene.ada);
    assert_eq!(submit(people.clone(), &[("remove", &press("admin"))]).await, 303);
    assert_eq!(submit(people, &[("remove", &press("editor"))]).await, 422);
    let listed = scene.people(&wiki, &scene.school, "include_invited=true").await;
    assert_eq!(listed, ["ada@example.com invited editor"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_press_on_a_role_of_an_expired_invitation_says_what_to_do() {
    let mut scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    scene.invite(&scene.owner, ADA, &wiki, &["editor"]).await.expect(201);
    scene.pass(Duration::days(3)).await;
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let people =
        scene.owner.url(&format!("/organisations/{}/applications/{}", scene.school, wiki.id));
    let press = format!("{} {} admin", scene.school, scene.ada);
    let refused = scene.owner.submit_with_cookie(&people, &[("add", &press)], &cookie).await;
    assert!(refused.page.contains("Resend it, and then change its roles"), "{}", refused.page);
}

/// A person who already has a password gets the template for existing users.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_accepted_invitation_is_sent_again_with_the_application() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({ "initiate_login_url": "https://wiki.example/login" })).await;
    let offer = scene.invite(&scene.owner, EVE, &wiki, &["editor"]).await.expect(201);
    enrol(&scene, EVE).await;
    let reissue = format!("/api/organisation-invitations/{}/reissue", text(&offer["id"]));
    let page = format!("/organisations/{}/invitations/{}", scene.school, text(&offer["id"]));
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    assert!(scene.owner.open_with_cookie(&page, &cookie).await.contains("Resend"));
    assert_eq!(scene.owner.post(&reissue, &json!({})).await.expect(200)["status"], "accepted");
    let mail = scene.platform.nth_mail_to(EVE, 2).await;
    assert!(
        mail.contains("You already have an account")
            && mail.contains("https://wiki.example/login?iss="),
        "{mail}"
    );
    assert!(mail.contains("Your access to School") && !mail.contains("invite"), "{mail}");
    assert!(!mail.contains("works until") && !mail.contains("accept"), "{mail}");
    let eve = text(&offer["invitee_id"]);
    let access =
        format!("/api/organisations/{}/applications/{}/access/{eve}", scene.school, wiki.id);
    scene.owner.delete(&access).await.expect(204);
    let url = scene.owner.url(&page);
    let refused = scene.owner.submit_with_cookie(&url, &[("action", "remind")], &cookie).await;
    assert!(refused.page.contains("give them access"), "{}", refused.page);
    assert!(!refused.page.contains("value=\"remind\""), "{}", refused.page);
    assert_eq!(scene.owner.post(&reissue, &json!({})).await.reason(), "INVITATION_ACCEPTED");
    scene
        .owner
        .patch(&format!("/api/applications/{}", wiki.id), &json!({ "open": true }))
        .await
        .expect(200);
    scene.owner.post(&reissue, &json!({})).await.expect(200);
    let member = format!("/api/organisations/{}/members/{eve}", scene.school);
    scene.owner.delete(&member).await.expect(204);
    assert_eq!(scene.owner.post(&reissue, &json!({})).await.reason(), "INVITATION_ACCEPTED");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_file_names_roles_in_the_application() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let file = json!({
        "content": "email,application_roles\na@example.com,\"editor, admin\"\nb@example.com,\nc@example.com,king\n",
        "application_id": wiki.id,
        "application_roles": ["user"],
    });
    let import = scene
        .owner
        .post(&format!("/api/organisations/{}/invitation-imports", scene.school), &file)
        .await
        .expect(201);
    let import = format!("/api/invitation-imports/{}", text(&import["id"]));
    let reaches = async |status: &str| {
        eventually(status, async || {
            (scene.owner.get(&import).await.expect(200)["status"] == status).then_some(())
        })
        .await;
    };
    reaches("ready").await;
    scene.owner.post(&format!("{import}/start"), &json!({})).await.expect(200);
    reaches("finished").await;
    let expected = ["a@example.com invited admin editor", "b@example.com invited user"];
    assert_eq!(scene.people(&wiki, &scene.school, "include_invited=true").await, expected);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn who_has_access_to_what_is_one_page_and_one_download() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({ "display_name": "Wiki" })).await;
    scene.grant(&wiki, &scene.school, "editor").await;
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let open = async |path: &str| scene.owner.open_with_cookie(path, &cookie).await;
    let members = format!("/organisations/{}/members", scene.trust);
    let filter = format!("?below=1&application={}", wiki.id);
    assert!(!open(&format!("{members}?application={}", wiki.id)).await.contains(ADA));
    let page = open(&format!("{members}{filter}")).await;
    assert!(page.contains("One person") && page.contains(">Wiki: editor<"), "{page}");
    let file = open(&format!("{members}.csv{filter}")).await;
    let lines: Vec<_> = file.lines().collect();
    assert!(lines[0].contains(",Until,Organisation,Applications,"), "{file}");
    assert!(lines.len() == 2 && lines[1].contains(",School,Wiki: editor,"), "{file}");

    // The list of the trust changes a member of the school.
    let url = scene.owner.url(&format!("{members}{filter}"));
    let key = format!("{} {}", scene.ada, scene.school);
    let remove = format!("remove {key}");
    scene.owner.submit_with_cookie(&url, &[("row", &remove)], &cookie).await;
    assert_eq!(scene.people(&wiki, &scene.school, "").await, [""; 0]);
    scene.owner.submit_with_cookie(&url, &[("action", "restore"), ("ticked", &key)], &cookie).await;
    assert_eq!(scene.people(&wiki, &scene.school, "").await, ["ada@example.com granted editor"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn bulk_actions_change_access_and_every_list_is_exported() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    scene.grant(&wiki, &scene.school, "editor").await;
    let offer = scene.invite(&scene.owner, EVE, &wiki, &["editor"]).await.expect(201);
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let people = format!("/organisations/{}/applications/{}", scene.trust, wiki.id);
    let [ada, eve] =
        [scene.ada.clone(), text(&offer["invitee_id"])].map(|id| format!("{id} {}", scene.school));
    let press = async |button: (&str, &str)| {
        let form = [button, ("ticked", &ada), ("ticked", &eve)];
        scene.owner.submit_with_cookie(&scene.owner.url(&people), &form, &cookie).await.page
    };
    press(("give_role", "admin")).await;
    assert_eq!(
        scene.people(&wiki, &scene.school, "include_invited=true").await,
        ["ada@example.com granted admin editor", "eve@example.com invited admin editor"]
    );
    let page = press(("action", "withdraw")).await;
    assert!(page.contains("access removed") && page.contains("Only invited"), "{page}");
    assert_eq!(scene.people(&wiki, &scene.school, "").await, [""; 0]);

    scene.platform.link_mailed_to(EVE).await;
    for path in [
        format!("{people}/people.csv?role=admin"),
        format!("/organisations/{}/invitations.csv?application={}", scene.school, wiki.id),
        format!("/platform/users.csv?query={EVE}"),
        format!("/platform/deliveries.csv?recipient={EVE}"),
    ] {
        let file = scene.owner.open_with_cookie(&path, &cookie).await;
        assert!(file.lines().count() == 2 && file.contains(EVE), "{path}: {file}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_list_of_invitations_names_the_application() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({ "display_name": "Wiki" })).await;
    scene.invite(&scene.owner, EVE, &wiki, &["editor"]).await.expect(201);
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    for list in ["invitations", "invitations.csv"] {
        let path = format!("/organisations/{}/{list}", scene.school);
        let text = scene.owner.open_with_cookie(&path, &cookie).await;
        assert!(text.contains("Wiki: editor"), "{text}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_people_export_has_the_sign_ins_of_members_but_not_of_invitees() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let rival = scene.owner.create_organisation("Rival Trust", None).await;
    scene.platform.member(&scene.owner, &rival, EVE, "user").await;
    scene.grant(&wiki, &scene.school, "editor").await;
    scene.invite(&scene.owner, EVE, &wiki, &["editor"]).await.expect(201);
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let path = format!("/organisations/{}/applications/{}/people.csv", scene.trust, wiki.id);
    let file = eventually("the member's sign-in is known", async || {
        let file = scene.owner.open_with_cookie(&path, &cookie).await;
        file.contains(",active,2026-01-01,2026-01-01,Not set up").then_some(file)
    })
    .await;
    assert!(file.contains(",Date,Last sign-in,Two-step verification"), "{file}");
    assert!(file.lines().any(|it| it.contains(EVE) && it.ends_with(",,,,")), "{file}");

    let member = format!("/api/organisations/{}/members/{}", scene.school, scene.ada);
    scene.owner.patch(&member, &json!({ "status": "suspended" })).await.expect(200);
    let file = scene.owner.open_with_cookie(&path, &cookie).await;
    assert!(file.contains(",suspended,"), "{file}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_page_or_email_promises_access_that_an_invitation_does_not_give() {
    const WARNING: &str = "This invitation gives no access";
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let submit = async |path: &str, form: &[(&str, &str)]| {
        scene.owner.submit_with_cookie(&scene.owner.url(path), form, &cookie).await
    };
    let invite = format!("/invite/{}", scene.school);
    let result =
        submit(&invite, &[("email", EVE), ("role", "user"), ("application", &wiki.id)]).await;
    assert!(result.status == 201 && result.page.contains(WARNING), "{}", result.page);
    let mail = scene.platform.nth_mail_to(EVE, 1).await;
    assert!(mail.contains("to join School as Member.") && !mail.contains("Wiki"), "{mail}");
    let link = scene.platform.link_mailed_to(EVE).await;
    assert!(!scene.owner.open(&link).await.1.contains("Wiki"));

    // Neither a pending invitee nor a member is invited again.
    for (email, heading, warning) in [
        (EVE, "Invited before", WARNING),
        (ADA, "Already members with this role", "given them no access"),
    ] {
        let form = [("email", email), ("role", "user"), ("application", &wiki.id)];
        let page = submit(&invite, &form).await.page;
        assert!(page.contains(heading) && page.contains(warning), "{page}");
    }

    // The inviter adds the role, and resends the invitation.
    let list =
        format!("/api/organisation-invitations?organisation_id={}&email={EVE}", scene.school);
    let id = text(&scene.owner.get(&list).await.expect(200)["invitations"][0]["id"]);
    let page = format!("/organisations/{}/invitations/{id}", scene.school);
    assert!(scene.owner.open_with_cookie(&page, &cookie).await.contains(WARNING));
    let entry = format!("{} user", wiki.id);
    let change = [("role", "user"), ("before.application", &wiki.id), ("application", &entry)];
    assert_eq!(submit(&format!("{page}/change"), &change).await.status, 303);
    let shown = scene.owner.open_with_cookie(&page, &cookie).await;
    assert!(!shown.contains(WARNING) && shown.contains("Wiki (User)"), "{shown}");
    assert!(
        scene.owner.open(&link).await.1.contains("Wiki</strong>, you get the role <strong>User<")
    );
    let reissue = format!("/api/organisation-invitations/{id}/reissue");
    scene.owner.post(&reissue, &json!({})).await.expect(200);
    assert!(scene.platform.nth_mail_to(EVE, 2).await.contains("to Wiki as User"));

    // A member gets the role at once, and only once.
    let member = [("email", ADA), ("role", "user"), ("application", &entry)];
    let changed = format!("/members/{}", scene.ada);
    let result = submit(&invite, &member).await.page;
    assert!(result.contains(&changed) && result.contains("now have access to Wiki"), "{result}");
    assert!(!submit(&invite, &member).await.page.contains(&changed));
    assert_eq!(scene.people(&wiki, &scene.school, "").await, ["ada@example.com granted user"]);

    // The same holds for a role that the application would assign anyway.
    let assigned = scene.register(json!({ "assign_on_invite": true })).await;
    let entry = format!("{} user", assigned.id);
    let member = [("email", ADA), ("role", "user"), ("application", &entry)];
    assert!(submit(&invite, &member).await.page.contains("now have access to Wiki"));
    assert!(submit(&invite, &member).await.page.contains("Already members with this role"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_sign_in_asks_to_accept_an_invitation_only_if_that_gives_access() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let offer = scene.invite(&scene.owner, ADA, &wiki, &[]).await.expect(201);
    let sign_in = request(&wiki, "scope=openid");
    assert!(scene.open(&sign_in).await.body.contains("You have no access"));
    scene
        .owner
        .patch(&path_of(&offer), &json!({ "application_roles": ["user"] }))
        .await
        .expect(200);
    assert!(scene.open(&sign_in).await.body.contains("Accept your invitation to continue"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_list_says_what_keeps_a_member_out() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    scene.grant(&wiki, &scene.school, "editor").await;
    let cookie = scene.owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let path = format!("/organisations/{}/applications/{}", scene.trust, wiki.id);
    let open = async || scene.owner.open_with_cookie(&path, &cookie).await;
    assert!(!open().await.contains("cannot use it now"));

    let member = format!("/api/organisations/{}/members/{}", scene.school, scene.ada);
    for (change, diagnosis) in [
        (json!({ "valid_from": "2099-01-01T12:00:00Z" }), "School starts on 1 January 2099"),
        (json!({ "status": "suspended" }), "School is suspended"),
    ] {
        scene.owner.patch(&member, &change).await.expect(200);
        let page = open().await;
        assert!(page.contains("cannot use it now") && page.contains(diagnosis), "{page}");
    }
    let account = format!("/api/users/{}", scene.ada);
    scene.owner.patch(&account, &json!({ "status": "suspended" })).await.expect(200);
    eventually("the account's suspension shows", async || {
        open().await.contains("The account is suspended").then_some(())
    })
    .await;
}
