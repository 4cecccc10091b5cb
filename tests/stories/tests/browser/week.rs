//! An administrator's week: one action for many people, and the clicks that it takes.

use serde_json::json;
use stories::{Client, OWNER, Platform};

use crate::{browser::Browser, members::id_of};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_ten_most_frequent_jobs_take_few_clicks() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("North School", None).await;
    let mut members = Vec::new();
    for number in 0..10 {
        let member =
            platform.member(&owner, &school, &format!("member{number}@example.com"), "user").await;
        member
            .patch("/api/me", &json!({ "display_name": format!("Member {number}") }))
            .await
            .expect(200);
        owner.invite(&school, &format!("guest{number}@example.com"), "user").await;
        members.push(member);
    }
    let roles = async |member: &Client| {
        let found = owner
            .get(&format!("/api/organisations/{school}/members/{}", id_of(member).await))
            .await;
        found.body["roles"].clone()
    };
    let home = platform.anonymous().url("/");
    let browser = Browser::start("en").await;
    browser.open(&format!("{home}sign-in")).await;
    browser.sign_in(OWNER).await;
    let mut clicks = Vec::new();
    browser.clicks();
    // Each job begins at the start page.
    let mut done = async |job: &'static str| {
        clicks.push((job, browser.clicks()));
        browser.open(&home).await;
    };
    let tick_members = async || {
        for number in 0..10 {
            browser.tick(&format!("Choose Member {number}")).await;
        }
    };

    for (job, button, answer) in [
        ("send ten invitations again", "Resend", "10 people: a new email is on its way."),
        ("take ten invitations back", "Revoke", "10 people: revoked."),
    ] {
        browser.press("North School").await;
        browser.press("Invitations").await;
        browser.tick("Choose everybody on this page").await;
        browser.check("invitations-ticked").await;
        browser.press_in_bar(button).await;
        if button == "Revoke" {
            browser.press_in_bar("Revoke now").await;
        }
        browser.sees(answer).await;
        done(job).await;
    }

    browser.press("Invite people").await;
    browser.fill("email", "eve@example.com").await;
    browser.press("Invite").await;
    browser.sees("eve@example.com").await;
    done("invite a person").await;

    browser.search("member3@").await;
    browser.sees("Audit log of Member 3").await;
    done("find a person").await;

    browser.press("North School").await;
    browser.press("Members").await;
    browser.press("Actions for Member 1").await;
    browser.press("Administrator").await;
    browser.press("Grant it now").await;
    browser.sees("Member 1: is now Administrator.").await;
    done("change a role").await;

    for member in &members {
        member
            .post("/api/access-requests", &json!({ "organisation_id": school, "role": "approver" }))
            .await
            .expect(201);
    }
    browser.open(&home).await;
    browser.check("home-with-requests").await;
    for number in 0..10 {
        browser.press(&format!("Approve: Member {number}")).await;
    }
    assert_eq!(roles(&members[9]).await, json!(["approver", "user"]));
    done("approve ten requests").await;

    members[0]
        .post("/api/access-requests", &json!({ "organisation_id": school, "role": "admin" }))
        .await
        .expect(201);
    browser.open(&home).await;
    browser.press("Reject: Member 0").await;
    browser.fill("reason", "Ask again in spring.").await;
    browser.press("Reject now").await;
    browser.sees("Undo").await;
    done("reject a request").await;

    browser.press("North School").await;
    browser.press("Members").await;
    tick_members().await;
    browser.press("Grant role").await;
    browser.press("Administrator").await;
    browser.press("Grant it now").await;
    browser.sees("10 people: the roles are saved.").await;
    assert_eq!(roles(&members[9]).await, json!(["admin", "approver", "user"]));
    done("give ten members a role").await;

    browser.press("North School").await;
    browser.press("Members").await;
    tick_members().await;
    browser.press("Remove").await;
    browser.sees("10 people: removed.").await;
    assert!(roles(&members[0]).await.is_null());
    let removal = browser.clicks();
    browser.check("members-removed").await;
    browser.press("Undo").await;
    browser.sees("10 people: restored").await;
    assert_eq!(roles(&members[0]).await, json!(["admin", "approver", "user"]));
    done("undo that").await;

    assert_eq!(removal, 13);
    assert_eq!(
        clicks,
        [
            ("send ten invitations again", 4),
            ("take ten invitations back", 5),
            ("invite a person", 2),
            ("find a person", 1),
            ("change a role", 5),
            ("approve ten requests", 10),
            ("reject a request", 2),
            ("give ten members a role", 15),
            ("undo that", 1),
        ]
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn each_ticked_person_gets_an_answer_and_a_rejection_can_be_undone() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("North School", None).await;
    platform.member(&owner, &school, "admin@example.com", "admin").await;
    let ada = platform.member(&owner, &school, "ada@example.com", "user").await;
    ada.patch("/api/me", &json!({ "display_name": "=Ada" })).await.expect(200);
    for role in ["approver", "admin"] {
        ada.post("/api/access-requests", &json!({ "organisation_id": school, "role": role }))
            .await
            .expect(201);
    }
    let browser = Browser::start("en").await;
    browser.open(&platform.anonymous().url("/sign-in")).await;
    browser.sign_in("admin@example.com").await;

    browser.press("=Ada asks for the role Approver").await;
    browser.fill("reason", "Not yet.").await;
    browser.press("Reject").await;
    browser.sees("=Ada asks for the role Administrator").await;
    browser.check("request-after-a-decision").await;
    browser.press("Undo").await;
    browser.sees("Nobody has decided yet.").await;
    browser.open(&platform.anonymous().url(&format!("/organisations/{school}/requests"))).await;
    browser.sees("Waiting requests\n2").await;
    browser.check("requests-with-chart").await;
    let height = browser.value("document.querySelector('main button').offsetHeight").await;
    assert_eq!(height, 32, "the height of a button for a mouse");

    browser.press("Members").await;
    browser.tick("Choose =Ada").await;
    browser.press("Grant role").await;
    browser.press("Approver").await;
    browser.press("Grant it now").await;
    browser.sees("=Ada: is now Approver, Member.").await;
    browser.tick("Choose =Ada").await;
    browser.press("Remove role").await;
    browser.press("Approver").await;
    browser.sees("=Ada: is now Member.").await;
    browser.press("Switch organisation").await;
    browser.sees("All organisations").await;
    browser.sees("New organisation in North School").await;
    browser.escape().await;
    assert!(!browser.text().await.contains("All organisations"));
    browser.tick("Choose everybody on this page").await;
    browser.press("Remove").await;
    browser.sees("=Ada: removed.").await;
    browser.sees("Not done").await;
    browser.choose("state", "Recently removed").await;
    browser.press("Search").await;
    browser.check("members-removed-list").await;
    browser.press("Undo: =Ada").await;
    browser.sees("is a member again").await;

    let cookie =
        platform.anonymous().sign_in_at_the_page("admin@example.com", stories::PASSWORD).await;
    let file = platform
        .anonymous()
        .open_with_cookie(&format!("/organisations/{school}/members.csv?role=user"), &cookie)
        .await;
    assert_eq!(file.lines().count(), 2, "{file}");
    assert!(file.contains("'=Ada,ada@example.com,Member,active,"), "{file}");
}
