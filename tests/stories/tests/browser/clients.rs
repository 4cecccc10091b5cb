//! Programs and libraries of other makers work with Usher.
//!
//! `cargo xtask clients` and `cargo xtask test --all` install them, and run these tests. The tests
//! are in this binary so that it need not link another one.

mod authlib;
mod generated;
mod oauth2_proxy;
mod oidc_client_ts;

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
