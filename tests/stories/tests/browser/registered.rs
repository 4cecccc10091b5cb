//! An anonymous person registers with an application.

use api::identity::v1::CreateRegistrationRequest;
use stories::{Platform, Subscribing};
use testkit::with_token;

use crate::{browser::Browser, invited::start_application};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium: cargo xtask test --all"]
async fn an_anonymous_person_registers() {
    let platform = Platform::on_real_servers().await;
    let scene = Subscribing::at(platform, &start_application().await).await;
    let request = CreateRegistrationRequest {
        email: "seeker@example.com".to_owned(),
        display_name: "Sam Seeker".to_owned(),
        application_id: scene.application.clone(),
        ..Default::default()
    };
    let request = with_token(&scene.token, request);
    scene.verifications().create_registration(request).await.expect("created");
    let mail = scene.platform.nth_mail_to("seeker@example.com", 1).await;
    let link = mail.split_whitespace().find(|word| word.starts_with("http")).expect("a link");

    let browser = Browser::start("en").await;
    browser.open(link).await;
    browser.sees("Complete your registration").await;
    browser.check("registration").await;
    browser.press("Confirm and go on").await;
    browser.sees("This is the studio").await;
}
