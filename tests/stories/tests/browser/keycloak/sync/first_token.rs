//! An invitee needs no second sign-in, and a role that applies below gives the groups there.

use std::time::Duration;

use stories::PASSWORD;
use testkit::proxy::{Mode, Proxy};
use tokio::time::timeout;

use super::*;

const WEBHOOK_DELAY: Duration = Duration::from_secs(2);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, Keycloak: cargo xtask test --all"]
async fn the_first_token_has_group_and_role() {
    let [listen, address] = [free_address(), free_address()];
    let proxy = Proxy::to(listen.parse().expect("an address")).await;
    let northcare = start_usher(&proxy.address().to_string(), &address).await;
    let staffbook = start_application().await;
    let keycloak = Keycloak::start(&address, &[realm(&northcare, &staffbook, "nobody")]).await;
    let service = start_service(&northcare, &keycloak, &listen).await;
    logs(&service, "the full sync with Keycloak has finished").await;
    let application = format!("/api/applications/{}", northcare.application);
    let start = json!({"initiate_login_url": sign_in_url(&keycloak, &staffbook)});
    northcare.owner.patch(&application, &start).await.expect(200);

    // Helen's role reaches every trust, also a later one.
    let role = json!({"key": "overseer", "applies_below": true});
    northcare.owner.post(&format!("{application}/roles"), &role).await.expect(201);
    let helen = northcare.person(&northcare.root, "helen@example.com", &["overseer"]).await;
    let groups = "/trusts/T1 /trusts/T2 /trusts/T3";
    keycloak.has(&helen, &format!("{groups} helen@example.com trust-admin")).await;
    let trust =
        json!({"display_name": "Trust T4", "parent_id": northcare.root, "external_id": "T4"});
    northcare.owner.post("/api/organisations", &trust).await.expect(201);
    keycloak.has(&helen, &format!("{groups} /trusts/T4 helen@example.com trust-admin")).await;
    // Keycloak's very first sign-in is so slow that it would hide the race.
    let browser = Browser::start("en").await;
    browser.open(&sign_in_url(&keycloak, &staffbook)).await;
    browser.sign_in("helen@example.com").await;
    let claims = redeem_code(&browser, &keycloak, &staffbook).await;
    assert_eq!(claims["groups"].as_array().map(Vec::len), Some(4), "{claims}");

    let invitation = json!({"organisation_id": northcare.trusts[0], "email": TESS, "first_name": "Tess", "last_name": "Trust", "application_id": northcare.application});
    northcare.owner.post("/api/organisation-invitations", &invitation).await.expect(201);
    let tess = Browser::start("en").await;
    tess.open(&northcare.platform.link_mailed_to(TESS).await).await;
    tess.fill("password", PASSWORD).await;
    tess.fill("password_again", PASSWORD).await;
    proxy.set(Mode::Cut);
    let mut joining = Box::pin(async {
        tess.press("Accept and join").await;
        redeem_code(&tess, &keycloak, &staffbook).await
    });
    tokio::select! {
        claims = &mut joining => panic!("she is ahead of the webhook: {claims}"),
        () = eventually("the webhook", async || (proxy.held() > 0).then_some(())) => {}
    }
    timeout(WEBHOOK_DELAY, &mut joining).await.expect_err("she waits for the webhook");
    proxy.set(Mode::Pass);
    let claims = joining.await;
    assert_eq!(claims["groups"], json!(["/trusts/T1"]), "{claims}");
    assert_eq!(claims["resource_access"]["staffbook"]["roles"], json!(["trust-admin"]));
}
