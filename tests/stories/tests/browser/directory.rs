//! SSO: an administrator finds staff in the directory, and they sign in there.

use serde_json::json;
use stories::{OWNER, PASSWORD, Platform};
use testkit::{LdapPerson, LdapServer, eventually};

use crate::{
    application::{Application, Library, claims},
    browser::Browser,
};

/// The staff: the user name, the name and the address of each.
const STAFF: [(&str, &str, &str); 3] = [
    ("s1906", "Grace Hopper", GRACE),
    ("s1912", "Alan Turing", ALAN),
    ("s1918", "Katherine Johnson", KATHERINE),
];
pub const GRACE: &str = "grace@staff.example";
const ALAN: &str = "alan@staff.example";
const KATHERINE: &str = "katherine@staff.example";
/// In production, a directory on this machine would need TLS.
pub const DEVELOPMENT: &[(&str, &str)] = &[("USHER_ENVIRONMENT", "development")];
const ADMINISTRATOR: &str = "administrator@example.com";

/// The provider at which the staff sign in.
pub trait Provider {
    /// Returns the issuer, the client's identifier and its secret.
    fn client(&self) -> [&str; 3];

    async fn register(&self, redirect_url: &str);

    /// Signs a person in on the provider's page.
    async fn sign_in(&self, browser: &Browser, person: &LdapPerson);
}

pub fn staff() -> [LdapPerson; 3] {
    STAFF.map(|(uid, name, mail)| LdapPerson::new(uid, name, mail))
}

/// Goes from Usher's sign-in page to the directory of an address.
pub async fn go_on(browser: &Browser, email: &str, button: &str) {
    browser.fill("email", email).await;
    browser.press(button).await;
}

async fn sign_in_with_password(browser: &Browser, platform: &Platform, email: &str) {
    browser.open(&platform.anonymous().url("/sign-in")).await;
    go_on(browser, email, "Continue").await;
    browser.check("sign-in-password-step").await;
    browser.sign_in(email).await;
}

/// The platform owner connects the directory, and lets two organisations search it.
async fn connect(
    owner: &Browser,
    platform: &Platform,
    provider: &impl Provider,
    ldap: &LdapServer,
) {
    owner.open(&platform.anonymous().url("/platform/users")).await;
    owner.press("SSO and LDAP").await;
    owner.press("Connect a directory").await;
    owner.fill("issuer", "https://login.microsoftonline.com/common/v2.0").await;
    owner.press("Create").await;
    owner.sees("it needs the ID of your tenant").await;
    owner.check("directory-new").await;
    let [issuer, client_id, client_secret] = provider.client();
    for (field, text) in [
        ("display_name", "NICS"),
        ("issuer", issuer),
        ("client_id", client_id),
        ("client_secret", client_secret),
        ("domains", "staff.example"),
        ("ldap_url", &ldap.url),
        ("ldap_bind_name", LdapServer::BIND_NAME),
        ("ldap_password", LdapServer::PASSWORD),
        ("ldap_base", LdapServer::BASE),
        ("organisation", "Larkfield"),
    ] {
        owner.fill(field, text).await;
    }
    owner.press("Create").await;
    owner.fill("organisation", "wetl").await;
    owner.press("Save").await;
    owner.check("directory-organisations").await;
    owner.choose_option("Wetlands Portal").await;
    owner.press("Save").await;
    provider
        .register(
            owner
                .value("document.querySelector('#redirect_url').value")
                .await
                .as_str()
                .expect("a URL"),
        )
        .await;
    owner.sees("Wetlands Portal").await;
    owner.press("Test the directory").await;
    let findings = owner.text().await;
    owner.check("directory-draft").await;
    owner.press("Start a trial sign-in").await;
    provider.sign_in(owner, &staff()[0]).await;
    owner.press("Back to the settings").await;
    owner.check("directory-tried").await;
    owner.press("Activate").await;
    owner.sees("Manage provisioning").await;
    owner.check("directory").await;
    owner.press("SSO and LDAP").await;
    owner.check("directories").await;
    assert!(findings.contains("finds people") && !findings.contains("Fails"), "{findings}");
}

