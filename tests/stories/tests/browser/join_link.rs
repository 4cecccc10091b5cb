//! A whole class joins by one link.

use stories::PASSWORD;

use crate::{
    browser::Browser,
    example::{sign_in, start},
    readme::follow_emailed_link,
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium: cargo xtask test"]
async fn two_pupils_join_by_the_teachers_link_and_a_stranger_does_not() {
    let folder = tempfile::tempdir().unwrap();
    let (_usher, ready) = start(folder.path(), "up --example", &[]).await;
    let url = ready["url"].as_str().unwrap();
    let school = ready["ids"]["organisations.hillside"].as_str().unwrap();

    let teacher = Browser::start("en").await;
    teacher.open(&format!("{url}/organisations/{school}/invitations")).await;
    sign_in(&teacher, "alan@northfield.example").await;
    teacher.press("Join links").await;
    teacher.press("New join link").await;
    teacher.press("Create the link").await;
    teacher.sees("Enter at least one domain").await;
    teacher.check("join-link-new").await;
    teacher.fill("allowed_domains", "@Pupils.example").await;
    teacher.press("Create the link").await;
    teacher.check("join-link").await;
    let link = teacher.value("document.getElementById('url').value").await;
    let link = link.as_str().unwrap();
    assert_eq!(teacher.value("document.querySelectorAll('.poster svg path').length").await, 1);

    let visitor = Browser::start("en").await;
    visitor.open(link).await;
    visitor.sees("Join Hillside School").await;
    visitor.fill("email", "eve@elsewhere.example").await;
    visitor.press("Send me an invitation").await;
    visitor.sees("This link does not work with addresses at elsewhere.example").await;
    visitor.check("join-link-visitor").await;

    for (email, name) in [("ada@pupils.example", "Ada"), ("bob@pupils.example", "Bob")] {
        let pupil = Browser::start("en").await;
        pupil.open(link).await;
        pupil.fill("email", email).await;
        pupil.press("Send me an invitation").await;
        pupil.sees("Check your email").await;
        pupil.open(&format!("{url}/mailbox")).await;
        follow_emailed_link(&pupil, email).await;
        pupil.sees("Alan Turing").await;
        pupil.fill("given_name", name).await;
        pupil.fill("password", PASSWORD).await;
        pupil.fill("password_again", PASSWORD).await;
        pupil.press("Accept and join").await;
        pupil.press("Continue").await;
        pupil.sees("Teacher at Hillside School").await;
    }
    visitor.open(&format!("{url}/mailbox")).await;
    assert!(!visitor.text().await.contains("eve@elsewhere.example"));

    teacher.press("All join links").await;
    teacher.sees("2 of 50 accepted, 0 pending").await;
    teacher.check("join-links").await;
    teacher.press("Member · Timetable (Teacher)").await;
    teacher.press("Revoke the link").await;
    teacher.press("Revoke now").await;
    teacher.sees("revoked").await;
    visitor.open(link).await;
    visitor.sees("This join link has ended").await;
}
