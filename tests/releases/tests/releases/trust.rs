//! Attributes, inherited and reserved roles, bookings, suspensions, API credentials, listed APIs and accounts without
//! a password still work after an upgrade.

use base64::{
    Engine as _,
    engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD},
};
use releases::data::{
    Trust, answer_with_passkey,
    trust::{QUINN, SAM, YARA, continue_with_provider},
};
use serde_json::{Value, json};
use stories::{PASSWORD, Platform};
use testkit::{Authenticator, Issuer, Signature};

/// The token needs the desk's list of APIs, the booking, the inherited role and the attributes.
pub async fn yara_gets_a_token_for_the_listed_api(platform: &Platform, trust: &Trust) {
    let refresh = [
        ("grant_type", "refresh_token"),
        ("client_id", &trust.desk),
        ("client_secret", &trust.open_id.client_secret),
        ("refresh_token", &trust.open_id.refresh_token),
        ("resource", &trust.ledger),
    ];
    let claims = claims_of_new_token(platform, &refresh).await;
    assert_eq!(claims["aud"], trust.ledger);
    let [root, school] = &claims["organisations"].as_array().expect("organisations")[..] else {
        panic!("{claims:#}");
    };
    assert_eq!(root["member_attributes"], json!({ "staff_number": "17" }));
    assert_eq!(root["organisation_attributes"], json!({ "platform.plan": "gold" }));
    assert_eq!(school["id"], trust.school);
    assert_eq!(school["inherited_from"], trust.id);
    assert_eq!(school["roles"], json!(["head"]));
}

pub async fn the_api_credential_gets_a_token(platform: &Platform, trust: &Trust) {
    let form = [
        ("grant_type", "client_credentials"),
        ("client_id", &trust.credential_name),
        ("client_secret", &trust.credential_secret),
        ("audience", &trust.ledger),
    ];
    let claims = claims_of_new_token(platform, &form).await;
    assert_eq!(claims["organisations"][0]["permissions"], json!(["entries.read"]));
}

async fn claims_of_new_token(platform: &Platform, form: &[(&str, &str)]) -> Value {
    let visitor = platform.anonymous();
    let (status, body) = visitor.submit(&visitor.url("/oauth2/token"), form).await;
    assert_eq!(status, 200, "{body}");
    let tokens: Value = serde_json::from_str(&body).expect("JSON");
    let claims = tokens["access_token"].as_str().and_then(|token| token.split('.').nth(1));
    let claims = URL_SAFE_NO_PAD.decode(claims.expect("a JWT")).expect("Base64");
    serde_json::from_slice(&claims).expect("claims")
}

pub async fn the_role_stays_reserved(platform: &Platform, trust: &Trust) {
    let yara = platform.anonymous().sign_in(YARA, PASSWORD).await;
    let refusal = yara.try_invite(&trust.id, "tom@example.com", "approver").await;
    assert_eq!(refusal.reason(), "GRANT_CEILING_EXCEEDED");
}

pub async fn the_root_stays_suspended(platform: &Platform, trust: &Trust) {
    let sam = platform.anonymous().sign_in(SAM, PASSWORD).await;
    let refusal = sam.try_invite(&trust.suspended, "tom@example.com", "user").await;
    assert_eq!(refusal.reason(), "ORGANISATION_SUSPENDED");
}

/// The token has no email address, so only the stored link can lead to Zoe's account.
pub async fn zoe_signs_in_with_her_linked_identity(
    platform: &Platform,
    issuer: &Issuer,
    trust: &Trust,
) {
    issuer.answer_with(json!({ "sub": "zoe" }), Signature::Genuine);
    let zoe = continue_with_provider(platform, issuer, &trust.provider, "").await;
    assert_eq!(zoe.expect("a sign-in").id, trust.zoe);
}

pub async fn quinn_signs_in_with_his_passkey_alone(platform: &Platform, trust: &Trust) {
    let key = STANDARD.decode(&trust.passkey).expect("Base64");
    let mut authenticator = Authenticator::with_key(&platform.http, key);
    authenticator.user = trust.user_handle.clone();
    let answered = answer_with_passkey(platform, "", |options| authenticator.get(options)).await;
    let challenge = json!({ "challenge_token": answered.expect("the passkey is accepted") });
    let visitor = platform.anonymous();
    let signed_in = visitor.post("/api/factor-challenges/complete", &challenge).await.expect(200);
    let quinn = visitor.with_token(signed_in["tokens"]["access_token"].as_str().expect("a token"));
    assert_eq!(quinn.get("/api/me").await.expect(200)["email"], QUINN);
}
