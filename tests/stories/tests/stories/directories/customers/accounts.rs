//! A customer's provider gets no account that is in use elsewhere without its holder.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};

use super::*;

const OUTSIDER: &str = "outsider@staff.example";
const BOTH: &str = "both@staff.example";
const STAFF: &str = "operator@staff.example";
const CONSENT: [(&str, &str); 2] = [("answer", "consent"), ("next", "/account")];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn its_manager_tries_everything_and_gets_only_the_accounts_of_its_root() {
    let customer = Customer::on(Platform::embedded_on_postgres).await;
    let Customer { scene, it, elsewhere, .. } = &customer;
    let own = customer.person(GRACE, &[&scene.trust]).await;
    let outsider = customer.person(OUTSIDER, &[elsewhere]).await;
    let both = customer.person(BOTH, &[elsewhere, &scene.trust]).await;
    let staff = scene.platform.member(&scene.owner, PLATFORM, STAFF, "auditor").await;
    let staff = text(&staff.get("/api/me").await.expect(200)["id"]);
    let invitation = scene.owner.invite(elsewhere, "invitee@staff.example", "user").await;
    let (path, scim) = customer.connect().await;

    // Staff see every account, so the manager could have guessed no better than this.
    let vouchable = format!("{path}/vouchable-accounts");
    let listed = it.get(&vouchable).await.expect(200)["accounts"].clone();
    assert!(listed[0]["account"]["id"] == own && listed[1].is_null(), "{listed}");
    let first = it.get(&format!("{vouchable}?page_size=1")).await.expect(200);
    let second = format!("{vouchable}?page_size=1&page_token={}", text(&first["next_page_token"]));
    let token = text(&it.get(&second).await.expect(200)["next_page_token"]);
    let place = URL_SAFE_NO_PAD.decode(token).expect("base64");
    assert!(kernel::Uuid::from_slice(&place).is_err(), "the token is an account's ID");
    let all = scene.owner.get(&vouchable).await.expect(200)["accounts"].clone();
    let vouch = |row: &Value| json!({"user_id": row["account"]["id"], "etag": row["etag"]});
    let vouches = Vec::from_iter(all.as_array().expect("rows").iter().map(vouch));
    it.post(&format!("{path}/vouches"), &json!({"vouches": vouches})).await.expect(200);
    assert!(customer.by_sso(GRACE, "/account").await.0.is_signed_in().await);

    for email in [OUTSIDER, BOTH, STAFF, "invitee@staff.example"] {
        let user = scim.create_user(email, "Renamed").await;
        if !email.starts_with("invitee") {
            let (mut browser, _) = customer.by_sso(email, "/account").await;
            browser.submit("/second-factor", &CONSENT).await;
            browser.submit("/second-factor", &[("answer", "cannot-prove")]).await;
            assert!(!browser.is_signed_in().await, "{email}");
        }
        scim.set_active(&user, false).await;
    }
    let conflicts = format!("{path}/conflicts");
    let shown = it.get(&conflicts).await.expect(200).to_string();
    assert!(!shown.contains("Lovelace") && !shown.contains(&outsider), "{shown}");
    let open = scene.owner.get(&conflicts).await.expect(200)["conflicts"].clone();
    assert!(open[0].is_object());
    for conflict in open.as_array().expect("conflicts") {
        for decision in ["same_person", "different_person"] {
            let resolve = format!("/api/directory-conflicts/{}/resolve", text(&conflict["id"]));
            assert_ne!(it.post(&resolve, &json!({"decision": decision})).await.status, 204);
        }
    }

    // The deactivation counts in the root alone.
    let is_suspended = async |place: &str| {
        customer.membership(place, &both).await.expect("a member")["status"] == "suspended"
    };
    eventually("the suspension", async || is_suspended(&scene.trust).await.then_some(())).await;
    assert!(!is_suspended(elsewhere).await);
    for (email, id) in [(OUTSIDER, &outsider), (BOTH, &both), (STAFF, &staff)] {
        assert_eq!(customer.user(id).await["display_name"], "Ada Lovelace");
        assert!(customer.has_password(email).await, "{email}");
    }
    assert_eq!(scene.owner.state_of(&invitation).await, "pending");
    let link = scene.platform.link_mailed_to("invitee@staff.example").await;
    assert_eq!(scene.platform.anonymous().enrol(&link, "Ida", PASSWORD).await.0, 200);

    // An account that it has bound gets no role at the platform.
    let member = json!({"user_id": own, "roles": ["auditor"]});
    let refused =
        scene.owner.post(&format!("/api/organisations/{PLATFORM}/members"), &member).await;
    assert_eq!(refused.reason(), "ACCOUNT_MANAGED_BY_ROOT");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_who_also_belong_elsewhere_agree_or_leave() {
    let customer = Customer::set().await;
    let Customer { scene, head, elsewhere, .. } = &customer;
    let grace = customer.person(GRACE, &[elsewhere, &scene.school]).await;
    let both = customer.person(BOTH, &[elsewhere, &scene.school]).await;
    customer.person(OUTSIDER, &[elsewhere]).await;
    let staff = scene.platform.member(&scene.owner, PLATFORM, STAFF, "auditor").await;
    let (path, scim) = customer.connect().await;

    let (mut browser, page) = customer.by_sso(GRACE, "/account").await;
    assert_says(&page, 200, PROOF);
    assert!(!page.body.contains("Elsewhere"));
    let asked = browser.prove_with_password().await;
    assert_says(&asked, 200, "Elsewhere");
    assert!(!asked.body.contains("leave-root") && customer.has_password(GRACE).await);
    assert_says(&browser.submit("/second-factor", &CONSENT).await, 200, "Your account</h1>");
    assert!(!customer.has_password(GRACE).await);
    // Her account is bound and in use now, so a deactivation suspends all of it.
    let user = scim.create_user(GRACE, "Grace Hopper").await;
    // Her next sign-in binds the SCIM user too.
    assert!(customer.by_sso(GRACE, "/account").await.0.is_signed_in().await);
    scim.set_active(&user, false).await;
    assert_eq!(customer.user(&grace).await["status"], "suspended");
    // Staff give it back for her other work, and she stays a leaver here.
    scene.owner.delete(&format!("/api/users/{grace}/directory")).await.expect(204);
    let resumed = json!({"status": "active"});
    scene.owner.patch(&format!("/api/users/{grace}"), &resumed).await.expect(200);
    customer.wait_until_only_elsewhere(&scene.school, &grace).await;

    // Staff look like any outsider, but not even their own proof binds the account.
    let (mut browser, page) = customer.by_sso(STAFF, "/account").await;
    assert_says(&page, 200, PROOF);
    browser.prove_with_password().await;
    assert_says(&browser.submit("/second-factor", &CONSENT).await, 409, "a role at the platform");
    assert!(!browser.is_signed_in().await && customer.has_password(STAFF).await);
    let staff = text(&staff.get("/api/me").await.expect(200)["id"]);
    stories::vouch_for(&scene.platform, path.rsplit('/').next().expect("an id"), &staff).await;
    assert!(!customer.by_sso(STAFF, "/account").await.0.is_signed_in().await);

    let policy = json!({"sign_in_policy": {"password_accounts": "refused"}});
    head.patch(&format!("/api/organisations/{}", scene.school), &policy).await.expect(200);
    assert!(!customer.has_password(BOTH).await && customer.has_password(OUTSIDER).await);
    assert_says(
        &customer.by_sso(BOTH, "/account").await.0.prove_with_password().await,
        200,
        "leave-root",
    );
    // The provider may not know her. Her password then gives no session, but lets her leave.
    let mut browser = Browser::of(scene);
    assert_says(&browser.sign_in_with_password(BOTH).await, 200, "leave-root");
    browser.submit("/second-factor", &CONSENT).await;
    assert!(!browser.is_signed_in().await);
    assert_says(
        &browser.submit("/second-factor", &[("answer", "leave-root")]).await,
        200,
        "You have left",
    );
    assert_eq!(customer.membership(&scene.school, &both).await, None);
    assert!(
        customer.membership(elsewhere, &both).await.is_some() && customer.has_password(BOTH).await
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_outsider_keeps_their_ways_and_only_the_roots_applications_register() {
    let customer = Customer::set().await;
    let Customer { scene, elsewhere, .. } = &customer;
    let outsider = scene.platform.member(&scene.owner, elsewhere, OUTSIDER, "user").await;
    customer.connect().await;
    customer.wait_for_reset_link(OUTSIDER).await;
    let moved = json!({"email": "me@home.example", "password": PASSWORD});
    outsider.post("/api/me/email", &moved).await.expect(204);
    // Only its own root can send people to the directory.
    let policy = json!({"sign_in_policy": {"password_accounts": "refused"}});
    scene.owner.patch(&format!("/api/organisations/{elsewhere}"), &policy).await.expect(200);
    assert!(customer.has_password(OUTSIDER).await);

    for (root, email, registers) in [(elsewhere, BOTH, false), (&scene.trust, GRACE, true)] {
        let wanted = json!({"display_name": "Wiki", "redirect_urls": [CALLBACK], "open": true, "registration": "directory"});
        let applications = format!("/api/organisations/{root}/applications");
        let created = scene.owner.post(&applications, &wanted).await.expect(201);
        let wiki = Application { id: text(&created["application"]["id"]), secret: String::new() };
        let next = request(&wiki, "scope=openid").replace(':', "%3A");
        let (mut browser, page) = customer.by_sso(email, &next).await;
        assert_eq!(browser.is_signed_in().await, registers, "{page:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_who_has_forgotten_the_password_can_still_leave() {
    let customer = Customer::set().await;
    let Customer { scene, head, elsewhere, .. } = &customer;
    let both = customer.person(BOTH, &[elsewhere, &scene.school]).await;
    customer.connect().await;
    let policy = json!({"sign_in_policy": {"password_accounts": "refused"}});
    head.patch(&format!("/api/organisations/{}", scene.school), &policy).await.expect(200);

    let link = customer.wait_for_reset_link(BOTH).await;
    let password = "another long password for elsewhere";
    let form = [("password", password), ("password_again", password)];
    let mut browser = Browser::of(scene);
    assert_says(&browser.submit(&link, &form).await, 200, "leave-root");
    browser.submit("/second-factor", &CONSENT).await;
    assert_says(&browser.submit(&link, &form).await, 200, "leave-root");
    assert!(!browser.is_signed_in().await);
    browser.submit("/second-factor", &[("answer", "leave-root")]).await;
    browser.submit(&link, &form).await;
    assert!(browser.is_signed_in().await);
    assert_eq!(customer.membership(&scene.school, &both).await, None);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_root_gets_no_domain_at_which_the_platform_still_provisions() {
    let customer = Customer::set().await;
    let Customer { scene, it, issuer, elsewhere, .. } = &customer;
    let grace = customer.person(GRACE, &[elsewhere]).await;
    let earlier = stories::Provisioning::at(&scene.platform).await;
    earlier.scim.create_user(GRACE, "Grace Hopper").await;
    earlier.vouch_for(&grace).await;
    let moved = json!({"domains": ["earlier.example"]});
    scene.owner.patch(&format!("/api/directories/{}", earlier.directory), &moved).await.expect(200);
    assert!(earlier.provisions(&grace).await);

    let path = customer.draft(it, &scene.trust).await;
    let confirm = format!("{path}/domains/{DOMAIN}/verify?confirm=true");
    scene.owner.post(&confirm, &json!({})).await.expect(200);
    issuer.answer_with(vouched("trial", "trial@staff.example"), Signature::Genuine);
    let page = path.replace("/api/", "/platform/");
    customer.browser_of(IT).await.submit(&page, &[("action", "trial")]).await;
    let activate = format!("{path}/activate");
    assert_eq!(it.post(&activate, &json!({})).await.reason(), "DIRECTORY_DOMAIN_TAKEN");
    scene.owner.delete(&format!("/api/users/{grace}/directory")).await.expect(204);
    it.post(&activate, &json!({})).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_import_gives_a_bound_account_no_role_at_the_platform() {
    let customer = Customer::set().await;
    customer.connect().await;
    customer.scene.owner.invite(&customer.scene.trust, GRACE, "user").await;
    assert!(customer.by_sso(GRACE, "/account").await.0.is_signed_in().await);

    let folder = customer.scene.platform.folder();
    let memberships = json!([{"organisation": "@platform", "roles": ["auditor"]}]);
    let line = json!({"type": "person", "subject": "g", "email": GRACE, "email_verified": true, "memberships": memberships});
    std::fs::write(folder.join("in.jsonl"), line.to_string()).expect("a file");
    let arguments = ["users", "import", "in.jsonl", "--source", "old", "--data-dir", "."];
    let mut import = stories::Process::start(&folder, "users", &arguments, &[]);
    assert!(!import.exit().await.success());
    let said = import.stdout() + &import.stderr();
    assert!(said.contains("gets no role at the platform"), "{said}");
}
