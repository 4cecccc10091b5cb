//! A trust reviews its schools' members. One school answers, and one stays silent.

use serde_json::json;
use stories::{OWNER, PASSWORD, Platform};

use crate::browser::Browser;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn a_school_reviews_50_members_on_a_phone_and_the_trust_has_proof() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let trust = owner.create_organisation("Northfield Trust", None).await;
    let hill = owner.create_organisation("Hillside", Some(&trust)).await;
    let oak = owner.create_organisation("Oakwood", Some(&trust)).await;
    platform.member(&owner, &hill, "head@hill.example", "admin").await;
    platform.member(&owner, &oak, "head@oak.example", "admin").await;
    platform.member(&owner, &oak, "clerk@oak.example", "user").await;
    owner.add_service_accounts(&hill, 49).await;
    let visitor = platform.anonymous();
    owner.invite(&hill, "tom@hill.example", "user").await;
    visitor
        .enrol(&platform.link_mailed_to("tom@hill.example").await, "Tom Flowers", PASSWORD)
        .await;
    let tom = visitor.sign_in("tom@hill.example", PASSWORD).await.get("/api/me").await.expect(200);
    let tom = tom["id"].as_str().expect("an id");
    let settings =
        json!({ "display_name": "Gradebook", "redirect_urls": ["https://grades.example/"] });
    let created = owner
        .post(&format!("/api/organisations/{trust}/applications"), &settings)
        .await
        .expect(201);
    let application = created["application"]["id"].as_str().expect("an id");
    let access = format!("/api/organisations/{hill}/applications/{application}/access/{tom}");
    owner.put(&access, &json!({ "roles": ["user"] })).await.expect(200);
    let authorise = format!(
        "/oauth2/authorize?redirect_uri=https://grades.example/&response_type=code&scope=openid\
         &prompt=consent&client_id={application}"
    );
    let may_tom_enter = async || {
        let cookie = visitor.sign_in_at_the_page("tom@hill.example", PASSWORD).await;
        visitor.open_with_cookie(&authorise, &cookie).await.contains("name=\"confirmed\"")
    };
    assert!(may_tom_enter().await);

    let starter = Browser::start("en").await;
    starter.open(&owner.url(&format!("/sign-in?next=/organisations/{trust}"))).await;
    starter.sign_in(OWNER).await;
    starter.press("Access reviews").await;
    starter.check("reviews").await;
    starter.press("Start review").await;
    starter.sees("Oakwood").await;
    starter.check("review-progress").await;

    let head = Browser::start("en").await;
    head.open(&owner.url(&format!("/sign-in?next=/organisations/{hill}"))).await;
    head.sign_in("head@hill.example").await;
    head.sees("50 members are waiting for your review").await;
    head.narrow().await;
    head.clicks();
    head.press("Review your people").await;
    for leaver in ["Tom Flowers", "job-007", "job-048"] {
        head.tick(&format!("Remove: {leaver}")).await;
    }
    head.press("Save and keep the rest").await;
    assert_eq!(head.clicks(), 5);
    head.sees("47 people: kept.").await;
    head.sees("Tom Flowers: removed.").await;
    head.sees("Nobody on this page is waiting").await;
    head.check("review").await;
    assert!(!may_tom_enter().await);

    starter.press("Close review").await;
    starter.press("Close now").await;
    starter.sees("Stood at closing").await;
    starter.check("review-evidence").await;
    let text = Vec::from_iter(starter.text().await.split_whitespace()).join(" ");
    for row in [
        "tom@hill.example Hillside Member Gradebook: User Removed Yes Ada Lovelace",
        "clerk@oak.example Oakwood Member Undecided",
    ] {
        assert!(text.contains(row), "{row}: {text}");
    }
}
