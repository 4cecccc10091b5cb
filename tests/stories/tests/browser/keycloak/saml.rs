//! Keycloak as a SAML provider, set up as the guide on the directory's page says.

use super::*;
use crate::saml::{SamlProvider, connect_and_join};

/// Keycloak's predefined mappers, each with the OID under which it sends a property.
const X500: [(&str, &str); 3] =
    [("email", "1.2.840.113549.1.9.1"), ("firstName", "2.5.4.42"), ("lastName", "2.5.4.4")];

impl SamlProvider for Keycloak {
    fn metadata_url(&self) -> String {
        format!("{}/protocol/saml/descriptor", self.issuer)
    }

    fn tile_url(&self, _: &str) -> String {
        format!("{}/protocol/saml/clients/usher", self.issuer)
    }

    async fn register(&self, entity_id: &str, reply_url: &str) {
        let mappers = X500.map(|(name, oid)| json!({"name": name, "protocol": "saml", "protocolMapper": "saml-user-property-mapper", "config": {"user.attribute": name, "attribute.name": format!("urn:oid:{oid}")}}));
        let client = json!({
            "id": "usher",
            "clientId": entity_id,
            "protocol": "saml",
            "redirectUris": [reply_url],
            "adminUrl": reply_url,
            "attributes": {"saml.client.signature": "false", "saml_idp_initiated_sso_url_name": "usher"},
            "protocolMappers": mappers,
        });
        self.by_hand().await.post("/clients", &client).await.expect(201);
    }

    fn advice(&self) -> &str {
        "Name ID format to persistent"
    }

    async fn send_persistent_name(&self) {
        let admin = self.by_hand().await;
        let mut client = admin.get("/clients/usher").await.expect(200);
        client["attributes"]["saml_name_id_format"] = "persistent".into();
        admin.put("/clients/usher", &client).await.expect(204);
    }

    async fn roll_over(&self) {
        let key = json!({"name": "next", "providerId": "rsa-generated", "providerType": "org.keycloak.keys.KeyProvider", "config": {"priority": ["200"]}});
        self.by_hand().await.post("/components", &key).await.expect(201);
    }

    /// A person who has a session, and must sign in again, is asked only for the password.
    async fn sign_in(&self, browser: &Browser) {
        browser.sees("Password").await;
        if browser.value("document.querySelector('#username') !== null").await == true {
            browser.fill("username", "s1906").await;
        }
        browser.fill("password", LdapServer::PASSWORD).await;
        browser.press("Sign In").await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, Keycloak: cargo xtask test --all"]
async fn staff_sign_in_at_keycloak_by_saml() {
    let platform = Platform::on_real_servers_with(DEVELOPMENT).await;
    let grace = json!({"username": "s1906", "enabled": true, "email": GRACE, "firstName": "Grace", "lastName": "Hopper", "credentials": [{"type": "password", "value": LdapServer::PASSWORD}]});
    let realm = json!({"realm": "staff", "enabled": true, "clients": [writer("operator")], "users": [account("operator", "realm-admin"), grace]});
    connect_and_join(&platform, &Keycloak::start(&free_address(), &[realm]).await).await;
}
