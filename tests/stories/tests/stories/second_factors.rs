//! Organisations want second factors, and programs prove them.

use api::identity::v1::{EnrolUserRequest, user_service_client::UserServiceClient};
use serde_json::{Value, json};
use stories::{Answer, Client, PASSWORD, Platform};
use tonic_types::StatusExt;

const ADA: &str = "ada@example.com";

async fn set(by: &Client, organisation: &str, policy: Value) -> Answer {
    by.patch(&format!("/api/organisations/{organisation}"), &json!({ "sign_in_policy": policy }))
        .await
}

async fn factor_at(by: &Client, organisation: &str) -> Value {
    let read = by.get(&format!("/api/organisations/{organisation}")).await.expect(200);
    read["effective_sign_in_policy"]["sign_in_factor"].clone()
}

/// Answers the challenge of a refusal with the code that is mailed to a person, and completes it.
pub async fn enter_code(platform: &Platform, token: &Value, email: &str, count: usize) -> Value {
    let anybody = platform.anonymous();
    let challenge = json!({ "challenge_token": token });
    assert_eq!(
        anybody.post("/api/factor-challenges/read", &challenge).await.expect(200)["step"],
        "code"
    );
    anybody.post("/api/factor-challenges/send-code", &challenge).await.expect(200);
    let answer =
        json!({ "challenge_token": token, "code": platform.nth_code_to(email, count).await });
    let answered = anybody.post("/api/factor-challenges/answer", &answer).await.expect(200);
    assert_eq!(answered["step"], "done");
    anybody.post("/api/factor-challenges/complete", &challenge).await.expect(200)
}

/// Returns the owner of a service, the service, and a portal below it.
async fn service_and_portal(platform: &Platform) -> (Client, String, String) {
    let owner = platform.owner().await;
    let service = owner.create_organisation("Service", None).await;
    let portal = owner.create_organisation("Portal", Some(&service)).await;
    (owner, service, portal)
}

