//! An application that signs people in through OpenID Connect.

use anyhow::{Context as _, Result, bail};
use api::identity::v1::{
    AuthoriseRequest, IssueTokensRequest, IssueTokensResponse, authorise_response::Next,
    open_id_service_client::OpenIdServiceClient,
};
use serde_json::{Value, json};
use stories::{Client, Platform};
use testkit::with_token;
use tonic::transport::Channel;

pub const REDIRECT_URL: &str = "https://shop.example/back";

/// A confidential client.
#[derive(Clone)]
pub struct Application {
    pub id: String,
    pub secret: String,
    service: OpenIdServiceClient<Channel>,
}

impl Application {
    /// Creates an open application, whose ID tokens are signed with this algorithm.
    pub async fn create(
        platform: &Platform,
        owner: &Client,
        organisation: &str,
        algorithm: &str,
    ) -> Result<Self> {
        let settings = json!({ "id_token_algorithm": algorithm });
        Self::create_with(platform, owner, organisation, settings).await
    }

    /// Creates an open application with further settings.
    pub async fn create_with(
        platform: &Platform,
        owner: &Client,
        organisation: &str,
        mut shop: Value,
    ) -> Result<Self> {
        shop["display_name"] = json!("Shop");
        shop["redirect_urls"] = json!([REDIRECT_URL]);
        shop["open"] = json!(true);
        shop["for_organisations_below"] = json!(true);
        let path = format!("/api/organisations/{organisation}/applications");
        let shop = owner.post(&path, &shop).await.expect(201);
        Ok(Self {
            id: shop["application"]["id"].as_str().context("an identifier")?.to_owned(),
            secret: shop["client_secret"].as_str().context("a secret")?.to_owned(),
            service: OpenIdServiceClient::new(platform.identity()),
        })
    }

    /// Signs in the person who has this access token of Usher.
    pub async fn sign_in(&self, person: &str) -> Result<IssueTokensResponse> {
        let request = AuthoriseRequest {
            client_id: self.id.clone(),
            redirect_uri: REDIRECT_URL.to_owned(),
            response_type: "code".to_owned(),
            scope: "openid profile email".to_owned(),
            confirmed: true,
            ..Default::default()
        };
        let answer = self.service.clone().authorise(with_token(person, request)).await?;
        let Some(Next::Code(code)) = answer.into_inner().next else { bail!("no code") };
        self.exchange("authorization_code", &code, "").await
    }

    /// Exchanges a code or a refresh token.
    pub async fn exchange(
        &self,
        grant_type: &str,
        code: &str,
        refresh_token: &str,
    ) -> Result<IssueTokensResponse> {
        let request = IssueTokensRequest {
            client_id: self.id.clone(),
            client_secret: self.secret.clone(),
            grant_type: grant_type.to_owned(),
            code: code.to_owned(),
            redirect_uri: REDIRECT_URL.to_owned(),
            refresh_token: refresh_token.to_owned(),
            ..Default::default()
        };
        Ok(self.service.clone().issue_tokens(request).await?.into_inner())
    }
}
