//! A realm moves from Keycloak to Usher, and its application knows the same people afterwards.

use std::path::Path;

use fantoccini::key::Key;
use kernel::Clock;
use stories::Process;
use totp_rs::Totp;

use super::*;
use crate::application::{Application, Library, claims};

/// The client ID and the secret of the wiki. Keycloak and Usher both have them.
const WIKI: &str = "staff-wiki";
const WIKI_SECRET: &str = "secret-of-the-wiki-0123456789abcdef";
const PROVISIONING: (&str, &str) =
    ("USHER_PROVISIONING_SECRET", "secret-of-the-provisioning-account");

/// The settings that the import takes from the services.
const SETTINGS: [&str; 10] = [
    "USHER_DATABASE_URL",
    "USHER_BUS_URL",
    "USHER_CACHE_URL",
    "USHER_PUBLIC_URL",
    "USHER_IDENTITY_URL",
    "USHER_ORGANISATION_URL",
    "USHER_NOTIFICATION_URL",
    "USHER_SECRET_KEY",
    "USHER_SERVICE_SECRET",
    "USHER_SERVICE_SECRETS",
];

const SET_UP: &str = r#"
[organisations.company]
display_name = "Company"
roles.clerk.permissions = ["organisations.read"]

[applications.wiki]
organisation = "company"
display_name = "Wiki"
client_id = "${WIKI_ID}"
client_secret = { env = "WIKI_SECRET" }
redirect_urls = ["${WIKI_URL}callback"]
roles.reader.permissions = ["pages.read"]
roles.editor.permissions = ["pages.write"]
"#;

/// No rule mentions the wiki's role `auditor`.
const MAPPING: &str = r#"
[[rules]]
if_group = "/staff"
organisation = "company"

[[rules]]
if_role = "employee"
organisation = "company"
roles = ["clerk"]

[[rules]]
if_role = "manager"
organisation = "@each"
roles = ["admin"]

[[rules]]
if_client_role = "WIKI/reader"
organisation = "company"
applications.wiki = ["reader"]

[[rules]]
if_client_role = "WIKI/editor"
organisation = "company"
applications.wiki = ["editor"]
"#;

fn email(name: &str) -> String {
    format!("{name}@example.com")
}

/// Returns a password that is not ASCII, and too short to be chosen in Usher.
fn password(name: &str) -> String {
    format!("{name}-ß1")
}

fn id(resource: &Value) -> &str {
    resource["id"].as_str().expect("an id")
}

fn current_code(app: &Totp) -> String {
    app.generate(Clock::System.now().timestamp().unsigned_abs()).to_string()
}

/// Returns a realm without people. A lead has `reader` from the parent group, and `editor` from a composite role.
fn realm(wiki_url: &str) -> Value {
    let wiki = json!({"clientId": WIKI, "secret": WIKI_SECRET, "redirectUris": [format!("{wiki_url}callback")]});
    let manager = json!({"name": "manager", "composite": true, "composites": {"realm": ["employee"], "client": {WIKI: ["editor"]}}});
    let wiki_roles = ["reader", "editor", "auditor"].map(|name| json!({"name": name}));
    json!({
        "realm": "staff",
        "enabled": true,
        "organizationsEnabled": true,
        "clients": [writer("operator"), wiki],
        "users": [account("operator", "realm-admin")],
        "roles": {"realm": [{"name": "employee"}, manager], "client": {WIKI: wiki_roles}},
        "groups": [{"name": "staff", "clientRoles": {WIKI: ["reader"]}, "subGroups": [{"name": "leads", "realmRoles": ["manager"]}]}],
    })
}

/// Adds a user through the Admin API, so that Keycloak hashes the password. Returns their identifier.
async fn add_user(keycloak: &Keycloak, name: &str, differences: Value) -> String {
    let mut user = json!({
        "username": name, "email": email(name), "emailVerified": true, "enabled": true, "firstName": name, "lastName": "Example",
        "groups": ["/staff"], "credentials": [{"type": "password", "value": password(name)}],
    });
    for (field, value) in differences.as_object().expect("fields") {
        user[field] = value.clone();
    }
    keycloak.by_hand().await.post("/users", &user).await.expect(201);
    id(&keycloak.read(&format!("/users?exact=true&username={name}")).await[0]).to_owned()
}

/// The identifiers that Keycloak has chosen.
struct Ids {
    ada: String,
    grace: String,
    disabled: String,
    unverified: String,
    acme: String,
}

