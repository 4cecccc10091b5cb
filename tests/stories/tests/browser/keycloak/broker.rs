//! The broker of `docs/admin/saml.md`. The realm `partner` is the customer's SAML provider, and `staff` the broker.

use super::*;

/// Keycloak's names for the attributes that the partner sends.
const ATTRIBUTES: [&str; 3] = ["email", "firstName", "lastName"];

fn partner(broker: &str) -> Value {
    let mappers = ATTRIBUTES.map(|name| json!({"name": name, "protocol": "saml", "protocolMapper": "saml-user-property-mapper", "config": {"user.attribute": name, "attribute.name": name}}));
    let signatures = json!({"saml.assertion.signature": "true", "saml.client.signature": "false"});
    json!({
        "realm": "partner",
        "enabled": true,
        "clients": [writer("operator"), {"clientId": broker, "protocol": "saml", "redirectUris": [format!("{broker}/broker/saml/endpoint")], "attributes": signatures, "protocolMappers": mappers}],
        "users": [
            account("operator", "realm-admin"),
            {"id": "grace", "username": "s1906", "enabled": true, "email": GRACE, "firstName": "Grace", "lastName": "Hopper", "credentials": [{"type": "password", "value": LdapServer::PASSWORD}]},
        ],
    })
}

/// Returns the settings that Keycloak reads from the SAML metadata of a realm.
async fn import_metadata(admin: &Client, realm: &str) -> Value {
    let source =
        json!({"providerId": "saml", "fromUrl": format!("{realm}/protocol/saml/descriptor")});
    admin.post("/identity-provider/import-config", &source).await.expect(200)
}

/// Steps 2 and 3. Returns the identity provider.
async fn add_provider(admin: &Client, partner: &str) -> Value {
    let mut config = import_metadata(admin, partner).await;
    config["wantAssertionsSigned"] = "true".into();
    config["validateSignature"] = "true".into();
    config["nameIDPolicyFormat"] = "urn:oasis:names:tc:SAML:2.0:nameid-format:persistent".into();
    config["syncMode"] = "FORCE".into();
    let provider =
        json!({"alias": "saml", "providerId": "saml", "trustEmail": true, "config": config});
    admin.post("/identity-provider/instances", &provider).await.expect(201);
    for name in ATTRIBUTES {
        let config = json!({"attribute.name": name, "user.attribute": name, "syncMode": "INHERIT"});
        let mapper = json!({"name": name, "identityProviderAlias": "saml", "identityProviderMapper": "saml-user-attribute-idp-mapper", "config": config});
        admin.post("/identity-provider/instances/saml/mappers", &mapper).await.expect(201);
    }
    admin.get("/identity-provider/instances/saml").await.expect(200)
}

/// Step 4.
async fn allow_only_saml(keycloak: &Keycloak) {
    let admin = keycloak.by_hand().await;
    let flow = "/authentication/flows/browser/executions";
    for mut step in keycloak.read(flow).await {
        if step["providerId"] == "identity-provider-redirector" {
            let path = format!(
                "/authentication/executions/{}/config",
                step["id"].as_str().expect("an id")
            );
            admin
                .post(&path, &json!({"alias": "saml", "config": {"defaultProvider": "saml"}}))
                .await
                .expect(201);
        } else if step["displayName"] == "forms" {
            step["requirement"] = "DISABLED".into();
            admin.put(flow, &step).await.expect(204);
        }
    }
}

/// Step 5.
async fn connect(owner: &Client, keycloak: &Keycloak) {
    let directory = json!({"display_name": "NICS", "issuer": keycloak.issuer, "client_id": "usher", "client_secret": SECRET, "domains": ["staff.example"]});
    let directory = owner.post("/api/directories", &directory).await.expect(201);
    let client =
        json!({"clientId": "usher", "secret": SECRET, "redirectUris": [directory["redirect_url"]]});
    keycloak.by_hand().await.post("/clients", &client).await.expect(201);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, Keycloak: cargo xtask test --all"]
async fn staff_sign_in_with_saml_through_a_keycloak_broker() {
    let platform = Platform::on_real_servers_with(DEVELOPMENT).await;
    let address = free_address();
    let [broker_url, partner_url] = ["staff", "partner"]
        .map(|name| format!("http://{}/realms/{name}", address.replace("127.0.0.1", "localhost")));
    let broker = json!({"realm": "staff", "enabled": true, "clients": [writer("operator")], "users": [account("operator", "realm-admin")]});
    let keycloak = Keycloak::start(&address, &[broker, partner(&broker_url)]).await;
    let owner = platform.owner().await;
    let mut provider = add_provider(&keycloak.by_hand().await, &partner_url).await;
    allow_only_saml(&keycloak).await;
    connect(&owner, &keycloak).await;
    let sign_in = async || {
        let browser = Browser::start("en").await;
        // SAML's POST binding submits its forms with a script.
        browser.allow_scripts(true).await;
        browser.open(&owner.url("/sign-in")).await;
        go_on(&browser, GRACE, "Continue").await;
        browser.arrives_at(&partner_url).await;
        keycloak.sign_in(&browser, &staff()[0]).await;
        browser
    };

    // She does not use her link, so only a verified address finds her invitation.
    owner.invite(&owner.create_organisation("Larkfield", None).await, GRACE, "user").await;
    platform.link_mailed_to(GRACE).await;
    sign_in().await.sees("Grace Hopper").await;
    let user = async |query: &str| {
        owner.get(&format!("/api/users?query={query}")).await.expect(200)["users"][0].clone()
    };
    let before = user(GRACE).await;
    assert_eq!(before["status"], "active");

    // The persistent NameID keeps her account when her name and address change.
    let renamed =
        json!({"email": "murray@staff.example", "firstName": "Grace", "lastName": "Murray"});
    admin_of(&partner_url).await.put("/users/grace", &renamed).await.expect(204);
    sign_in().await.sees("Grace Murray").await;
    assert_eq!(user("murray@staff.example").await["id"], before["id"]);

    // With another certificate, the broker refuses the partner's signature.
    let admin = keycloak.by_hand().await;
    provider["config"]["signingCertificate"] =
        import_metadata(&admin, &broker_url).await["signingCertificate"].take();
    admin.put("/identity-provider/instances/saml", &provider).await.expect(204);
    sign_in().await.sees("Invalid signature").await;
}
