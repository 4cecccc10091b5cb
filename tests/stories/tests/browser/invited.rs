//! An invitation in the browser: a form, the email, the enrolment, and the application.

use axum::{Router, response::Html, routing::get};
use serde_json::json;
use stories::{PASSWORD, Platform};

use crate::browser::Browser;

/// Starts an application that welcomes people. Returns its URL.
pub async fn start_application() -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let url = format!("http://{}/welcome", listener.local_addr().expect("its address"));
    let page = Html("<html lang=en><title>Studio</title><h1>This is the studio</h1></html>");
    let routes = Router::new().route("/welcome", get(move || async move { page }));
    tokio::spawn(async move { axum::serve(listener, routes).await });
    url
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium: cargo xtask test --all"]
async fn a_person_is_invited_by_a_form_and_reaches_the_application() {
    let platform = Platform::on_real_servers().await;
    let owner = platform.owner().await;
    let university = owner.create_organisation("University", None).await;
    let studio = json!({
        "display_name": "Studio",
        "redirect_urls": [start_application().await],
    });
    owner.post(&format!("/api/organisations/{university}/applications"), &studio).await.expect(201);
    let (dean, home) = (Browser::start("en").await, platform.anonymous().url("/"));

    dean.open(&format!("{home}invite")).await;
    dean.fill("email", stories::OWNER).await;
    dean.fill("password", "a wrong password").await;
    dean.press("Sign in").await;
    dean.sees("The address or the password is wrong.").await;
    dean.check("sign-in-errors").await;
    dean.fill("password", PASSWORD).await;
    dean.press("Sign in").await;
    dean.sees("Choose an organisation.").await;
    dean.check("choose-organisation").await;
    dean.press("University").await;
    dean.check("invite").await;
    dean.press("Invite").await;
    dean.check("invite-errors").await;
    dean.fill("email", "emmy@example.com").await;
    dean.press("Message, name and more").await;
    dean.fill("first_name", "Emmy").await;
    dean.fill("last_name", "Noether").await;
    dean.fill("institution", "G\u{f6}ttingen").await;
    dean.choose_option("Studio").await;
    dean.tick("user").await;
    dean.sees("This invitation gives no access").await;
    dean.check("invite-no-access").await;
    dean.tick("user").await;
    assert!(!dean.text().await.contains("This invitation gives no access"));
    dean.check("invite-default-role").await;
    dean.press("Invite").await;
    dean.sees("emmy@example.com is invited").await;
    dean.sees("Studio: User").await;
    dean.check("invited").await;

    let emmy = Browser::start("de").await;
    emmy.open(&platform.link_mailed_to("emmy@example.com").await).await;
    emmy.sees("University beitreten").await;
    emmy.check("invitation-to-application").await;
    emmy.fill("password", PASSWORD).await;
    emmy.fill("password_again", PASSWORD).await;
    emmy.press("Annehmen und beitreten").await;
    emmy.sees("This is the studio").await;
    emmy.open(&home).await;
    emmy.sees("Emmy Noether").await;
    emmy.check("home").await;
}
