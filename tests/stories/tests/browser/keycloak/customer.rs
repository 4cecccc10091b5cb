//! A customer connects its own Keycloak. Staff only create the customer, and allow that.

use std::net::TcpStream;

use stories::{OWNER, ScimClient};
use testkit::eventually;

use super::*;
use crate::{
    application::{Application, Library, claims},
    saml::SamlProvider,
};

const HEAD: &str = "head@larkfield.example";
const IT: &str = "it@larkfield.example";
const ALAN: &str = "alan@staff.example";

#[derive(Clone, Copy, PartialEq)]
enum Protocol {
    Saml,
    OpenId,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, openid-client, dnsmasq, Keycloak: cargo xtask test --all"]
async fn an_it_person_connects_saml_and_scim_without_staff() {
    tell(Protocol::Saml).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, openid-client, dnsmasq, Keycloak: cargo xtask test --all"]
async fn an_it_person_connects_openid_connect_and_scim_without_staff() {
    tell(Protocol::OpenId).await;
}

async fn tell(protocol: Protocol) {
    // The UDP port of a free address is its reservation, so dnsmasq takes another address of this machine.
    let dns = free_address().replace("127.0.0.1", "127.0.0.2");
    // Keycloak runs on this machine, which is no public address.
    let settings =
        [("USHER_DNS_SERVER", dns.as_str()), ("USHER_CALLBACK_PRIVATE_NETWORKS", "true")];
    let platform = Platform::on_real_servers_with(&[DEVELOPMENT, &settings].concat()).await;
    let keycloak = Keycloak::start(&free_address(), &[company()]).await;
    let (root, head) = onboard(&platform).await;
    let wiki = json!({"display_name": "Wiki", "assign_on_invite": true});
    let wiki = Application::start(Library::OpenidClient, &head, &root, wiki).await;
    let roles = format!("/api/applications/{}/roles", wiki.id);
    head.post(&roles, &json!({"key": "editor"})).await.expect(201);
    platform.member(&head, &root, IT, "sso-admin").await;

    let it = Browser::start("en").await;
    it.open(&head.url(&format!("/organisations/{root}"))).await;
    it.sign_in(IT).await;
    it.press("Settings").await;
    it.fill("display_name", "Larkfield login").await;
    it.fill("domains", "staff.example").await;
    it.choose_option(if protocol == Protocol::Saml { "SAML 2.0" } else { "OpenID Connect" }).await;
    it.check("own-sso").await;
    it.press("Begin the setup").await;
    it.check("own-sso-domain").await;
    let name = field(&it, "record-name-1").await;
    let value = field(&it, "record-value-1").await;
    let mut name_server = publish(&dns, &name, "token=another").await;
    it.press("Verify").await;
    it.sees("This step needs a proof of staff.example").await;
    name_server.kill().await.expect("its end");
    let _name_server = publish(&dns, &name, &value).await;
    it.press("Verify").await;

    enter_values(&it, &keycloak, protocol).await;
    // Keycloak's page for SAML submits its form with a script.
    it.allow_scripts(protocol == Protocol::Saml).await;
    it.press("Start a trial sign-in").await;
    Provider::sign_in(&keycloak, &it, &LdapPerson::new("grace", "Grace Hopper", GRACE)).await;
    it.sees("grace@staff.example is verified").await;
    it.press("Back to the settings").await;
    it.sees("No member has an address at these domains yet").await;
    it.check("own-sso-tried").await;
    it.press("Activate").await;
    it.check("own-sso-active").await;
    let checklist = it.value("location.href").await;

    it.press("Choose what they join as").await;
    it.tick("user").await;
    it.tick(&format!("{} editor", wiki.id)).await;
    it.check("own-sso-joining").await;
    it.press("Save").await;
    it.sees("People from this directory join Larkfield").await;
    it.open(checklist.as_str().expect("a URL")).await;
    it.press("Manage provisioning").await;
    it.press("Create a token").await;
    it.check("own-sso-token").await;
    let token = it.value("document.querySelector('code[data-copy]').textContent").await;
    let scim = ScimClient::new(&field(&it, "scim_url").await, token.as_str().expect("a token"));

    // Nobody has invited Alan.
    let alan = Browser::start("en").await;
    alan.allow_scripts(true).await;
    alan.open(&format!("{}sign-in", wiki.url)).await;
    go_on(&alan, ALAN, "Continue").await;
    alan.press("Sign in with Larkfield login").await;
    Provider::sign_in(&keycloak, &alan, &LdapPerson::new("alan", "Alan Turing", ALAN)).await;
    assert_eq!(claims(&alan).await["userinfo"]["email"], ALAN);

    scim.set_active(&scim.create_user(ALAN, "Alan Turing").await, false).await;
    alan.open(&format!("{}sign-in", wiki.url)).await;
    go_on(&alan, ALAN, "Continue").await;
    alan.press("Sign in with Larkfield login").await;
    alan.sees("Your account here is suspended").await;
}

/// The only step of staff. Returns the root, and its owner.
async fn onboard(platform: &Platform) -> (String, Client) {
    let api = platform.owner().await;
    let root = api.create_organisation("Larkfield", None).await;
    let staff = Browser::start("en").await;
    staff.open(&api.url(&format!("/organisations/{root}/settings"))).await;
    staff.sign_in(OWNER).await;
    staff.press("Allow its own SSO").await;
    staff.sees("manages its own SSO").await;
    let head = platform.member(&api, &root, HEAD, "owner").await;
    (root, head)
}

/// Registers Usher at Keycloak with the values on the checklist, and enters Keycloak's there.
async fn enter_values(it: &Browser, keycloak: &Keycloak, protocol: Protocol) {
    let redirect_url = field(it, "redirect_url").await;
    if protocol == Protocol::Saml {
        SamlProvider::register(keycloak, &field(it, "audience").await, &redirect_url).await;
        keycloak.send_persistent_name().await;
        it.fill("metadata_url", &keycloak.metadata_url()).await;
        return it.press("Save the metadata").await;
    }
    let client = json!({"clientId": "usher", "secret": SECRET, "redirectUris": [redirect_url]});
    keycloak.by_hand().await.post("/clients", &client).await.expect(201);
    it.fill("issuer", &keycloak.issuer).await;
    it.fill("client_id", "usher").await;
    it.fill("client_secret", SECRET).await;
    it.press("Save").await;
}

async fn field(browser: &Browser, id: &str) -> String {
    let value = browser.value(&format!("document.querySelector('#{id}').value")).await;
    value.as_str().expect("a value").to_owned()
}

/// Starts dnsmasq with one TXT record. It knows no other name, and asks no other server.
async fn publish(address: &str, name: &str, value: &str) -> Child {
    let (host, port) = address.split_once(':').expect("a port");
    let process = tokio::process::Command::new("dnsmasq")
        .args(["--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--local=/#/"])
        .args(["--bind-interfaces", "--listen-address", host, "--port", port])
        .arg(format!("--txt-record={name},{value}"))
        .stdin(Stdio::null())
        .kill_on_drop(true)
        .spawn();
    let process = process.expect("dnsmasq");
    eventually("dnsmasq listens", async || TcpStream::connect(address).ok()).await;
    process
}

fn company() -> Value {
    let person = |name: &str, given_name: &str, family_name: &str| {
        json!({
            "username": name,
            "enabled": true,
            "email": format!("{name}@staff.example"),
            "emailVerified": true,
            "firstName": given_name,
            "lastName": family_name,
            "credentials": [{"type": "password", "value": LdapServer::PASSWORD}],
        })
    };
    let operator = account("operator", "realm-admin");
    let users = [operator, person("grace", "Grace", "Hopper"), person("alan", "Alan", "Turing")];
    json!({"realm": "staff", "enabled": true, "clients": [writer("operator")], "users": users})
}