async fn populate(keycloak: &Keycloak) -> Ids {
    let admin = keycloak.by_hand().await;
    let lead = json!({"groups": ["/staff/leads"], "requiredActions": ["CONFIGURE_TOTP"]});
    let ada = add_user(keycloak, "ada", lead).await;
    let disabled = add_user(keycloak, "disabled", json!({"enabled": false})).await;
    let unverified = add_user(keycloak, "unverified", json!({"emailVerified": false})).await;
    add_user(keycloak, "no-address", json!({"email": null})).await;
    admin.put("", &json!({"passwordPolicy": "hashAlgorithm(pbkdf2-sha512)"})).await.expect(204);
    let grace = add_user(keycloak, "grace", json!({})).await;
    for (user, algorithm) in [(&ada, "argon2"), (&grace, "pbkdf2-sha512")] {
        let stored = &keycloak.read(&format!("/users/{user}/credentials")).await[0];
        assert!(stored["credentialData"].to_string().contains(algorithm), "{stored}");
    }

    let wiki = id(&keycloak.read(&format!("/clients?clientId={WIKI}")).await[0]).to_owned();
    let auditor = admin.get(&format!("/clients/{wiki}/roles/auditor")).await.expect(200);
    let roles = format!("/users/{grace}/role-mappings/clients/{wiki}");
    admin.post(&roles, &json!([auditor])).await.expect(204);
    // The application asks for these scopes, and Keycloak refuses unknown ones.
    for name in ["organisations", "api"] {
        let scope = json!({"id": name, "name": name, "protocol": "openid-connect"});
        admin.post("/client-scopes", &scope).await.expect(201);
        let path = format!("/clients/{wiki}/optional-client-scopes/{name}");
        admin.put(&path, &json!({})).await.expect(204);
    }

    let acme = json!({"name": "Acme", "alias": "acme", "domains": [{"name": "acme.example"}]});
    admin.post("/organizations", &acme).await.expect(201);
    let acme = id(&keycloak.read("/organizations").await[0]).to_owned();
    for user in [&ada, &grace] {
        admin.post(&format!("/organizations/{acme}/members"), &json!(user)).await.expect(201);
    }
    Ids { ada, grace, disabled, unverified, acme }
}

async fn start_wiki(issuer: &str, url: &str) -> Application {
    Application::run(Library::OpenidClient, issuer, url.to_owned(), WIKI.to_owned(), WIKI_SECRET)
        .await
}

/// Ada signs in to the wiki, and sets up her authenticator on the way. Returns it, and the `sub` that the wiki sees.
async fn sign_in_at_keycloak(keycloak: &Keycloak, wiki_url: &str) -> (Totp, Value) {
    let wiki = start_wiki(&keycloak.issuer, wiki_url).await;
    let browser = Browser::start("en").await;
    browser.open(&wiki.url).await;
    browser.press("Sign in").await;
    // A realm with organisations asks for the password on a second page.
    for (field, text) in [("username", email("ada")), ("password", password("ada"))] {
        browser.fill(field, &text).await;
        browser.press("Sign In").await;
    }
    browser.press("Unable to scan?").await;
    let key = browser.value("document.getElementById('kc-totp-secret-key').textContent").await;
    let key = key.as_str().expect("a key").replace(' ', "");
    let app = Totp::from_url(format!("otpauth://totp/staff?secret={key}")).expect("an app");
    browser.fill("userLabel", "Phone").await;
    browser.fill("totp", &format!("{}{}", current_code(&app), char::from(Key::Enter))).await;
    (app, claims(&browser).await["id_token"]["sub"].take())
}

/// Creates the company and the wiki with `usher apply`. Returns the company's identifier.
async fn set_up(platform: &Platform, wiki_url: &str) -> String {
    let file = platform.folder().join("usher-apply.toml");
    fs::write(&file, SET_UP).expect("a file");
    let [identity, organisation] = platform.identity_and_organisation_urls();
    let variables = [
        PROVISIONING,
        ("USHER_IDENTITY_URL", &identity),
        ("USHER_ORGANISATION_URL", &organisation),
        ("WIKI_ID", WIKI),
        ("WIKI_SECRET", WIKI_SECRET),
        ("WIKI_URL", wiki_url),
    ];
    let output = Process::run(&["apply", file.to_str().expect("a path")], &variables, "").await;
    assert!(output.status.success(), "{output:?}");
    let id = kernel::parse_client_id(WIKI).expect("a client ID");
    let wiki = platform.owner().await.get(&format!("/api/applications/{id}")).await.expect(200);
    wiki["organisation_id"].as_str().expect("an id").to_owned()
}

/// Runs the import with the settings of the services. It must refuse one row, and report one loss.
async fn import(platform: &mut Platform, export: &Path, options: &[&str]) {
    let mapping = platform.folder().join("mapping.toml");
    fs::write(&mapping, MAPPING.replace("WIKI", WIKI)).expect("a file");
    let [export, mapping] = [export, &mapping].map(|path| path.to_str().expect("a path"));
    let command = ["users", "import", export, "--format", "keycloak", "--source", "keycloak"];
    let arguments = [&command, &["--mapping", mapping][..], options].concat();
    let identity = platform.process("identity");
    let values = SETTINGS.map(|name| identity.variable(name).expect(name));
    let variables: Vec<_> = SETTINGS.into_iter().zip(values.iter().map(String::as_str)).collect();
    let output = Process::run(&arguments, &variables, "").await;
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    assert_eq!(output.status.code(), Some(1), "{text}");

    // Keycloak exports its users in the order of their names.
    let rows: Vec<_> = text.lines().filter(|line| line.contains("staff-users-0.json:")).collect();
    let [grace, no_address] = rows[..] else { panic!("{text}") };
    assert!(grace.contains("(user 3)") && grace.contains("/auditor"), "{text}");
    assert!(no_address.contains("(user 4)") && no_address.contains("no email"), "{text}");
    assert!(text.contains("6 rows: 5 created, 0 updated, 0 unchanged, 1 refused"), "{text}");
}

