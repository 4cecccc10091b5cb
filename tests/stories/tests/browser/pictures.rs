//! Takes the manual's pictures of `usher up --example`. With `UPDATE_DOCS=1`, it writes them to `docs/pictures`.

use std::{env, fs, path::Path};

use serde_json::json;
use stories::{Client, OWNER, PASSWORD};
use testkit::eventually;

use crate::{
    browser::Browser,
    example::{EXAMPLE_PASSWORD, sign_in, start},
};

const GRACE: &str = "grace@northfield.example";
const MARY: &str = "mary@northfield.example";

/// Takes a picture of the open page, which must show a text.
async fn take(browser: &Browser, name: &str, height: u32, text: &str) {
    browser.sees(text).await;
    let picture = browser.picture(height).await;
    if env::var_os("UPDATE_DOCS").is_some() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/pictures");
        fs::write(folder.join(format!("{name}.png")), picture).expect("a picture");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_example_shows_what_the_manuals_pictures_need() {
    let folder = tempfile::tempdir().unwrap();
    let variables = [("USHER_OWNER_EMAIL", OWNER), ("USHER_OWNER_PASSWORD", PASSWORD)];
    let (_usher, ready) = start(folder.path(), "up --example", &variables).await;
    let visitor = Client::anonymous(ready["url"].as_str().unwrap());
    let school = ready["ids"]["organisations.hillside"].as_str().unwrap();
    let owner = visitor.sign_in(OWNER, PASSWORD).await;

    // The school has only one waiting invitation, which is too few for a list.
    let invitations = format!("/api/organisation-invitations?organisation_id={school}");
    for (first, last) in [("Frances", "Allen"), ("Tony", "Hoare"), ("Radia", "Perlman")] {
        let email = format!("{}@northfield.example", first.to_lowercase());
        let invitation =
            json!({ "email": email, "first_name": first, "last_name": last, "role": "user" });
        owner.post(&invitations, &invitation).await.expect(201);
    }
    for (state, count) in [("sent", 4), ("suppressed", 1)] {
        let path = format!("{invitations}&view=full&status=pending&delivery_state={state}");
        eventually(state, async || {
            let found = owner.get(&path).await.expect(200);
            (found["invitations"].as_array()?.len() == count).then_some(())
        })
        .await;
    }

    let mary = visitor.sign_in(MARY, EXAMPLE_PASSWORD).await.get("/api/me").await.expect(200);
    let mary = mary["id"].as_str().unwrap();
    let grace = Browser::start("en").await;
    grace.open(&visitor.url("/sign-in")).await;
    sign_in(&grace, GRACE).await;
    grace.open(&visitor.url("/")).await;
    take(&grace, "home", 520, "Emmy Noether").await;
    grace.open(&visitor.url(&format!("/organisations/{school}"))).await;
    take(&grace, "overview", 640, "Needs attention").await;
    grace.open(&visitor.url(&format!("/organisations/{school}/members/{mary}"))).await;
    take(&grace, "member", 1000, "Mary Somerville").await;
    grace.open(&visitor.url(&format!("/organisations/{school}/members"))).await;
    take(&grace, "members", 700, "Mary Somerville").await;
    grace.open(&visitor.url(&format!("/organisations/{school}/invitations"))).await;
    take(&grace, "invitations", 640, "Dorothy Vaughan").await;
    grace.press("Invite people").await;
    take(&grace, "invite", 1020, "Head of school").await;
    drop(grace);

    let staff = Browser::start("en").await;
    staff.open(&visitor.url("/sign-in")).await;
    staff.sign_in(OWNER).await;
    eventually("Mary is locked out", async || {
        visitor.try_sign_in(MARY, "not the password of Mary").await;
        let status = owner.get(&format!("/api/users/{mary}/sign-in-status")).await.expect(200);
        status["locked_until"].is_string().then_some(())
    })
    .await;
    staff.open(&visitor.url(&format!("/platform/users/{mary}"))).await;
    take(&staff, "person", 860, "Locked after wrong passwords").await;
    staff.press("Status").await;
    take(&staff, "status", 860, "Services and dependencies").await;
}
