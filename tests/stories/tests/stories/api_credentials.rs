//! A customer's owner makes credentials for the API of a platform's application.

use serde_json::{Value, json};
use service::RawSettings;
use stories::{Client, OWNER, PASSWORD, Platform, Process};

const PLATFORM: &str = "/api/organisations/00000000-0000-0000-0000-000000000000";
const ADA: &str = "ada@example.com";

/// A root that Ada owns, and the platform's application Ledger. Only staff grant its role `auditor`.
struct Customer {
    platform: Platform,
    staff: Client,
    ada: Client,
    root: String,
    ledger: String,
    /// The REST path of the root's credentials.
    path: String,
}

impl Customer {
    async fn on(platform: Platform) -> Self {
        let staff = platform.owner().await;
        let root = staff.create_organisation("ABC Holdings", None).await;
        let ada = platform.member(&staff, &root, ADA, "owner").await;
        let ledger = json!({
            "display_name": "Ledger", "redirect_urls": ["https://ledger.example/"], "for_organisations_below": true,
        });
        let ledger = staff.post(&format!("{PLATFORM}/applications"), &ledger).await.expect(201);
        let ledger = text(&ledger["application"]["id"]).to_owned();
        for (key, given_below) in [("reader", true), ("auditor", false)] {
            let role =
                json!({ "key": key, "permissions": ["entries.read"], "given_below": given_below });
            staff.post(&format!("/api/applications/{ledger}/roles"), &role).await.expect(201);
        }
        let path = format!("/api/organisations/{root}/api-credentials");
        Self { platform, staff, ada, root, ledger, path }
    }

    fn wish(&self, role: &str) -> Value {
        json!({ "label": "Nightly export", "application_id": self.ledger, "roles": [role] })
    }

    async fn list(&self) -> Vec<Value> {
        let listed = self.ada.get(&self.path).await.expect(200);
        listed["api_credentials"].as_array().expect("a list").clone()
    }

    async fn gets_token(&self, client: &str, secret: &str, audience: &str) -> bool {
        let form = [
            ("grant_type", "client_credentials"),
            ("client_id", client),
            ("client_secret", secret),
            ("audience", audience),
        ];
        let client = self.platform.anonymous();
        let (status, body) = client.submit(&client.url("/oauth2/token"), &form).await;
        assert!(status < 500, "{body}");
        status == 200
    }

    fn access(&self, organisation: &str, member: &str) -> String {
        format!("/api/organisations/{organisation}/applications/{}/access/{member}", self.ledger)
    }
}

