//! Authlib, a library for Python, uses every endpoint of OpenID Connect.

use serde_json::{Value, json};
use tokio::process::Command;

use super::Company;
use crate::{
    application::{Application, Library, claims},
    browser::{Browser, variable},
};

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
async fn authlib_gets_and_validates_the_token_of_a_service_account() {
    let company = Company::start().await;
    let payroll = company.add_api("Payroll").await;
    let archive = company.add_api("Archive").await;
    let (job, secret) = company.add_service_account("nightly-export").await;
    company.give_new_role(&archive, &job, "reader").await;
    let run = async || {
        let output = Command::new("python3")
            .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/clients/authlib_service.py"))
            .args([&company.platform.http, &job, &secret, &payroll, &archive])
            .env("PYTHONPATH", variable("USHER_TEST_AUTHLIB"))
            .output()
            .await
            .expect("Python");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        serde_json::from_slice::<Value>(&output.stdout).expect("JSON")
    };
    company.give_new_role(&payroll, &job, "guest").await;
    assert_eq!(run().await, json!({ "status": 403, "caller": null, "other_audience": 401 }));
    company.give_new_role(&payroll, &job, "reader").await;
    assert_eq!(run().await, json!({ "status": 200, "caller": job, "other_audience": 401 }));
}
