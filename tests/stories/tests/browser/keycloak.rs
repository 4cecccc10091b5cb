//! Stories with a real Keycloak. `cargo xtask directories` and `cargo xtask test --all` run them.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Duration,
};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use stories::{Client, Platform, free_address};
use tempfile::TempDir;
use testkit::{LdapPerson, LdapServer};
use tokio::{
    process::Child,
    time::{interval, timeout},
};

use crate::{
    browser::{Browser, variable},
    directory::{DEVELOPMENT, GRACE, Provider, flow_2, go_on, staff},
};

mod broker;
mod customer;
mod first_connection;
mod moving_in;
mod saml;
mod social;
mod sync;

const SECRET: &str = "the secret of Usher at this Keycloak";

/// A private Keycloak with the realm `staff`. It ends when this is dropped.
struct Keycloak {
    issuer: String,
    process: Child,
    script: PathBuf,
    _folder: TempDir,
}

/// Returns a command that runs Keycloak's script.
fn command(script: &Path) -> tokio::process::Command {
    // Keycloak would look for SSSD on the machine's D-Bus.
    let no_bus = format!("unix:path={}", script.with_file_name("no-bus").display());
    let mut bash = tokio::process::Command::new("bash");
    bash.arg(script).env("DBUS_SYSTEM_BUS_ADDRESS", no_bus);
    bash
}

impl Keycloak {
    async fn start(address: &str, realms: &[Value]) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let unpacked = Command::new("jar")
            .args(["xf", &variable("USHER_TEST_KEYCLOAK")])
            .current_dir(&folder)
            .status();
        assert!(unpacked.expect("Java's jar").success());
        let home = fs::read_dir(&folder)
            .expect("a folder")
            .next()
            .expect("Keycloak")
            .expect("its folder")
            .path();
        fs::create_dir_all(home.join("data/import")).expect("a folder");
        for realm in realms {
            let file =
                format!("data/import/{}-realm.json", realm["realm"].as_str().expect("a name"));
            fs::write(home.join(file), realm.to_string()).expect("a file");
        }
        let (host, port) = address.split_once(':').expect("a port");
        let script = home.join("bin/kc.sh");
        let mut process = command(&script)
            .args(["start-dev", "--import-realm", "--http-host", host, "--http-port", port])
            .stdin(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .expect("Keycloak");
        let issuer = format!("http://localhost:{port}/realms/staff");
        let ready = async {
            let mut ticks = interval(Duration::from_millis(500));
            while !testkit::http::get(&issuer).await.is_ok_and(|it| it.status().is_success()) {
                assert_eq!(process.try_wait().expect("its state"), None, "Keycloak has ended");
                ticks.tick().await;
            }
        };
        timeout(Duration::from_secs(300), ready)
            .await
            .expect("Keycloak starts within five minutes");
        Self { issuer, process, script, _folder: folder }
    }

    /// Stops Keycloak, and returns a folder with its own export of the realm `staff`.
    async fn export(mut self) -> TempDir {
        let id = self.process.id().and_then(|id| Pid::from_raw(i32::try_from(id).ok()?));
        // SIGKILL could lose the last writes to its database.
        kill_process(id.expect("Keycloak runs"), Signal::TERM).expect("a signal");
        self.process.wait().await.expect("its end");
        let folder = tempfile::tempdir().expect("a folder");
        let exported = command(&self.script)
            .args(["export", "--realm", "staff", "--dir"])
            .arg(folder.path())
            .stdin(Stdio::null())
            .kill_on_drop(true)
            .status();
        assert!(exported.await.expect("Keycloak").success());
        folder
    }

    async fn by_hand(&self) -> Client {
        admin_of(&self.issuer).await
    }

    async fn read(&self, path: &str) -> Vec<Value> {
        serde_json::from_value(self.by_hand().await.get(path).await.expect(200)).expect("a list")
    }
}

async fn token(realm: &str, client: &str, form: &[(&str, &str)]) -> String {
    let request = testkit::http::client().post(format!("{realm}/protocol/openid-connect/token"));
    let answer =
        request.basic_auth(client, Some(SECRET)).form(form).send().await.expect("an answer");
    let answer: Value = answer.json().await.expect("JSON");
    answer["access_token"].as_str().unwrap_or_else(|| panic!("{answer}")).to_owned()
}

