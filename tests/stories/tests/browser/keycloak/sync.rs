//! `usher serve keycloak` keeps a realm in sync.

use api::identity::v1::{
    CreateServiceAccountRequest, service_account_service_client::ServiceAccountServiceClient,
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use serde_json::{Value, json};
use stories::{CALLBACK_SECRET, CLIENT_SECRET, Client, Platform, Process, free_address};
use testkit::{eventually, with_token};

use super::{Keycloak, SECRET, account, token, writer};
use crate::{
    browser::Browser,
    directory::DEVELOPMENT,
    invited::start_application,
    trusts::{TESS, Trusts},
};

mod first_token;
mod strict_realm;

const ROLE_CLIENT: &str = "7c1f1d5e-0b7a-4c55-9d5e-2f4f1b0c6a11";

/// Returns the realm as `docs/integrate/keycloak-sync.md` describes it, with a privileged group and two users of its own.
fn realm(northcare: &Trusts, staffbook: &str, linked: &str) -> Value {
    let usher = northcare.owner.url("");
    let groups = json!({"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper", "config": {"claim.name": "groups", "full.path": "true", "access.token.claim": "true"}});
    let roles =
        ["user", "trust-admin", "national-admin", "sensitive"].map(|name| json!({ "name": name }));
    json!({
        "realm": "staff",
        "enabled": true,
        "groups": [{"name": "trusts"}, {"name": "T3", "clientRoles": {"realm-management": ["realm-admin"]}}],
        "clients": [writer("usher"), writer("operator"), {"id": ROLE_CLIENT, "clientId": "staffbook", "secret": SECRET, "redirectUris": [staffbook], "protocolMappers": [groups]}],
        "roles": {"client": {"staffbook": roles}},
        "identityProviders": [{"alias": "usher", "providerId": "oidc", "trustEmail": true, "config": {
            "issuer": usher, "authorizationUrl": format!("{usher}/oauth2/authorize"), "tokenUrl": format!("{usher}/oauth2/token"),
            "userInfoUrl": format!("{usher}/oauth2/userinfo"), "clientAuthMethod": "client_secret_basic", "clientId": northcare.application,
            "clientSecret": CLIENT_SECRET, "defaultScope": "openid profile email", "pkceEnabled": "true", "pkceMethod": "S256",
        }}],
        "identityProviderMappers": [{"name": "username", "identityProviderAlias": "usher", "identityProviderMapper": "oidc-username-idp-mapper", "config": {"template": "usher-${CLAIM.sub}"}}],
        "users": [
            account("usher", "manage-users"),
            account("operator", "realm-admin"),
            {"username": "local", "enabled": true, "email": "local@example.com", "groups": ["/trusts"]},
            {"username": "linked", "enabled": true, "federatedIdentities": [{"identityProvider": "usher", "userId": linked, "userName": "linked"}]},
        ],
    })
}

/// Creates the service account, and returns its secret.
async fn create_account(northcare: &Trusts) -> String {
    let request = CreateServiceAccountRequest { name: "keycloak".to_owned(), ..Default::default() };
    let mut accounts = ServiceAccountServiceClient::new(northcare.platform.identity());
    let created = accounts
        .create_service_account(with_token(northcare.owner.token(), request))
        .await
        .expect("an account")
        .into_inner();
    let reader = json!({"key": "reader", "permissions": ["organisations.read", "members.read"]});
    northcare
        .owner
        .post(&format!("/api/organisations/{}/roles", northcare.root), &reader)
        .await
        .expect(201);
    northcare
        .add_member(
            &northcare.root,
            &created.service_account.expect("an account").id,
            "reader",
            true,
        )
        .await;
    created.secret
}

async fn start_service(northcare: &Trusts, keycloak: &Keycloak, listen: &str) -> Process {
    let [identity, organisation] = northcare.platform.identity_and_organisation_urls();
    Process::start(
        &northcare.platform.folder(),
        "keycloak",
        &["serve", "keycloak"],
        &[
            ("USHER_LISTEN", listen),
            ("USHER_MANAGEMENT_LISTEN", &free_address()),
            ("USHER_IDENTITY_URL", &identity),
            ("USHER_ORGANISATION_URL", &organisation),
            ("USHER_SERVICE_SECRET", &create_account(northcare).await),
            ("USHER_KEYCLOAK_URL", &keycloak.issuer),
            ("USHER_KEYCLOAK_CLIENT_SECRET", SECRET),
            ("USHER_KEYCLOAK_GROUP", "/trusts"),
            ("USHER_KEYCLOAK_ROLE_CLIENT", ROLE_CLIENT),
            ("USHER_KEYCLOAK_APPLICATION", &northcare.application),
            ("USHER_KEYCLOAK_CALLBACK_SECRET", CALLBACK_SECRET),
        ],
    )
}

impl Keycloak {
    /// Returns the path of a user, and their address, groups and roles in one line.
    async fn user(&self, name: &str) -> Option<(String, String)> {
        let user = self.read(&format!("/users?exact=true&username={name}")).await.pop()?;
        let path = format!("/users/{}", user["id"].as_str()?);
        let groups =
            self.read(&format!("{path}/groups")).await.into_iter().map(|it| it["path"].clone());
        let roles = self
            .read(&format!("{path}/role-mappings/clients/{ROLE_CLIENT}"))
            .await
            .into_iter()
            .map(|it| it["name"].clone());
        let mut words: Vec<_> = groups
            .chain(roles)
            .chain([user["email"].clone()])
            .filter_map(|it| Some(it.as_str()?.to_owned()))
            .collect();
        words.extend((user["enabled"] == false).then(|| "disabled".to_owned()));
        words.sort();
        Some((path, words.join(" ")))
    }

    /// Waits until the user of a person looks like this, and returns their path.
    async fn has(&self, person: &str, expected: &str) -> String {
        self.has_named(&format!("usher-{person}"), expected).await
    }

    async fn has_named(&self, name: &str, expected: &str) -> String {
        eventually(expected, async || self.user(name).await.filter(|(_, line)| line == expected))
            .await
            .0
    }
}

async fn logs(service: &Process, words: &str) {
    let all = || service.stdout() + &service.stderr();
    let line = eventually(words, async || {
        all().lines().find(|line| line.contains(words)).map(str::to_owned)
    })
    .await;
    println!("{line}");
}

/// Returns the URL that starts a sign-in at Keycloak through Usher.
fn sign_in_url(keycloak: &Keycloak, staffbook: &str) -> String {
    let query = [
        ("client_id", "staffbook"),
        ("response_type", "code"),
        ("scope", "openid"),
        ("kc_idp_hint", "usher"),
        ("redirect_uri", staffbook),
    ];
    let url = url::Url::parse_with_params(
        &format!("{}/protocol/openid-connect/auth", keycloak.issuer),
        query,
    )
    .expect("a URL");
    url.into()
}

/// Signs Tess in, and returns the claims of Keycloak's token.
async fn sign_in(keycloak: &Keycloak, staffbook: &str) -> Value {
    let browser = Browser::start("en").await;
    browser.open(&sign_in_url(keycloak, staffbook)).await;
    browser.sign_in(TESS).await;
    redeem_code(&browser, keycloak, staffbook).await
}

/// Waits until the browser arrives at Staffbook, and returns the claims of Keycloak's token.
async fn redeem_code(browser: &Browser, keycloak: &Keycloak, staffbook: &str) -> Value {
    let code = "new URLSearchParams(location.search).get('code')";
    let code = eventually("the code", async || {
        let is_back = browser.value("location.href").await.as_str()?.starts_with(staffbook);
        browser.value(code).await.as_str().filter(|_| is_back).map(str::to_owned)
    })
    .await;
    let token = token(
        &keycloak.issuer,
        "staffbook",
        &[("grant_type", "authorization_code"), ("code", &code), ("redirect_uri", staffbook)],
    )
    .await;
    let claims = URL_SAFE_NO_PAD.decode(token.split('.').nth(1).expect("claims")).expect("Base64");
    serde_json::from_slice(&claims).expect("JSON")
}

/// Starts Usher with an application for a service at `listen` and a Keycloak at `address`.
async fn start_usher(listen: &str, address: &str) -> Trusts {
    let broker = format!(
        "http://{}/realms/staff/broker/usher/endpoint",
        address.replace("127.0.0.1", "localhost")
    );
    let urls = json!({"redirect_urls": [broker], "callback_hosts": [listen], "access_url": format!("http://{listen}/access")});
    let settings = [DEVELOPMENT, &[("USHER_RETRY_STEPS", "1s,2s,3s,4s,5s,6s,7s,8s")]].concat();
    Trusts::set(Platform::on_real_servers_with(&settings).await, urls).await
}

/// Runs the doctor with the service's settings and some changes, and checks its verdict and its words.
async fn doctor(service: &Process, changes: &[(&str, &str)], is_healthy: bool, words: &[&str]) {
    let names = [
        "IDENTITY_URL",
        "ORGANISATION_URL",
        "MANAGEMENT_LISTEN",
        "SERVICE_SECRET",
        "KEYCLOAK_URL",
        "KEYCLOAK_CLIENT_SECRET",
        "KEYCLOAK_GROUP",
        "KEYCLOAK_ROLE_CLIENT",
        "KEYCLOAK_APPLICATION",
        "KEYCLOAK_CALLBACK_SECRET",
    ]
    .map(|name| format!("USHER_{name}"));
    let values = names.each_ref().map(|name| service.variable(name).expect("a setting"));
    let variables = names.iter().zip(&values).map(|(name, value)| (name.as_str(), value.as_str()));
    let variables = Vec::from_iter(variables.chain(changes.iter().copied()));
    let output = Process::run(&["doctor", "keycloak"], &variables, "").await;
    let text = String::from_utf8_lossy(&output.stdout);
    println!("{text}");
    assert_eq!(output.status.success(), is_healthy);
    assert_eq!(words.iter().find(|it| !text.contains(**it)), None);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, Keycloak: cargo xtask test --all"]
async fn keycloak_follows_usher_and_is_reconciled() {
    let [listen, address] = [free_address(), free_address()];
    let northcare = start_usher(&listen, &address).await;
    let linked = northcare.person(&northcare.trusts[0], "linked@example.com", &["user"]).await;
    northcare.owner.delete(&northcare.access(&northcare.trusts[0], &linked)).await.expect(204);
    let staffbook = start_application().await;
    let keycloak = Keycloak::start(&address, &[realm(&northcare, &staffbook, &linked)]).await;
    let mut service = start_service(&northcare, &keycloak, &listen).await;
    logs(&service, "the full sync with Keycloak has finished").await;

    // "Pushes a new user and their Groups and Roles to Keycloak", before their first sign-in.
    let tess = northcare.person(&northcare.trusts[0], TESS, &["trust-admin"]).await;
    let user = keycloak.has(&tess, "/trusts/T1 tess@example.com trust-admin").await;
    // The realm has a privileged group with the name of this trust.
    northcare.add_member(&northcare.trusts[2], &tess, "user", false).await;
    // A role at one trust must not count at all of them.
    northcare.grant(&northcare.trusts[2], &tess, &["sensitive"]).await;
    keycloak.has(&tess, "/trusts/T1 /trusts/T3 tess@example.com trust-admin").await;

    let claims = sign_in(&keycloak, &staffbook).await;
    assert_eq!(format!("/users/{}", claims["sub"].as_str().expect("a subject")), user);
    assert_eq!(claims["groups"].as_array().map(Vec::len), Some(2), "{claims}");
    assert!(
        claims["resource_access"]["staffbook"]["roles"].to_string().contains("trust-admin"),
        "{claims}"
    );
    assert_eq!(claims["resource_access"]["realm-management"], Value::Null);
    assert_eq!(keycloak.read(&format!("{user}/sessions")).await.len(), 1);

    northcare.owner.delete(&northcare.access(&northcare.trusts[2], &tess)).await.expect(204);
    keycloak.has(&tess, "/trusts/T1 tess@example.com trust-admin").await;
    assert_eq!(
        keycloak.read(&format!("{user}/sessions")).await.len(),
        0,
        "a lost trust ends the sessions"
    );

    // Differences made by hand: a group too many, a group too few, a role too many, and a group of the realm's own.
    let hand = keycloak.by_hand().await;
    let group = async |path: &str| {
        format!(
            "{user}/groups/{}",
            hand.get(&format!("/group-by-path{path}")).await.expect(200)["id"]
                .as_str()
                .expect("an id")
        )
    };
    hand.put(&group("/trusts/T3").await, &json!({})).await.expect(204);
    hand.put(&group("/T3").await, &json!({})).await.expect(204);
    hand.delete(&group("/trusts/T1").await).await.expect(204);
    let role = hand.get(&format!("/clients/{ROLE_CLIENT}/roles/sensitive")).await.expect(200);
    hand.post(&format!("{user}/role-mappings/clients/{ROLE_CLIENT}"), &json!([role]))
        .await
        .expect(204);
    service.kill();
    service.start_again();
    logs(&service, "-group /trusts/T3, -role sensitive, +group /trusts/T1").await;
    keycloak.has(&tess, "/T3 /trusts/T1 tess@example.com trust-admin").await;

    doctor(&service, &[], true, &["known by their username", "would disable 0 of 1"]).await;
    doctor(&service, &[("USHER_KEYCLOAK_GROUP", "/typo")], false, &["keycloak_group"]).await;

    // A changed code asks for a comparison.
    let trust = format!("/api/organisations/{}", northcare.trusts[0]);
    northcare.owner.patch(&trust, &json!({"external_id": "RF4"})).await.expect(200);
    keycloak.has(&tess, "/T3 /trusts/RF4 tess@example.com trust-admin").await;

    // Without its permission, the service gets no answer, and removes nothing.
    hand.delete(&group("/T3").await).await.expect(204);
    let reader = northcare
        .owner
        .get(&format!("/api/organisations/{}/roles", northcare.root))
        .await
        .expect(200);
    let reader = reader["roles"]
        .as_array()
        .expect("roles")
        .iter()
        .find(|it| it["key"] == "reader")
        .expect("the role");
    let reader = format!("/api/roles/{}", reader["id"].as_str().expect("an id"));
    northcare.owner.patch(&reader, &json!({"permissions": []})).await.expect(200);
    northcare.owner.delete(&northcare.access(&northcare.trusts[0], &tess)).await.expect(204);
    logs(&service, "Usher returned an error").await;
    keycloak.has(&tess, "/trusts/RF4 tess@example.com trust-admin").await;
    // Usher repeats the call.
    northcare
        .owner
        .patch(&reader, &json!({"permissions": ["organisations.read", "members.read"]}))
        .await
        .expect(200);
    keycloak.has(&tess, "disabled").await;

    // A role at the root counts everywhere. A user that loses its link loses its rights.
    let helen = northcare.person(&northcare.root, "helen@example.com", &["national-admin"]).await;
    let everywhere =
        "/trusts/RF4 /trusts/T2 /trusts/T3 helen@example.com national-admin trust-admin";
    let user = keycloak.has(&helen, everywhere).await;
    hand.delete(&format!("{user}/federated-identity/usher")).await.expect(204);
    northcare.owner.delete(&northcare.access(&northcare.root, &helen)).await.expect(204);
    keycloak.has(&helen, "disabled").await;

    // Users that the service has not made stay as they are.
    northcare.person(&northcare.trusts[1], "local@example.com", &["trust-admin"]).await;
    logs(&service, "unmanaged Keycloak user has the email address").await;
    northcare.grant(&northcare.trusts[0], &linked, &["trust-admin"]).await;
    logs(&service, "unmanaged Keycloak user is linked").await;
    for (name, line) in [("local", "/trusts local@example.com"), ("linked", "")] {
        assert_eq!(keycloak.user(name).await.expect("a user").1, line);
    }
    let ada = northcare.person(&northcare.trusts[1], "ada@example.com", &["trust-admin"]).await;
    keycloak.has(&ada, "/trusts/T2 ada@example.com trust-admin").await;
    northcare
        .owner
        .patch(&format!("/api/organisations/{}", northcare.root), &json!({"archived": true}))
        .await
        .expect(200);
    keycloak.has(&ada, "disabled").await;
    let root = format!("/api/organisations/{}", northcare.root);
    northcare.owner.patch(&root, &json!({"archived": false})).await.expect(200);
    keycloak.has(&ada, "/trusts/T2 ada@example.com trust-admin").await;

    // Without the application, nobody has access. The comparison succeeds, so Usher forgets the application.
    northcare
        .owner
        .delete(&format!("/api/applications/{}", northcare.application))
        .await
        .expect(204);
    keycloak.has(&ada, "disabled").await;
    let access = format!("/api/applications/{}/access/{ada}", northcare.application);
    eventually("the end of the last call", async || {
        (northcare.owner.get(&access).await.reason() == "APPLICATION_NOT_FOUND").then_some(())
    })
    .await;

    let unsigned = Client::anonymous(&format!("http://{listen}"))
        .post("/access", &json!({"data": {"application_id": northcare.application}}))
        .await;
    assert_eq!(unsigned.status, 401);
}
