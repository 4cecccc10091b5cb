//! The email, the invitee's pages and the application agree on the roles of an invitation.

use serde_json::json;
use stories::{PASSWORD, Platform};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn email_pages_and_application_agree() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let browser = platform.anonymous();
    let root = owner.create_organisation("Trust", None).await;
    let studio = json!({
        "display_name": "Studio",
        "redirect_urls": ["https://studio.example/welcome"],
        "assign_on_invite": true,
    });
    let studio =
        owner.post(&format!("/api/organisations/{root}/applications"), &studio).await.expect(201);
    let studio = studio["application"]["id"].as_str().expect("an id");
    for key in ["teacher", "admin"] {
        owner
            .post(&format!("/api/applications/{studio}/roles"), &json!({ "key": key }))
            .await
            .expect(201);
    }
    for (role, at_organisation, in_application) in
        [("teacher", "Member", "teacher"), ("admin", "Administrator", "User")]
    {
        let email = format!("{role}@example.com");
        let school = owner.create_organisation(role, Some(&root)).await;
        let invitee = platform.member(&owner, &school, &email, "user").await;
        let body =
            json!({ "organisation_id": root, "email": email, "role": role, "application": studio });
        let invited = owner.post("/api/organisation-invitations", &body).await.expect(201);

        let mail = platform.nth_mail_to(&email, 2).await.replace('\n', " ");
        let roles = format!(
            "{in_application} in the application Studio; {at_organisation} in the organisation Trust"
        );
        assert!(mail.contains(&roles), "{mail}");
        let (_, page) = browser.open(&platform.nth_link_mailed_to(&email, 2).await).await;
        assert!(
            page.contains(&format!("{at_organisation}</strong> in the organisation")),
            "{page}"
        );
        let cookie = browser.sign_in_at_the_page(&email, PASSWORD).await;
        for page in [page, browser.open_with_cookie("/", &cookie).await] {
            let access = format!("Studio</strong>, you get the role <strong>{in_application}<");
            assert!(page.contains(&access), "{page}");
        }

        invitee.set_state(invited["id"].as_str().expect("an id"), "accepted").await.expect(200);
        let path =
            format!("/api/organisations/{root}/members?show_applications=true&query={email}");
        let members = owner.get(&path).await.expect(200);
        let roles = &members["members"][0]["applications"][0]["roles"];
        assert_eq!(*roles, json!([in_application.to_lowercase()]), "{members}");
    }
}
