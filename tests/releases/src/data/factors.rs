//! Judy sets up an authenticator app and a passkey, and gets recovery codes.

use api::identity::v1::{
    AnswerFactorChallengeRequest, PreparePasskeyRequest, answer_factor_challenge_request::Answer,
    factor_service_client::FactorServiceClient,
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use kernel::Clock;
use serde_json::{Value, json};
use stories::{Client, Platform};
use testkit::Authenticator;
use totp_rs::Totp;

use super::{Factors, text};

/// The person who has second factors.
pub const JUDY: &str = "judy@example.com";

/// Gives Judy one factor of each kind.
pub(super) async fn add_all(platform: &Platform, judy: &Client) -> anyhow::Result<Factors> {
    let begin = async || {
        let goal = json!({ "goal": "add_factor" });
        text(&judy.post("/api/factor-challenges", &goal).await.expect(200)["token"])
    };
    let call = async |verb: &str, body: Value| {
        judy.post(&format!("/api/factor-challenges/{verb}"), &body).await.expect(200)
    };

    let token = begin().await;
    call("send-code", json!({ "challenge_token": token })).await;
    let code = platform.nth_code_to(JUDY, 1).await;
    let set_up = call("answer", json!({ "challenge_token": token, "code": code })).await;
    let totp_url = text(&set_up["app_url"]);
    let now = Clock::System.now().timestamp().unsigned_abs();
    let code = Totp::from_url(&totp_url)?.generate(now).to_string();
    let done = call("answer", json!({ "challenge_token": token, "code": code })).await;
    call("complete", json!({ "challenge_token": token })).await;

    let token = begin().await;
    let mut authenticator = Authenticator::new(&platform.http);
    answer_with_passkey(platform, &token, |options| authenticator.create(options)).await?;
    call("complete", json!({ "challenge_token": token })).await;
    Ok(Factors {
        totp_url,
        recovery_code: text(&done["recovery_codes"][0]),
        passkey: STANDARD.encode(authenticator.private_key),
        user_handle: authenticator.user,
    })
}

/// Answers the next step of a challenge as a browser does. `credential` gets the options of WebAuthn.
///
/// Returns the challenge's token. Without one, a sign-in with the passkey alone begins.
pub async fn answer_with_passkey(
    platform: &Platform,
    token: &str,
    credential: impl FnOnce(&Value) -> String,
) -> anyhow::Result<String> {
    let mut factors = FactorServiceClient::new(platform.identity());
    let request = PreparePasskeyRequest { challenge_token: token.to_owned(), device: None };
    let prepared = factors.prepare_passkey(request).await?.into_inner();
    let request = AnswerFactorChallengeRequest {
        challenge_token: prepared.challenge_token.clone(),
        answer: Some(Answer::Passkey(credential(&serde_json::from_str(&prepared.options)?))),
        ..Default::default()
    };
    factors.answer_factor_challenge(request).await?;
    Ok(prepared.challenge_token)
}
