//! A leaver leaves the whole trust, a member moves, and the invitations that they have sent are taken over.

use serde_json::json;
use stories::{Client, OWNER, PASSWORD, Platform};

use crate::openid::scene::text;

const REMOVE_ALL: &str = "Remove from all of Northfield Trust";
const TAKE_OVER: &str = "Take over invitations</button>";

/// Mary administers Hillside and Oakwood, and has invited one person to each.
struct Scene {
    platform: Platform,
    owner: Client,
    cookie: String,
    trust: String,
    hill: String,
    nursery: String,
    mary: String,
}

impl Scene {
    async fn set() -> Self {
        let platform = Platform::on_sqlite().await;
        let owner = platform.owner().await;
        let trust = owner.create_organisation("Northfield Trust", None).await;
        let hill = owner.create_organisation("Hillside", Some(&trust)).await;
        let oak = owner.create_organisation("Oakwood", Some(&trust)).await;
        let nursery = owner.create_organisation("Nursery", Some(&trust)).await;
        let client = platform.member(&owner, &hill, "mary@example.com", "admin").await;
        let mary = text(&client.get("/api/me").await.expect(200)["id"]);
        let body = json!({ "user_id": mary, "roles": ["admin"] });
        owner.post(&format!("/api/organisations/{oak}/members"), &body).await.expect(201);
        client.invite(&hill, "ada@example.com", "user").await;
        client.invite(&oak, "bob@example.com", "user").await;
        let cookie = platform.anonymous().sign_in_at_the_page(OWNER, PASSWORD).await;
        Self { platform, owner, cookie, trust, hill, nursery, mary }
    }

    fn page_of_mary(&self) -> String {
        format!("/organisations/{}/members/{}", self.hill, self.mary)
    }

    async fn open(&self, path: &str) -> String {
        self.platform.anonymous().open_with_cookie(path, &self.cookie).await
    }

    async fn post(&self, path: &str, fields: &[(&str, &str)]) -> String {
        let browser = self.platform.anonymous();
        browser.submit_with_cookie(&browser.url(path), fields, &self.cookie).await.page
    }

    /// Sends the form that contains these words, with its hidden fields and one more.
    async fn press(&self, page: &str, words: &str, field: (&str, &str)) -> String {
        let mut forms = page.split("<form").skip(1).filter_map(|it| it.split("</form>").next());
        let form = forms.find(|it| it.contains(words)).unwrap_or_else(|| panic!("{words}: {page}"));
        let hidden = form.split("<input type=\"hidden\"").skip(1);
        let mut fields =
            Vec::from_iter(hidden.map(|it| (attribute(it, "name"), attribute(it, "value"))));
        fields.push(field);
        self.post(attribute(form, "action"), &fields).await
    }
}

fn attribute<'a>(markup: &'a str, name: &str) -> &'a str {
    let (_, rest) = markup.split_once(&format!(" {name}=\"")).expect(name);
    rest.split('"').next().expect(name)
}

