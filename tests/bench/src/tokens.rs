//! Measures the tokens that applications get, against a plain loop of signatures.

use std::{
    thread::available_parallelism,
    time::{Duration, Instant},
};

use anyhow::{Context as _, Result};
use api::identity::v1::{
    AuthoriseRequest, IssueTokensRequest, authorise_response::Next,
    open_id_service_client::OpenIdServiceClient,
};
use ring::{
    rand::SystemRandom,
    signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, RSA_PKCS1_SHA256, RsaKeyPair},
};
use rsa::pkcs8::EncodePrivateKey as _;
use serde_json::json;
use service::RawSettings;
use stories::Platform;
use testkit::with_token;
use tokio::task::JoinSet;
use tonic::transport::Channel;

/// How long each rate is measured.
const PERIOD: Duration = Duration::from_secs(5);
/// The number of sign-ins whose tokens are refreshed at the same time.
const SESSIONS: usize = 64;
const URL: &str = "https://shop.example/back";

/// Compares both algorithms, and prints the report.
///
/// Each refresh reads and changes the sign-in in the database, asks the organisation service whether the
/// person still has access, and signs an ID token.
pub async fn measure() -> Result<()> {
    let platform = Platform::embedded_on_postgres(RawSettings::default(), None).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC", None).await;
    let cores = available_parallelism()?.get();
    println!(
        "| algorithm | signatures a second, plain loop on {cores} cores | tokens a second | ratio |"
    );
    println!("|---|--:|--:|--:|");
    for algorithm in ["RS256", "ES256"] {
        let shop = json!({
            "display_name": "Shop",
            "redirect_urls": [URL],
            "open": true,
            "id_token_algorithm": algorithm,
        });
        let path = format!("/api/organisations/{root}/applications");
        let shop = owner.post(&path, &shop).await.expect(201);
        let client = Client {
            id: shop["application"]["id"].as_str().context("an identifier")?.to_owned(),
            secret: shop["client_secret"].as_str().context("a secret")?.to_owned(),
            service: OpenIdServiceClient::new(platform.identity()),
        };
        let plain = plain_signatures(algorithm, cores)?;
        let rate = client.refresh_all(owner.token()).await?;
        println!("| {algorithm} | {plain:.0} | {rate:.0} | {:.2} |", rate / plain);
    }
    Ok(())
}

/// An application that signs people in.
#[derive(Clone)]
struct Client {
    id: String,
    secret: String,
    service: OpenIdServiceClient<Channel>,
}

impl Client {
    /// Signs a person in many times, and refreshes the tokens of all at once. Returns the refreshes a second.
    async fn refresh_all(&self, person: &str) -> Result<f64> {
        let mut tokens = Vec::new();
        for _ in 0..SESSIONS {
            tokens.push(self.sign_in(person).await?);
        }
        let begun = Instant::now();
        let mut refreshing = JoinSet::new();
        for mut token in tokens {
            let client = self.clone();
            refreshing.spawn(async move {
                let mut count = 0;
                while begun.elapsed() < PERIOD {
                    token = client.exchange("refresh_token", "", &token).await?;
                    count += 1;
                }
                anyhow::Ok(count)
            });
        }
        let counts: Result<Vec<i32>> = refreshing.join_all().await.into_iter().collect();
        Ok(f64::from(counts?.into_iter().sum::<i32>()) / begun.elapsed().as_secs_f64())
    }

    /// Signs a person in, and returns the refresh token.
    async fn sign_in(&self, person: &str) -> Result<String> {
        let request = AuthoriseRequest {
            client_id: self.id.clone(),
            redirect_uri: URL.to_owned(),
            response_type: "code".to_owned(),
            scope: "openid".to_owned(),
            confirmed: true,
            ..Default::default()
        };
        let answer = self.service.clone().authorise(with_token(person, request)).await?;
        let Some(Next::Code(code)) = answer.into_inner().next else { anyhow::bail!("no code") };
        self.exchange("authorization_code", &code, "").await
    }

    /// Exchanges a code or a refresh token. Returns the next refresh token.
    async fn exchange(&self, grant_type: &str, code: &str, refresh_token: &str) -> Result<String> {
        let request = IssueTokensRequest {
            client_id: self.id.clone(),
            client_secret: self.secret.clone(),
            grant_type: grant_type.to_owned(),
            code: code.to_owned(),
            redirect_uri: URL.to_owned(),
            refresh_token: refresh_token.to_owned(),
            ..Default::default()
        };
        Ok(self.service.clone().issue_tokens(request).await?.into_inner().refresh_token)
    }
}

/// Signs a text as long as an ID token on all cores. Returns the number a second.
fn plain_signatures(algorithm: &str, cores: usize) -> Result<f64> {
    let random = SystemRandom::new();
    let rsa = rsa::RsaPrivateKey::new(&mut rand::rng(), 2_048)?.to_pkcs8_der()?;
    let rsa = RsaKeyPair::from_pkcs8(rsa.as_bytes())?;
    let curve = &ECDSA_P256_SHA256_FIXED_SIGNING;
    let document = EcdsaKeyPair::generate_pkcs8(curve, &random)?;
    let elliptic = EcdsaKeyPair::from_pkcs8(curve, document.as_ref(), &random)?;
    let (text, begun) = ([b'a'; 500], Instant::now());
    let sign_until_late = || {
        let (mut count, mut signature) = (0, [0; 256]);
        while begun.elapsed() < PERIOD {
            match algorithm {
                "RS256" => rsa.sign(&RSA_PKCS1_SHA256, &random, &text, &mut signature)?,
                _ => drop(elliptic.sign(&random, &text)?),
            }
            count += 1;
        }
        anyhow::Ok(count)
    };
    let total: Result<i32> = std::thread::scope(|scope| {
        let threads: Vec<_> = (0..cores).map(|_| scope.spawn(sign_until_late)).collect();
        threads.into_iter().map(|thread| thread.join().expect("a count")).sum()
    });
    Ok(f64::from(total?) / begun.elapsed().as_secs_f64())
}
