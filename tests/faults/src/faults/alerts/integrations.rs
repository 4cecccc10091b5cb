//! The faults of SSO, LDAP, DNS, SCIM, Keycloak, webhooks, SMS, MFA and language files, each on its own `usher up`.

use kernel::Clock;
use serde_json::{Value, json};
use stories::{PASSWORD, Platform, Process};
use testkit::{
    HttpSink, Issuer, LdapPerson, LdapServer,
    proxy::{Mode, Proxy},
};

use super::{AlertOutcome, Cause, Watch, causes::Panel, keycloak::KeycloakSync, scim::break_scim};

pub(super) const GRACE: &str = "grace@staff.example";

/// A fault of an integration.
#[derive(Clone, Copy, Debug)]
pub enum IntegrationFault {
    ProviderDown,
    LdapDown,
    NameServerSilent,
    KeycloakDown,
    OneTenantDown,
    AllTenantsDown,
    SmsGatewayDown,
    NumberBlocked,
    BounceKeyWrong,
    CodesGuessed,
    ScimGoesWrong,
    LanguagesGone,
}

impl IntegrationFault {
    /// All faults.
    pub const ALL: [Self; 12] = [
        Self::ProviderDown,
        Self::LdapDown,
        Self::NameServerSilent,
        Self::KeycloakDown,
        Self::OneTenantDown,
        Self::AllTenantsDown,
        Self::SmsGatewayDown,
        Self::NumberBlocked,
        Self::BounceKeyWrong,
        Self::CodesGuessed,
        Self::ScimGoesWrong,
        Self::LanguagesGone,
    ];

    /// Returns the fault's name, panel and alerts.
    #[rustfmt::skip]
    pub fn cause(self) -> Cause {
        let cause = |name, title, symptom, alerts| Cause::new(name, Panel { title, symptom }, alerts);
        match self {
            Self::ProviderDown => cause("SSO provider down", "SSO sign-ins", "> 0", &["DirectoryDown", "DirectorySecretExpires"]),
            Self::LdapDown => cause("LDAP down", "Directories down", "> 0", &["DirectoryDown"]),
            Self::NameServerSilent => cause("name server silent", "Failed DNS lookups", "> 0", &["DnsFails"]),
            Self::KeycloakDown => cause("Keycloak down", "Keycloak", "== 0", &["KeycloakDown"]),
            Self::OneTenantDown => cause("one tenant down", "Failing webhook endpoints", "> 0", &["WebhooksWait"]),
            Self::AllTenantsDown => cause("all tenants down", "Tenants without webhooks", "> 2", &["WebhooksFail", "WebhooksWait"]),
            Self::SmsGatewayDown => cause("SMS gateway down", "SMS gateway", "== 0", &["SmsGatewayDown"]),
            Self::NumberBlocked => cause("number blocked", "SMS attempts", "> 0", &["SmsWait"]),
            Self::BounceKeyWrong => cause("bounce key wrong", "Bounce webhook", "> 0", &["BounceWebhookFails"]),
            Self::CodesGuessed => cause("codes guessed", "MFA lockouts", "> 0", &["MfaLockouts"]),
            Self::ScimGoesWrong => cause("SCIM goes wrong", "Mass removals", "> 0", &["MassRemoval", "OrganisationOwnerless", "GroupChangesWait", "TimerFails", "ScimFails"]),
            Self::LanguagesGone => cause("languages gone", "Skipped texts", "> 0", &["TextsSkipped"]),
        }
    }
}