/// Returns the local part of each member's address, with their roles, sorted.
async fn members(owner: &Client, organisation: &str) -> Vec<String> {
    let list = owner.get(&format!("/api/organisations/{organisation}/members")).await.expect(200);
    let describe = |it: &Value| format!("{} {}", it["email"], it["roles"]).replace('"', "");
    let members = list["members"].as_array().expect("members").iter();
    let mut members: Vec<_> = members.map(|it| describe(it).replace("@example.com", "")).collect();
    members.sort();
    members
}

/// Opens the wiki in a new browser, and gives Usher the old password.
async fn enter_password(wiki: &Application, name: &str) -> Browser {
    let browser = Browser::start("en").await;
    browser.open(&wiki.url).await;
    browser.press("Sign in").await;
    browser.fill("email", &email(name)).await;
    browser.fill("password", &password(name)).await;
    browser.press("Sign in").await;
    browser
}

/// Expects that the wiki knows the person by this `sub` and these roles. Returns the claims of the ID token.
async fn expect_signed_in(browser: &Browser, subject: &str, roles: &[&str]) -> Value {
    let mut known = claims(browser).await;
    assert_eq!([&known["id_token"]["sub"], &known["userinfo"]["sub"]], [subject; 2]);
    assert_eq!(known["userinfo"]["organisations"][0]["roles"], json!(roles));
    assert_eq!(known["userinfo"]["email_verified"], true);
    known["id_token"].take()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, openid-client, Keycloak: cargo xtask test --all"]
async fn people_keep_their_password_authenticator_and_sub() {
    let wiki_url = Application::free_url();
    let keycloak = Keycloak::start(&free_address(), &[realm(&wiki_url)]).await;
    let ids = populate(&keycloak).await;
    let (app, subject) = sign_in_at_keycloak(&keycloak, &wiki_url).await;
    assert_eq!(subject, *ids.ada);
    let export = keycloak.export().await;

    let mut platform = Platform::on_real_servers_with(&[PROVISIONING]).await;
    let company = set_up(&platform, &wiki_url).await;
    let owner = platform.owner().await;
    let count_users =
        async || owner.get("/api/users").await.expect(200)["users"].as_array().map(Vec::len);
    import(&mut platform, export.path(), &["--dry-run"]).await;
    assert_eq!(count_users().await, Some(1));
    owner.get(&format!("/api/organisations/{}", ids.acme)).await.expect(404);

    // Neither the service account nor the user without an address arrives.
    import(&mut platform, export.path(), &[]).await;
    assert_eq!(count_users().await, Some(5));
    assert_eq!(
        members(&owner, &company).await,
        ["ada [clerk]", "disabled [user]", "grace [user]", "unverified [user]"]
    );
    assert_eq!(members(&owner, &ids.acme).await, ["ada [admin]", "grace [user]"]);
    let user = async |id: &str| owner.get(&format!("/api/users/{id}")).await.expect(200);
    assert_eq!(user(&ids.disabled).await["status"], "suspended");
    assert_eq!(user(&ids.unverified).await["email_unverified"], true);

    // An email of the import would be ahead of this invitation, or of this code.
    let wiki = start_wiki(&platform.http, &wiki_url).await;
    owner.invite(&company, &email("invited"), "user").await;
    platform.link_mailed_to(&email("invited")).await;
    let browser = enter_password(&wiki, "unverified").await;
    browser.sees("Confirm your email address").await;
    let code = platform.nth_code_to(&email("unverified"), 1).await;
    let recipients = platform.sink.as_ref().expect("a mail server").recipients();
    assert_eq!(recipients, ["invited", "unverified"].map(email));
    browser.fill("code", &code).await;
    browser.press("Continue").await;
    expect_signed_in(&browser, &ids.unverified, &["reader"]).await;
    drop(browser);

    enter_password(&wiki, "disabled").await.sees("Your account is suspended").await;
    expect_signed_in(&enter_password(&wiki, "grace").await, &ids.grace, &["reader"]).await;

    let browser = enter_password(&wiki, "ada").await;
    browser.fill("code", &current_code(&app)).await;
    browser.press("Continue").await;
    let id_token = expect_signed_in(&browser, &ids.ada, &["editor", "reader"]).await;
    assert_eq!(id_token["amr"], json!(["mfa", "otp", "pwd"]));
}