async fn only_the_manager_above_loosens_a_rule(platform: Platform) {
    let (owner, service, portal) = service_and_portal(&platform).await;
    // Service accounts need no second factor for these changes.
    let (id, token) = platform.service_account("portal", &[]).await;
    let member = json!({ "user_id": id, "roles": ["admin"], "is_service_account": true });
    owner.post(&format!("/api/organisations/{portal}/members"), &member).await.expect(201);
    let admin = owner.with_token(&token);
    let person = platform.member(&owner, &portal, ADA, "admin").await;
    let owner = platform.program_admin().await;
    // A loose rule that the portal sets first gives way to the service's.
    set(&admin, &portal, json!({ "sign_in_factor": "none" })).await.expect(200);
    set(&owner, &service, json!({ "sign_in_factor": "code", "phone_number": "required" }))
        .await
        .expect(200);
    assert_eq!(factor_at(&admin, &portal).await, "code");

    set(&admin, &portal, json!({ "sign_in_factor": "strong" })).await.expect(200);
    assert_eq!(factor_at(&admin, &portal).await, "strong");
    let weak = set(&person, &portal, json!({ "sign_in_factor": "code" })).await;
    assert_eq!((weak.status, weak.reason()), (409, "SECOND_FACTOR_REQUIRED"));
    for looser in [json!({ "sign_in_factor": "none" }), json!({ "phone_number": "optional" })] {
        assert_eq!(set(&admin, &portal, looser).await.reason(), "SIGN_IN_POLICY_LOOSER");
    }
    set(&admin, &portal, json!({ "sign_in_factor": "inherit" })).await.expect(200);
    assert_eq!(factor_at(&admin, &portal).await, "code");

    let exception = json!({ "sign_in_factor": "none", "phone_number": "optional" });
    set(&owner, &portal, exception.clone()).await.expect(200);
    set(&admin, &portal, exception).await.expect(200);
    assert_eq!(factor_at(&admin, &portal).await, "none");
    platform.anonymous().sign_in(ADA, PASSWORD).await;
    assert_eq!(set(&owner, &portal, json!({ "sign_in_factor": "sms" })).await.status, 400);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn only_the_manager_above_loosens_a_rule_on_sqlite() {
    only_the_manager_above_loosens_a_rule(Platform::on_sqlite().await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn only_the_manager_above_loosens_a_rule_on_postgres() {
    only_the_manager_above_loosens_a_rule(Platform::on_postgres().await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn the_strictest_organisation_counts_from_the_acceptance_on() {
    let platform = Platform::on_real_servers().await;
    let (owner, service, portal) = service_and_portal(&platform).await;
    let other = owner.create_organisation("Club", None).await;
    let ada = platform.member(&owner, &other, ADA, "user").await;
    set(&owner, &service, json!({ "sign_in_factor": "code" })).await.expect(200);
    let invitation = owner.invite(&portal, ADA, "user").await;
    let earlier = platform.anonymous().try_sign_in(ADA, PASSWORD).await.expect(201);
    let refused = ada.set_state(&invitation, "accepted").await;
    assert_eq!(
        (refused.reason(), &refused.body["metadata"]["factor"]),
        ("SECOND_FACTOR_REQUIRED", &json!("code"))
    );
    assert_eq!(owner.state_of(&invitation).await, "pending");

    let ada = ada.with_token(earlier["access_token"].as_str().expect("a token"));
    let wanted = json!({ "goal": "strengthen", "factor": "code" });
    let begun = ada.post("/api/factor-challenges", &wanted).await.expect(200);
    enter_code(&platform, &begun["token"], ADA, 1).await;
    let refresh = json!({ "refresh_token": earlier["refresh_token"] });
    let refreshed = ada.post("/api/sessions/refresh", &refresh).await.expect(200);
    let ada = ada.with_token(refreshed["access_token"].as_str().expect("a token"));
    ada.set_state(&invitation, "accepted").await.expect(200);

    let refused = platform.anonymous().try_sign_in(ADA, PASSWORD).await;
    assert_eq!((refused.status, refused.reason()), (409, "SECOND_FACTOR_REQUIRED"));
    let signed_in = enter_code(&platform, &refused.body["metadata"]["challenge"], ADA, 2).await;
    let ada = ada.with_token(signed_in["tokens"]["access_token"].as_str().expect("a token"));
    let listed = ada.get("/api/me/factors").await.expect(200);
    assert_eq!(
        listed["sign_in_policy"],
        json!({ "sign_in_factor": "code", "phone_number": "optional", "password_accounts": "allowed" })
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t24_an_enrolment_changes_nothing_before_its_factor() {
    let platform = Platform::on_sqlite().await;
    let (owner, _, portal) = service_and_portal(&platform).await;
    let policies = [
        json!({ "sign_in_factor": "strong", "phone_number": "optional" }),
        json!({ "sign_in_factor": "code", "phone_number": "required" }),
        json!({ "sign_in_factor": "none", "phone_number": "required" }),
    ];
    // The API may leave a required number out.
    owner.invite(&portal, ADA, "user").await;
    let link = platform.link_mailed_to(ADA).await;
    let request = EnrolUserRequest {
        link_token: link.rsplit('/').next().expect("a token").to_owned(),
        display_name: "Ada".to_owned(),
        password: PASSWORD.to_owned(),
        ..Default::default()
    };
    let mut users = UserServiceClient::new(platform.identity());
    let program = platform.program_admin().await;
    for policy in policies {
        set(&program, &portal, policy.clone()).await.expect(200);
        let refusal = users.enrol_user(request.clone()).await.expect_err("a refusal");
        assert_eq!(
            refusal.get_details_error_info().expect("a reason").reason,
            "SECOND_FACTOR_REQUIRED",
            "{policy}"
        );
        assert_eq!(
            platform.anonymous().try_sign_in(ADA, PASSWORD).await.reason(),
            "CREDENTIALS_INVALID"
        );
    }
    let enrolled = users
        .enrol_user(EnrolUserRequest { phone: "+44 20 7946 0000".to_owned(), ..request })
        .await;
    assert_eq!(
        enrolled.expect("an enrolment").into_inner().user.expect("a user").phone,
        "+442079460000"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_session_that_needs_a_factor_can_still_be_signed_out() {
    let platform = Platform::on_sqlite().await;
    let (owner, _, portal) = service_and_portal(&platform).await;
    platform.member(&owner, &portal, ADA, "user").await;
    let anybody = platform.anonymous();
    let cookie = anybody.sign_in_at_the_page(ADA, PASSWORD).await;
    set(&owner, &portal, json!({ "sign_in_factor": "code" })).await.expect(200);
    assert_eq!(
        anybody.submit_with_cookie(&anybody.url("/sign-out"), &[], &cookie).await.status,
        303
    );
    let refresh = json!({ "refresh_token": cookie.split_once('=').expect("a cookie").1 });
    assert_eq!(
        anybody.post("/api/sessions/refresh", &refresh).await.reason(),
        "REFRESH_TOKEN_INVALID"
    );
}