/// Causes a fault.
///
/// # Panics
///
/// The panel, an alert, `usher status` or `usher doctor` misses it, or another alert fires.
pub async fn break_integration(fault: IntegrationFault) -> AlertOutcome {
    let cause = fault.cause();
    let outcome = match fault {
        IntegrationFault::ProviderDown => stop_provider(cause).await,
        IntegrationFault::LdapDown => stop_ldap(cause).await,
        IntegrationFault::NameServerSilent => silence_name_server(cause).await,
        IntegrationFault::KeycloakDown => stop_keycloak(cause).await,
        IntegrationFault::OneTenantDown => stop_endpoints(cause, 1, "degraded").await,
        IntegrationFault::AllTenantsDown => stop_endpoints(cause, 3, "failing").await,
        IntegrationFault::SmsGatewayDown => stop_sms_gateway(cause).await,
        IntegrationFault::NumberBlocked => block_number(cause).await,
        IntegrationFault::BounceKeyWrong => refuse_bounces(cause).await,
        IntegrationFault::CodesGuessed => guess_codes(cause).await,
        IntegrationFault::ScimGoesWrong => break_scim(cause).await,
        IntegrationFault::LanguagesGone => remove_languages(cause).await,
    };
    assert!(outcome.is_right() && outcome.alerts.len() == cause.alerts.len(), "{outcome}");
    outcome
}

async fn stop_provider(cause: Cause) -> AlertOutcome {
    let platform = Platform::up(&[]).await;
    let issuer = add_directory(&platform, json!({"client_secret_expires_on": "2020-01-01"})).await;
    let watch = Watch::start(cause, &platform).await;
    issuer.go_away();
    let visitor = platform.anonymous();
    visitor.submit(&visitor.url("/sign-in"), &[("step", "address"), ("email", GRACE)]).await;
    let outcome = watch.finish(&platform).await;
    expect_status(&platform, "sso failing 1 of 1 providers down, 1 of 1 sign-ins failed").await;
    expect_doctor(&platform, &[], "✗ directory provider").await;
    outcome
}

async fn stop_ldap(cause: Cause) -> AlertOutcome {
    let platform = Platform::up(&[]).await;
    let server = LdapServer::start(&[LdapPerson::new("grace", "Grace Hopper", GRACE)]).await;
    add_ldap(&platform, &server.url).await;
    let mut watch = Watch::start(cause, &platform).await;
    watch.prometheus.wait_for("usher_directories{kind='ldap', state='up'} == 1").await;
    watch.start = tokio::time::Instant::now();
    drop(server);
    let outcome = watch.finish(&platform).await;
    expect_status(&platform, "ldap failing 1 of 1 servers down").await;
    expect_doctor(&platform, &[], "✗ directory search").await;
    outcome
}

async fn silence_name_server(cause: Cause) -> AlertOutcome {
    let silent = std::net::UdpSocket::bind("127.0.0.1:0").expect("a port");
    let address = silent.local_addr().expect("an address").to_string();
    let settings = [("USHER_DNS_SERVER", address.as_str())];
    let platform = Platform::up(&settings).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("Trust", None).await;
    let allow = json!({"allows_own_sso": true});
    owner.patch(&format!("/api/organisations/{root}"), &allow).await.expect(200);
    let draft = json!({"root_id": root, "display_name": "Staff", "domains": ["staff.example"]});
    let draft = owner.post("/api/directory-drafts", &draft).await.expect(201);
    let id = draft["id"].as_str().expect("an id");
    let verify = format!("/api/directories/{id}/domains/staff.example/verify");
    let watch = Watch::start(cause, &platform).await;
    for _ in 0..4 {
        assert_eq!(owner.post(&verify, &json!({})).await.reason(), "DOMAIN_NOT_PROVED");
    }
    let outcome = watch.finish(&platform).await;
    expect_doctor(&platform, &settings, "the name server does not answer").await;
    outcome
}

/// Adds a directory with an LDAP server, and returns the organisation that may search it.
pub(super) async fn add_ldap(platform: &Platform, url: &str) -> String {
    let root = platform.owner().await.create_organisation("Staff", None).await;
    let search = json!({
        "ldap_url": url, "ldap_bind_name": LdapServer::BIND_NAME, "ldap_password": LdapServer::PASSWORD,
        "ldap_base": LdapServer::BASE, "search_organisation_ids": [root],
    });
    add_directory(platform, search).await;
    root
}

pub(super) async fn add_directory(platform: &Platform, mut directory: Value) -> Issuer {
    let issuer = Issuer::start("", Clock::System).await;
    directory["display_name"] = json!("Staff");
    directory["issuer"] = json!(issuer.url);
    directory["client_id"] = json!(Issuer::CLIENT_ID);
    directory["client_secret"] = json!(Issuer::CLIENT_SECRET);
    directory["domains"] = json!(["staff.example"]);
    platform.owner().await.post("/api/directories", &directory).await.expect(201);
    issuer
}

