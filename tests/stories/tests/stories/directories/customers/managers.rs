//! Who manages a customer's directory, and how far that reaches.

use super::*;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_its_root_and_the_owners_of_the_platform_manage_a_directory() {
    let customer = Customer::set().await;
    let Customer { scene, it, head, elsewhere, .. } = &customer;
    let Scene { platform, owner, trust, school, .. } = scene;
    let (path, _) = customer.connect().await;
    let allow = json!({"allows_own_sso": true});
    let rival = platform.member(owner, elsewhere, "rival@else.example", "owner").await;
    rival.patch(&format!("/api/organisations/{elsewhere}"), &allow).await.expect(403);
    let draft = json!({"root_id": elsewhere, "display_name": "Mine", "domains": ["else.example"]});
    rival.post("/api/directory-drafts", &draft).await.expect(403);
    owner.patch(&format!("/api/organisations/{elsewhere}"), &allow).await.expect(200);
    let admin = platform.member(head, trust, "admin@trust.example", "admin").await;
    for other in [&rival, &admin] {
        for below in [
            "",
            "/scim",
            "/conflicts",
            "/vouchable-accounts",
            "/group-mappings",
            "/joining",
            "/provisioned-people",
        ] {
            other.get(&format!("{path}{below}")).await.expect(403);
        }
        other.post(&format!("{path}/scim/tokens"), &json!({})).await.expect(403);
        other.delete(&path).await.expect(403);
        other.get(&format!("/api/directories?root_id={trust}")).await.expect(403);
    }
    it.get("/api/directories").await.expect(403);
    assert_eq!(
        admin.try_invite(trust, "new@trust.example", "sso-admin").await.reason(),
        "GRANT_CEILING_EXCEEDED"
    );

    let ldap = it.patch(&path, &json!({"ldap_url": "ldaps://10.0.0.1"})).await.expect(400);
    assert!(ldap.to_string().contains("only the platform can change it"), "{ldap}");
    let wanted = |domain: &str, issuer: &str| json!({"root_id": trust, "display_name": "Next", "domains": [domain], "issuer": issuer, "client_id": "a", "client_secret": "b"});
    for (draft, why) in [
        (wanted("co.uk", "https://login.example"), "public suffix"),
        (wanted("duckdns.org", "https://login.example"), "public suffix"),
        (wanted("next.example", "https://10.0.0.1"), "public internet"),
    ] {
        let refused = it.post("/api/directory-drafts", &draft).await.expect(400);
        assert!(refused.to_string().contains(why), "{refused}");
    }
    let mappings = format!("{path}/group-mappings");
    let mapping =
        |place: &str| json!({"group_name": "Heads", "organisation_id": place, "roles": ["admin"]});
    it.post(&mappings, &mapping(school)).await.expect(201);
    for place in [elsewhere.as_str(), PLATFORM] {
        assert_ne!(owner.post(&mappings, &mapping(place)).await.status, 201);
    }
    let moved = owner.post(&format!("/api/organisations/{trust}/move"), &json!({"new_parent_id": elsewhere, "etag": owner.get(&format!("/api/organisations/{trust}")).await.expect(200)["etag"]})).await;
    assert_eq!(moved.reason(), "ROOT_HAS_SSO");

    // The rival may want the domain, and may share the issuer. Even its record is not enough.
    let wanted = customer.draft(&rival, elsewhere).await;
    let verify = format!("{wanted}/domains/{DOMAIN}/verify");
    assert_eq!(rival.post(&verify, &json!({})).await.reason(), "DOMAIN_NOT_PROVED");
    rival.post(&format!("{verify}?confirm=true"), &json!({})).await.expect(403);
    customer.publish(&rival, &wanted).await;
    assert_eq!(
        rival.post(&verify, &json!({})).await.expect(200)["domain_proofs"][0]["status"],
        "needs_staff"
    );
    assert_eq!(
        rival.post(&format!("{wanted}/activate"), &json!({})).await.reason(),
        "DOMAIN_NOT_PROVED"
    );

    let second = platform.member(owner, PLATFORM, "second@platform.example", "owner").await;
    second.get("/api/service-accounts").await.expect(200);
    second.patch(&path, &json!({"is_off": true})).await.expect(200);
    assert_eq!(it.patch(&path, &json!({"is_off": false})).await.reason(), "DIRECTORY_OFF");
    assert_says(&customer.by_sso(GRACE, "/account").await.1, 422, "has switched this work sign-in");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn another_provider_releases_nothing_and_a_deletion_releases_the_domain() {
    let customer = Customer::set().await;
    let Customer { scene, it, .. } = &customer;
    let (old, _) = customer.connect().await;
    scene.owner.invite(&scene.trust, GRACE, "user").await;
    assert!(customer.by_sso(GRACE, "/account").await.0.is_signed_in().await);
    scene.owner.invite(&scene.trust, "ida@staff.example", "sso-admin").await;
    let link = scene.platform.link_mailed_to("ida@staff.example").await;
    customer
        .issuer
        .answer_with(vouched("ida-at-staff.example", "ida@staff.example"), Signature::Genuine);
    let mut ida = Browser::of(scene);
    ida.submit(&format!("{link}/directory"), &[]).await;

    // SCIM could move every account to a further domain, so the domain in use must agree.
    it.patch(&old, &json!({"domains": [DOMAIN, "a.example"]})).await.expect(200);
    customer.publish(it, &old).await;
    let refused = it.post(&format!("{old}/domains/a.example/verify"), &json!({})).await;
    assert_eq!(refused.body["metadata"]["domain"], DOMAIN);

    let new = customer.tried().await;
    let refused = it.post(&format!("{new}/activate"), &json!({})).await;
    assert_eq!(refused.reason(), "DIRECTORY_DOMAIN_TAKEN");
    let old_id = old.rsplit('/').next().expect("an id");
    let page = new.replace("/api/", "/platform/");
    assert_says(&ida.open(&page).await, 200, old_id);
    let unapproved =
        it.post(&format!("{new}/activate?replaced_directory_id={old_id}"), &json!({})).await;
    assert_eq!(unapproved.reason(), "DOMAIN_NOT_PROVED");
    let record = &unapproved.body["metadata"];
    customer.dns.publish(&text(&record["record_name"]), &text(&record["record_value"]));
    ida.submit(&page, &[("action", "activate"), ("replaced", old_id)]).await;
    assert!(customer.by_sso("ida@staff.example", "/account").await.0.is_signed_in().await);
    scene.owner.get(&old).await.expect(404);
    customer.scim(&new).await;
    let listed = eventually("her account is free", async || {
        let listed = it.get(&format!("{new}/vouchable-accounts")).await.expect(200);
        listed["accounts"].get(0).cloned()
    });
    let row = listed.await;
    let vouches = json!({"vouches": [{"user_id": row["account"]["id"], "etag": row["etag"]}]});
    it.post(&format!("{new}/vouches"), &vouches).await.expect(200);
    assert!(customer.by_sso(GRACE, "/account").await.0.is_signed_in().await);

    it.delete(&new).await.expect(204);
    customer.wait_until_unbound(&text(&row["account"]["id"])).await;
    customer.wait_for_reset_link(GRACE).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_missing_record_is_shown_and_locks_nobody_out() {
    let mut customer = Customer::set().await;
    let (path, _) = customer.connect().await;
    customer.scene.owner.invite(&customer.scene.trust, GRACE, "user").await;
    customer.dns.clear();
    customer.scene.pass(kernel::Duration::hours(25)).await;
    eventually("the daily check", async || {
        let found = customer.scene.owner.get(&path).await.expect(200);
        (found["domain_proofs"][0]["status"] == "missing").then_some(())
    })
    .await;
    assert_says(
        &customer.browser_of(OWNER).await.open("/platform/directories").await,
        200,
        "DNS record missing",
    );
    assert!(customer.by_sso(GRACE, "/account").await.0.is_signed_in().await);
}
