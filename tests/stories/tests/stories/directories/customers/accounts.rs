//! A customer's provider gets no account that is in use elsewhere without its holder.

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
    scene.platform.member(&scene.owner, PLATFORM, STAFF, "auditor").await;
    let (_, scim) = customer.connect().await;

    let (mut browser, page) = customer.by_sso(GRACE, "/account").await;
    assert_says(&page, 200, PROOF);
    assert!(!page.body.contains("Elsewhere"));
    let asked = browser.prove_with_password().await;
    assert_says(&asked, 200, "Elsewhere");
    assert!(!asked.body.contains("leave-root") && customer.has_password(GRACE).await);
    assert_says(&browser.submit("/second-factor", &CONSENT).await, 200, "Your account</h1>");
    assert!(!customer.has_password(GRACE).await);
    // Her account is bound and in use now, so a deactivation suspends all of it.
    scim.set_active(&scim.create_user(GRACE, "Grace Hopper").await, false).await;
    assert_eq!(customer.user(&grace).await["status"], "suspended");

    // Not even its holder binds an account of the platform's staff.
    let (mut browser, _) = customer.by_sso(STAFF, "/account").await;
    browser.prove_with_password().await;
    browser.submit("/second-factor", &CONSENT).await;
    assert!(!browser.is_signed_in().await && customer.has_password(STAFF).await);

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