async fn stop_keycloak(cause: Cause) -> AlertOutcome {
    let mut platform = Platform::up(&[]).await;
    let keycloak = KeycloakSync::start(&mut platform).await;
    let watch = Watch::start(cause, &platform).await;
    keycloak.is_down.send_replace(true);
    let outcome = watch.finish(&platform).await;
    expect_status(&platform, "(✗ failing: keycloak)").await;
    let ready = testkit::http::get(format!("{}/readyz", platform.management_of("keycloak"))).await;
    assert_eq!(ready.expect("an answer").status(), 503);
    let doctor = Process::run(&["doctor", "keycloak"], &keycloak.variables(), "").await;
    expect_words(
        &String::from_utf8_lossy(&doctor.stdout),
        "503 Service Unavailable → start Keycloak",
    );
    keycloak.is_down.send_replace(false);
    platform.wait_until_ready().await;
    expect_status(&platform, "keycloak ok").await;
    outcome
}

/// Removes three applications whose server is unreachable. Each belongs to an organisation below one of the roots.
async fn stop_endpoints(cause: Cause, roots: usize, health: &str) -> AlertOutcome {
    let platform = Platform::up(&[]).await;
    let owner = platform.owner().await;
    let (proxy, url) = Proxy::before(&HttpSink::start(&[]).await.1).await;
    let settings = json!({ "display_name": "Wiki", "callback_hosts": [proxy.address().to_string()], "access_url": url });
    let watch = Watch::start(cause, &platform).await;
    proxy.set(Mode::Close);
    for root in 0..roots {
        let root = owner.create_organisation(&format!("Trust {root}"), None).await;
        for school in 0..3 / roots {
            let school = owner.create_organisation(&format!("School {school}"), Some(&root)).await;
            let created = owner
                .post(&format!("/api/organisations/{school}/applications"), &settings)
                .await
                .expect(201);
            let id = created["application"]["id"].as_str().expect("an id");
            owner.delete(&format!("/api/applications/{id}")).await.expect(204);
        }
    }
    let outcome = watch.finish(&platform).await;
    expect_status(&platform, &format!("webhooks {health} 3 of 3 endpoints down")).await;
    expect_doctor(&platform, &[], "! webhooks failing for application").await;
    outcome
}

async fn stop_sms_gateway(cause: Cause) -> AlertOutcome {
    let (proxy, url) = Proxy::before(&HttpSink::start(&[]).await.1).await;
    let settings = [("USHER_SMS_URL", url.as_str())];
    let platform = Platform::up(&settings).await;
    expect_doctor(&platform, &settings, "✓ sms the gateway is reachable").await;
    let watch = Watch::start(cause, &platform).await;
    proxy.set(Mode::Close);
    let outcome = watch.finish(&platform).await;
    expect_status(&platform, "sms failing").await;
    expect_doctor(&platform, &settings, "✗ sms").await;
    outcome
}

async fn block_number(cause: Cause) -> AlertOutcome {
    let (_, url) = HttpSink::start(&["403 Forbidden\r\nconnection: close"; 100]).await;
    let platform = Platform::up(&[("USHER_SMS_URL", &url)]).await;
    let token = &challenges(&platform, 1, "required").await[0];
    let watch = Watch::start(cause, &platform).await;
    request_sms(&platform, token).await;
    let outcome = watch.finish(&platform).await;
    expect_status(&platform, "sms degraded").await;
    expect_status(&platform, "mfa ok 0 of 1 answers failed").await;
    outcome
}

/// Answers the first of the [`challenges`] up to the SMS that confirms a phone number.
pub(super) async fn request_sms(platform: &Platform, token: &Value) {
    let post = async |action: &str, mut body: Value| {
        body["challenge_token"] = token.clone();
        platform
            .anonymous()
            .post(&format!("/api/factor-challenges/{action}"), &body)
            .await
            .expect(200);
    };
    post("send-code", json!({})).await;
    post("answer", json!({ "code": platform.nth_code_to("ada-0@example.com", 1).await })).await;
    post("answer", json!({ "phone": "+442079460000" })).await;
    post("send-code", json!({})).await;
}

