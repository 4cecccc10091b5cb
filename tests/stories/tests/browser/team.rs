//! The Team page of Timetable, the example application.

use stories::PASSWORD;

use crate::{
    browser::Browser,
    example::{sign_in, start},
    readme::follow_emailed_link,
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium: cargo xtask test"]
async fn the_trusts_head_manages_a_school_in_timetable() {
    let folder = tempfile::tempdir().unwrap();
    let (_usher, ready) = start(folder.path(), "up --example", &[]).await;
    let url = ready["url"].as_str().unwrap();

    // Grace is a member only of the trust.
    let grace = Browser::start("en").await;
    grace.open(&format!("{url}/example")).await;
    sign_in(&grace, "grace@northfield.example").await;
    grace.press("Oakwood School").await;
    grace.press("Continue").await;
    grace.sees("Planner at Oakwood School").await;
    grace.press("Team").await;
    grace.sees("Let Timetable manage your team?").await;
    grace.sees("in each organisation for which you sign in, and all below it").await;
    grace.press("Continue").await;
    grace.sees("Team of Oakwood School").await;
    let oakwood = grace.value("document.forms[0].getAttribute('action')").await;
    grace.fill("email", "george@example.com").await;
    grace.choose("role", "Teacher").await;
    grace.press("Invite").await;
    grace.sees("george@example.com").await;

    let other = Browser::start("en").await;
    other.open(&format!("{url}/mailbox")).await;
    follow_emailed_link(&other, "george@example.com").await;
    other.fill("given_name", "George").await;
    other.fill("family_name", "Boole").await;
    other.fill("password", PASSWORD).await;
    other.fill("password_again", PASSWORD).await;
    other.press("Accept and join").await;
    other.press("Continue").await;
    other.sees("Teacher at Oakwood School").await;

    // Signed in for the trust, she moves between its schools.
    grace.press("Start page").await;
    for words in ["Northfield Trust", "Continue", "Team", "Continue", "Oakwood School"] {
        grace.press(words).await;
    }
    let change = async |words: &str| {
        grace.press("Change George Boole").await;
        grace.press(words).await;
    };
    change("Make Planner").await;
    grace.sees("George Boole Planner").await;
    grace.press("Change George Boole").await;
    assert!(!grace.text().await.contains("Make Planner"));
    grace.check("timetable-team").await;
    grace.press("Make admin in Usher").await;
    grace.check("confirm-role").await;
    grace.press("Confirm").await;
    grace.sees("george@example.com · admin, user in Usher").await;
    other.reload().await;
    other.press("Continue").await;
    other.sees("Planner at Oakwood School").await;
    change("Remove").await;
    grace.sees("Katherine Johnson").await;
    assert!(!grace.text().await.contains("George"));

    other.reload().await;
    other.press("Sign in with another account").await;
    sign_in(&other, "alan@northfield.example").await;
    other.press("Continue").await;
    other.press("Team").await;
    other.press("Continue").await;
    other.sees("Team of Hillside School").await;
    other.sees("Mary Somerville Teacher").await;
    let own = other.text().await;
    other.open(&format!("{url}{}", oakwood.as_str().unwrap())).await;
    let seen = own + &other.text().await;
    for foreign in ["Oakwood", "Riverside", "Northfield Trust", "Katherine", "Grace"] {
        assert!(!seen.contains(foreign), "{seen}");
    }
}
