//! An access review from its start to its evidence, over pages and REST.

use serde_json::{Value, json};
use stories::{OWNER, PASSWORD, Platform};

use crate::openid::scene::text;

#[track_caller]
fn says(page: &str, phrase: &str) {
    assert!(page.contains(phrase), "{phrase}: {page}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_removal_in_a_review_is_undone_and_decided_again() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("Hillside", None).await;
    let head = platform.member(&owner, &school, "head@example.com", "admin").await;
    let tom = platform.member(&owner, &school, "tom@example.com", "user").await;
    let tom = text(&tom.get("/api/me").await.expect(200)["id"]);
    let home = format!("/organisations/{school}");
    let settings = json!({ "display_name": "Gradebook" });
    let created = owner.post(&format!("/api{home}/applications"), &settings).await.expect(201);
    let gradebook = text(&created["application"]["id"]);
    let access = format!("/api{home}/applications/{gradebook}/access/{tom}");
    owner.put(&access, &json!({ "roles": ["user"] })).await.expect(200);
    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page("head@example.com", PASSWORD).await;
    let open = async |path: &str| browser.open_with_cookie(path, &cookie).await;
    let post = async |path: &str, fields: &[(&str, &str)]| {
        browser.submit_with_cookie(&browser.url(path), fields, &cookie).await
    };
    let now: kernel::Time = text(&created["application"]["created_at"]).parse().expect("a time");
    let day = |days| (now + kernel::Duration::days(days)).date_naive().to_string();
    let list = format!("{home}/reviews");
    says(&post(&list, &[("due", &*day(-2))]).await.page, "Choose a day within the next year");

    for (application, status_of_removed_member) in [("", 404), (&*gradebook, 200)] {
        let due = day(7);
        let started =
            post(&list, &[("due", &*due), ("repeat", "3"), ("application", application)]).await;
        let progress = started.location.expect(&started.page);
        let page = progress.trim_end_matches("/progress");
        let review = page.replace(&list, "/api/access-reviews");
        says(&open(&home).await, page);
        says(&open("/").await, page);
        let read_item = async || {
            let listed = head.get(&format!("{review}/items")).await.expect(200);
            let mut items = listed["items"].as_array().expect("items").iter();
            items.find(|it| it["membership"]["user_id"] == tom).cloned().expect("the item")
        };
        let item: Value = read_item().await;
        let id = text(&item["id"]);
        for (etag, answer) in [("old", "has changed since"), (&*text(&item["etag"]), "removed.")] {
            let key = format!("{id} {etag}");
            says(&post(page, &[("pending", &*key), (&*key, "remove")]).await.page, answer);
        }
        head.get(&format!("/api{home}/members/{tom}")).await.expect(status_of_removed_member);
        let undone = post(page, &[("undo", &*id)]).await.page;
        says(&undone, "is no longer removed");
        says(&undone, "Changed since the decision");
        let choice =
            json!({ "item_id": id, "etag": read_item().await["etag"], "decision": "keep" });
        let choices = json!({ "choices": [choice] });
        let decided = head.post(&format!("{review}/decisions"), &choices).await.expect(200);
        assert_eq!(decided["refusals"], json!([]));

        for action in ["remind", "extend", "stop", "close"] {
            let answer = post(&progress, &[("action", action), ("due", &*day(9))]).await;
            assert_eq!(answer.status, 303, "{action}: {}", answer.page);
        }
        let closed = head.get(&review).await.expect(200);
        assert_eq!(closed["status"], "closed");
        assert_eq!(closed["repeat_months"], 0);
        says(&text(&closed["due_at"]), &day(9));
        head.post(&format!("{review}/decisions"), &choices).await.expect(409);
        says(
            &open(&format!("{page}/evidence.csv")).await,
            "Gradebook: User,Kept,Yes,Ada Lovelace,",
        );
        assert!(!open(&home).await.contains("waiting for your review"));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_platform_review_has_pages_and_names_a_leavers_other_school() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let trust = owner.create_organisation("Northfield", None).await;
    let school = owner.create_organisation("Hillside", Some(&trust)).await;
    platform.member(&owner, &trust, "head@example.com", "admin").await;
    let tom = platform.member(&owner, &trust, "tom@example.com", "user").await;
    let tom = text(&tom.get("/api/me").await.expect(200)["id"]);
    let found = owner.get(&format!("/api/organisations/{trust}")).await.expect(200);
    let now: kernel::Time = text(&found["created_at"]).parse().expect("a time");
    let due = (now + kernel::Duration::days(7)).to_rfc3339();
    let top = format!("/organisations/{}", kernel::Uuid::nil());
    let draft = json!({ "due_at": due, "recursive": true });
    let review = owner.post(&format!("/api{top}/access-reviews"), &draft).await.expect(201);
    let id = text(&review["id"]);
    let member = json!({ "user_id": tom, "roles": ["user"] });
    owner.post(&format!("/api/organisations/{school}/members"), &member).await.expect(201);

    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page(OWNER, PASSWORD).await;
    let progress = format!("{top}/reviews/{id}/progress");
    says(&browser.open_with_cookie(&progress, &cookie).await, &format!("href=\"{top}/reviews\""));

    let of_school = format!("/organisations/{school}/reviews/{id}");
    let link = format!("{trust}/reviews/{id}\">Open the parent organisation’s list");
    says(&browser.open_with_cookie(&of_school, &cookie).await, &link);

    let listed = owner.get(&format!("/api/access-reviews/{id}/items")).await.expect(200);
    let mut items = listed["items"].as_array().expect("items").iter();
    let item = items.find(|it| it["membership"]["user_id"] == tom).expect("the item");
    let key = format!("{} {}", text(&item["id"]), text(&item["etag"]));
    let fields = [("pending", &*key), (&*key, "remove"), ("request_id", &*id)];
    let url = browser.url(&format!("/organisations/{trust}/reviews/{id}"));
    let cookie = browser.sign_in_at_the_page("head@example.com", PASSWORD).await;
    // A double click gets the same answer.
    for _ in 0..2 {
        let page = browser.submit_with_cookie(&url, &fields, &cookie).await.page;
        says(&page, "still a member of: Hillside");
        says(&page, "One person is still a member elsewhere");
    }
}
