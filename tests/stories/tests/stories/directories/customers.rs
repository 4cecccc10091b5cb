//! A customer connects its own SSO and SCIM.

use service::RawSettings;
use stories::{OWNER, ScimClient, running_clock};
use testkit::{dns::NameServer, saml};

use super::*;
use crate::openid::scene::{Application, CALLBACK, request, text};

mod accounts;
mod changes;
mod managers;
mod unused_accounts;

const DOMAIN: &str = "staff.example";
/// The customer's owner, and its IT person. Neither has an address at its domain.
const HEAD: &str = "head@trust.example";
const IT: &str = "it@trust.example";
const PLATFORM: &str = "00000000-0000-0000-0000-000000000000";
/// Identifiers of people at the provider.
const FIRST_ID: &str = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
const SECOND_ID: &str = "16fd2706-8baf-433b-82eb-8c7fada847da";

fn scim_user(email: &str, id: &str) -> Value {
    json!({"schemas": [ScimClient::USER], "userName": email, "externalId": id})
}

/// The trust may run its own SSO, and has an IT person. `elsewhere` is another customer.
struct Customer {
    scene: Scene,
    dns: NameServer,
    issuer: Issuer,
    head: Client,
    it: Client,
    elsewhere: String,
}

impl Customer {
    async fn set() -> Self {
        Self::on(Platform::embedded).await
    }

    async fn on(
        start: impl AsyncFnOnce(RawSettings, Option<kernel::ManualClock>) -> Platform,
    ) -> Self {
        let dns = NameServer::start().await;
        let mut raw = RawSettings::default();
        raw.set("dns_server", dns.address.to_string());
        let clock = running_clock();
        let issuer = Issuer::start(Issuer::ENTRA, Clock::Manual(clock.clone())).await;
        let scene = Scene::on(Box::pin(start(raw, Some(clock))).await).await;
        let Scene { platform, owner, trust, .. } = &scene;
        let head = platform.member(owner, trust, HEAD, "owner").await;
        let elsewhere = owner.create_organisation("Elsewhere", None).await;
        assert_ne!(head.try_invite(trust, IT, "sso-admin").await.status, 201);
        let mut staff = Browser::of(&scene);
        staff.sign_in_with_password(OWNER).await;
        let allowed = staff
            .submit(&format!("/organisations/{trust}/settings"), &[("action", "allow-sso")])
            .await;
        assert_says(&allowed, 200, "manages its own SSO");
        let it = platform.member(&head, trust, IT, "sso-admin").await;
        Self { scene, dns, issuer, head, it, elsewhere }
    }

    /// Creates a draft with the API, and returns its path there.
    async fn draft(&self, by: &Client, root: &str) -> String {
        let draft = json!({
            "root_id": root, "display_name": "Trust login", "domains": [DOMAIN], "issuer": self.issuer.url,
            "client_id": Issuer::CLIENT_ID, "client_secret": Issuer::CLIENT_SECRET,
        });
        let created = by.post("/api/directory-drafts", &draft).await.expect(201);
        format!("/api/directories/{}", text(&created["id"]))
    }

    async fn publish(&self, by: &Client, path: &str) {
        let proof = by.get(path).await.expect(200)["domain_proofs"][0].clone();
        self.dns.publish(&text(&proof["record_name"]), &text(&proof["record_value"]));
    }

    async fn browser_of(&self, email: &str) -> Browser {
        let mut browser = Browser::of(&self.scene);
        browser.sign_in_with_password(email).await;
        browser
    }

    /// Takes a draft through its proof and its trial.
    async fn tried(&self) -> String {
        let path = self.draft(&self.it, &self.scene.trust).await;
        self.publish(&self.it, &path).await;
        self.it.post(&format!("{path}/domains/{DOMAIN}/verify"), &json!({})).await.expect(200);
        self.issuer.answer_with(vouched("trial", "trial@staff.example"), Signature::Genuine);
        let page = path.replace("/api/", "/platform/");
        assert_says(
            &self.browser_of(IT).await.submit(&page, &[("action", "trial")]).await,
            200,
            "is verified",
        );
        path
    }

    /// Returns the path of an active directory, and its SCIM client.
    async fn connect(&self) -> (String, ScimClient) {
        let path = self.tried().await;
        self.it.post(&format!("{path}/activate"), &json!({})).await.expect(200);
        let scim = self.scim(&path).await;
        (path, scim)
    }

    /// Waits until the organisation service knows the directory, and makes a SCIM token.
    async fn scim(&self, path: &str) -> ScimClient {
        let joining = format!("{path}/joining");
        eventually("the copy", async || (self.it.get(&joining).await.status == 200).then_some(()))
            .await;
        let token = self.it.post(&format!("{path}/scim/tokens"), &json!({})).await.expect(200);
        ScimClient::new(&text(&token["url"]), &text(&token["secret"]))
    }

