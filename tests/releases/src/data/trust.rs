//! A trust books an application for its schools, its people join without a password, and another root is suspended.

use anyhow::Context as _;
use api::identity::v1::{
    BeginLinkChallengeRequest, BeginSocialSignInRequest, EnrolUserRequest,
    FinishSocialSignInRequest, User, factor_service_client::FactorServiceClient,
    linked_identity_service_client::LinkedIdentityServiceClient,
    user_service_client::UserServiceClient,
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use kernel::Clock;
use serde_json::{Value, json};
use stories::{Client, Platform};
use testkit::{Authenticator, Issuer, Signature};

use super::{
    Trust, answer_with_passkey,
    customer::PLATFORM_APPLICATIONS,
    people::{APPLICATION_URL, sign_in_to_application},
    text,
};

/// The owner of the trust. Her role `head` of the ledger applies at the school.
pub const YARA: &str = "yara@example.com";
/// The person whose only sign-in method is a linked identity.
pub const ZOE: &str = "zoe@example.com";
/// The person whose only sign-in method is a passkey.
pub const QUINN: &str = "quinn@example.com";
/// The administrator of the suspended root.
pub const SAM: &str = "sam@example.com";

/// Creates the root Northfield with a school, and the suspended root. Also returns the paths that show their data.
pub(super) async fn create(
    platform: &Platform,
    owner: &Client,
) -> anyhow::Result<(Trust, Vec<String>)> {
    let id = owner.create_organisation("Northfield", None).await;
    let school = owner.create_organisation("Østfield School", Some(&id)).await;
    let root = format!("/api/organisations/{id}");
    let yara = platform.member(owner, &id, YARA, "owner").await;
    let yara_id = text(&yara.get("/api/me").await.expect(200)["id"]);
    let member = format!("{root}/members/{yara_id}");
    owner.patch(&member, &json!({ "attributes": { "staff_number": "17" } })).await.expect(200);
    let settings =
        json!({ "attributes": { "platform.plan": "gold" }, "reserved_roles": ["approver"] });
    owner.patch(&root, &settings).await.expect(200);

    let ledger = json!({ "limited": true, "attribute_keys": ["staff_number", "platform.plan"] });
    let ledger = text(&register(owner, "Ledger", ledger).await["application"]["id"]);
    let head = json!({
        "key": "head",
        "permissions": ["entries.read"],
        "given_below": true,
        "applies_below": true,
    });
    let roles = format!("/api/applications/{ledger}/roles");
    owner.post(&roles, &head).await.expect(201);
    owner.put(&format!("{root}/bookings/{ledger}"), &json!({})).await.expect(200);
    let access = |application: &str| format!("{root}/applications/{application}/access/{yara_id}");
    owner.put(&access(&ledger), &json!({ "roles": ["head"] })).await.expect(200);
    let credential = json!({ "label": "Export", "application_id": ledger, "roles": ["head"] });
    let credentials = format!("{root}/api-credentials");
    let credential = yara.post(&credentials, &credential).await.expect(201);

    let created = register(owner, "Desk", json!({ "apis": [{ "application_id": ledger }] })).await;
    let desk = text(&created["application"]["id"]);
    owner.put(&access(&desk), &json!({})).await.expect(200);
    let secret = text(&created["client_secret"]);
    let open_id = sign_in_to_application(&yara, YARA, &desk, &secret).await?;

    let issuer = Issuer::start("", Clock::System).await;
    let provider = json!({
        "display_name": "Private",
        "issuer": issuer.url,
        "client_id": Issuer::CLIENT_ID,
        "client_secret": Issuer::CLIENT_SECRET,
    });
    let provider = text(&owner.post("/api/social-providers", &provider).await.expect(201)["id"]);
    let link_token = invite(platform, owner, &school, ZOE).await;
    let claims = json!({ "sub": "zoe", "email": ZOE, "email_verified": true, "name": "Zoë Ölund" });
    issuer.answer_with(claims, Signature::Genuine);
    let zoe = continue_with_provider(platform, &issuer, &provider, &link_token).await?.id;
    let link_token = invite(platform, owner, &school, QUINN).await;
    let passkey = enrol_with_passkey(platform, link_token).await?;

    let suspended = owner.create_organisation("Soylent", None).await;
    platform.member(owner, &suspended, SAM, "admin").await;
    let suspend = format!("/api/organisations/{suspended}/suspend");
    owner.post(&suspend, &json!({ "message": "Invoice 1042 is overdue." })).await.expect(200);

    let paths = vec![
        member,
        roles,
        credentials,
        format!("{root}/bookings"),
        root,
        format!("/api/organisations/{school}"),
        format!("/api/organisations/{school}/members"),
        format!("/api/organisations/{suspended}"),
        format!("/api/applications/{ledger}"),
        format!("/api/applications/{desk}"),
        format!("/api/social-providers/{provider}"),
    ];
    let trust = Trust {
        id,
        school,
        ledger,
        desk,
        open_id,
        credential_name: text(&credential["api_credential"]["name"]),
        credential_secret: text(&credential["secret"]),
        provider,
        issuer: issuer.url,
        zoe,
        passkey: STANDARD.encode(passkey.private_key),
        user_handle: passkey.user,
        suspended,
    };
    Ok((trust, paths))
}

/// Registers an application for all customers, and returns the response.
async fn register(owner: &Client, name: &str, mut settings: Value) -> Value {
    settings["display_name"] = json!(name);
    settings["redirect_urls"] = json!([APPLICATION_URL]);
    settings["for_organisations_below"] = json!(true);
    owner.post(PLATFORM_APPLICATIONS, &settings).await.expect(201)
}

/// Invites a person, and returns the token of their link.
async fn invite(platform: &Platform, owner: &Client, organisation: &str, email: &str) -> String {
    owner.invite(organisation, email, "user").await;
    let link = platform.link_mailed_to(email).await;
    let token = link.rsplit('/').next().and_then(|end| end.split('?').next());
    token.expect("a token").to_owned()
}

async fn enrol_with_passkey(
    platform: &Platform,
    link_token: String,
) -> anyhow::Result<Authenticator> {
    let request = BeginLinkChallengeRequest {
        link_token: link_token.clone(),
        passwordless: true,
        ..Default::default()
    };
    let begun = FactorServiceClient::new(platform.identity()).begin_link_challenge(request).await?;
    let challenge = begun.into_inner().challenge.context("a challenge")?;
    let mut passkey = Authenticator::new(&platform.http);
    let challenge_token =
        answer_with_passkey(platform, &challenge.token, |options| passkey.create(options)).await?;
    let display_name = "Quinn Norton".to_owned();
    let request =
        EnrolUserRequest { link_token, display_name, challenge_token, ..Default::default() };
    UserServiceClient::new(platform.identity()).enrol_user(request).await?;
    Ok(passkey)
}

/// Signs a person in at a social provider, which answers with the claims that the caller has chosen.
///
/// With the token of an invitation's link, the person enrols.
pub async fn continue_with_provider(
    platform: &Platform,
    issuer: &Issuer,
    provider: &str,
    link_token: &str,
) -> anyhow::Result<User> {
    let mut identities = LinkedIdentityServiceClient::new(platform.identity());
    let request = BeginSocialSignInRequest {
        provider_id: provider.to_owned(),
        link_token: link_token.to_owned(),
        ..Default::default()
    };
    let begun = identities.begin_social_sign_in(request).await?.into_inner();
    let (code, state) = issuer.visit(&begun.url);
    let request = FinishSocialSignInRequest {
        provider_id: provider.to_owned(),
        browser_token: begun.browser_token,
        code,
        state,
        ..Default::default()
    };
    let finished = identities.finish_social_sign_in(request).await?.into_inner();
    let user = finished.result.as_ref().and_then(|result| result.user.clone());
    user.with_context(|| format!("the sign-in was refused: {finished:?}"))
}
