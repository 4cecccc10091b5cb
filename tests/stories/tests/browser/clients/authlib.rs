//! Authlib, a library for Python, uses every endpoint of OpenID Connect.

use serde_json::json;

use super::Company;
use crate::{
    application::{Application, Library, claims},
    browser::Browser,
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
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