    /// Signs a person in at the customer's provider, in a new browser.
    async fn by_sso(&self, email: &str, next: &str) -> (Browser, Reply) {
        self.issuer.answer_with(vouched(&email.replace('@', "-at-"), email), Signature::Genuine);
        let mut browser = Browser::of(&self.scene);
        let page = browser
            .submit("/sign-in", &[("way", "directory"), ("email", email), ("next", next)])
            .await;
        (browser, page)
    }

    /// Makes a person with a password a member of these organisations. Returns their identifier.
    async fn person(&self, email: &str, organisations: &[&str]) -> String {
        let Scene { platform, owner, .. } = &self.scene;
        let person = platform.member(owner, organisations[0], email, "user").await;
        for organisation in &organisations[1..] {
            let invitation = owner.invite(organisation, email, "user").await;
            person.set_state(&invitation, "accepted").await.expect(200);
        }
        text(&person.get("/api/me").await.expect(200)["id"])
    }

    async fn user(&self, id: &str) -> Value {
        self.scene.owner.get(&format!("/api/users/{id}")).await.expect(200)
    }

    async fn has_password(&self, email: &str) -> bool {
        self.scene.platform.anonymous().try_sign_in(email, PASSWORD).await.status < 300
    }

    async fn wait_for_reset_link(&self, email: &str) -> String {
        Browser::of(&self.scene).submit("/forgotten-password", &[("email", email)]).await;
        self.wait_for_link(email, "/new-password/").await
    }

    async fn wait_for_link(&self, email: &str, path: &str) -> String {
        let find_link = async || {
            let mails = self.scene.platform.texts_mailed_to(email).await.join(" ");
            mails.split_whitespace().find(|word| word.contains(path)).map(str::to_owned)
        };
        eventually(path, find_link).await
    }

    async fn wait_until_unbound(&self, id: &str) {
        let is_unbound = |user: Value| user["directory_id"].as_str().is_none_or(str::is_empty);
        eventually("the unlink", async || is_unbound(self.user(id).await).then_some(())).await;
    }

    /// Waits until a person is an active member of the other customer, and a suspended one of `organisation`.
    async fn wait_until_only_elsewhere(&self, organisation: &str, user: &str) {
        eventually("the person is a leaver of the root alone", async || {
            let other = self.membership(&self.elsewhere, user).await?;
            let own = self.membership(organisation, user).await?;
            (other["status"] == "active" && own["status"] == "suspended").then_some(())
        })
        .await;
    }