fn two_per_root() -> RawSettings {
    let mut settings = RawSettings::default();
    settings.set("api_credentials_per_root", "2");
    settings
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nobody_creates_a_credential_unless_the_platform_turns_them_on() {
    let platform = Platform::on_sqlite().await;
    let staff = platform.owner().await;
    let root = staff.create_organisation("ABC Holdings", None).await;
    let wish = json!({ "label": "Export", "application_id": root });
    let refused = staff.post(&format!("/api/organisations/{root}/api-credentials"), &wish).await;
    assert_eq!(refused.reason(), "API_CREDENTIALS_DISABLED");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn t06_an_owner_manages_a_few_credentials_within_the_ceiling() {
    let customer = Customer::on(Platform::embedded_on_postgres(two_per_root(), None).await).await;
    let Customer { platform, staff, ada, root, ledger, path } = &customer;
    let wish = customer.wish("reader");
    let office = ada.create_organisation("Office", Some(root.as_str())).await;
    ada.post(&path.replace(root, &office), &wish).await.expect(400);
    ada.post(path, &customer.wish("unknown")).await.expect(400);
    assert_eq!(ada.post(path, &customer.wish("auditor")).await.reason(), "GRANT_CEILING_EXCEEDED");

    let created = ada.post(path, &wish).await.expect(201);
    let id = text(&created["api_credential"]["id"]);
    let name = text(&created["api_credential"]["name"]);
    let secret = text(&created["secret"]);
    assert!(!customer.gets_token(name, secret, "usher").await);
    let login = json!({ "name": name, "secret": secret });
    let refused = platform.anonymous().post("/api/service-accounts/token", &login).await;
    assert_eq!(refused.reason(), "API_CREDENTIAL_REFUSED");
    let scopes = json!({ "scopes": ["verifications.create"] });
    staff.patch(&format!("/api/service-accounts/{id}"), &scopes).await.expect(400);
    assert!(customer.list().await[0]["last_used_at"].is_null());
    assert!(customer.gets_token(name, secret, ledger).await);
    let listed = customer.list().await;
    assert!(listed[0]["last_used_at"].is_string());
    assert_eq!(listed[0]["creator_id"], ada.get("/api/me").await.expect(200)["id"]);

    // Neither an administrator nor another root reaches it, and the platform's account is no credential.
    let one = format!("{path}/{id}");
    let rotation = format!("{one}/secret");
    let admin = platform.member(ada, root, "bob@example.com", "admin").await;
    admin.post(path, &wish).await.expect(403);
    let other = staff.create_organisation("XYZ", None).await;
    let bound = json!({ "name": "sync", "organisation_id": root });
    let bound = staff.post("/api/service-accounts", &bound).await.expect(201);
    for (caller, target, status) in [
        (&admin, one.clone(), 403),
        (staff, one.replace(root, &other), 404),
        (ada, one.replace(id, text(&bound["id"])), 404),
    ] {
        caller.post(&format!("{target}/secret"), &json!({})).await.expect(status);
        caller.delete(&target).await.expect(status);
    }
    let member = json!({ "user_id": id, "is_service_account": true });
    let refused = staff.post(&format!("/api/organisations/{other}/members"), &member).await;
    assert_eq!(refused.reason(), "SERVICE_ACCOUNT_BOUND");

    // As an owner, it would let the last person leave.
    let owner = json!({ "roles": ["owner"] });
    ada.patch(&format!("/api/organisations/{root}/members/{id}"), &owner).await.expect(400);
    let owner = json!({ "user_id": id, "is_service_account": true, "roles": ["owner"] });
    ada.post(&format!("/api/organisations/{office}/members"), &owner).await.expect(400);

    let _ = tokio::join!(ada.post(path, &wish), ada.post(path, &wish), ada.post(path, &wish));
    assert_eq!(customer.list().await.len(), 2);
    assert_eq!(ada.post(path, &wish).await.reason(), "TOO_MANY_API_CREDENTIALS");

    // A suspended root gets no tokens and no new credential, but can replace a secret.
    staff.post(&format!("/api/organisations/{root}/suspend"), &json!({})).await.expect(200);
    assert!(!customer.gets_token(name, secret, ledger).await);
    assert_eq!(ada.post(path, &wish).await.reason(), "ORGANISATION_SUSPENDED");
    let rotated = ada.post(&rotation, &json!({})).await.expect(200);
    staff.post(&format!("/api/organisations/{root}/resume"), &json!({})).await.expect(200);
    assert!(!customer.gets_token(name, secret, ledger).await);
    let secret = text(&rotated["secret"]);
    ada.post(&format!("/api/organisations/{office}/members"), &member).await.expect(201);
    staff.put(&customer.access(&office, id), &json!({ "roles": ["auditor"] })).await.expect(200);
    assert_eq!(ada.post(&rotation, &json!({})).await.reason(), "GRANT_CEILING_EXCEEDED");
    assert!(customer.gets_token(name, secret, ledger).await);
    ada.delete(&one).await.expect(204);
    assert!(!customer.gets_token(name, secret, ledger).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t08_under_approval_only_an_approver_gives_a_credential_roles() {
    let customer = Customer::on(Platform::embedded(two_per_root(), None).await).await;
    let Customer { platform, staff, ada, root, path, .. } = &customer;
    let at_root = format!("/api/organisations/{root}");
    let permissions = [
        "organisations.read",
        "members.read",
        "members.create",
        "members.update",
        "applications.grant",
    ];
    let role = json!({ "key": "clerk", "permissions": permissions });
    ada.post(&format!("{at_root}/roles"), &role).await.expect(201);
    let clerk = platform.member(ada, root, "bob@example.com", "clerk").await;
    let office = ada.create_organisation("Office", Some(root.as_str())).await;
    let policy = json!({ "invitation_policy": { "approval_required": true } });
    ada.patch(&at_root, &policy).await.expect(200);
    let created = ada.post(path, &customer.wish("reader")).await.expect(201);
    let credential = text(&created["api_credential"]["id"]);
    let accounts = staff.add_service_accounts(root, 1).await;

    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page("bob@example.com", PASSWORD).await;
    for (id, is_offered) in [(credential, false), (accounts[0].as_str(), true)] {
        let path = format!("/organisations/{root}/applications/{}/members/{id}", customer.ledger);
        let page = browser.open_with_cookie(&path, &cookie).await;
        assert_eq!(page.contains("value=\"user\""), is_offered, "{page}");
    }
    for (caller, id, is_allowed) in
        [(&clerk, credential, false), (ada, credential, true), (&clerk, accounts[0].as_str(), true)]
    {
        let member = json!({ "user_id": id, "is_service_account": true });
        let roles = json!({ "roles": ["clerk"] });
        for answer in [
            caller.put(&customer.access(root, id), &json!({})).await,
            caller.patch(&format!("{at_root}/members/{id}"), &roles).await,
            caller.post(&format!("/api/organisations/{office}/members"), &member).await,
        ] {
            assert_eq!(answer.status < 300, is_allowed, "{answer:?}");
            assert!(
                is_allowed || answer.body.to_string().contains("requests.decide"),
                "{answer:?}"
            );
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_form_makes_a_credential_and_removing_its_creator_points_to_it() {
    let customer = Customer::on(Platform::embedded(two_per_root(), None).await).await;
    let Customer { platform, staff, ada, root, ledger, .. } = &customer;
    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page(ADA, PASSWORD).await;
    let path = format!("/organisations/{root}/settings/api-credentials");
    let url = browser.url(&path);
    let role = format!("{ledger} reader");
    let page = browser.open_with_cookie(&path, &cookie).await;
    assert!(page.contains(&format!("href=\"{path}\"")), "it is in the menu: {page}");
    assert!(page.contains(&role) && !page.contains("auditor"), "{page}");
    // The browser sends the first option if nobody chooses one.
    assert!(
        page.find("<option").is_some_and(|at| page[at..].starts_with("<option value=\"\">")),
        "{page}"
    );
    let unchosen =
        browser.submit_with_cookie(&url, &[("label", "Stock"), ("role", "")], &cookie).await;
    assert!(unchosen.page.contains("Choose one of the roles"), "{}", unchosen.page);
    let form = |label: &'static str| [("label", label), ("role", role.as_str())];
    assert_eq!(browser.submit_with_cookie(&url, &form(" "), &cookie).await.status, 422);
    let page = browser.submit_with_cookie(&url, &form("<i>Stocktaking"), &cookie).await.page;
    let user = page.split("--user ").nth(1).and_then(|it| it.split(' ').next()?.split_once(':'));
    let (name, secret) = user.expect("a command");
    assert!(customer.gets_token(name, secret, ledger).await);
    let page = browser.open_with_cookie(&path, &cookie).await;
    for shown in ["Stocktaking", "Created by", "Last used", "value=\"rotate\""] {
        assert!(page.contains(shown) && !page.contains("<i>Stock"), "{shown}: {page}");
    }

    let listed = customer.list().await;
    let id = text(&listed[0]["id"]);
    let creator = format!("/organisations/{root}/members/{}", text(&listed[0]["creator_id"]));
    let staff_cookie = browser.sign_in_at_the_page(OWNER, PASSWORD).await;
    let page = browser.open_with_cookie(&creator, &staff_cookie).await;
    assert!(page.contains("Stocktaking") && page.contains(&path), "{page}");
    let member = format!("/organisations/{root}/members/{id}");
    let page = browser.open_with_cookie(&member, &cookie).await;
    assert!(page.contains("value=\"admin\"") && !page.contains("value=\"owner\""), "{page}");
    let press = |action: &'static str| [("action", action), ("credential", id)];
    assert_eq!(browser.submit_with_cookie(&url, &press("rotate"), &cookie).await.status, 200);
    staff.put(&customer.access(root, id), &json!({ "roles": ["auditor"] })).await.expect(200);
    assert!(!browser.open_with_cookie(&path, &cookie).await.contains("value=\"rotate\""));
    assert_eq!(browser.submit_with_cookie(&url, &press("delete"), &cookie).await.status, 303);

    let [identity, organisation] = platform.identity_and_organisation_urls();
    let run = async |command: &str| {
        let line = format!(
            "api-credentials {command} --organisation {root} --identity {identity} --server {organisation}"
        );
        let arguments = Vec::from_iter(line.split(' '));
        let ended = Process::run(&arguments, &[("USHER_TOKEN", ada.token())], "").await;
        assert!(ended.status.success(), "{ended:?}");
        String::from_utf8_lossy(&ended.stdout).into_owned()
    };
    run("create Backup --application Ledger --role reader").await;
    assert!(run("list").await.contains("Backup"));
    let listed = customer.list().await;
    let id = text(&listed[0]["id"]);
    let printed = run(&format!("rotate {id} --overlap 1h")).await;
    let secret = printed.split_whitespace().next_back().expect("a secret");
    assert!(customer.gets_token(id, secret, ledger).await);

    // Below another root, the menu and the removal still lead to it.
    let holding = staff.create_organisation("XYZ", None).await;
    let preview = format!("/api/organisations/{root}/move-preview?new_parent_id={holding}");
    let preview = staff.get(&preview).await.expect(200);
    let destination = json!({ "new_parent_id": holding, "etag": preview["etag"] });
    staff.post(&format!("/api/organisations/{root}/move"), &destination).await.expect(200);
    for source in [format!("/organisations/{root}/settings"), creator] {
        let page = browser.open_with_cookie(&source, &staff_cookie).await;
        assert!(page.contains(&path), "{page}");
    }
    run(&format!("delete {id}")).await;
    assert!(customer.list().await.is_empty());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_double_click_makes_one_credential_and_shows_its_secret_once() {
    let customer = Customer::on(Platform::embedded(two_per_root(), None).await).await;
    let browser = customer.platform.anonymous();
    let cookie = browser.sign_in_at_the_page(ADA, PASSWORD).await;
    let url = browser.url(&format!("/organisations/{}/settings/api-credentials", customer.root));
    let role = format!("{} reader", customer.ledger);
    let id = "4d0c6c24-7c3a-7d6e-9d5c-000000000001";
    let form = [("request_id", id), ("label", "Export"), ("role", &role)];
    for has_secret in [true, false] {
        let answer = browser.submit_with_cookie(&url, &form, &cookie).await;
        assert_eq!(answer.status, 201, "{}", answer.page);
        assert_eq!(answer.page.contains("grant_type=client_credentials"), has_secret);
    }
    assert_eq!(customer.list().await.len(), 1);
}