async fn set_rule(owner: &Browser, platform: &Platform, organisation: &str, rule: &str) {
    owner
        .open(&platform.anonymous().url(&format!("/organisations/{organisation}/settings/sign-in")))
        .await;
    owner.choose_option(rule).await;
    owner.press("Save").await;
}

/// Connects a directory, invites staff from it, and lets them sign in there.
pub async fn flow_2(platform: &Platform, provider: &impl Provider, ldap: &LdapServer) {
    let [grace, alan, katherine] = staff();
    let api = platform.owner().await;
    let root = api.create_organisation("Larkfield", None).await;
    let portal = api.create_organisation("Wetlands Portal", Some(&root)).await;
    let wetlands = Application::start(
        Library::OpenidClient,
        &api,
        &portal,
        json!({"display_name": "Wetlands", "assign_on_invite": true}),
    )
    .await;
    platform.member(&api, &root, ADMINISTRATOR, "admin").await;
    let admin = Browser::start("en").await;
    admin.open(&api.url("/sign-in")).await;
    admin.sign_in(OWNER).await;
    connect(&admin, platform, provider, ldap).await;

    // {"adminRegisterPasswordUser":false}: "Disables the Register Password User option when adding admin users."
    set_rule(&admin, platform, &root, "Refused").await;
    set_rule(&admin, platform, &portal, "Allowed").await;
    admin.press("Sign out").await;
    sign_in_with_password(&admin, platform, ADMINISTRATOR).await;
    admin.open(&api.url(&format!("/invite/{root}"))).await;
    admin.fill("email", "vet@example.com").await;
    admin.press("Invite").await;
    admin.sees("takes only people who sign in with a work account").await;

    // "You can search for the user by username (eg staffid) or Email or part thereof."
    for query in ["s1906", "grace@st", "hopp"] {
        admin.fill("email", query).await;
        admin.press("Search the directory").await;
        admin.sees("grace@staff.example, s1906").await;
    }
    admin.check("invite-search").await;
    // "Register User will follow the Register Admin flow."
    admin.choose_option("Grace Hopper").await;
    admin.press("Invite").await;
    let person = Browser::start("en").await;
    person.open(&platform.link_mailed_to(GRACE).await).await;
    assert!(!person.text().await.contains("password"));
    person.check("invitation-directory").await;
    person.press("Sign in with NICS and accept").await;
    provider.sign_in(&person, &grace).await;
    person.sees("Welcome").await;
    person.open(&api.url("/account")).await;
    person.sees("You sign in with your work account").await;
    person.sees("Larkfield").await;
    person.check("account-directory").await;

    // The directory still knows her, so the address is all that she types.
    person.press("Sign out").await;
    person.open(&api.url("/sign-in")).await;
    person.check("sign-in-address-step").await;
    go_on(&person, GRACE, "Continue").await;
    person.sees("Grace Hopper").await;
    drop(person);

    // "allowRegisterPasswordUsers=true, therefore 2 options will be displayed": here, one field takes both.
    admin.open(&api.url(&format!("/invite/{portal}?application={}", wetlands.id))).await;
    admin.fill("email", "turing").await;
    admin.press("Invite").await;
    admin.choose_option("Alan Turing").await;
    admin.fill("email", "Vera Vet <vet@example.com>").await;
    admin.press("Invite").await;
    admin.sees("Alan Turing").await;
    // "Register Password user will follow the Register External User flow."
    let person = Browser::start("en").await;
    person.open(&platform.link_mailed_to("vet@example.com").await).await;
    person.fill("password", PASSWORD).await;
    person.fill("password_again", PASSWORD).await;
    person.press("Accept and join").await;
    assert_eq!(claims(&person).await["userinfo"]["email"], "vet@example.com");
    drop(person);
    // "A portal can be accessed by a mixture of Internal and External users."
    let person = Browser::start("en").await;
    person.open(&platform.link_mailed_to(ALAN).await).await;
    person.press("Sign in with NICS and accept").await;
    provider.sign_in(&person, &alan).await;
    let shown = claims(&person).await;
    assert_eq!(
        (&shown["userinfo"]["email"], &shown["userinfo"]["roles"]),
        (&json!(ALAN), &json!(["user"]))
    );
    drop(person);

    // "Public registration of ADUsers … The default for this will be false."
    let path = format!("/api/applications/{}", wetlands.id);
    platform.owner().await.patch(&path, &json!({"open": true})).await.expect(200);
    let person = Browser::start("de").await;
    person.open(&format!("{}sign-in", wetlands.url)).await;
    go_on(&person, KATHERINE, "Weiter").await;
    provider.sign_in(&person, &katherine).await;
    person.sees("Sie haben hier kein Konto").await;
    person.check("directory-failed").await;
    admin.press("Sign out").await;
    sign_in_with_password(&admin, platform, OWNER).await;
    admin
        .open(&api.url(&format!("/organisations/{portal}/applications/{}/settings", wetlands.id)))
        .await;
    admin.choose("registration", "People of a directory, at their first sign-in").await;
    admin.press("Save").await;
    person.press("Neu beginnen").await;
    go_on(&person, KATHERINE, "Weiter").await;
    person.sees("Wetlands").await;
    let is_active = async || {
        platform.owner().await.get("/api/users?query=katherine").await.expect(200)["users"][0]["status"]
            == "active"
    };
    eventually("her account", async || is_active().await.then_some(())).await;
}

