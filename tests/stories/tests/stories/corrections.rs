//! Administrators correct names and addresses, and remove leavers, over REST and on the pages.

use serde_json::json;
use stories::{Client, PASSWORD, Platform};

async fn id_of(client: &Client) -> String {
    client.get("/api/me").await.expect(200)["id"].as_str().expect("an id").to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn corrections_work_over_rest() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let school = owner.create_organisation("Hillside", Some(&root)).await;

    let wrong = owner.invite(&school, "ada@exmaple.com", "user").await;
    let wrong_link = platform.link_mailed_to("ada@exmaple.com").await;
    let path = format!("/api/organisation-invitations/{wrong}/correct-email");
    owner.post(&path, &json!({ "email": "ada@example.com" })).await.expect(201);
    assert_eq!(owner.state_of(&wrong).await, "revoked");
    assert_ne!(platform.anonymous().open(&wrong_link).await.0, 200);
    let link = platform.link_mailed_to("ada@example.com").await;
    assert_eq!(platform.anonymous().enrol(&link, "Ada Lovelance", PASSWORD).await.0, 200);
    let ada = platform.anonymous().sign_in("ada@example.com", PASSWORD).await;
    let id = id_of(&ada).await;

    let path = format!("/api/organisations/{school}/members/{id}/propose-name");
    let name = "[Ada](https://evil.example) <b>King</b>";
    owner.post(&path, &json!({ "display_name": name })).await.expect(204);
    let mail = testkit::eventually("the proposal arrives", async || {
        let mails = platform.anonymous().get("/api/mailbox?to=ada@example.com").await.expect(200);
        mails.as_array()?.iter().find(|it| it.to_string().contains("/confirm-name/")).cloned()
    })
    .await;
    let text = mail["text"].as_str().expect("a text");
    let html = mail["html"].to_string();
    assert!(text.contains(&format!("“{name}”")), "{text}");
    assert!(!html.contains("<b>King") && !html.contains("\"https://evil"), "{html}");
    let link = text.split_whitespace().find(|it| it.contains("/confirm-name/")).expect("a link");
    let (status, page) = platform.anonymous().open(link).await;
    assert!(status == 200 && !page.contains("<b>King"), "{page}");
    assert_eq!(ada.get("/api/me").await.expect(200)["display_name"], "Ada Lovelance");

    let path = format!("/api/organisations/{root}/members/{id}/remove");
    for recursive in [false, true] {
        let answer = owner.post(&path, &json!({ "recursive": recursive })).await.expect(200);
        let below = &answer["memberships_below"][0];
        assert_eq!(below["organisation_display_name"], "Hillside");
        assert_eq!(below["is_removed"], recursive);
        assert_eq!(platform.allows(&ada, &school, "organisations.read").await, !recursive);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_typo_warning_uses_only_domains_that_the_inviter_may_see() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let permissions = ["organisations.read", "invitations.create"];
    let role = json!({ "key": "host", "display_name": "Host", "permissions": permissions });
    owner.post(&format!("/api/organisations/{root}/roles"), &role).await.expect(201);
    platform.member(&owner, &root, "ada@hillside.example", "user").await;
    platform.member(&owner, &root, "admin@example.com", "admin").await;
    platform.member(&owner, &root, "host@example.com", "host").await;
    let visitor = platform.anonymous();
    let url = visitor.url(&format!("/invite/{root}"));
    let admin = visitor.sign_in_at_the_page("admin@example.com", PASSWORD).await;
    let host = visitor.sign_in_at_the_page("host@example.com", PASSWORD).await;
    let invite = async |cookie: &str, email: &str, spelling: &str| {
        let form = [("email", email), ("role", "user"), ("spelling", spelling)];
        visitor.submit_with_cookie(&url, &form, cookie).await
    };

    let unwarned = invite(&host, "bob@hilside.example", "").await;
    assert_eq!(unwarned.status, 303, "{}", unwarned.page);
    // Neither that invitation nor the confirmation of another domain makes the typo right.
    let warned = invite(&admin, "eve@hilside.example", "hillside.exmaple").await;
    assert_eq!(warned.status, 422);
    assert!(warned.page.contains("Did you mean hillside.example?"), "{}", warned.page);
    assert_eq!(invite(&admin, "eve@hilside.example", "hilside.example").await.status, 303);
    assert_eq!(invite(&admin, "eve@hillside.example", "").await.status, 303);
}
