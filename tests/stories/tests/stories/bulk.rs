//! Existing members get an application, many at once.

use serde_json::json;
use stories::{Client, Crowd, OWNER, PASSWORD, Platform};

use crate::openid::scene::{ADA, Scene, text};

const ALL: [(&str, &str); 2] = [("all", "1"), ("matches", "all")];

/// The owner's browser.
struct Console<'a> {
    client: &'a Client,
    cookie: String,
}

impl<'a> Console<'a> {
    async fn of(client: &'a Client) -> Self {
        Self { client, cookie: client.sign_in_at_the_page(OWNER, PASSWORD).await }
    }

    async fn open(&self, path: &str) -> String {
        self.client.open_with_cookie(path, &self.cookie).await
    }

    /// Returns the target of the redirect, or else the page.
    async fn submit(&self, path: &str, form: &[(&str, &str)]) -> String {
        let url = self.client.url(path);
        let answer = self.client.submit_with_cookie(&url, form, &self.cookie).await;
        assert!(answer.status < 500, "{answer:?}");
        answer.location.unwrap_or(answer.page)
    }

    /// Acts on all matches, and continues as the pages offer. Returns the last page.
    async fn submit_for_all(&self, path: &str, form: &[(&str, &str)]) -> String {
        let mut page = self.submit(path, &[&ALL[..], form].concat()).await;
        let mut steps = 1;
        while let Some((_, rest)) = page.split_once("<form class=\"answers\"") {
            let inputs = rest.split_once("</form>").expect("its end").0.split(" name=\"").skip(1);
            let fields = inputs.filter_map(|it| it.split_once("\">")?.0.split_once("\" value=\""));
            let next = self.submit(path, &fields.collect::<Vec<_>>()).await;
            page = next;
            steps += 1;
            assert!(steps <= 11, "{page}");
        }
        page
    }
}