async fn refuse_bounces(cause: Cause) -> AlertOutcome {
    let settings = [("USHER_BOUNCE_WEBHOOK", "mailgun:0123456789abcdef0123456789abcdef")];
    let platform = Platform::up(&settings).await;
    let watch = Watch::start(cause, &platform).await;
    let event = json!({ "signature": { "timestamp": "1", "token": "2", "signature": "03" } });
    for _ in 0..3 {
        let request = testkit::http::client().post(platform.anonymous().url("/webhooks/bounces"));
        assert_eq!(request.json(&event).send().await.expect("an answer").status(), 401);
    }
    let outcome = watch.finish(&platform).await;
    expect_doctor(&platform, &settings, "! bounces the email provider must call").await;
    outcome
}

async fn remove_languages(cause: Cause) -> AlertOutcome {
    let folder = tempfile::tempdir().expect("a folder");
    let path = folder.path().display().to_string();
    let settings = [("USHER_LANGUAGES_DIR", path.as_str())];
    let mut platform = Platform::up(&settings).await;
    let watch = Watch::start(cause, &platform).await;
    drop(folder);
    platform.process("usher").kill();
    platform.process("usher").start_again();
    platform.wait_until_ready().await;
    let outcome = watch.finish(&platform).await;
    expect_doctor(&platform, &settings, "! languages").await;
    outcome
}

async fn guess_codes(cause: Cause) -> AlertOutcome {
    let platform = Platform::up(&[]).await;
    let tokens = challenges(&platform, 5, "optional").await;
    let watch = Watch::start(cause, &platform).await;
    let visitor = platform.anonymous();
    for token in tokens {
        let guess = json!({ "challenge_token": token, "code": "000000" });
        for _ in 0..6 {
            visitor.post("/api/factor-challenges/answer", &guess).await;
        }
    }
    let outcome = watch.finish(&platform).await;
    expect_status(&platform, "mfa degraded 30 of 30 answers failed, accounts locked out: 5").await;
    expect_doctor(&platform, &[], "! mfa accounts with a recent lockout: 5").await;
    outcome
}

/// Returns the challenge tokens of new members who have entered their passwords, and need a code.
pub(super) async fn challenges(
    platform: &Platform,
    count: usize,
    phone_number: &str,
) -> Vec<Value> {
    let owner = platform.owner().await;
    let root = owner.create_organisation("Trust", None).await;
    let emails = Vec::from_iter((0..count).map(|number| format!("ada-{number}@example.com")));
    for email in &emails {
        platform.member(&owner, &root, email, "user").await;
    }
    let policy =
        json!({ "sign_in_policy": { "sign_in_factor": "code", "phone_number": phone_number } });
    platform
        .program_admin()
        .await
        .patch(&format!("/api/organisations/{root}"), &policy)
        .await
        .expect(200);
    let mut tokens = Vec::new();
    for email in &emails {
        let refusal = platform.anonymous().try_sign_in(email, PASSWORD).await.expect(409);
        tokens.push(refusal["metadata"]["challenge"].clone());
    }
    tokens
}

async fn expect_status(platform: &Platform, words: &str) {
    expect_words(&platform.status().await.1, words);
}

/// The doctor must fail only if the words begin with a cross.
async fn expect_doctor(platform: &Platform, settings: &[(&str, &str)], words: &str) {
    let folder = platform.folder().join("data").display().to_string();
    let ended = Process::run(&["doctor", "--data-dir", &folder], settings, "").await;
    let screen = String::from_utf8_lossy(&ended.stdout);
    expect_words(&screen, words);
    assert_eq!(ended.status.success(), !words.starts_with('✗'), "{screen}");
}

fn expect_words(screen: &str, words: &str) {
    let line = Vec::from_iter(screen.split_whitespace()).join(" ");
    assert!(line.contains(words), "expected {words:?} in:\n{screen}");
}