/// Returns an administrator's client for the Admin API.
async fn admin_of(realm: &str) -> Client {
    let token = token(realm, "operator", &[("grant_type", "client_credentials")]).await;
    Client::anonymous(&realm.replace("/realms/", "/admin/realms/")).with_token(&token)
}

/// Returns a client with a service account.
fn writer(name: &str) -> Value {
    json!({"clientId": name, "secret": SECRET, "serviceAccountsEnabled": true, "standardFlowEnabled": false})
}

/// Returns the service account of a client.
fn account(name: &str, role: &str) -> Value {
    json!({"username": format!("service-account-{name}"), "enabled": true, "serviceAccountClientId": name, "clientRoles": {"realm-management": [role]}})
}

/// Returns a realm with the people of the LDAP server, and two more who claim the address of one of them.
fn realm(usher: &str, ldap: &LdapServer) -> Value {
    let mapper = |(own, attribute): (&str, &str)| json!({"name": own, "providerId": "user-attribute-ldap-mapper", "config": {"user.model.attribute": [own], "ldap.attribute": [attribute], "read.only": ["true"]}});
    let mappers =
        [("username", "uid"), ("email", "mail"), ("firstName", "givenName"), ("lastName", "sn")]
            .map(mapper);
    let federation = json!({
        "connectionUrl": [ldap.url], "authType": ["simple"], "bindDn": [LdapServer::BIND_NAME], "bindCredential": [LdapServer::PASSWORD],
        "usersDn": [LdapServer::BASE], "userObjectClasses": ["inetOrgPerson"], "vendor": ["other"], "editMode": ["READ_ONLY"],
        "usernameLDAPAttribute": ["uid"], "rdnLDAPAttribute": ["uid"], "uuidLDAPAttribute": ["entryUUID"], "trustEmail": ["true"],
    });
    let claimant = |name: &str, is_verified: bool| json!({"username": name, "enabled": true, "email": GRACE, "emailVerified": is_verified, "firstName": "Eve", "lastName": "Example", "credentials": [{"type": "password", "value": LdapServer::PASSWORD}]});
    json!({
        "realm": "staff",
        "enabled": true,
        "loginWithEmailAllowed": false,
        "duplicateEmailsAllowed": true,
        "clients": [{"clientId": "usher", "secret": SECRET, "redirectUris": [format!("{usher}/directories/*")], "attributes": {"pkce.code.challenge.method": "S256"}}],
        "users": [claimant("unverified", false), claimant("successor", true)],
        "components": {"org.keycloak.storage.UserStorageProvider": [{"name": "ldap", "providerId": "ldap", "config": federation, "subComponents": {"org.keycloak.storage.ldap.mappers.LDAPStorageMapper": mappers}}]},
    })
}

impl Provider for Keycloak {
    fn client(&self) -> [&str; 3] {
        [&self.issuer, "usher", SECRET]
    }

    /// The realm has the URL already.
    async fn register(&self, _: &str) {}

    async fn sign_in(&self, browser: &Browser, person: &LdapPerson) {
        browser.sees("Sign in to your account").await;
        browser.fill("username", &person.uid).await;
        browser.fill("password", LdapServer::PASSWORD).await;
        browser.press("Sign In").await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, openid-client, slapd, Keycloak: cargo xtask test --all"]
async fn staff_sign_in_with_keycloak_in_front_of_slapd() {
    let ldap = LdapServer::start(&staff()).await;
    let platform = Platform::on_real_servers_with(DEVELOPMENT).await;
    let keycloak =
        Keycloak::start(&free_address(), &[realm(&platform.anonymous().url(""), &ldap)]).await;
    flow_2(&platform, &keycloak, &ldap).await;

    for (uid, sentence) in [
        ("unverified", "has not confirmed that your email address"),
        ("successor", "can now see this conflict in the list for NICS"),
    ] {
        let browser = Browser::start("en").await;
        browser.open(&platform.anonymous().url("/sign-in")).await;
        go_on(&browser, GRACE, "Continue").await;
        keycloak.sign_in(&browser, &LdapPerson::new(uid, "Eve Example", GRACE)).await;
        browser.sees(sentence).await;
    }
}