/// A second Usher as the directory of the first.
struct OtherUsher {
    platform: Platform,
    issuer: String,
    id: String,
    secret: String,
}

impl OtherUsher {
    async fn start() -> Self {
        // Browsers share cookies between the ports of a host, so it needs another host.
        let platform = Platform::on_localhost().await;
        let owner = platform.owner().await;
        let root = owner.create_organisation("NICS", None).await;
        let created = owner
            .post(
                &format!("/api/organisations/{root}/applications"),
                &json!({"display_name": "Service Manager"}),
            )
            .await
            .expect(201);
        let id = created["application"]["id"].as_str().expect("an id").to_owned();
        for LdapPerson { name, mail, .. } in staff() {
            owner.invite(&root, &mail, "user").await;
            platform
                .anonymous()
                .enrol(&platform.link_mailed_to(&mail).await, &name, PASSWORD)
                .await;
            let user =
                crate::members::id_of(&platform.anonymous().sign_in(&mail, PASSWORD).await).await;
            owner
                .put(
                    &format!("/api/organisations/{root}/applications/{id}/access/{user}"),
                    &json!({"roles": ["user"]}),
                )
                .await
                .expect(200);
        }
        Self {
            issuer: owner.url(""),
            platform,
            id,
            secret: created["client_secret"].as_str().expect("a secret").to_owned(),
        }
    }
}

impl Provider for OtherUsher {
    fn client(&self) -> [&str; 3] {
        [&self.issuer, &self.id, &self.secret]
    }

    async fn register(&self, redirect_url: &str) {
        let path = format!("/api/applications/{}", self.id);
        self.platform
            .owner()
            .await
            .patch(&path, &json!({"redirect_urls": [redirect_url]}))
            .await
            .expect(200);
    }

    async fn sign_in(&self, browser: &Browser, person: &LdapPerson) {
        browser.arrives_at(&self.issuer).await;
        browser.sign_in(&person.mail).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, openid-client, slapd: cargo xtask test --all"]
async fn staff_sign_in_with_a_second_usher_as_identity_provider() {
    let ldap = LdapServer::start(&staff()).await;
    flow_2(&Platform::on_real_servers_with(DEVELOPMENT).await, &OtherUsher::start().await, &ldap)
        .await;
}