#[track_caller]
fn says(page: &str, words: &str) {
    assert!(page.contains(words), "no {words:?} in {page}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_bulk_grant_keeps_roles_and_names_only_the_exceptions() {
    let scene = Scene::set().await;
    let wiki = scene.register_for_ada(json!({ "for_organisations_below": false })).await;
    scene.owner.add_service_accounts(&scene.trust, 4).await;
    let console = Console::of(&scene.owner).await;
    let members = format!("/organisations/{}/members?below=1", scene.trust);
    says(&console.submit(&members, &[("application", &wiki.id)]).await, "Tick at least one");
    let form = [ALL[0], ALL[1], ("application", &wiki.id), ("grant", "admin")];
    for _ in 0..2 {
        let page = console.submit(&members, &form).await;
        says(&page, "5 people:</strong> access granted.</span>");
        says(&page, "Ada Lovelace:</strong> Their organisation cannot use this application.");
        assert_eq!(page.matches("</span> <span><strong>").count(), 2);
    }
    let ada = scene.people(&wiki, &scene.trust, "query=ada@").await;
    assert_eq!(ada, ["ada@example.com granted admin editor"]);
    let others = format!("/organisations/{}/applications/{}?without=1", scene.trust, wiki.id);
    assert!(!console.open(&others).await.contains(ADA));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn an_application_finds_and_admits_members_of_sub_organisations() {
    let scene = Scene::on(Platform::on_postgres().await).await;
    let wiki = scene.register_for_ada(json!({})).await;
    let jobs = scene.owner.add_service_accounts(&scene.school, 30).await;
    let console = Console::of(&scene.owner).await;
    let people = format!("/organisations/{}/applications/{}", scene.trust, wiki.id);
    let page = console.open(&format!("{people}?query=ada@")).await;
    let ada = format!("{} {}", scene.ada, scene.school);
    says(&page, &format!("name=\"give\" value=\"{ada}\""));
    assert_eq!(page.matches("name=\"give\"").count(), 1, "she has access at the trust");
    says(&console.submit(&people, &[("give", &ada)]).await, &scene.school);

    // Unticking her at the trust also leaves out her row at the school.
    let at_trust = format!("{} {}", scene.ada, scene.trust);
    let form = [("action", "withdraw"), ("listed", &at_trust)];
    console.submit_for_all(&people, &form).await;
    assert_eq!(scene.people(&wiki, &scene.school, "").await, ["ada@example.com granted user"]);

    let unticked = format!("{} {}", jobs[3], scene.school);
    let form = [("grant", "editor"), ("listed", &unticked)];
    console.submit_for_all(&format!("{people}?without=1&query=job"), &form).await;
    assert_eq!(scene.people(&wiki, &scene.school, "role=editor").await.len(), 29);
    console.submit_for_all(&format!("{people}?role=editor"), &[("action", "withdraw")]).await;
    assert_eq!(scene.people(&wiki, &scene.school, "").await, ["ada@example.com granted user"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_action_for_all_matches_stops_at_its_limit_and_continues() {
    let scene = Scene::set().await;
    let jobs = scene.owner.add_service_accounts(&scene.school, 106).await;
    let console = Console::of(&scene.owner).await;
    let members = format!("/organisations/{}/members?query=job", scene.school);
    // The button of a row is for that row, whatever is ticked.
    console.submit_for_all(&members, &[("row", &format!("remove {}", jobs[0]))]).await;
    let form = [("action", "remove"), ("listed", &jobs[104]), ("confirmed", "1")];
    let question = console.submit(&members, &[ALL[0], ALL[1], form[0], form[1]]).await;
    says(&question, "Remove the members on all pages?");
    let last = console.submit_for_all(&members, &form).await;
    says(&last, "?state=removed&amp;below=1");
    assert!(!last.contains("value=\"restore\""), "it would undo only the last step");
    let page = console.open(&format!("/organisations/{}/members", scene.school)).await;
    assert_eq!(Vec::from_iter(jobs.iter().filter(|id| page.contains(*id))), [&jobs[104]]);
    says(&page, ADA);

    let removed = format!("/organisations/{}/members?state=removed&below=1", scene.trust);
    let page = console.open(&removed).await;
    says(&page, "100 removals on this page");
    says(&page, "&amp;page_token=");
    console.submit(&removed, &[("undo", &format!("{} {}", jobs[0], scene.school))]).await;
    let restore = format!("/api/organisations/{}/members/{}/restore", scene.school, jobs[1]);
    scene.owner.post(&restore, &json!({})).await.expect(200);
    let list = format!("/api/organisations/{}/removed-members?recursive=true", scene.trust);
    let token = text(&scene.owner.get(&list).await.expect(200)["next_page_token"]);
    says(&console.open(&format!("{removed}&page_token={token}")).await, "3 removals on this page");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn all_matching_invitations_are_revoked() {
    let platform = Platform::on_sqlite().await;
    let crowd = Crowd::new(&platform, "school", 30).await;
    crowd.import().await;
    let owner = platform.owner().await;
    let other = owner.invite(&crowd.organisation, ADA, "user").await;
    let console = Console::of(&owner).await;
    let list = format!("/organisations/{}/invitations?query=p000", crowd.organisation);
    says(&console.open(&list).await, &crowd.emails[0]);
    console.submit_for_all(&list, &[("action", "revoke")]).await;
    assert!(!console.open(&list).await.contains("name=\"ticked\""));
    assert_eq!(owner.state_of(&other).await, "pending");

    let annex = owner.create_organisation("Annex", Some(&crowd.organisation)).await;
    let mut ids = Vec::new();
    for n in 0..4 {
        let email = format!("twice{n}@hillside.northfield.example.com");
        ids.push(owner.invite(&crowd.organisation, &email, "user").await);
        ids.push(owner.invite(&annex, &email, "user").await);
    }
    says(&console.open("/search?query=twice").await, "twice0@<wbr>hillside.<wbr>");
    let mut form = vec![("action", "revoke")];
    form.extend(ids.iter().map(|id| ("ticked", id.as_str())));
    says(&console.submit(&list, &form).await, "4 people:</strong> revoked.");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn access_that_needs_an_approval_is_requested_on_every_page() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let boss = scene.platform.member(&scene.owner, &scene.trust, "boss@example.com", "admin").await;
    let school = format!("/organisations/{}", scene.school);
    let policy = json!({ "invitation_policy": { "approval_required": true } });
    scene.owner.patch(&format!("/api{school}"), &policy).await.expect(200);
    let console = Console::of(&scene.owner).await;
    let people = format!("{school}/applications/{}", wiki.id);
    let access = format!("{people}/members/{}", scene.ada);
    let person = format!("{school}/members/{}", scene.ada);
    for path in [&format!("{school}/members"), &format!("{people}?query=ada"), &access, &person] {
        let page = console.open(path).await;
        assert!(page.contains("Request access") && !page.contains("Grant access"), "{page}");
    }
    let approval = json!({ "status": "approved" });
    let request = format!("/api{}", console.submit(&people, &[("give", &scene.ada)]).await);
    assert_eq!(scene.owner.patch(&request, &approval).await.reason(), "OWN_REQUEST");
    assert_eq!(scene.people(&wiki, &scene.school, "").await, [""; 0]);
    boss.patch(&request, &approval).await.expect(200);

    let form = [("held", "user"), ("role", "editor"), ("role", "user")];
    says(&console.submit(&access, &form[..2]).await, "one new role at a time");
    let request = format!("/api{}", console.submit(&access, &form).await);
    boss.patch(&request, &approval).await.expect(200);

    // The trust itself requires no approval.
    let members = format!("/organisations/{}/members?below=1&query=ada@", scene.trust);
    let form = [ALL[0], ALL[1], ("application", &wiki.id), ("grant", "admin")];
    says(&console.submit(&members, &form).await, "approval requested");
    says(&console.submit(&members, &form).await, "already awaits approval");
    assert_eq!(scene.people(&wiki, &scene.trust, "").await, ["ada@example.com granted admin"]);
    assert_eq!(
        scene.people(&wiki, &scene.school, "").await,
        ["ada@example.com granted editor user"]
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn only_access_that_the_proposer_could_grant_can_be_proposed() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let head =
        scene.platform.member(&scene.owner, &scene.school, "head@example.com", "admin").await;
    let ada = scene.owner.sign_in(ADA, PASSWORD).await;
    let propose = async |by: &Client, member: &str, role: &str| {
        let body = json!({ "organisation_id": scene.school, "application_id": wiki.id, "member_id": member, "role": role });
        by.post("/api/access-requests", &body).await
    };
    let stranger = &scene.trust;
    assert_eq!(propose(&ada, stranger, "").await.reason(), "PERMISSION_MISSING");
    assert_eq!(propose(&head, stranger, "").await.reason(), "MEMBERSHIP_NOT_FOUND");
    assert_eq!(propose(&head, &scene.ada, "admin").await.reason(), "GRANT_CEILING_EXCEEDED");
    let request = text(&propose(&head, &scene.ada, "").await.expect(201)["id"]);

    let member = format!("/api/organisations/{}/members/{}", scene.school, scene.ada);
    head.delete(&member).await.expect(204);
    let request = head.get(&format!("/api/access-requests/{request}")).await.expect(200);
    assert_eq!(request["status"], "withdrawn");
}
