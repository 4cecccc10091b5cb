//! People help themselves: they find their invitation, replace a lost phone, and download their data.

use api::{
    notification::v1::{
        ListDeliveriesRequest, ListOwnDeliveriesRequest,
        delivery_service_client::DeliveryServiceClient,
    },
    organisation::v1::{
        GetOwnDataRequest, ListOwnAuditRecordsRequest, audit_service_client::AuditServiceClient,
    },
};
use kernel::{Clock, Duration};
use serde_json::{Value, json};
use service::RawSettings;
use stories::{Client, OWNER, PASSWORD, Platform, stopped_clock};
use testkit::{eventually, with_token};
use tonic_types::StatusExt as _;
use totp_rs::Totp;

const ADA: &str = "ada@example.com";

/// Returns a platform whose clock stands still, its owner, and an organisation.
async fn school(settings: &[(&str, &str)]) -> (Platform, Client, String) {
    let mut raw = RawSettings::default();
    for (name, value) in settings {
        raw.set(name, *value);
    }
    let platform = Platform::embedded(raw, Some(stopped_clock())).await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("School", None).await;
    (platform, owner, school)
}

fn pass(platform: &Platform, time: Duration) {
    platform.clock.as_ref().expect("a clock").advance(time);
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

/// Sets up an authenticator app for Ada. Returns its secret, and her recovery codes.
pub async fn add_app(platform: &Platform, ada: &Client) -> (String, Vec<String>) {
    add_named_app(platform, ada, ADA, "").await
}

/// Sets up an authenticator app with a name. Returns its secret and the recovery codes.
pub async fn add_named_app(
    platform: &Platform,
    person: &Client,
    email: &str,
    name: &str,
) -> (String, Vec<String>) {
    let begun = person.post("/api/factor-challenges", &json!({ "goal": "add_factor" })).await;
    let token = begun.expect(200)["token"].clone();
    let step = async |path: &str, code: Option<String>| {
        let mut body = json!({ "challenge_token": token });
        if let Some(code) = code {
            body["code"] = code.into();
            body["display_name"] = name.into();
        }
        person.post(&format!("/api/factor-challenges/{path}"), &body).await.expect(200)
    };
    step("send-code", None).await;
    let asked = step("answer", Some(platform.nth_code_to(email, 1).await)).await;
    let app = Totp::from_url(text(&asked["app_url"])).expect("an app");
    let now = platform.clock.clone().map_or(Clock::System, Clock::Manual).now();
    let done = step("answer", Some(app.generate(now.timestamp().unsigned_abs()).to_string())).await;
    step("complete", None).await;
    let secret = text(&asked["app_url"]).split("secret=").nth(1).expect("a secret");
    let codes = serde_json::from_value(done["recovery_codes"].clone()).expect("codes");
    (secret.split('&').next().expect("a secret").to_owned(), codes)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_invitee_who_asks_for_a_password_gets_their_link_unnoticed() {
    let limits = [("mails_per_recipient_day", "2"), ("invitations_per_inviter_hour", "2")];
    let (platform, owner, school) = school(&limits).await;
    let id = owner.invite(&school, ADA, "user").await;
    let link = platform.link_mailed_to(ADA).await;
    let invitation = format!("/api/organisation-invitations/{id}?view=full");
    eventually("the email is recorded", async || {
        (owner.get(&invitation).await.expect(200)["delivery_state"] == "sent").then_some(())
    })
    .await;
    let seen_by_inviter = async || {
        let request =
            ListDeliveriesRequest { organisation_id: school.clone(), ..Default::default() };
        let mut deliveries = DeliveryServiceClient::new(platform.notification());
        let listed = deliveries.list_deliveries(with_token(owner.token(), request)).await;
        let audit =
            owner.get(&format!("/api/organisations/{school}/audit-records")).await.expect(200);
        let records = audit["records"].as_array().expect("records").len();
        (owner.get(&invitation).await.expect(200), listed.expect("emails").into_inner(), records)
    };
    let before = seen_by_inviter().await;

    let anybody = platform.anonymous();
    let ask = async |email: &str| {
        let (status, page) =
            anybody.submit(&anybody.url("/forgotten-password"), &[("email", email)]).await;
        (status, page.replace(email, ""))
    };
    assert_eq!(ask(ADA).await, ask("nobody@example.com").await);
    ask(ADA).await;
    for count in [2, 3] {
        assert_eq!(platform.nth_link_mailed_to(ADA, count).await, link);
    }
    assert!(platform.nth_mail_to(ADA, 2).await.contains("Your invitation to School is still open"));
    assert_eq!(seen_by_inviter().await, before);
    // Each limit still has room for one invitation.
    owner.invite(&owner.create_organisation("Club", None).await, ADA, "user").await;
    assert_eq!(anybody.enrol(&link, "Ada", PASSWORD).await.0, 200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_recovery_code_leads_to_a_new_factor_and_ends_other_sessions() {
    let (platform, owner, school) = school(&[("help_contact", "help@example.com")]).await;
    let ada = platform.member(&owner, &school, ADA, "user").await;
    let (_, codes) = add_app(&platform, &ada).await;
    let browser = platform.anonymous();
    let url = browser.url("/second-factor");
    let enter = async |code: &str| {
        let form = [("email", ADA), ("password", PASSWORD)];
        let asked = browser.submit_with_cookie(&browser.url("/sign-in"), &form, "").await;
        let cookie = asked.cookie.expect("a challenge");
        let page = browser.open_with_cookie("/second-factor", &cookie).await;
        assert!(page.contains("help@example.com"), "{page}");
        let form = [("answer", "code"), ("code", code)];
        (browser.submit_with_cookie(&url, &form, &cookie).await.page, cookie)
    };

    let (page, cookie) = enter(&codes[0]).await;
    for part in ["You have 9 recovery codes left.", "Add a passkey or an app", "everywhere else"] {
        assert!(page.contains(part), "{part}: {page}");
    }
    let form = [("action", "finish"), ("next", "/account")];
    let answer = browser.submit_with_cookie(&url, &form, &cookie).await;
    assert_eq!(answer.location.as_deref(), Some("/account"));
    ada.get("/api/me").await.expect(200);

    for code in &codes[1..7] {
        assert!(!enter(code).await.0.contains("Get new ones"), "three codes are enough");
    }
    let (page, cookie) = enter(&codes[7]).await;
    assert!(page.contains("You have 2 recovery codes left.</strong> Get new ones"), "{page}");
    let form = [("action", "add"), ("end_others", "1"), ("next", "/account")];
    let answer = browser.submit_with_cookie(&url, &form, &cookie).await;
    assert_eq!(answer.location.as_deref(), Some("/second-factor?next=/account"));
    let cookie = answer.cookie.expect("a challenge");
    let page = browser.open_with_cookie("/second-factor?method=app", &cookie).await;
    assert!(page.contains("otpauth://"), "{page}");
    assert_eq!(ada.get("/api/me").await.reason(), "TOKEN_INVALID");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_sole_owner_is_sent_to_the_command_that_resets_factors() {
    let (platform, owner, school) = school(&[]).await;
    let ada = platform.member(&owner, &school, ADA, "user").await;
    add_app(&platform, &ada).await;
    let user = format!("/api/users/{}", text(&ada.get("/api/me").await.expect(200)["id"]));
    let refused = owner.post(&format!("{user}/factor-reset"), &json!({})).await;
    assert_eq!(refused.reason(), "NO_SECOND_ADMINISTRATOR");
    assert!(text(&refused.body["detail"]).contains("usher accounts reset-factors"));
    let listed = owner.get(&format!("{user}/factors")).await.expect(200);
    assert_eq!((&listed["reset_needs_operator"], &listed["reset"]), (&json!(true), &Value::Null));

    platform.member(&owner, &kernel::Uuid::nil().to_string(), "staff@example.com", "owner").await;
    owner.post(&format!("{user}/factor-reset"), &json!({})).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_download_has_ones_own_data_but_no_secrets_or_strangers() {
    let (platform, owner, school) = school(&[]).await;
    let ada = platform.member(&owner, &school, ADA, "admin").await;
    let bob = platform.member(&ada, &school, "bob@example.com", "user").await;
    let id_of = async |who: &Client| text(&who.get("/api/me").await.expect(200)["id"]).to_owned();
    let applications = format!("/api/organisations/{school}/applications");
    let wiki = owner.post(&applications, &json!({ "display_name": "Wiki" })).await.expect(201);
    let access = format!("{applications}/{}/access", text(&wiki["application"]["id"]));
    owner.put(&format!("{access}/{}", id_of(&ada).await), &json!({})).await.expect(200);
    let request = json!({ "organisation_id": school, "role": "approver" });
    ada.post("/api/access-requests", &request).await.expect(201);
    let club = owner.create_organisation("Club", None).await;
    let hidden = owner.invite(&club, "eve@example.com", "user").await;
    ada.get(&format!("/api/organisation-invitations/{hidden}")).await.expect(404);
    let (secret, mut secrets) = add_app(&platform, &ada).await;
    let link = platform.link_mailed_to(ADA).await;
    secrets.extend([secret, link.rsplit('/').next().expect("a token").to_owned()]);

    let data = eventually("the sign-ins are written", async || {
        let data = ada.get("/api/me/data").await.expect(200);
        (data["sign_ins"][0]["outcome"] == "succeeded").then_some(data)
    })
    .await;
    assert_eq!(data["user"]["email"], ADA);
    assert_eq!(data["factors"][0]["kind"], "app");
    assert_eq!(data["memberships"][0]["applications"][0]["display_name"], "Wiki");
    assert_eq!(data["invitations"][0]["organisation_display_name"], "School");
    assert_eq!(data["truncated"], json!([]));
    let has = |list: &str, fields: Value| {
        let fields = fields.as_object().expect("fields");
        let mut entries = data[list].as_array().expect("a list").iter();
        let is_found = entries.any(|it| fields.iter().all(|(name, value)| it[name] == *value));
        assert!(is_found, "{fields:?} in {}", data[list]);
    };
    has("sessions", json!({ "is_current": true }));
    has("access_requests", json!({ "status": "pending" }));
    has("emails", json!({ "template": "invitation-new-user", "recipient": ADA }));
    has("emails", json!({ "template": "sign-in-code" }));
    let invited = |is_own: bool, details: &[&str]| json!({ "action": "invitations.create", "is_own_action": is_own, "details": details });
    has("audit_records", invited(false, &["roles=admin"]));
    has("audit_records", invited(true, &[]));
    has("audit_records", json!({ "refusal": "INVITATION_NOT_FOUND", "organisation_id": "" }));

    let file = data.to_string();
    let strangers = [id_of(&bob).await, club, "bob@".to_owned(), "owner@".to_owned()];
    for hidden in secrets.iter().chain(&strangers) {
        assert!(!file.contains(hidden), "{hidden} in {file}");
    }
    assert!(!data["audit_records"].to_string().contains(&id_of(&owner).await));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn every_service_keeps_the_download_for_a_recent_sign_in() {
    let (platform, owner, school) = school(&[]).await;
    let ada = platform.member(&owner, &school, ADA, "user").await;
    let browser = platform.anonymous();
    let press = async |cookie: &str| {
        browser.submit_with_cookie(&browser.url("/account/data"), &[], cookie).await.page
    };
    let cookie = browser.sign_in_at_the_page(ADA, PASSWORD).await;
    let account = browser.open_with_cookie("/account", &cookie).await;
    assert!(account.contains("action=\"/account/data\""), "{account}");
    assert!(account.contains("href=\"/account/sign-ins\""), "{account}");

    pass(&platform, Duration::minutes(5));
    assert_eq!(ada.get("/api/me/data").await.reason(), "RECENT_SIGN_IN_REQUIRED");
    let request = with_token(ada.token(), ListOwnAuditRecordsRequest::default());
    let mut audit = AuditServiceClient::new(platform.organisation());
    let records = audit.list_own_audit_records(request).await.expect_err("a refusal");
    let own = audit.get_own_data(with_token(ada.token(), GetOwnDataRequest {})).await;
    assert_eq!(own.expect_err("a refusal").code(), records.code());
    let request = with_token(ada.token(), ListOwnDeliveriesRequest::default());
    let mut deliveries = DeliveryServiceClient::new(platform.notification());
    let emails = deliveries.list_own_deliveries(request).await.expect_err("a refusal");
    for refusal in [records, emails] {
        let reason = refusal.get_details_error_info().expect("a reason").reason;
        assert_eq!(reason, "RECENT_SIGN_IN_REQUIRED");
    }
    let page = press(&cookie).await;
    assert!(page.contains("name=\"next\" value=\"/account?data=1\""), "{page}");

    let file = press(&browser.sign_in_at_the_page(ADA, PASSWORD).await).await;
    let data: Value = serde_json::from_str(&file).expect("a JSON file");
    assert_eq!(data["user"]["email"], ADA);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn her_administrator_counts_unless_she_has_another_tenant() {
    let (platform, owner, school) = school(&[("help_contact", "help@example.com")]).await;
    let head = platform.member(&owner, &school, "head@example.com", "owner").await;
    let ada = platform.member(&owner, &school, ADA, "user").await;
    let id = text(&ada.get("/api/me").await.expect(200)["id"]).to_owned();
    add_app(&platform, &ada).await;
    let help = json!({ "help_text": "Call the <b>office" });
    head.patch(&format!("/api/organisations/{school}"), &help).await.expect(200);
    let browser = platform.anonymous();
    let form = [("email", ADA), ("password", PASSWORD)];
    let asked = browser.submit_with_cookie(&browser.url("/sign-in"), &form, "").await;
    let page =
        browser.open_with_cookie("/second-factor", &asked.cookie.expect("a challenge")).await;
    assert!(page.contains("help@example.com") && page.contains("Call the &#60;b"), "{page}");

    let member = format!("/organisations/{school}/members/{id}");
    let as_head = browser.sign_in_at_the_page("head@example.com", PASSWORD).await;
    let url = browser.url(&format!("{member}/factor-reset"));
    let ask = async || {
        let page = browser.submit_with_cookie(&url, &[], &as_head).await.page;
        // A busy gateway leaves parts of the navbar out.
        page.split_once("<main").expect("a page").1.to_owned()
    };
    let says_asked = async |path: &str, cookie: &str| {
        browser.open_with_cookie(path, cookie).await.contains("This organisation asked for a reset")
    };
    assert!(!says_asked(&member, &as_head).await);
    let answer = ask().await;
    assert!(says_asked(&member, &as_head).await);
    assert!(answer.contains("The reset is requested"), "{answer}");
    let account = format!("/platform/users/{id}");
    let as_owner = browser.sign_in_at_the_page(OWNER, PASSWORD).await;
    assert!(browser.open_with_cookie(&account, &as_owner).await.contains("Agree to the reset"));

    let club = owner.create_organisation("Club", None).await;
    let elsewhere = owner.invite(&club, ADA, "user").await;
    let agree = async || owner.post(&format!("/api/users/{id}/factor-reset"), &json!({})).await;
    assert_eq!(agree().await.reason(), "NO_SECOND_ADMINISTRATOR");
    assert_eq!(ask().await, answer);
    head.post(&format!("/api{member}/request-factor-reset"), &json!({})).await.expect(204);
    eventually("an email to the platform for each request", async || {
        let emails = platform.texts_mailed_to(OWNER).await;
        (emails.iter().filter(|it| it.contains(&account)).count() == 3).then_some(())
    })
    .await;
    let page = browser.open_with_cookie(&account, &as_owner).await;
    assert!(page.contains("They do not count") && !page.contains("Agree to the reset"), "{page}");

    owner.set_state(&elsewhere, "revoked").await.expect(200);
    assert!(agree().await.expect(200)["due_at"].is_string());
    let asked = browser.submit_with_cookie(&browser.url("/sign-in"), &form, "").await;
    let page =
        browser.open_with_cookie("/second-factor", &asked.cookie.expect("a challenge")).await;
    assert!(page.contains("will be reset on 2 January 2026, 12:00 UTC"), "{page}");

    // Neither another tenant nor a reader without `members.update` learns of the request.
    let joined = owner.invite(&club, ADA, "user").await;
    ada.set_state(&joined, "accepted").await.expect(200);
    let at_club = format!("/organisations/{club}/members/{id}");
    assert!(browser.open_with_cookie(&at_club, &as_owner).await.contains("Two-step verification"));
    assert!(!says_asked(&at_club, &as_owner).await);
    platform.member(&owner, &school, "reader@example.com", "approver").await;
    let as_reader = browser.sign_in_at_the_page("reader@example.com", PASSWORD).await;
    assert!(browser.open_with_cookie(&member, &as_reader).await.contains("Two-step verification"));
    assert!(!says_asked(&member, &as_reader).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_administrators_read_a_suspensions_message_at_the_sign_in() {
    let (platform, owner, school) = school(&[]).await;
    let class = owner.create_organisation("Class", Some(&school)).await;
    let callback = "https://wiki.example/callback";
    let wiki = json!({
        "display_name": "Wiki", "redirect_urls": [callback], "for_organisations_below": true,
    });
    let mut requests = Vec::new();
    for home in [kernel::Uuid::nil().to_string(), school.clone()] {
        let created = owner.post(&format!("/api/organisations/{home}/applications"), &wiki).await;
        let id = text(&created.expect(201)["application"]["id"]).to_owned();
        requests.push(format!(
            "/oauth2/authorize?response_type=code&scope=openid&client_id={id}&redirect_uri={callback}&state=s&nonce=n"
        ));
    }
    let people = [
        ("head@example.com", &school, "owner"),
        ("lead@example.com", &class, "admin"),
        (ADA, &school, "user"),
    ];
    for (email, at, role) in people {
        platform.member(&owner, at, email, role).await;
    }
    let message = json!({ "message": "Your invoice is <b>overdue" });
    owner.post(&format!("/api/organisations/{school}/suspend"), &message).await.expect(200);
    let browser = platform.anonymous();
    for (email, at, role) in people {
        let cookie = browser.sign_in_at_the_page(email, PASSWORD).await;
        for request in &requests {
            let page = browser.open_with_cookie(request, &cookie).await;
            assert!(page.contains("is suspended"), "{page}");
            assert_eq!(page.contains("Your invoice is &#60;b"), role != "user", "{page}");
            let link = format!("href=\"/organisations/{at}\">Manage");
            assert_eq!(page.contains(&link), role != "user", "{page}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_suspended_member_reads_whom_to_ask() {
    let (platform, owner, school) = school(&[("help_contact", "help@example.com")]).await;
    let ada = platform.member(&owner, &school, ADA, "user").await;
    let id = text(&ada.get("/api/me").await.expect(200)["id"]).to_owned();
    let path = format!("/api/organisations/{school}");
    owner.patch(&path, &json!({ "help_text": "Call the office" })).await.expect(200);
    let suspension = json!({ "status": "suspended" });
    owner.patch(&format!("{path}/members/{id}"), &suspension).await.expect(200);
    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page(ADA, PASSWORD).await;
    let page = browser.open_with_cookie("/", &cookie).await;
    assert!(page.contains("Call the office") && page.contains("help@example.com"), "{page}");
}