#[track_caller]
fn says(page: &str, phrases: &[&str]) {
    for phrase in phrases {
        assert!(page.contains(phrase), "{phrase}: {page}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leaver_leaves_the_whole_trust_and_their_links_are_taken_over() {
    let scene = Scene::set().await;
    let Scene { platform, owner, .. } = &scene;
    let link = platform.link_mailed_to("bob@example.com").await;
    let way_back = owner.invite(&scene.nursery, "mary@example.com", "admin").await;
    platform.member(owner, &scene.hill, "head@example.com", "admin").await;
    let head = platform.anonymous().sign_in_at_the_page("head@example.com", PASSWORD).await;
    let page = platform.anonymous().open_with_cookie(&scene.page_of_mary(), &head).await;
    says(&page, &["One invitation from this person is pending"]);
    for hidden in ["Oakwood", "Nursery", "Remove from all"] {
        assert!(!page.contains(hidden), "{hidden}: {page}");
    }

    let page = scene.open(&scene.page_of_mary()).await;
    let other = format!("{}\">Oakwood</a>", scene.mary);
    says(&page, &[&other, "is invited to: Nursery, Oakwood.", "2 invitations from this person"]);
    let page = scene.press(&page, REMOVE_ALL, ("action", "remove")).await;
    says(&page, &["(Hillside)", "(Oakwood)", "2 invitations no longer work"]);
    assert!(page.contains("head@example.com"), "the list includes the schools: {page}");
    assert_eq!(owner.state_of(&way_back).await, "revoked");
    assert_eq!(platform.anonymous().open(&link).await.0, 410);
    says(&scene.press(&page, TAKE_OVER, ("action", "")).await, &["2 invitations work again"]);
    assert_eq!(platform.anonymous().open(&link).await.0, 200);

    let removed = format!("/organisations/{}/members?state=removed&below=1", scene.trust);
    says(&scene.open(&removed).await, &[" (Hillside)\">", " (Oakwood)\">"]);
    // She was no member of the trust itself, so there is nothing to undo there.
    let page = scene.press(&page, "Undo</button>", ("action", "restore")).await;
    assert!(!page.contains("can no longer be undone"), "{page}");
    says(&scene.open(&scene.page_of_mary()).await, &[&other]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_invitee_and_the_member_of_a_closed_school_leave_the_whole_trust() {
    let scene = Scene::set().await;
    let Scene { owner, hill, nursery, mary, .. } = &scene;
    let first = owner.invite(hill, "eve@example.com", "user").await;
    let second = owner.invite(nursery, "eve@example.com", "admin").await;
    let page = scene.open(&format!("/organisations/{hill}/invitations/{first}")).await;
    let page = scene.press(&page, REMOVE_ALL, ("action", "remove")).await;
    says(&page, &["2 pending invitations were revoked"]);
    assert!(!page.contains("can be undone") && !page.contains("Undo</button>"), "{page}");
    assert_eq!(owner.state_of(&second).await, "revoked");

    let school = format!("/api/organisations/{hill}");
    owner.patch(&school, &json!({ "archived": true })).await.expect(200);
    let page = scene.open(&scene.page_of_mary()).await;
    scene.press(&page, "Remove now", ("action", "remove")).await;
    owner.patch(&school, &json!({ "archived": false })).await.expect(200);
    owner.get(&format!("{school}/members/{mary}")).await.expect(404);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_list_and_the_overview_say_what_leavers_leave_behind() {
    let scene = Scene::set().await;
    let overview = format!("/organisations/{}", scene.trust);
    let head = scene.platform.member(&scene.owner, &scene.hill, "head@example.com", "admin").await;
    head.invite(&scene.hill, "eve@example.com", "user").await;
    let head = text(&head.get("/api/me").await.expect(200)["id"]);
    assert!(!scene.open(&overview).await.contains(TAKE_OVER));

    let form = [("action", "remove"), ("ticked", &scene.mary), ("ticked", &head)];
    let page = scene.post(&format!("/organisations/{}/members", scene.hill), &form).await;
    says(&page, &["still a member of: Oakwood.", "2 invitations no longer work"]);
    let page = scene.press(&page, REMOVE_ALL, ("action", "remove")).await;
    says(&scene.open(&overview).await, &["3 invitations no longer work"]);
    // Home counts them once for an administrator of both the trust and a school.
    let deputy =
        scene.platform.member(&scene.owner, &scene.trust, "deputy@example.com", "admin").await;
    let id = text(&deputy.get("/api/me").await.expect(200)["id"]);
    let members = format!("/api/organisations/{}/members", scene.hill);
    scene.owner.post(&members, &json!({ "user_id": id, "roles": ["admin"] })).await.expect(201);
    let cookie = deputy.sign_in_at_the_page("deputy@example.com", PASSWORD).await;
    let home = deputy.open_with_cookie("/", &cookie).await;
    says(&home, &["3 invitations no longer work"]);
    assert_eq!(home.matches("no longer work").count(), 1, "{home}");
    // This button takes over only Mary's.
    says(&scene.press(&page, TAKE_OVER, ("action", "")).await, &["2 invitations work again"]);
    let query = format!("organisation_id={}&recursive=true", scene.trust);
    let counted = scene.owner.get(&format!("/api/organisation-invitations/orphaned?{query}")).await;
    assert_eq!(counted.expect(200)["takeable"], 1);
    let page = scene.open(&overview).await;
    says(&scene.press(&page, TAKE_OVER, ("action", "")).await, &["One invitation works again"]);
    assert!(!scene.open(&overview).await.contains(TAKE_OVER));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn privileged_invitations_are_taken_over_only_if_ticked() {
    let scene = Scene::set().await;
    let Scene { platform, owner, trust, hill, .. } = &scene;
    let head = platform.member(owner, trust, "head@example.com", "admin").await;
    // The demotion would revoke an invitation of theirs to a higher role.
    let own = head.invite(hill, "head@example.com", "user").await;
    let private = head.invite(hill, "private@example.com", "admin").await;
    let deputy = head.invite(hill, "deputy@example.com", "admin").await;
    let bursar = head.invite(hill, "bursar@example.com", "approver").await;
    let teacher = head.invite(hill, "teacher@example.com", "user").await;
    let head = text(&head.get("/api/me").await.expect(200)["id"]);
    let demotion = json!({ "roles": ["user"] });
    owner.patch(&format!("/api/organisations/{trust}/members/{head}"), &demotion).await.expect(200);

    let page = scene.open(&format!("/organisations/{trust}")).await;
    let unticked = |id: &str| format!("name=\"privileged\" value=\"{id}\">");
    says(&page, &["3 invitations offer more", "private@example.com", &unticked(&private)]);
    for id in [&own, &teacher] {
        assert!(!page.contains(&unticked(id)), "{page}");
    }
    let page = scene.press(&page, TAKE_OVER, ("privileged", &deputy)).await;
    says(&page, &["2 invitations work again", &unticked(&private)]);
    let page = scene.open(&format!("/organisations/{hill}/invitations/{own}")).await;
    says(&page, &["cannot be resent or taken over"]);

    let path = format!(
        "/api/organisation-invitations/take-over?organisation_id={hill}&privileged_ids={own},{bursar}"
    );
    let answer = owner.post(&path, &json!({})).await.expect(200);
    assert_eq!(answer, json!({ "taken_over": 1, "skipped": 1, "left": 1 }));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_list_offers_only_what_a_row_allows() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("Trust", None).await;
    platform.member(&owner, &root, "head@example.com", "admin").await;
    let mary = platform.member(&owner, &root, "mary@example.com", "user").await;
    let mary = text(&mary.get("/api/me").await.expect(200)["id"]);
    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page("head@example.com", PASSWORD).await;
    let list = format!("/organisations/{root}/members");
    let page = browser.open_with_cookie(&list, &cookie).await;
    assert!(page.contains("Grant role") && !page.contains("Remove role"), "{page}");

    let membership = format!("/api{list}/{mary}");
    owner.patch(&membership, &json!({ "roles": ["owner"] })).await.expect(200);
    owner.delete(&membership).await.expect(204);
    let page = browser.open_with_cookie(&format!("{list}?state=removed"), &cookie).await;
    says(&page, &["you lack the rights to undo"]);
    assert!(!page.contains(">Undo<"), "{page}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_organisation_moves_only_with_a_possible_parent() {
    let platform = Platform::up(&[("USHER_ORGANISATION_DEPTH", "3")]).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("Trust", None).await;
    let school = owner.create_organisation("Hillside", Some(&root)).await;
    platform.member(&owner, &root, "head@example.com", "owner").await;
    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page("head@example.com", PASSWORD).await;
    let settings = format!("/organisations/{school}/settings");
    let page = browser.open_with_cookie(&settings, &cookie).await;
    assert!(!page.contains("settings/move"), "{page}");
    owner.create_organisation("North", Some(&root)).await;
    says(&browser.open_with_cookie(&settings, &cookie).await, &["Move this organisation"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_moves_in_one_step_on_the_page_and_over_rest() {
    let scene = Scene::set().await;
    let path = format!("{}/move", scene.page_of_mary());
    let require_approval = async |id: &str, is_required: bool| {
        let policy = json!({ "invitation_policy": { "approval_required": is_required } });
        scene.owner.patch(&format!("/api/organisations/{id}"), &policy).await.expect(200);
    };
    require_approval(&scene.trust, true).await;
    assert!(!scene.open(&scene.page_of_mary()).await.contains(&path));
    let page = scene.open(&path).await;
    says(&page, &["Not possible at the moment", "Nursery"]);
    assert!(!page.contains("Move now"), "{page}");
    let members = format!("/organisations/{}/members", scene.hill);
    assert!(!scene.open(&members).await.contains("give-admin"));
    require_approval(&scene.trust, false).await;
    says(&scene.open(&members).await, &["give-admin"]);
    says(&scene.open(&scene.page_of_mary()).await, &[&path]);
    let page = scene.press(&scene.open(&path).await, "Move now", ("to", "")).await;
    says(&page, &["Choose the new organisation.", &format!("value=\"{}\"", scene.nursery)]);
    let page = scene.press(&page, "Move now", ("to", &scene.nursery)).await;
    says(&page, &["moved to Nursery.", "One invitation no longer works"]);
    let why =
        format!("/api/access-explanation?user_id={}&organisation_id={}", scene.mary, scene.trust);
    let why = scene.owner.get(&why).await.expect(200).to_string();
    assert!(!why.contains("membership_ended"), "{why}");

    let member = format!("/api/organisations/{}/members/{}", scene.nursery, scene.mary);
    let body = json!({ "new_organisation_id": scene.hill });
    let moved = scene.owner.post(&format!("{member}/move"), &body).await.expect(200);
    assert_eq!(
        (&moved["organisation_id"], &moved["roles"]),
        (&json!(scene.hill), &json!(["admin"]))
    );
    scene.owner.get(&member).await.expect(404);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_members_page_names_the_applications_missing_at_other_schools() {
    let scene = Scene::set().await;
    let Scene { owner, trust, nursery, mary, .. } = &scene;
    let register = async |at: &str, name: &str| {
        let body = json!({ "display_name": name, "redirect_urls": ["https://app.example/"] });
        let created = owner.post(&format!("/api/organisations/{at}/applications"), &body).await;
        text(&created.expect(201)["application"]["id"])
    };
    let body = json!({ "user_id": mary, "roles": ["user"] });
    owner.post(&format!("/api/organisations/{nursery}/members"), &body).await.expect(201);
    let wiki = register(trust, "Wiki").await;
    register(nursery, "Meals").await;
    says(&scene.open(&scene.page_of_mary()).await, &["No access to Wiki, Meals"]);

    let access = format!("/api/organisations/{nursery}/applications/{wiki}/access/{mary}");
    owner.put(&access, &json!({})).await.expect(200);
    says(&scene.open(&scene.page_of_mary()).await, &["No access to Meals."]);
}
