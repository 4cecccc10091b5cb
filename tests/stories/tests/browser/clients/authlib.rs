//! Authlib, a library for Python, uses every endpoint of OpenID Connect.

use serde_json::{Value, json};
use stories::PASSWORD;
use tokio::process::Command;

use super::Company;
use crate::{
    application::{Application, Library, claims},
    browser::{Browser, variable},
};

const REDIRECT_URL: &str = "https://payroll.example/back";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, Python, Authlib: cargo xtask test --all"]
async fn authlib_signs_in_refreshes_introspects_revokes_and_signs_out() {
    let company = Company::start().await;
    let settings = json!({ "display_name": "Wages", "id_token_claims": true });
    let wages = Application::start(Library::Authlib, &company.owner, &company.id, settings).await;
    let ada = company.add_member("ada@example.com").await;
    company.give_new_role(&wages.id, &ada, "clerk").await;

    let browser = Browser::start("en").await;
    browser.open(&wages.url).await;
    browser.press("Sign in").await;
    browser.sign_in("ada@example.com").await;
    let known = claims(&browser).await;
    for source in ["id_token", "userinfo"] {
        assert_eq!(known[source]["sub"], *ada, "{source}");
        assert_eq!(known[source]["name"], "Ada Lovelace", "{source}");
        assert_eq!(known[source]["preferred_username"], "ada@example.com", "{source}");
        assert_eq!(known[source]["roles"], json!(["clerk", "user"]), "{source}");
    }
    let access_token = &known["introspection"]["access_token"];
    assert_eq!(access_token["active"], true);
    assert_eq!(access_token["sub"], *ada);
    assert_eq!(access_token["client_id"], *wages.id);

    company.give_new_role(&wages.id, &ada, "auditor").await;
    browser.press("Refresh").await;
    let known = claims(&browser).await;
    assert_eq!(known["userinfo"]["roles"], json!(["auditor", "user"]));
    assert_eq!(known["introspection"]["refresh_token"]["active"], true);

    // Revoking the refresh token also ends the access token.
    browser.press("Revoke").await;
    let ended =
        json!({ "access_token": { "active": false }, "refresh_token": { "active": false } });
    assert_eq!(claims(&browser).await["introspection"], ended);
    browser.press("Refresh").await;
    browser.sees("invalid_grant").await;

    // The session at Usher lasts until Ada signs out.
    browser.press("Sign in").await;
    assert_eq!(claims(&browser).await["introspection"]["access_token"]["active"], true);
    browser.press("Sign out").await;
    browser.sees("Nobody is signed in.").await;
    browser.press("Sign in").await;
    browser.sees("Password").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Python, Authlib: cargo xtask test --all"]
async fn the_flask_api_checks_permissions_of_people_and_service_accounts() {
    let company = Company::start().await;
    let settings = json!({
        "display_name": "Payroll", "redirect_urls": [REDIRECT_URL],
        "jwt_access_tokens": true, "organisations_claim": true,
    });
    let applications = format!("/api/organisations/{}/applications", company.id);
    let created = company.owner.post(&applications, &settings).await.expect(201);
    let payroll = created["application"]["id"].as_str().expect("an id").to_owned();
    let client_secret = created["client_secret"].as_str().expect("a secret");
    let ada = company.add_member("ada@example.com").await;
    let archive = company.add_api("Archive").await;
    let (job, secret) = company.add_service_account("nightly-export").await;
    company.give_new_role(&archive, &job, "reader").await;
    let mut schools = Vec::new();
    for number in 1..=100 {
        let name = format!("School {number}");
        schools.push(company.owner.create_organisation(&name, Some(&company.id)).await);
    }
    let run = async || {
        let token = access_token_of_ada(&company, &payroll, client_secret).await;
        let output = Command::new("python3")
            .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/clients/authlib_service.py"))
            .args([&company.platform.http, &job, &secret, &payroll])
            .args([client_secret, &archive, &token, &company.id])
            .args(&schools)
            .env("PYTHONPATH", variable("USHER_TEST_AUTHLIB"))
            .output()
            .await
            .expect("Python");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        serde_json::from_slice::<Value>(&output.stdout).expect("JSON")
    };
    for (key, permission, here, below) in [
        ("guest", "payslips.count", json!([403, 403]), 0),
        ("reader", "payslips.read", json!([job, ada]), 0),
        ("head", "payslips.read", json!([job, ada]), 100),
    ] {
        let role =
            json!({ "key": key, "permissions": [permission], "applies_below": key != "reader" });
        company.owner.post(&format!("/api/applications/{payroll}/roles"), &role).await.expect(201);
        for caller in [&job, &ada] {
            let access = format!("{applications}/{payroll}/access/{caller}");
            company.owner.put(&access, &json!({ "roles": [key] })).await.expect(200);
        }
        let expected = json!({ "here": here, "below": [below, below], "elsewhere": [403, 403], "other_audience": 401 });
        assert_eq!(run().await, expected);
    }
}

/// Signs Ada in to an application without a browser.
async fn access_token_of_ada(company: &Company, client_id: &str, secret: &str) -> String {
    let ada = company.platform.anonymous();
    let cookie = ada.sign_in_at_the_page("ada@example.com", PASSWORD).await;
    let client = [("client_id", client_id), ("redirect_uri", REDIRECT_URL)];
    let request = [
        ("response_type", "code"),
        ("response_mode", "form_post"),
        ("scope", "openid"),
        ("confirmed", "yes"),
    ];
    let form = [&client[..], &request].concat();
    let page = ada.submit_with_cookie(&ada.url("/oauth2/authorize"), &form, &cookie).await.page;
    let code = page.split("name=\"code\" value=\"").nth(1).and_then(|it| it.split('"').next());
    let exchange = [
        ("grant_type", "authorization_code"),
        ("client_secret", secret),
        ("code", code.expect(&page)),
    ];
    let (_, body) = ada.submit(&ada.url("/oauth2/token"), &[&client[..], &exchange].concat()).await;
    let tokens: Value = serde_json::from_str(&body).expect("JSON");
    tokens["access_token"].as_str().expect(&body).to_owned()
}
