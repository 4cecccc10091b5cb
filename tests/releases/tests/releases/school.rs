//! Branding, MFA, SSO and application roles in an invitation still work after an upgrade.

use api::organisation::v1::{
    GetLogoRequest, organisation_service_client::OrganisationServiceClient,
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use kernel::Clock;
use releases::data::{
    Factors, JUDY, KEN, LENA, LOGO, Notes, School, answer_with_passkey, sign_in_at_directory,
};
use serde_json::{Value, json};
use stories::{Client, PASSWORD, Platform};
use testkit::{Authenticator, Issuer, Signature};
use totp_rs::Totp;

pub async fn the_logo_is_unchanged(platform: &Platform, owner: &Client, school: &School) {
    let organisation = owner.get(&format!("/api/organisations/{}", school.id)).await.expect(200);
    let id = organisation["appearance"]["logo_id"].as_str().expect("a logo").to_owned();
    let mut organisations = OrganisationServiceClient::new(platform.organisation());
    let logo = organisations.get_logo(GetLogoRequest { id }).await.expect("the logo");
    assert_eq!(logo.into_inner().png, LOGO);
}

pub async fn judy_signs_in_with_each_factor(platform: &Platform, factors: &Factors) {
    let visitor = platform.anonymous();
    let challenge = async || {
        let refusal = visitor.try_sign_in(JUDY, PASSWORD).await;
        assert_eq!(refusal.reason(), "SECOND_FACTOR_REQUIRED");
        refusal.body["metadata"]["challenge"].as_str().expect("a challenge").to_owned()
    };
    let call = async |verb: &str, body: Value| {
        visitor.post(&format!("/api/factor-challenges/{verb}"), &body).await.expect(200)
    };
    // Judy may have used the code of this time step when she set the app up.
    let now = Clock::Manual(platform.clock.clone().expect("a clock")).now();
    let totp = Totp::from_url(&factors.totp_url).expect("an otpauth URL");
    let next_code = totp.generate(now.timestamp().unsigned_abs() + 30).to_string();
    for code in [&next_code, &factors.recovery_code] {
        let token = challenge().await;
        call("answer", json!({ "challenge_token": token, "code": code })).await;
        call("complete", json!({ "challenge_token": token })).await;
    }

    let key = STANDARD.decode(&factors.passkey).expect("Base64");
    let mut authenticator = Authenticator::with_key(&platform.http, key);
    authenticator.user = factors.user_handle.clone();
    let token = challenge().await;
    let answered = answer_with_passkey(platform, &token, |options| authenticator.get(options));
    answered.await.expect("the passkey is accepted");
    let signed_in = call("complete", json!({ "challenge_token": token })).await;
    let judy = visitor.with_token(signed_in["tokens"]["access_token"].as_str().expect("a token"));
    let listed = judy.get("/api/me/factors").await.expect(200);
    assert_eq!(listed["sign_in_policy"]["sign_in_factor"], "strong");
    assert_eq!(listed["recovery_codes"], 9);
}

/// The token has no verified email address, so only the stored link can lead to Ken's account.
pub async fn ken_signs_in_at_his_directory(
    platform: &Platform,
    issuer: &Issuer,
    notes: &Notes,
    school: &School,
) {
    issuer.answer_with(json!({ "oid": "ken", "name": "Renamed" }), Signature::Genuine);
    let ken =
        sign_in_at_directory(platform, issuer, &school.directory, KEN).await.expect("an answer");
    assert!(ken.tokens.is_some(), "{ken:?}");
    let user = ken.user.expect("a user");
    assert_eq!(user.id, school.ken);
    // Releases before 0.3.0 did not store where a name came from, so their names count as edited.
    let expected = if notes.company.is_some() { "Renamed" } else { "Ken Thompson" };
    assert_eq!(user.display_name, expected);
}

pub async fn lena_gets_the_offered_application_role(
    platform: &Platform,
    owner: &Client,
    notes: &Notes,
    school: &School,
) {
    let visitor = platform.anonymous();
    let enrolled = visitor.submit_form(&visitor.url(&school.invitation_link), "Lena Lee").await;
    assert_eq!(enrolled.status, 303, "{}", enrolled.page);
    let lena = visitor.sign_in(LENA, PASSWORD).await.get("/api/me").await.expect(200);
    let Notes { organisation, application, .. } = notes;
    let path = format!("/api/organisations/{organisation}/applications/{application}/access");
    let access = owner.get(&path).await.expect(200);
    let mut all = access["access"].as_array().expect("a list").iter();
    let hers = all.find(|it| it["user_id"] == lena["id"]).expect("Lena's access");
    assert!(hers["roles"].as_array().expect("roles").contains(&json!("auditor")), "{hers}");
}
