//! What becomes of a customer's directory when people, organisations or its own settings change.

use kernel::Duration;
use url::Url;

use super::*;
use crate::openid::scene::{Tokens, claims_of};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn its_mfa_stops_counting_once_another_tenant_invites_the_person() {
    let mut customer = Customer::set().await;
    let (path, _) = customer.connect().await;
    let Customer { scene, it, issuer, elsewhere, .. } = &customer;
    it.patch(&path, &json!({"trusts_mfa": true})).await.expect(200);
    let wiki = scene.register(json!({"open": true})).await;
    let mut signed_in = Vec::new();
    for name in ["grace", "alan"] {
        let email = format!("{name}@{DOMAIN}");
        scene.owner.invite(&scene.trust, &email, "user").await;
        let mut claims = vouched(name, &email);
        claims["amr"] = json!(["mfa"]);
        issuer.answer_with(claims, Signature::Genuine);
        let mut browser = Browser::of(scene);
        browser.submit("/sign-in", &[("way", "directory"), ("email", &email)]).await;
        let tokens = browser.sign_in_to(scene, &wiki).await;
        assert!(claims_of(&tokens.id)["amr"].to_string().contains("mfa"));
        scene.owner.invite(elsewhere, &email, "user").await;
        signed_in.push((browser, tokens));
    }
    let home = signed_in[0].0.open("/").await;
    assert_says(&home, 200, "Your account is managed through");
    assert_eq!(home.body.matches("Your account is managed through").count(), 1);

    // A new sign-in does not count the provider's factor either. Its history names the methods.
    let mut browser = Browser::of(scene);
    browser.submit("/sign-in", &[("way", "directory"), ("email", "alan@staff.example")]).await;
    let alan = text(&claims_of(&signed_in[1].1.id)["sub"]);
    eventually("a sign-in without MFA", async || {
        let history = scene.owner.get(&format!("/api/users/{alan}/sign-ins")).await.expect(200);
        history.to_string().contains(r#""methods":["directory"]"#).then_some(())
    })
    .await;

    // The application refreshes Grace's tokens, and Alan's browser refreshes his session.
    let refreshed = Tokens::of(&scene.refresh(&wiki, &signed_in[0].1).await);
    assert!(!claims_of(&refreshed.id)["amr"].to_string().contains("mfa"));
    customer.scene.pass(Duration::minutes(20)).await;
    let again = signed_in[1].0.sign_in_to(&customer.scene, &wiki).await;
    assert!(!claims_of(&again.id)["amr"].to_string().contains("mfa"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn while_it_is_off_only_staff_change_it_and_invitees_choose_a_password() {
    let customer = Customer::set().await;
    let Customer { scene, it, head, .. } = &customer;
    let (path, _) = customer.connect().await;
    let policy = json!({"sign_in_policy": {"password_accounts": "refused"}});
    head.patch(&format!("/api/organisations/{}", scene.school), &policy).await.expect(200);
    let invitation = head.invite(&scene.school, GRACE, "user").await;
    let mappings = format!("{path}/group-mappings");
    let mapping = json!({"group_name": "All", "organisation_id": scene.trust, "roles": ["user"]});
    let created = it.post(&mappings, &mapping).await.expect(201);
    let created = format!("/api/group-mappings/{}", text(&created["id"]));

    scene.owner.patch(&path, &json!({"is_off": true})).await.expect(200);
    let joining = format!("{path}/joining");
    let is_refused = async || it.put(&joining, &json!({})).await.status != 200;
    eventually("the copy", async || is_refused().await.then_some(())).await;
    assert_eq!(it.post(&mappings, &mapping).await.reason(), "DIRECTORY_OFF");
    assert_eq!(it.delete(&created).await.reason(), "DIRECTORY_OFF");
    scene.owner.delete(&created).await.expect(200);

    let link = scene.platform.link_mailed_to(GRACE).await;
    assert_eq!(scene.platform.anonymous().enrol(&link, "Grace", PASSWORD).await.0, 200);
    assert_eq!(head.state_of(&invitation).await, "accepted");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nothing_leaves_its_root_and_nobody_joins_as_its_manager() {
    let customer = Customer::set().await;
    let Customer { scene, head, elsewhere, .. } = &customer;
    let (path, _) = customer.connect().await;
    let preview =
        format!("/api/organisations/{}/move-preview?new_parent_id={elsewhere}", scene.school);
    assert_eq!(scene.owner.get(&preview).await.reason(), "ROOT_HAS_SSO");

    let own_user = json!({"key": "user", "permissions": ["organisations.read", "sso.manage"]});
    head.post(&format!("/api/organisations/{}/roles", scene.trust), &own_user).await.expect(201);
    let joining = json!({"organisation_id": scene.trust, "roles": ["user"]});
    let refused = head.put(&format!("{path}/joining"), &joining).await;
    assert_eq!(refused.reason(), "JOIN_LINK_ROLE_ADMINISTRATIVE");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_dropped_domain_and_a_deleted_root_lock_nobody_out_of_other_tenants() {
    let mut customer = Customer::set().await;
    let (path, scim) = customer.connect().await;
    let Customer { scene, it, elsewhere, .. } = &customer;
    let alan_email = "alan@second.example";
    it.patch(&path, &json!({"domains": [DOMAIN, "second.example"]})).await.expect(200);
    let confirm = format!("{path}/domains/second.example/verify?confirm=true");
    scene.owner.post(&confirm, &json!({})).await.expect(200);
    let alan_user = scim.create_user(alan_email, "Alan Turing").await;
    scim.create_user(GRACE, "Grace Hopper").await;
    let mut accounts = Vec::new();
    for email in [alan_email, GRACE] {
        assert!(customer.by_sso(email, "/account").await.0.is_signed_in().await);
        let invitation = scene.owner.invite(elsewhere, email, "user").await;
        // A sign-in after the email proves the mailbox, as its link would.
        scene.platform.link_mailed_to(email).await;
        let (mut browser, _) = customer.by_sso(email, "/account").await;
        browser.submit("/own-invitations", &[("id", &invitation)]).await;
        assert_eq!(scene.owner.state_of(&invitation).await, "accepted");
        let found = scene.owner.get(&format!("/api/users?query={email}")).await.expect(200);
        accounts.push(text(&found["users"][0]["id"]));
    }

    it.patch(&path, &json!({"domains": [DOMAIN]})).await.expect(200);
    customer.wait_until_unbound(&accounts[0]).await;
    scim.set_active(&alan_user, false).await;
    assert_eq!(customer.user(&accounts[0]).await["status"], "active");
    customer.wait_for_reset_link(alan_email).await;

    let trust = format!("/api/organisations/{}", scene.trust);
    scene.owner.patch(&trust, &json!({"archived": true})).await.expect(200);
    let preview = scene.owner.get(&format!("{trust}/deletion-preview")).await.expect(200);
    let order = json!({"display_name": "Trust", "etag": preview["etag"], "erase_accounts": true});
    scene.owner.post(&format!("{trust}/deletion"), &order).await.expect(201);
    customer.scene.pass(Duration::days(8)).await;
    customer.wait_until_unbound(&accounts[1]).await;
    customer.scene.owner.get(&path).await.expect(404);
    customer.wait_for_reset_link(GRACE).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vouch_lapses_if_the_holder_joins_elsewhere_during_the_sign_in() {
    let customer = Customer::set().await;
    let Customer { scene, it, head, elsewhere, .. } = &customer;
    let grace = scene.platform.member(head, &scene.trust, GRACE, "user").await;
    let (path, _) = customer.connect().await;
    let row = &it.get(&format!("{path}/vouchable-accounts")).await.expect(200)["accounts"][0];
    let vouches = json!({"vouches": [{"user_id": row["account"]["id"], "etag": row["etag"]}]});
    it.post(&format!("{path}/vouches"), &vouches).await.expect(200);
    // The provider's sign-in then waits for a phone number, as long as the customer likes.
    let policy = json!({"sign_in_policy": {"phone_number": "required"}});
    head.patch(&format!("/api/organisations/{}", scene.trust), &policy).await.expect(200);
    let (mut thief, page) = customer.by_sso(GRACE, "/account").await;
    assert_says(&page, 200, "name=\"phone\"");

    let invitation = scene.owner.invite(elsewhere, GRACE, "admin").await;
    grace.set_state(&invitation, "accepted").await.expect(200);
    let phone = [("answer", "phone"), ("phone", "+447700900123"), ("next", "/account")];
    assert_eq!(thief.submit("/second-factor", &phone).await.status, 410);
    assert!(!thief.is_signed_in().await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_root_locks_nobody_out_by_making_them_its_last_owner() {
    let customer = Customer::set().await;
    let Customer { scene, head, elsewhere, .. } = &customer;
    let grace = customer.person(GRACE, &[elsewhere, &scene.trust]).await;
    customer.connect().await;
    let trust = format!("/api/organisations/{}", scene.trust);
    head.patch(&format!("{trust}/members/{grace}"), &json!({"roles": ["owner"]})).await.expect(200);
    let policy = json!({"sign_in_policy": {"password_accounts": "refused"}});
    head.patch(&trust, &policy).await.expect(200);
    for owner in [head, &scene.owner] {
        let id = text(&owner.get("/api/me").await.expect(200)["id"]);
        owner.delete(&format!("{trust}/members/{id}")).await.expect(204);
    }

    let mut browser = Browser::of(scene);
    assert_says(&browser.sign_in_with_password(GRACE).await, 200, "leave-root");
    let left = browser.submit("/second-factor", &[("answer", "leave-root")]).await;
    assert_says(&left, 200, "You have left");
    assert!(customer.has_password(GRACE).await);
    let notices = scene.owner.get("/api/directory-notices").await.expect(200);
    assert_eq!(notices["ownerless_organisations"][0]["organisation_id"], scene.trust);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stolen_account_that_staff_give_back_is_out_of_its_reach() {
    const IDA: &str = "ida@elsewhere.example";
    const BOB: &str = "bob@elsewhere.example";
    let mut customer = Customer::set().await;
    let (path, scim) = customer.connect().await;
    let (ida, ida_user) = customer.steal(&scim, IDA, GRACE, FIRST_ID).await;
    let (bob, bob_user) = customer.steal(&scim, BOB, "bob@staff.example", SECOND_ID).await;
    // A deactivation does not stop the undo link.
    scim.set_active(&ida_user, false).await;
    for home in [IDA, BOB] {
        let undo = customer.wait_for_link(home, "/undo-address/").await;
        assert_eq!(Browser::of(&customer.scene).submit(&undo, &[]).await.status, 200);
    }
    customer.scene.pass(Duration::hours(25)).await;
    for decision in [json!({"email": IDA}), json!({"status": "active"})] {
        customer.scene.owner.patch(&format!("/api/users/{ida}"), &decision).await.expect(200);
    }
    customer.wait_until_only_elsewhere(&customer.scene.trust, &ida).await;
    let folder = customer.scene.platform.folder();
    let arguments = ["accounts", "recover", BOB, "--data-dir", "."];
    let mut recovery = stories::Process::start(&folder, "recover", &arguments, &[]);
    assert!(recovery.exit().await.success(), "{}", recovery.stderr());

    for (id, user, home) in [(&ida, ida_user, IDA), (&bob, bob_user, BOB)] {
        for is_active in [true, false] {
            let operations = json!([{"op": "replace", "path": "active", "value": is_active}]);
            scim.patch(&format!("/Users/{user}"), operations).await;
            let account = customer.user(id).await;
            assert!(account["email"] == home && account["status"] == "active", "{account}");
        }
    }
    customer.wait_for_reset_link(IDA).await;
    eventually("the customer no longer sees the account", async || {
        let people = customer.scene.owner.get(&format!("{path}/provisioned-people")).await;
        (!people.expect(200).to_string().contains(&ida)).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_conflict_shows_no_account_that_has_been_released() {
    let customer = Customer::set().await;
    let Customer { scene, it, .. } = &customer;
    customer.person("bob@staff.example", &[&scene.trust]).await;
    let (path, scim) = customer.connect().await;
    let user = scim.create_user(GRACE, "Grace Hopper").await;
    assert!(customer.by_sso(GRACE, "/account").await.0.is_signed_in().await);
    let renamed = json!({"schemas": [ScimClient::USER], "userName": "bob@staff.example"});
    scim.put(&format!("/Users/{user}"), &renamed).await;

    let claimant = async || {
        let listed = it.get(&format!("{path}/conflicts")).await.expect(200);
        assert_eq!(listed["conflicts"][0]["account"]["email"], "bob@staff.example");
        listed["conflicts"][0]["own_account"].clone()
    };
    let grace = text(&claimant().await["id"]);
    scene.owner.delete(&format!("/api/users/{grace}/directory")).await.expect(204);
    assert_eq!(claimant().await, Value::Null);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn it_gets_no_account_whose_removal_or_rejection_another_tenant_can_undo() {
    let mut customer = Customer::set().await;
    let grace = customer.person(GRACE, &[&customer.elsewhere, &customer.scene.trust]).await;
    let (path, _) = customer.connect().await;
    let membership = format!("/api/organisations/{}/members/{grace}", customer.elsewhere);
    customer.scene.owner.delete(&membership).await.expect(204);
    let Customer { scene, head, elsewhere, .. } = &customer;
    let alan = scene.platform.member(head, &scene.trust, "alan@staff.example", "user").await;
    let approver =
        scene.platform.member(&scene.owner, elsewhere, "boss@else.example", "owner").await;
    let policy = json!({"invitation_policy": {"approval_required": true}});
    approver.patch(&format!("/api/organisations/{elsewhere}"), &policy).await.expect(200);
    let invitation = scene.owner.invite(elsewhere, "alan@staff.example", "user").await;
    alan.set_state(&invitation, "accepted").await.expect(200);
    let open = approver.get(&format!("/api/access-requests?organisation_id={elsewhere}")).await;
    let request =
        format!("/api/access-requests/{}", text(&open.expect(200)["access_requests"][0]["id"]));
    approver.patch(&request, &json!({"status": "rejected", "reason": "Not yet"})).await.expect(200);
    let vouchable = format!("{path}/vouchable-accounts");
    assert_eq!(customer.it.get(&vouchable).await.expect(200)["accounts"], json!([]));

    customer.scene.pass(Duration::hours(25)).await;
    let it = customer.scene.platform.anonymous().sign_in(IT, PASSWORD).await;
    assert_eq!(it.get(&vouchable).await.expect(200)["accounts"].as_array().map(Vec::len), Some(2));
}

impl Customer {
    /// Moves another tenant's member to the customer's domain with their stolen password, and binds the account.
    ///
    /// Returns the account and its SCIM user.
    async fn steal(&self, scim: &ScimClient, home: &str, work: &str, id: &str) -> (String, String) {
        let account = self.person(home, &[&self.elsewhere, &self.scene.trust]).await;
        let platform = &self.scene.platform;
        let moved = json!({"email": work, "password": PASSWORD});
        let thief = platform.anonymous().sign_in(home, PASSWORD).await;
        thief.post("/api/me/email", &moved).await.expect(204);
        self.browser_of(home).await.submit(&platform.link_mailed_to(work).await, &[]).await;
        self.issuer.answer_with(vouched(id, work), Signature::Genuine);
        let mut thief = Browser::of(&self.scene);
        thief.submit("/sign-in", &[("way", "directory"), ("email", work)]).await;
        thief.prove_with_password().await;
        thief.submit("/second-factor", &[("answer", "consent")]).await;
        let user = scim.create("/Users", &scim_user(work, id)).await;
        assert!(!text(&self.user(&account).await["provisioned_by_id"]).is_empty());
        (account, user)
    }
}

impl Browser {
    /// Lets the signed-in person into an application, which redeems its code.
    async fn sign_in_to(&mut self, scene: &Scene, application: &Application) -> Tokens {
        let url = Url::parse(&scene.owner.url(&request(application, "scope=openid")));
        let url = url.expect("a URL");
        let pairs = Vec::from_iter(url.query_pairs());
        let mut form = Vec::from_iter(pairs.iter().map(|(name, value)| (&**name, &**value)));
        form.push(("confirmed", "yes"));
        scene.redeem(application, &self.submit("/oauth2/authorize", &form).await).await
    }
}
