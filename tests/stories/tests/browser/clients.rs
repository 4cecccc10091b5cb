//! Programs and libraries of other makers work with Usher.
//!
//! `cargo xtask clients` and `cargo xtask test --all` install them, and run these tests. The tests
//! are in this binary so that it need not link another one.

mod authlib;
mod defaults;
mod edge;
mod generated;
mod oauth2_proxy;
mod oidc_client_ts;
mod recipes;
mod saas;

use serde_json::json;
use stories::{Client, Platform};

use crate::members::id_of;

/// A fresh `usher up` with one organisation, which runs the applications.
struct Company {
    platform: Platform,
    owner: Client,
    id: String,
}

impl Company {
    async fn start() -> Self {
        let platform = Platform::up(&[]).await;
        let owner = platform.owner().await;
        let id = owner.create_organisation("ABC Holdings", None).await;
        Self { platform, owner, id }
    }

    /// Adds a member, and returns the member's identifier.
    async fn add_member(&self, email: &str) -> String {
        id_of(&self.platform.member(&self.owner, &self.id, email, "user").await).await
    }

    /// Creates a service account that is a member, and returns its identifier and its secret.
    async fn add_service_account(&self, name: &str) -> (String, String) {
        let account = json!({ "name": name });
        let created = self.owner.post("/api/service-accounts", &account).await.expect(201);
        let member = json!({ "user_id": created["id"], "is_service_account": true });
        let members = format!("/api/organisations/{}/members", self.id);
        self.owner.post(&members, &member).await.expect(201);
        let text = |name: &str| created[name].as_str().expect("a text").to_owned();
        (text("id"), text("secret"))
    }

    /// Registers an application without a redirect URL, and returns its identifier.
    async fn add_api(&self, name: &str) -> String {
        let path = format!("/api/organisations/{}/applications", self.id);
        let created = self.owner.post(&path, &json!({ "display_name": name })).await.expect(201);
        created["application"]["id"].as_str().expect("an id").to_owned()
    }

    /// Defines a role in an application, and replaces a member's roles there by it. The claim `roles` also
    /// has the default role, `user`.
    async fn give_new_role(&self, application: &str, member: &str, role: &str) {
        let roles = format!("/api/applications/{application}/roles");
        self.owner.post(&roles, &json!({ "key": role })).await.expect(201);
        let access =
            format!("/api/organisations/{}/applications/{application}/access/{member}", self.id);
        self.owner.put(&access, &json!({ "roles": [role] })).await.expect(200);
    }
}