    async fn membership(&self, organisation: &str, user: &str) -> Option<Value> {
        let found = self
            .scene
            .owner
            .get(&format!("/api/organisations/{organisation}/members/{user}"))
            .await;
        (found.status == 200).then_some(found.body)
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn an_it_person_connects_saml_and_a_colleague_arrives_in_the_application() {
    let customer = Customer::on(Platform::embedded_on_postgres).await;
    let Customer { scene, it, .. } = &customer;
    let wiki = scene.register(json!({})).await;
    let mut browser = customer.browser_of(IT).await;
    let settings = format!("/organisations/{}/settings", scene.trust);
    assert_says(&browser.open(&settings).await, 200, "Begin the setup");
    let form = [("display_name", "Trust login"), ("domains", DOMAIN), ("protocol", "saml")];
    let checklist = browser.submit(&format!("{settings}/sso"), &form).await;
    assert_says(&checklist, 200, "_usher-challenge.staff.example");
    assert!(!checklist.body.contains("ldap_url") && !checklist.body.contains("Confirm without"));
    let listed = it.get(&format!("/api/directories?root_id={}", scene.trust)).await.expect(200);
    let path = format!("/api/directories/{}", text(&listed["directories"][0]["id"]));
    let page = path.replace("/api/", "/platform/");

    let verify = [("action", "verify"), ("domain", DOMAIN)];
    assert_says(&browser.submit(&page, &verify).await, 422, "needs a proof of");
    it.patch(&path, &json!({"saml_metadata": saml::metadata(&[saml::FIRST])})).await.expect(200);
    assert_says(&browser.submit(&page, &[("action", "trial")]).await, 422, "needs a proof of");
    customer.publish(it, &path).await;
    assert_says(&browser.submit(&page, &verify).await, 200, "value=\"trial\"");
    let trial = browser.submit(&page, &[("action", "trial")]).await;
    assert_says(&super::saml::answer(scene, &mut browser, &trial, 0).await, 200, "Lovelace");
    assert_says(&browser.open(&format!("{settings}/sso")).await, 200, "No member has an address");
    assert_says(
        &browser.submit(&page, &[("action", "activate")]).await,
        200,
        "Choose what they join as",
    );

    let joining = format!("{page}/joining");
    assert_says(&browser.open(&joining).await, 200, "people need an invitation");
    let editor = format!("{} editor", wiki.id);
    let form = [
        ("organisation", "Trust"),
        ("shown_organisation", &scene.trust),
        ("roles", "user"),
        ("application_roles", &editor),
    ];
    assert_says(&browser.submit(&joining, &form).await, 200, "People from this directory join");
    for later in ["vouching", "conflicts", "provisioning", "mappings/new"] {
        let shown = browser.open(&format!("{page}/{later}")).await;
        assert!(shown.status == 200 && !shown.body.contains("/platform/users"), "{shown:?}");
    }

    // Nobody has invited Ada. The page offers SSO beside the password, which an outsider at her domain would need.
    let mut ada = Browser::of(scene);
    let next = request(&wiki, "scope=openid").replace(':', "%3A");
    assert_says(&ada.go_on(saml::EMAIL, &next).await, 200, "Or use your own password");
    let led = ada
        .submit("/sign-in", &[("way", "directory"), ("email", saml::EMAIL), ("next", &next)])
        .await;
    let arrived = super::saml::answer(scene, &mut ada, &led, 0).await;
    assert!(arrived.location.starts_with(CALLBACK) && arrived.code().is_some(), "{arrived:?}");

    let scim = customer.scim(&path).await;
    let user = scim.create_user(saml::EMAIL, "Ada Lovelace").await;
    scim.set_active(&user, false).await;
    assert!(!ada.is_signed_in().await);

    // Another certificate is another provider.
    let replaced = json!({"saml_metadata": saml::metadata(&[saml::SECOND])});
    let refused = it.patch(&path, &replaced).await;
    assert_eq!(refused.reason(), "DOMAIN_NOT_PROVED");
    let record = &refused.body["metadata"];
    customer.dns.publish(&text(&record["record_name"]), &text(&record["record_value"]));
    it.patch(&path, &replaced).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_person_joins_once_and_under_the_rules_of_join_links() {
    let customer = Customer::set().await;
    let Customer { scene, it, head, elsewhere, .. } = &customer;
    let (path, scim) = customer.connect().await;
    assert_eq!(customer.by_sso(GRACE, "/account").await.1.status, 403);
    let joining = format!("{path}/joining");
    let to =
        |organisation: &str, role: &str| json!({"organisation_id": organisation, "roles": [role]});
    assert_eq!(
        it.put(&joining, &to(&scene.school, "admin")).await.reason(),
        "JOIN_LINK_ROLE_ADMINISTRATIVE"
    );
    scene.owner.put(&joining, &to(elsewhere, "user")).await.expect(404);
    it.put(&joining, &to(&scene.school, "user")).await.expect(200);

    assert_says(&customer.by_sso(GRACE, "/account").await.1, 200, "School");
    let members = format!("/api/organisations/{}/members", scene.school);
    let found = head.get(&format!("{members}?query=grace")).await.expect(200);
    let grace = text(&found["members"][0]["user_id"]);
    head.delete(&format!("{members}/{grace}")).await.expect(204);
    customer.by_sso(GRACE, "/account").await;
    assert_eq!(customer.membership(&scene.school, &grace).await, None);
    let sibling = head.create_organisation("College", Some(&scene.trust)).await;
    it.put(&joining, &to(&sibling, "user")).await.expect(200);
    customer.by_sso(GRACE, "/account").await;
    assert_eq!(customer.membership(&sibling, &grace).await, None);
    // He has left before his first sign-in, but the provider still lets him in.
    scim.set_active(&scim.create_user("bob@staff.example", "Bob").await, false).await;
    assert_eq!(customer.by_sso("bob@staff.example", "/account").await.1.status, 403);
    it.put(&joining, &to(&scene.school, "user")).await.expect(200);

    let policy = json!({"invitation_policy": {"approval_required": true}});
    head.patch(&format!("/api/organisations/{}", scene.school), &policy).await.expect(200);
    let (mut alan, _) = customer.by_sso("alan@staff.example", "/account").await;
    assert!(alan.is_signed_in().await);
    assert_eq!(alan.open(&format!("/organisations/{}", scene.school)).await.status, 404);
    let requests = head
        .get(&format!("/api/access-requests?organisation_id={}", scene.school))
        .await
        .expect(200);
    assert!(requests.to_string().contains("alan@staff.example"), "{requests}");
}
