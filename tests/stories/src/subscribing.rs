use api::{
    identity::v1::verification_service_client::VerificationServiceClient,
    organisation::v1::{
        CreateMembershipRequest, membership_service_client::MembershipServiceClient,
    },
};
use serde_json::json;
use testkit::with_token;
use tonic::transport::Channel;

use crate::{Client, Platform};

/// A platform with a service that people subscribe to, and its application.
pub struct Subscribing {
    pub platform: Platform,
    pub owner: Client,
    pub service: String,
    pub application: String,
    /// The token of the service's own account.
    pub token: String,
}

impl Subscribing {
    /// Creates the service. People go back to `redirect_url` after they have registered.
    pub async fn at(platform: Platform, redirect_url: &str) -> Self {
        let owner = platform.owner().await;
        let service = owner.create_organisation("Jobs", None).await;
        let application = json!({
            "display_name": "Employers",
            "redirect_urls": [redirect_url],
        });
        let application = owner
            .post(&format!("/api/organisations/{service}/applications"), &application)
            .await
            .expect(201);
        let (id, token) = platform.service_account("jobs", &["verifications.create"]).await;
        let request = CreateMembershipRequest {
            organisation_id: service.clone(),
            user_id: id,
            roles: vec!["user".to_owned()],
            is_service_account: true,
            ..Default::default()
        };
        let mut memberships = MembershipServiceClient::new(platform.organisation());
        memberships.create_membership(with_token(owner.token(), request)).await.expect("a member");
        let application = application["application"]["id"].as_str().expect("an id").to_owned();
        Self { platform, owner, service, application, token }
    }

    /// A client for verifications, without a token.
    pub fn verifications(&self) -> VerificationServiceClient<Channel> {
        VerificationServiceClient::new(self.platform.identity())
    }
}
