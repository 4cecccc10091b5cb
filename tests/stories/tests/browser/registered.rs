//! An anonymous person registers with an application.

use serde_json::json;
use stories::Platform;

use crate::{browser::Browser, invited::start_application};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium: cargo xtask test --all"]
async fn an_anonymous_person_registers() {
    let platform = Platform::on_real_servers_with(&[("USHER_ORGANISATION_DEPTH", "4")]).await;
    let ids = platform.apply_example("portals").await;
    let application = &ids["applications.public"];
    let owner = platform.owner().await;
    let urls = json!({ "redirect_urls": [start_application().await] });
    owner.patch(&format!("/api/applications/{application}"), &urls).await.expect(200);
    let account = &ids["service_accounts.subscriptions"];
    let service = owner.act_as_service_account(account, "subscriptions").await;
    let email = "seeker@example.com";
    let request =
        json!({ "email": email, "display_name": "Sam Seeker", "application_id": application });
    service.post("/api/registrations", &request).await.expect(201);

    let browser = Browser::start("en").await;
    browser.open(&platform.link_mailed_to(email).await).await;
    browser.sees("Complete your registration").await;
    browser.check("registration").await;
    browser.press("Confirm and continue").await;
    browser.sees("This is the studio").await;
}
